import https from "node:https";
import type { Duplex } from "node:stream";
import { TLSSocket } from "node:tls";

/** The rest of a hello takes up to 650 bytes with the longest host name, and a packet holds about 1,450. */
const largestTicketBytes = 768;

/**
 * An agent for one origin that resumes a TLS session only if the hello still fits one packet with the session's ticket.
 * Resumption saves a round trip in TLS 1.2, but the server chooses the ticket's size.
 */
export class SmallHelloAgent extends https.Agent {
  #session: Buffer | undefined;

  constructor(options: https.AgentOptions) {
    super({ ...options, maxCachedSessions: 0 });
  }

  override createConnection(options: https.RequestOptions): Duplex | null | undefined {
    const resumed = { ...options, session: this.#session };
    const socket = super.createConnection(resumed);
    if (!(socket instanceof TLSSocket)) return socket;
    socket.on("session", (session) => {
      const fits = (socket.getTLSTicket()?.length ?? 0) <= largestTicketBytes;
      this.#session = fits ? session : undefined;
    });
    // The session may be the cause of a failure, so the next connection starts a new one.
    return socket.once("close", (hadError) => {
      if (hadError) this.#session = undefined;
    });
  }
}

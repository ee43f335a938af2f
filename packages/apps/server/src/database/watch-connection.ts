import { Socket } from "node:net";
import type pg from "pg";

// After a failover, the old connections may stay open and carry nothing, and TCP takes a quarter of an hour to give up.
// The driver's `query_timeout` is no remedy: it cannot tell that from a slow statement, and a LISTEN sends no queries.

export interface Watch {
  /** Asks the database, over another connection, whether it is executing this connection's statement. Never rejects. */
  isExecuting(): Promise<boolean>;
  readonly longestStatementSeconds: number;
}

/** Longer than `idleTransactionMs`, so that a ping keeps no transaction alive. */
const idleSeconds = 12;
const answerSeconds = 15;
const slowestBytesPerSecond = 1024 * 1024;

/** Break the connection of an idle `client` once it falls silent, which fails its queries and makes its owner replace it. */
export function watchConnection(client: pg.Client, { isExecuting, longestStatementSeconds }: Watch): void {
  const socket = client.connection.stream;
  if (!(socket instanceof Socket)) return;
  const traffic = (): number => socket.bytesRead + socket.bytesWritten;
  let answeredBytes = socket.bytesWritten;
  let lastTraffic = traffic();
  // Counted in ticks, so the time for which this process was frozen or busy is not held against the database.
  let silentSeconds = 0;

  const check = async (): Promise<void> => {
    const before = traffic();
    const isAlive = silentSeconds < longestStatementSeconds && (await isExecuting());
    if (isAlive || traffic() !== before) return;
    // DBOS repeats a query after an error with this wording.
    socket.destroy(new Error(`Connection timeout: the database has been silent for ${silentSeconds} seconds`));
  };
  const timer = setInterval(() => {
    silentSeconds = traffic() === lastTraffic ? silentSeconds + 1 : 0;
    lastTraffic = traffic();
    const unansweredBytes = socket.bytesWritten - answeredBytes;
    const mayBeSending = silentSeconds <= unansweredBytes / slowestBytesPerSecond;
    if (unansweredBytes === 0 && silentSeconds === idleSeconds) client.query("SELECT 1").catch(() => undefined);
    else if (silentSeconds % answerSeconds === 0 && !mayBeSending) void check();
  }, 1000).unref();
  client.on("drain", () => (answeredBytes = socket.bytesWritten)).on("end", () => clearInterval(timer));
}

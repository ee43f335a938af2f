import { once } from "node:events";
import { createServer as createHttpServer, type Server } from "node:http";
import { createServer as createHttpsServer, Server as HttpsServer } from "node:https";
import type { BlockList } from "node:net";
import { createSecureContext } from "node:tls";
import { getRequestListener } from "@hono/node-server";
import { messageOf } from "@landform/diagnostics";
import { createApp } from "./create-app.js";
import type { Database } from "./database/database.js";
import { restoreDetectionWarning } from "./database/database-identity.js";
import { type Log, SetupError } from "./errors.js";
import { expireJobs } from "./pools/expire-jobs.js";
import { followPoolChanges } from "./pools/follow-pool-changes.js";
import { JobOffers } from "./pools/job-offers.js";
import type { SingleSignOnSettings } from "./sso/identity-provider.js";
import { type MailServer, publishMailServer } from "./store/mail-server.js";
import { publishSetting } from "./store/settings.js";
import { deleteExpired } from "./worker/clean-up.js";

/** As PEM. */
export interface Certificate {
  readonly certificate: string;
  readonly key: string;
}

export interface ServerSettings {
  readonly host: string;
  /** 0: any free port. */
  readonly port: number;
  /** Where clients reach the server. By default, the address that it listens on. */
  readonly url: URL | undefined;
  /** Undefined: plain HTTP, behind a proxy that ends TLS. */
  readonly tls: Certificate | undefined;
  readonly requestsPerSecond: number;
  /** Runs are deleted this long after their end. By default, and with 0, they stay. */
  readonly keptRunDays?: number;
  /** The same for a state version, from the moment that a newer one has replaced it. */
  readonly keptStateDays?: number;
  /** The same for the entries of the audit log. */
  readonly keptAuditDays?: number;
  readonly logsAccess?: boolean;
  /** The proxies whose `X-Forwarded-For` is believed. */
  readonly trustedProxies?: BlockList | undefined;
  readonly singleSignOn?: SingleSignOnSettings | undefined;
  /** Without one, no e-mail is sent. */
  readonly mailServer?: MailServer | undefined;
}

export interface RunningServer {
  readonly url: string;
  /** Present another certificate to new connections. Throws, and keeps the present one, if it does not match its key. */
  renewCertificate(tls: Certificate): void;
  /** Let the requests in progress finish. */
  stop(): Promise<void>;
}

const stopGraceMs = 5000;

/** Answer the API and the web pages. Throws a `SetupError` if the address or the certificate cannot be used. */
export async function serve(database: Database, settings: ServerSettings, log: Log): Promise<RunningServer> {
  const warning = await restoreDetectionWarning(database.query);
  if (warning !== undefined) log(warning);
  const { host, port, tls } = settings;
  const server = createListener(tls);
  // Proxies keep idle connections for up to 900 seconds (Cloudflare), and do not repeat a request that meets a closing one.
  server.keepAliveTimeout = 920_000;
  const authority = host.includes(":") ? `[${host}]` : host;
  await once(server.listen(port, host), "listening").catch((error: unknown) => {
    throw new SetupError(
      `Failed to listen on ${authority}:${port}`,
      `${messageOf(error)}. Choose another address with -listen.`,
    );
  });
  const address = server.address();
  const url = (settings.url ?? new URL(`https://${authority}:${typeof address === "object" ? address?.port : port}`))
    .origin;
  const stopping = new AbortController();
  const offers = new JobOffers(database, stopping.signal, log);
  void expireJobs(database, stopping.signal, log);
  void followPoolChanges(database, stopping.signal, log);
  server.on("request", getRequestListener(createApp(database, { ...settings, url }, offers, log).fetch));
  await publishSetting(database, "url", url);
  await publishSetting(database, "kept-run-days", String(settings.keptRunDays ?? 0));
  await publishSetting(database, "kept-state-days", String(settings.keptStateDays ?? 0));
  await publishSetting(database, "kept-audit-days", String(settings.keptAuditDays ?? 0));
  // The workers repeat this every hour.
  void deleteExpired(database, log).catch((error: unknown) => log(`Failed to delete old data: ${messageOf(error)}`));
  await publishSetting(database, "recheck-seconds", String(settings.singleSignOn?.recheckSeconds ?? 0));
  await publishMailServer(database, settings.mailServer);
  return {
    url,
    renewCertificate({ certificate: cert, key }) {
      // `setSecureContext` would change the server before it finds that the two do not match.
      createSecureContext({ cert, key });
      if (server instanceof HttpsServer) server.setSecureContext({ cert, key });
    },
    async stop() {
      stopping.abort();
      const timer = setTimeout(() => server.closeAllConnections(), stopGraceMs);
      await new Promise((resolve) => server.close(resolve));
      clearTimeout(timer);
    },
  };
}

function createListener(tls: Certificate | undefined): Server {
  try {
    return tls === undefined ? createHttpServer() : createHttpsServer({ cert: tls.certificate, key: tls.key });
  } catch (error) {
    throw new SetupError(
      "Invalid certificate",
      `-tls-cert and -tls-key must name PEM files that belong together: ${messageOf(error)}`,
    );
  }
}

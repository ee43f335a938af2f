import path from "node:path";
import {
  beginRestoreHold,
  createAdminToken,
  endRestoreHold,
  openDatabase,
  parseProxies,
  retireKeys,
  type ServerSettings,
  SetupError,
  serve,
  startDevServer,
} from "@landform/server";
import { type FlagValues, flag, homeDirectory, type OrderedFlag, parseFlags } from "@landform/system";
import type { Command } from "../command.js";
import { mailFlags, mailOptions, mailSettings } from "../service/mail-flags.js";
import { databaseSettings, parseAddress, readFlagFile, runService, type Service } from "../service/run-service.js";
import { signOnFlags, signOnOptions, signOnSettings } from "../service/sign-on-flags.js";
import { watchCertificate } from "../service/watch-certificate.js";
import { ownCommand, workerFlags, workerSettings } from "../service/worker-flags.js";
import { tooManyArguments, usageError } from "../views/usage-error.js";

const serverFlags = {
  ...workerFlags,
  ...signOnFlags,
  ...mailFlags,
  "create-token": flag.string(),
  data: flag.string(),
  dev: flag.bool(),
  listen: flag.string("127.0.0.1:8443"),
  organization: flag.optionalString(),
  "keep-runs": flag.integer(0),
  "keep-states": flag.integer(0),
  "keep-audit": flag.integer(0),
  "access-log": flag.bool(),
  "trusted-proxies": flag.string(),
  "retire-keys": flag.bool(),
  "declare-restore": flag.bool(),
  "end-restore": flag.bool(),
  "rate-limit": flag.integer(100),
  "tls-cert": flag.string(),
  "tls-key": flag.string(),
  url: flag.string(),
};

type Flags = FlagValues<typeof serverFlags>;

export const server: Command = {
  usage: {
    synopsis: "server [options]",
    summary: "Serve remote runs and states to the cloud block",
    description: [
      "Serves the API of the cloud block, and a web page, from the database that LANDFORM_DATABASE_URL names, with the keys in LANDFORM_SERVER_KEYS. Workers execute the runs.",
      "With -dev, the options of the worker command apply too, from -allow-network to -work-dir.",
    ],
    options: [
      { flag: "-dev", text: "Also start a private PostgreSQL and a worker, and create a certificate and a token." },
      { flag: "-data=path", text: "The directory for the files of -dev. Defaults to ~/.landform-server." },
      { flag: "-listen=HOST:PORT", text: "Defaults to 127.0.0.1:8443." },
      { flag: "-url=URL", text: "Where clients reach the server, if that is not the address that it listens on." },
      {
        flag: "-tls-cert=path",
        text: "The certificate chain, as PEM, which is read again when it changes. Without it, the server speaks plain HTTP to a proxy at -url.",
      },
      { flag: "-tls-key=path", text: "The certificate's key, as PEM." },
      { flag: "-rate-limit=100", text: "Requests a second for each token." },
      {
        flag: "-keep-runs=DAYS",
        text: "Delete runs and their logs this long after they end. The server that starts last sets it for all.",
      },
      { flag: "-keep-states=DAYS", text: "The same for state versions, after a newer one has replaced them." },
      { flag: "-keep-audit=DAYS", text: "The same for the entries of the audit log." },
      { flag: "-access-log", text: "Write a line for each request to standard error." },
      {
        flag: "-trusted-proxies=LIST",
        text: "Addresses or CIDR ranges, separated by commas. Behind these, X-Forwarded-For names the client.",
      },
      ...signOnOptions,
      ...mailOptions,
      {
        flag: "-retire-keys",
        text: "Encrypt all data with the first key, so that the others can be dropped, and exit.",
      },
      {
        flag: "-declare-restore",
        text: "Tell the server that its database was restored from a backup, and exit. The next apply of each workspace then needs approval.",
      },
      {
        flag: "-end-restore",
        text: "Let all workspaces apply by themselves again after a restore or a failover, and exit.",
      },
      { flag: "-create-token=NAME", text: "Print an administrator's token for this holder, and exit." },
      { flag: "-organization=NAME", text: "Limit that token to an organization, which is created if necessary." },
    ],
  },
  async run(context, argv) {
    const given: OrderedFlag[] = [];
    const { flags, args, error } = parseFlags(argv, serverFlags, (each) => given.push(each));
    const problem = error ?? given.map(({ name }) => misplacedFlag(name, flags)).find((each) => each !== undefined);
    if (problem !== undefined) return usageError(context, server.usage, problem);
    if (args.length > 0) return tooManyArguments(context, server.usage);
    const workerArguments = given
      .filter(({ name }) => name in workerFlags)
      .map(({ name, value }) => `-${name}=${value}`);
    return runService(context, (service) => {
      if (flags["create-token"] !== "") return printToken(service, flags);
      if (flags["retire-keys"]) return retireOldKeys(service);
      if (flags["declare-restore"]) return declareRestore(service);
      if (flags["end-restore"]) return endRestore(service);
      return flags.dev ? serveForDevelopment(service, flags, workerArguments) : serveAlone(service, flags);
    });
  },
};

function misplacedFlag(name: string, flags: Flags): string | undefined {
  if ((name === "data" || name in workerFlags) && !flags.dev) return `-${name} needs -dev.`;
  if (/^(tls-|create-token|retire-keys)/.test(name) && flags.dev) return `-${name} cannot be used with -dev.`;
  const task = (["retire-keys", "declare-restore", "end-restore"] as const).find((each) => flags[each]);
  if (task !== undefined && name !== task) return `-${name} cannot be used with -${task}.`;
  if (/^(oidc-|smtp-|keep-|access-log|trusted-proxies)/.test(name) && flags["create-token"] !== "")
    return `-${name} cannot be used with -create-token.`;
  if (name.startsWith("oidc-") && flags["oidc-issuer"] === "") return `-${name} needs -oidc-issuer.`;
  if (name === "smtp-from" && flags["smtp-url"] === "") return "-smtp-from needs -smtp-url.";
  return name === "organization" && flags["create-token"] === "" ? "-organization needs -create-token." : undefined;
}

async function printToken(service: Service, { "create-token": name, organization }: Flags): Promise<number> {
  service.terminal.out(`${await createAdminToken(databaseSettings(service), { name, organization }, service.note)}\n`);
  return 0;
}

async function retireOldKeys(service: Service): Promise<number> {
  const count = await retireKeys(databaseSettings(service), service.note);
  service.terminal.out(
    `${count} values were encrypted again. Only the first key is needed now, and the others for older backups.\n`,
  );
  return 0;
}

async function declareRestore(service: Service): Promise<number> {
  const database = await openDatabase(databaseSettings(service), service.note);
  await database.transaction(beginRestoreHold).finally(() => database.close());
  service.terminal.out('The next apply of each workspace waits for a person, until "landform server -end-restore".\n');
  return 0;
}

async function endRestore(service: Service): Promise<number> {
  const database = await openDatabase(databaseSettings(service), service.note);
  const count = await database.restoreWatch
    .settle()
    .then(() => database.transaction(endRestoreHold))
    .finally(() => database.close());
  service.terminal.out(
    `Workspaces that may apply by themselves again: ${count}. Runs that waited only because of the restore or failover now continue.\n`,
  );
  return 0;
}

async function serveAlone(service: Service, flags: Flags): Promise<number> {
  const connection = databaseSettings(service);
  const settings = {
    ...addressOf(flags),
    singleSignOn: signOnSettings(flags, service.env),
    mailServer: mailSettings(flags, service.env),
    tls: await certificateOf(flags),
  };
  const database = await openDatabase(connection, service.note);
  const { url, stop, renewCertificate } = await serve(database, settings, service.note);
  if (settings.tls) watchCertificate(settings.tls, () => readCertificate(flags), renewCertificate, service.note);
  service.note(`Serving ${url}`);
  await service.signals[0];
  await stop();
  await database.restoreWatch.stop();
  return 0;
}

async function serveForDevelopment(
  service: Service,
  flags: Flags,
  workerArguments: readonly string[],
): Promise<number> {
  const { env, note, signals, terminal } = service;
  const { runAs, jobCommand } = await workerSettings(flags, service);
  const workerCommand = [...ownCommand("worker"), "-drain=0s", "-dev", ...workerArguments] as const;
  const running = await startDevServer(
    {
      ...addressOf(flags),
      singleSignOn: signOnSettings(flags, env),
      mailServer: mailSettings(flags, env),
      dataDirectory: flags.data || defaultDataDirectory(),
      runAs,
      jobCommand,
      workerCommand,
      env,
    },
    note,
  );
  terminal.out(`
The server is ready. In the shell where you run terraform, tofu or landform:

  set -a; . '${running.clientFile.replaceAll("'", "'\\''")}'; set +a

Its web page is ${running.url}, with a certificate that your browser does not know.
Sign in with the token in ${running.tokenFile}

`);
  const lastOutput = await Promise.race([signals[0], running.databaseEnded]);
  await running.stop();
  if (lastOutput !== undefined) throw new SetupError("PostgreSQL has stopped", lastOutput.trim());
  return 0;
}

/** Not below the working directory, where a client could upload the keys with a configuration. */
function defaultDataDirectory(): string {
  const home = homeDirectory();
  if (!home) throw new SetupError("Missing -data", "This user has no home directory. Name one for the server's files.");
  return path.join(home, ".landform-server");
}

function addressOf(flags: Flags): Omit<ServerSettings, "tls"> {
  const { listen, url, "rate-limit": requestsPerSecond } = flags;
  const { host, port } = parseAddress("listen", listen);
  if (url !== "" && !(/^https:\/\/[^/?#@]+\/?$/.test(url) && URL.canParse(url)))
    throw new SetupError("Invalid -url", "Clients need HTTPS and no path, as in https://landform.example.com.");
  if (url === "" && ["", "0.0.0.0", "::"].includes(host))
    throw new SetupError(
      "Missing -url",
      "The server listens on every interface, so say where clients reach it, as in -url=https://landform.example.com.",
    );
  if (requestsPerSecond < 1) throw new SetupError("Invalid -rate-limit", "Use 1 or more.");
  return {
    host,
    port,
    url: url === "" ? undefined : new URL(url),
    requestsPerSecond,
    keptRunDays: keptDays(flags, "keep-runs"),
    keptStateDays: keptDays(flags, "keep-states"),
    keptAuditDays: keptDays(flags, "keep-audit"),
    logsAccess: flags["access-log"],
    trustedProxies: flags["trusted-proxies"] === "" ? undefined : parseProxies(flags["trusted-proxies"]),
  };
}

/** A hundred years. PostgreSQL cannot subtract much more from a date. */
const mostKeptDays = 36_500;

function keptDays(flags: Flags, name: "keep-runs" | "keep-states" | "keep-audit"): number {
  if (flags[name] < 0) throw new SetupError(`Invalid -${name}`, "Use a number of days, or 0 to keep all.");
  return Math.min(flags[name], mostKeptDays);
}

async function certificateOf(flags: Flags): Promise<ServerSettings["tls"]> {
  const { "tls-cert": certificate, "tls-key": key, url } = flags;
  if (certificate === "" && key === "" && url !== "") return undefined;
  if (certificate === "" || key === "")
    throw new SetupError(
      "Missing certificate or key",
      "Clients need HTTPS. Give -tls-cert and -tls-key, or the -url of a proxy that ends TLS.",
    );
  return readCertificate(flags);
}

async function readCertificate(flags: Flags): Promise<NonNullable<ServerSettings["tls"]>> {
  return {
    certificate: await readFlagFile("tls-cert", flags["tls-cert"]),
    key: await readFlagFile("tls-key", flags["tls-key"]),
  };
}

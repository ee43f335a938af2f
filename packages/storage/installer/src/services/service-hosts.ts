import type { Dialect } from "@landform/dialect";
import { type HttpAnswer, HttpClient, type HttpProblem } from "@landform/http";
import type { ProcessEnvironment } from "@landform/system";
import { AnswerCache } from "../answer-cache.js";
import { type CliConfig, emptyCliConfig } from "../cli-config/cli-config.js";
import type { RegistrySession } from "../oci/registry-session.js";
import type { RepositoryAddress } from "../oci/repository-address.js";
import { credentialsFile, tokenFor } from "./credentials.js";
import { type CredentialsHelper, findCredentialsHelper, type HelperError } from "./credentials-helper.js";
import { type DiscoveryError, discoverServices, type HostServices } from "./discover-services.js";
import { hostnameIn, isBackendAlias, substituteRegistry } from "./host-aliases.js";
import { type RegistryLimits, registryLimits } from "./registry-limits.js";

export interface ServiceHostsOptions {
  readonly dialect: Dialect;
  readonly env: ProcessEnvironment;
  readonly cliConfig?: CliConfig;
  /** In the place of a new one. */
  readonly http?: HttpClient;
  /** Cancels requests and downloads. */
  readonly signal?: AbortSignal | undefined;
  /** Finds the host of the `cloud` or `remote` backend. It is called only for an address at `localterraform.com`. */
  readonly backendHost?: () => Promise<string | undefined>;
}

/**
 * The hosts that offer services: registries of providers and of modules. What each offers is kept for the run, and
 * each is shown the user's token for it. Making one costs nothing: libraries load with the first question.
 */
export class ServiceHosts {
  /** For what is not a service: downloads from wherever a service sends us, without tokens. */
  readonly http: HttpClient;
  readonly limits: RegistryLimits;
  readonly dialect: Dialect;
  readonly #env: ServiceHostsOptions["env"];
  readonly #cliConfig: CliConfig;
  readonly #backendHost: ServiceHostsOptions["backendHost"];
  readonly #servers = new Map<string, Promise<string>>();
  readonly #services = new AnswerCache<HostServices | DiscoveryError>({
    keeps: (host) => host.kind === "services" && host.services.size > 0,
  });
  readonly #tokens = new AnswerCache<string | undefined | HelperError>({ keeps: (token) => typeof token !== "object" });
  readonly #ociSessions = new Map<string, Promise<RegistrySession>>();
  #helper: Promise<CredentialsHelper | undefined> | undefined;

  constructor({ dialect, env, cliConfig = emptyCliConfig, http, signal, backendHost }: ServiceHostsOptions) {
    this.http = http ?? new HttpClient({ dialect, env, signal });
    this.limits = registryLimits(env, cliConfig.registryProtocols);
    this.dialect = dialect;
    this.#env = env;
    this.#cliConfig = cliConfig;
    this.#backendHost = backendHost;
  }

  /** The host that answers for the addresses at `hostname`. Requests carry that host's token, and never the alias's. */
  serverOf(hostname: string): Promise<string> {
    return this.#servers.getOrInsertComputed(hostname, async () => {
      // The agents of HCP Terraform define the alias with a `host` block.
      const needsBackend = isBackendAlias(hostname) && !this.#cliConfig.hosts.has(hostname);
      const other = needsBackend ? await this.#backendHost?.() : substituteRegistry(hostname, this.#env);
      return other === undefined ? hostname : (hostnameIn(other) ?? other);
    });
  }

  /** What a host offers; `serviceUrl` finds a service's address in that. `hostname` is normalised. */
  async discover(hostname: string): Promise<HostServices | DiscoveryError> {
    const server = await this.serverOf(hostname);
    if (server !== hostname && hostnameIn(server) === undefined) {
      const setting = isBackendAlias(hostname) ? "the backend's hostname" : "LANDFORM_REGISTRY";
      const message = `${setting} is ${JSON.stringify(server)}. Set it to the name of a host, without "https://" or a path`;
      return { kind: "discoveryError", message };
    }
    return this.#services.get(server, () => this.#discover(server));
  }

  /** The user's token for a host; one that cannot be had is none (`tokenProblem` tells why). */
  async tokenFor(hostname: string): Promise<string | undefined> {
    const token = await this.#tokenOf(await this.serverOf(hostname));
    return typeof token === "string" ? token : undefined;
  }

  /** Why the user's program that keeps tokens does not give one. */
  async tokenProblem(hostname: string): Promise<string | undefined> {
    const token = await this.#tokenOf(await this.serverOf(hostname));
    return typeof token === "object" ? token.message : undefined;
  }

  /**
   * Ask a service of a host: with the user's token for the host, as patiently as the user wants (`registryProblem` puts
   * a problem into words).
   */
  async ask(
    hostname: string,
    url: URL,
    added: Readonly<Record<string, string>> = {},
  ): Promise<HttpAnswer | HttpProblem> {
    const token = await this.tokenFor(hostname);
    const headers = {
      ...added,
      "X-Terraform-Version": this.dialect.version,
      ...(token !== undefined && { Authorization: `Bearer ${token}` }),
    };
    return this.http.send({ url, headers, ...this.limits });
  }

  /** The session for a repository in an OCI registry, which has its own credentials. */
  ociSession(address: RepositoryAddress): Promise<RegistrySession> {
    return this.#ociSessions.getOrInsertComputed(`${address.registry}/${address.name}`, async () => {
      const { RegistrySession } = await import("../oci/registry-session.js");
      return new RegistrySession(address, {
        http: this.http,
        env: this.#env,
        settings: this.#cliConfig.ociCredentials,
      });
    });
  }

  #tokenOf(hostname: string): Promise<string | undefined | HelperError> {
    return this.#tokens.get(hostname, async () => {
      this.#helper ??= findCredentialsHelper(this.#cliConfig, this.#env, this.dialect);
      const helper = await this.#helper;
      return tokenFor(hostname, {
        env: this.#env,
        config: this.#cliConfig,
        file: credentialsFile(this.#env, this.dialect),
        ...(helper && { helper }),
      });
    });
  }

  async #discover(hostname: string): Promise<HostServices | DiscoveryError> {
    const configured = this.#cliConfig.hosts.get(hostname);
    const token = configured === undefined ? await this.#tokenOf(hostname) : undefined;
    return discoverServices({
      hostname,
      http: this.http,
      limits: this.limits,
      ...(typeof token === "string" && { token }),
      ...(configured !== undefined && { configured }),
    });
  }
}

/** Why a registry gave no answer: how often it was asked, too. */
export function registryProblem({ message, attempts, isTemporary }: HttpProblem, { name }: Dialect): string {
  if (!isTemporary) return message;
  const times = attempts > 1 ? ` after ${attempts} attempts` : "";
  return name === "tofu"
    ? `request failed${times}: ${message}`
    : `the request failed${times}, please try again later: ${message}`;
}

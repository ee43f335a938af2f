import { discardBody, type HttpAnswer, type HttpClient, isHttpProblem } from "@landform/http";
import type { ProcessEnvironment } from "@landform/system";
import { type FetchProblem, fetchProblem, isFetchProblem } from "../modules/fetch-problem.js";
import { answerChallenge, type Challenge, parseChallenge } from "./answer-challenge.js";
import type { Credentials, OciCredentialSettings } from "./credential-settings.js";
import { findCredentials } from "./find-credentials.js";
import type { RepositoryAddress } from "./repository-address.js";

export interface RegistrySessionOptions {
  readonly http: HttpClient;
  readonly env: ProcessEnvironment;
  readonly settings: OciCredentialSettings | undefined;
}

/**
 * Authenticated requests for one repository. Credentials are looked up when the registry first asks for them, and a
 * token is reused until the registry rejects it.
 */
export class RegistrySession {
  readonly address: RepositoryAddress;
  /** `https://HOST/v2/NAME/` */
  readonly baseUrl: URL;
  readonly #options: RegistrySessionOptions;
  #credentials: Promise<Credentials | FetchProblem | undefined> | undefined;
  #authorization: string | undefined;

  constructor(address: RepositoryAddress, options: RegistrySessionOptions) {
    // Docker Hub serves its API under another name.
    const host = address.registry === "docker.io" ? "registry-1.docker.io" : address.registry;
    this.address = address;
    this.baseUrl = new URL(`https://${host}/v2/${address.name}/`);
    this.#options = options;
  }

  /** Any status is an answer. Other origins, such as redirect targets, get no credentials and cannot ask for them. */
  async get(url: URL, accept: string): Promise<HttpAnswer | FetchProblem> {
    const answer = await this.#send(url, accept);
    if (isFetchProblem(answer) || answer.status !== 401 || answer.url.origin !== this.baseUrl.origin) return answer;
    const challenge = parseChallenge(answer.headers.get("www-authenticate") ?? "");
    if (challenge === undefined) return answer;
    discardBody(answer);
    const authorization = await this.#authorize(challenge);
    if (isFetchProblem(authorization)) return fetchProblem(`GET "${url.href}": ${authorization.message}`);
    this.#authorization = authorization;
    return this.#send(url, accept);
  }

  async #send(url: URL, accept: string): Promise<HttpAnswer | FetchProblem> {
    const authorization = url.origin === this.baseUrl.origin ? this.#authorization : undefined;
    const headers = { Accept: accept, ...(authorization !== undefined && { Authorization: authorization }) };
    const answer = await this.#options.http.send({ url, headers });
    return isHttpProblem(answer) ? fetchProblem(answer.message) : answer;
  }

  async #authorize(challenge: Challenge): Promise<string | FetchProblem> {
    const { settings, env, http } = this.#options;
    this.#credentials ??= findCredentials(this.address, settings, env);
    const credentials = await this.#credentials;
    if (isFetchProblem(credentials)) {
      this.#credentials = undefined;
      return fetchProblem(`failed to resolve credential: ${credentials.message}`);
    }
    return answerChallenge(challenge, this.address.name, credentials, http);
  }
}

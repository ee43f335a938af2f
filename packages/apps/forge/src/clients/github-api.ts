import { endpoint } from "@octokit/endpoint";
import type { Endpoints } from "@octokit/types";
import type { ForgeOptions, ForgeSettings } from "../forge.js";
import { decode, listSchema } from "./answers.js";
import { type ApiRequest, Connection, jsonOf } from "./connection.js";
import { runGraphQlQuery } from "./graphql.js";

/** The compiler checks routes and their parameters against GitHub's description of its API. */
type Route = Extract<keyof Endpoints, `${string} /repos/{owner}/{repo}${string}`>;
type Arguments<R extends Route> = Omit<Endpoints[R]["parameters"], "owner" | "repo">;

const rightsAdvice =
  'The token needs "contents: read", and "write" for pull-requests, statuses and issues; for webhooks, also that permission. In Actions, set these in the workflow\'s "permissions". To open a pull request, the repository must also allow Actions to create them. The job of a fork can only read.';

/** The API is on a host of its own for github.com and its regional sites, and below `/api` on Enterprise Server. */
export function gitHubApiUrls(url: string): { readonly rest: string; readonly graph: string } {
  const host = new URL(url).host.replace(/^www\./, "");
  return host === "github.com" || host.endsWith(".ghe.com")
    ? { rest: `https://api.${host}`, graph: `https://api.${host}/graphql` }
    : { rest: `${url}/api/v3`, graph: `${url}/api/graphql` };
}

/** A client for GitHub's API, bound to one repository. Octokit builds the requests, and `Connection` sends them. */
export class GitHubApi {
  readonly connection: Connection;
  readonly #graphUrl: string;
  readonly #defaults: object;

  constructor({ url, repository, token }: ForgeSettings, options: ForgeOptions) {
    const { rest, graph } = gitHubApiUrls(url);
    const [owner, repo] = repository.split("/");
    const authentication = { authorization: `Bearer ${token}` };
    this.connection = new Connection({ apiUrl: rest, token, authentication, rightsAdvice }, options);
    this.#graphUrl = graph;
    this.#defaults = { baseUrl: rest, owner, repo };
  }

  async send<R extends Route>(route: R, args: Arguments<R>, extra: Partial<ApiRequest> = {}): Promise<unknown> {
    return jsonOf(await this.connection.send({ ...this.#request(route, args), ...extra }));
  }

  async download<R extends Route>(route: R, args: Arguments<R>): Promise<Uint8Array> {
    return (await this.connection.send({ ...this.#request(route, args), isDownload: true })).body;
  }

  async list<R extends Route>(route: R, args: Arguments<R>): Promise<unknown[]> {
    const items: unknown[] = [];
    const request = this.#request(route, { ...args, per_page: 100 });
    for (let url: string | undefined = request.url; url !== undefined;) {
      const answer = await this.connection.send({ ...request, url });
      items.push(...decode(listSchema, jsonOf(answer)));
      url = /<([^<>]+)>;\s*rel="next"/.exec(answer.headers.get("link") ?? "")?.[1];
    }
    return items;
  }

  query(query: string, variables = {}): Promise<unknown> {
    return runGraphQlQuery(this.connection, this.#graphUrl, query, variables);
  }

  #request(route: string, args: object): ApiRequest {
    const { method, url, body } = endpoint(route, { ...this.#defaults, ...args });
    // Pin the API version, because the next one drops `merge_commit_sha`.
    const headers = { accept: "application/vnd.github+json", "x-github-api-version": "2022-11-28" };
    return { method, url, headers, body: body === undefined ? undefined : JSON.stringify(body) };
  }
}

import { createHash } from "node:crypto";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import type { IncomingMessage } from "node:http";
import { createServer } from "node:https";
import { buffer } from "node:stream/consumers";

export const token = "secret.atlasv1.token";
/** Part of every download and upload URL, which are credentials too. */
export const signature = "secret-signature";

export interface Workspace {
  readonly name: string;
  /** A tag without a value has an empty one. */
  readonly tags: Record<string, string>;
  readonly versions: StateVersion[];
  project: string | undefined;
  executionMode: string;
  terraformVersion: string;
  isLocked: boolean;
  /** More attributes, as the API names them. */
  attributes: Record<string, unknown>;
  /** The attributes of each variable. */
  readonly variables: Record<string, unknown>[];
}

export interface StateVersion {
  /** As sent by the client. */
  readonly attributes: Readonly<Record<string, unknown>>;
  /** Undefined while the version is pending. */
  state: string | undefined;
  json: string | undefined;
}

export interface Reply {
  readonly status: number;
  readonly body?: unknown;
}

/** Leaves the request waiting. */
export const noAnswer: Reply = { status: 0 };

export interface Resource {
  readonly id?: string;
  readonly attributes?: Record<string, unknown>;
  readonly relationships?: Record<string, { readonly data: Resource | Resource[] | null }>;
}

export interface Request {
  readonly query: URLSearchParams;
  readonly bytes: Buffer;
  readonly text: string;
  readonly data: Resource | Resource[];
}

export const notFound = refusal(404, "not found");
const pageSize = 2;

export function refusal(status: number, title: string, detail?: string): Reply {
  return { status, body: { errors: [{ status: String(status), title, detail }] } };
}

/** The state storage API of HCP Terraform for the organization `acme`, over TLS. Terraform itself works against it. */
export class TfeServer {
  readonly workspaces = new Map<string, Workspace>();
  readonly projects: string[] = [];
  /** `METHOD /path` of each request, without `/api/v2`. */
  readonly requests: string[] = [];
  readonly headers: Record<string, string> = { "TFP-API-Version": "2.6", "TFP-AppName": "HCP Terraform" };
  host = "";
  /** False: like older servers, require the state in the request that creates its version. */
  hasUploadUrls = true;
  /** Stands between a request and its handler, to inject faults. */
  intercept = (_request: string, handle: () => Reply, _body: string): Reply => handle();
  /** Handles requests before the server does, unless it returns undefined. `TfeRuns` sets it. */
  extension = (_line: string, _request: Request): Reply | undefined => undefined;
  readonly #server = createServer({ key: testdata("localhost.key"), cert: testdata("localhost.pem") });

  async start(): Promise<this> {
    this.#server.on("request", async (request, response) => {
      const { status, body } = this.#answer(request, await buffer(request));
      if (status === noAnswer.status) return;
      const type = request.url?.startsWith("/api/") ? "application/vnd.api+json" : "application/json";
      response.writeHead(status, { ...this.headers, "Content-Type": type });
      response.end(typeof body === "string" || Buffer.isBuffer(body) ? body : JSON.stringify(body));
    });
    await once(this.#server.listen(0, "127.0.0.1"), "listening");
    const address = this.#server.address();
    this.host = `localhost:${typeof address === "object" ? address?.port : ""}`;
    return this;
  }

  close(): void {
    this.#server.close();
    this.#server.closeAllConnections();
  }

  add(name: string, settings: Partial<Workspace> = {}): Workspace {
    const defaults = { project: undefined, executionMode: "local", terraformVersion: "latest", isLocked: false };
    const workspace = { name, tags: {}, versions: [], attributes: {}, variables: [], ...defaults, ...settings };
    this.workspaces.set(name, workspace);
    return workspace;
  }

  /** The latest version whose state has been uploaded. */
  current(name: string): StateVersion | undefined {
    return this.workspaces.get(name)?.versions.findLast(({ state }) => state !== undefined);
  }

  #answer({ method, url = "", headers }: IncomingMessage, bytes: Buffer): Reply {
    const text = String(bytes);
    const { pathname, searchParams: query } = new URL(url, "https://localhost");
    const line = `${method} ${pathname.replace("/api/v2", "")}`;
    this.requests.push(line);
    const isPublic = method === "PUT" || /\/ping$|well-known| \/logs\//.test(line);
    if (!isPublic && headers.authorization !== `Bearer ${token}`) return refusal(401, "unauthorized");
    const data = (method === "PUT" ? undefined : JSON.parse(text || "{}")?.data) ?? {};
    const request = { query, bytes, text, data };
    return this.intercept(line, () => this.extension(line, request) ?? this.#route(line, request), text);
  }

  #route(line: string, request: Request): Reply {
    const name = String(one(request).attributes?.name);
    switch (line) {
      case "GET /.well-known/terraform.json":
        return { status: 200, body: { "tfe.v2": "/api/v2/", "tfe.v2.1": "/api/v2/" } };
      case "GET /ping":
        return { status: 204 };
      case "GET /organizations/acme/entitlement-set":
        return found({ type: "entitlement-sets", id: "org-1", attributes: { operations: true } });
      case "GET /organizations/acme/projects":
        return page(this.projects.map(projectResource), request);
      case "POST /organizations/acme/projects":
        this.projects.push(name);
        return found(projectResource(name));
      case "GET /organizations/acme/workspaces": {
        const matching = [...this.workspaces.values()].filter((workspace) => matches(workspace, request));
        return page(matching.map(workspaceResource), request);
      }
      case "POST /organizations/acme/workspaces":
        if (this.workspaces.has(name)) return refusal(422, "invalid attribute", "Name has already been taken");
        return update(this.add(name), request);
    }
    if (line.startsWith("GET /state-versions/")) return found({ type: "state-versions", id: line.split("/").at(-1) });
    if (line.startsWith("GET /state-version-outputs/")) {
      const outputs = [...this.workspaces.values()].flatMap((each) =>
        outputResources(each, this.current(each.name), true),
      );
      return found(outputs.find(({ id }) => line.endsWith(`/${id}`)));
    }
    const [, method, key = "", rest = ""] =
      /^(\w+) \/(?:organizations\/acme\/workspaces\/|workspaces\/ws-|objects\/)([^/]+)(.*)$/.exec(line) ?? [];
    const workspace = this.workspaces.get(key);
    if (workspace === undefined) return notFound;
    if (line.includes(signature)) return transfer(workspace, rest, request);
    return this.#routeWorkspace(`${method} ${rest}`.trim(), workspace, request);
  }

  #routeWorkspace(line: string, workspace: Workspace, request: Request): Reply {
    const current = this.current(workspace.name);
    switch (line) {
      case "GET":
      case "PATCH":
        return update(workspace, request);
      case "DELETE":
      case "POST /actions/safe-delete":
        if (line !== "DELETE" && workspace.isLocked) return refusal(409, "conflict", "Workspace is currently locked");
        this.workspaces.delete(workspace.name);
        return { status: 204 };
      case "GET /tag-bindings":
      case "PATCH /tag-bindings":
      case "POST /relationships/tags":
        addTags(workspace, request.data);
        return found(Object.entries(workspace.tags).map(bindingResource));
      case "POST /actions/lock":
        return setLock(workspace, true);
      case "POST /actions/unlock":
      case "POST /actions/force-unlock":
        return setLock(workspace, false);
      case "GET /vars":
      case "GET /all-vars":
        return page(
          workspace.variables.map((attributes) => ({ type: "vars", id: `var-${attributes.key}`, attributes })),
          request,
        );
      case "GET /current-state-version":
        return current === undefined ? notFound : this.#describe(workspace, current);
      case "GET /current-state-version-outputs":
        return found(outputResources(workspace, current, false));
      case "POST /state-versions":
        return this.#createVersion(workspace, request);
      default:
        return notFound;
    }
  }

  #createVersion(workspace: Workspace, request: Request): Reply {
    const { attributes = {} } = one(request);
    const previous = attributes.force === true ? undefined : this.current(workspace.name)?.attributes;
    const version = { attributes, state: decoded(attributes.state), json: decoded(attributes["json-state"]) };
    if (!workspace.isLocked) return refusal(409, "conflict", "The workspace must be locked");
    if (version.state === undefined && !this.hasUploadUrls)
      return refusal(422, "param is missing or the value is empty: state");
    if (version.state !== undefined && !isIntact(version, version.state)) return refusal(422, "wrong metadata");
    if (previous && (previous.lineage !== attributes.lineage || Number(previous.serial) >= Number(attributes.serial)))
      return refusal(409, "conflict", "The serial or lineage does not follow the current state");
    workspace.versions.push(version);
    return this.#describe(workspace, version);
  }

  #describe({ name, versions }: Workspace, version: StateVersion): Reply {
    const index = versions.indexOf(version);
    const url = `https://${this.host}/objects/${name}/${signature}/${index}`;
    const urls =
      version.state === undefined
        ? { "hosted-state-upload-url": `${url}/state`, "hosted-json-state-upload-url": `${url}/json` }
        : { "hosted-state-download-url": `${url}/state` };
    return found({ type: "state-versions", id: `sv-${index}`, attributes: urls });
  }
}

function transfer({ versions }: Workspace, path: string, { text }: Request): Reply {
  const [index, part] = path.split("/").slice(-2);
  const version = versions[Number(index)];
  if (version === undefined) return notFound;
  if (text === "") return { status: 200, body: version.state };
  if (part === "json") version.json = text;
  else if (isIntact(version, text)) version.state = text;
  else return refusal(412, "wrong metadata");
  return { status: 200 };
}

function isIntact({ attributes }: StateVersion, state: string): boolean {
  const { serial, lineage } = JSON.parse(state);
  const md5 = createHash("md5").update(state).digest("hex");
  return attributes.md5 === md5 && attributes.serial === serial && attributes.lineage === lineage;
}

function setLock(workspace: Workspace, isLocked: boolean): Reply {
  if (workspace.isLocked === isLocked) return refusal(409, "conflict", `Already ${isLocked ? "locked" : "unlocked"}`);
  workspace.isLocked = isLocked;
  return found(workspaceResource(workspace));
}

function update(workspace: Workspace, request: Request): Reply {
  const { attributes = {}, relationships = {} } = one(request);
  workspace.terraformVersion = String(attributes["terraform-version"] ?? workspace.terraformVersion);
  workspace.project ??= [relationships.project?.data].flat()[0]?.id;
  addTags(workspace, relationships.tags?.data ?? []);
  addTags(workspace, relationships["tag-bindings"]?.data ?? []);
  return found(workspaceResource(workspace));
}

function addTags({ tags }: Workspace, data: Request["data"]): void {
  for (const { attributes } of [data].flat())
    if (attributes) tags[String(attributes.name ?? attributes.key)] = String(attributes.value ?? "");
}

function matches({ name, tags, project }: Workspace, { query }: Request): boolean {
  return [...query].every(([parameter, value]) => {
    if (parameter === "search[name]") return name.includes(value);
    if (parameter === "search[tags]") return value.split(",").every((tag) => tag in tags);
    if (parameter === "filter[project][id]") return project === value;
    return !parameter.endsWith("[key]") || tags[value] === query.get(parameter.replace("[key]", "[value]"));
  });
}

export function workspaceResource(workspace: Workspace) {
  const { name, tags, executionMode, terraformVersion, isLocked, versions } = workspace;
  const attributes = {
    name,
    locked: isLocked,
    operations: executionMode !== "local",
    permissions: { "can-force-delete": true, "can-queue-run": true, "can-queue-apply": true },
    "execution-mode": executionMode,
    "terraform-version": terraformVersion,
    "tag-names": Object.keys(tags),
    ...workspace.attributes,
  };
  const index = versions.findLastIndex(({ state }) => state !== undefined);
  const data = index < 0 ? null : { type: "state-versions", id: `sv-${index}` };
  return { type: "workspaces", id: `ws-${name}`, attributes, relationships: { "current-state-version": { data } } };
}

function projectResource(name: string) {
  return { type: "projects", id: `prj-${name}`, attributes: { name } };
}

function bindingResource([key, value]: readonly [string, string]) {
  return { type: "tag-bindings", id: `tb-${key}`, attributes: { key, value } };
}

function outputResources(workspace: Workspace, version: StateVersion | undefined, withSecrets: boolean) {
  const text = decoded(version?.attributes["json-state-outputs"]) ?? "{}";
  const outputs: Record<string, Record<string, unknown>> = JSON.parse(text) ?? {};
  return Object.entries(outputs).map(([name, { type, value, sensitive }]) => ({
    type: "state-version-outputs",
    id: `wsout-${workspace.name}-${name}`,
    attributes: { name, value: sensitive && !withSecrets ? null : value, sensitive, "detailed-type": type },
  }));
}

function page(all: readonly unknown[], { query }: Request): Reply {
  const number = Number(query.get("page[number]") ?? 1);
  const total = Math.ceil(all.length / pageSize);
  const pagination = { "current-page": number, "next-page": number < total ? number + 1 : null, "total-pages": total };
  return { status: 200, body: { data: all.slice((number - 1) * pageSize, number * pageSize), meta: { pagination } } };
}

export function found(data: unknown): Reply {
  return { status: 200, body: { data } };
}

export function one({ data }: Request): Resource {
  return Array.isArray(data) ? {} : data;
}

function decoded(base64: unknown): string | undefined {
  return typeof base64 === "string" ? Buffer.from(base64, "base64").toString() : undefined;
}

function testdata(name: string): Buffer {
  return readFileSync(new URL(`testdata/${name}`, import.meta.url));
}

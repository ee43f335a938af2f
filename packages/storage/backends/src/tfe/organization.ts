import { memberAt } from "../json-document.js";
import { haveValues, type WorkspaceTag } from "../workspace-mapping.js";
import { type ApiResource, textOf } from "./json-api.js";
import { isTfeError, type TfeClient, type TfeError } from "./tfe-client.js";
import type { TfeSettings } from "./tfe-settings.js";

/** The workspaces of an organization, by their names on the server, with the configured project and tags. */
export class Organization {
  readonly #client: TfeClient;
  readonly #path: string;
  readonly #project: string;
  readonly #tags: readonly WorkspaceTag[];

  constructor(client: TfeClient, { organization, project, mapping }: TfeSettings) {
    this.#client = client;
    this.#path = `organizations/${encodeURIComponent(organization)}`;
    this.#project = project;
    this.#tags = mapping.kind === "tags" ? mapping.tags : [];
  }

  entitlements(): Promise<ApiResource | TfeError> {
    return this.#client.resource("GET", `${this.#path}/entitlement-set`);
  }

  /** Sorted. A project that does not exist yet does not limit the list. */
  async workspaceNames(prefix: string): Promise<readonly string[] | TfeError> {
    const project = await this.#findProject();
    if (isTfeError(project)) return project;
    const workspaces = await this.#client.list(`${this.#path}/workspaces`, {
      ...tagFilter(this.#tags),
      ...(prefix !== "" && { "search[name]": prefix }),
      ...(project && { "filter[project][id]": project.id }),
    });
    if (isTfeError(workspaces)) return workspaces;
    const names = workspaces.map((workspace) => textOf(workspace, "name"));
    return names.filter((name) => name.startsWith(prefix) && name !== prefix).sort();
  }

  async findWorkspace(name: string): Promise<ApiResource | undefined | TfeError> {
    const workspace = await this.#client.resource("GET", this.#workspacePath(name));
    return isTfeError(workspace) && workspace.status === 404 ? undefined : workspace;
  }

  /** Creates the project too, if necessary. */
  async createWorkspace(name: string): Promise<ApiResource | TfeError> {
    const project = (await this.#findProject()) ?? (await this.#createProject());
    if (isTfeError(project)) return project;
    const tags = this.#tags;
    const relationships = {
      ...(project && { project: { data: { type: "projects", id: project.id } } }),
      ...(tags.length > 0 && { [haveValues(tags) ? "tag-bindings" : "tags"]: tagDocument(tags) }),
    };
    const data = { type: "workspaces", attributes: { name }, relationships };
    return this.#client.resource("POST", `${this.#path}/workspaces`, data);
  }

  setVersion({ id }: ApiResource, version: string): Promise<ApiResource | TfeError> {
    const data = { type: "workspaces", attributes: { "terraform-version": version } };
    return this.#client.resource("PATCH", `workspaces/${id}`, data);
  }

  async addMissingTags(workspace: ApiResource): Promise<TfeError | undefined> {
    const missing = await this.#missingTags(workspace);
    if (isTfeError(missing)) return missing;
    if (missing.length === 0) return undefined;
    const [method, path] = haveValues(missing) ? ["PATCH", "tag-bindings"] : ["POST", "relationships/tags"];
    const response = await this.#client.call(method, `workspaces/${workspace.id}/${path}`, tagDocument(missing));
    return isTfeError(response) ? response : undefined;
  }

  /** Unless forced, a server that supports safe deletion refuses if the workspace is locked or manages resources. */
  async deleteWorkspace(name: string, force: boolean): Promise<TfeError | undefined> {
    const workspace = await this.findWorkspace(name);
    if (workspace === undefined || isTfeError(workspace)) return workspace;
    const isSafe = !force && memberAt(workspace.attributes, "permissions", "can-force-delete") !== undefined;
    const [method, action] = isSafe ? ["POST", "/actions/safe-delete"] : ["DELETE", ""];
    const response = await this.#client.call(method, this.#workspacePath(name) + action);
    return isTfeError(response) ? response : undefined;
  }

  async #missingTags({ id, attributes }: ApiResource): Promise<readonly WorkspaceTag[] | TfeError> {
    const names = [attributes["tag-names"]].flat();
    const unlisted = this.#tags.filter(({ key, value }) => value !== undefined || !names.includes(key));
    if (unlisted.length === 0) return [];
    const bindings = await this.#client.list(`workspaces/${id}/tag-bindings`);
    if (isTfeError(bindings)) return haveValues(unlisted) ? bindings : unlisted;
    const bound = new Map(bindings.map((binding) => [textOf(binding, "key"), textOf(binding, "value")]));
    return unlisted.filter(({ key, value }) => (value === undefined ? !bound.has(key) : bound.get(key) !== value));
  }

  async #findProject(): Promise<ApiResource | undefined | TfeError> {
    if (this.#project === "") return undefined;
    const projects = await this.#client.list(`${this.#path}/projects`, { "filter[names]": this.#project });
    if (isTfeError(projects)) return this.#projectError("retrieve", projects);
    return projects.find((project) => textOf(project, "name") === this.#project);
  }

  async #createProject(): Promise<ApiResource | undefined | TfeError> {
    if (this.#project === "") return undefined;
    const data = { type: "projects", attributes: { name: this.#project } };
    const project = await this.#client.resource("POST", `${this.#path}/projects`, data);
    if (!isTfeError(project)) return project;
    // Another root may have created it at the same moment.
    return (await this.#findProject()) ?? this.#projectError("create", project);
  }

  #projectError(verb: string, error: TfeError): TfeError {
    return { ...error, message: `failed to ${verb} project ${this.#project}: ${error.message}` };
  }

  #workspacePath(name: string): string {
    return `${this.#path}/workspaces/${encodeURIComponent(name)}`;
  }
}

/** Keys are always searched as tag names, because older servers ignore `filter[tagged]` and would list everything. */
function tagFilter(tags: readonly WorkspaceTag[]): Readonly<Record<string, string>> {
  if (tags.length === 0) return {};
  const filter: Record<string, string> = { "search[tags]": tags.map(({ key }) => key).join(",") };
  for (const [index, { key, value }] of tags.entries()) {
    if (value === undefined) continue;
    filter[`filter[tagged][${index}][key]`] = key;
    filter[`filter[tagged][${index}][value]`] = value;
  }
  return filter;
}

function tagDocument(tags: readonly WorkspaceTag[]): object {
  const data = tags.map((tag) =>
    tag.value === undefined
      ? { type: "tags", attributes: { name: tag.key } }
      : { type: "tag-bindings", attributes: tag },
  );
  return { data };
}

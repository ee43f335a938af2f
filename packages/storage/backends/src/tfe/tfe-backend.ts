import type { Diagnostic, WithDiagnostics } from "@landform/diagnostics";
import type { StateStore } from "@landform/state";
import { isReadOnlyMode, readOnlyRefusal } from "@landform/system";
import { type Backend, defaultWorkspace } from "../backend.js";
import { problem } from "../remote-problems.js";
import { formatTags, type WorkspaceMapping, withPrefix } from "../workspace-mapping.js";
import { runsRemotely } from "./check-use.js";
import { type ApiResource, textOf } from "./json-api.js";
import type { Organization } from "./organization.js";
import type { RemoteWorkspace } from "./remote-workspace.js";
import { isTfeError } from "./tfe-client.js";
import type { TfeConnection } from "./tfe-connection.js";
import { TfeStateStore } from "./tfe-state-store.js";

type Found = WithDiagnostics<ApiResource | undefined>;

/** Maps local workspaces to those of an organization. */
export class TfeBackend implements Backend {
  readonly hasWorkspaces: boolean;
  readonly mapping: WorkspaceMapping;
  readonly #organization: Organization;
  readonly #connection: TfeConnection;

  constructor(organization: Organization, connection: TfeConnection) {
    this.mapping = connection.settings.mapping;
    this.hasWorkspaces = this.mapping.kind !== "default";
    this.#organization = organization;
    this.#connection = connection;
  }

  async workspaces(): Promise<WithDiagnostics<readonly string[]>> {
    const { mapping } = this;
    if (mapping.kind === "default") return { value: [defaultWorkspace], diagnostics: [] };
    if (mapping.kind === "name") return { value: [mapping.name], diagnostics: [] };
    const prefix = mapping.kind === "prefix" ? mapping.prefix : "";
    const names = await this.#organization.workspaceNames(prefix);
    if (isTfeError(names))
      return { value: [], diagnostics: [problem(`Failed to get existing workspaces: ${names.message}`)] };
    return { value: names.map((name) => name.slice(prefix.length)), diagnostics: [] };
  }

  async open(localName: string): Promise<WithDiagnostics<StateStore | undefined>> {
    const { value, diagnostics } = await this.#findOrCreate(localName);
    return { value: value && new TfeStateStore(value, this.#connection), diagnostics };
  }

  async openRemote(localName: string): Promise<WithDiagnostics<RemoteWorkspace | undefined>> {
    const { value: resource, diagnostics } = await this.#findOrCreate(localName);
    if (resource === undefined) return { value: undefined, diagnostics };
    const { client, settings } = this.#connection;
    const { type, hostname, organization } = settings;
    const place = { type, hostname, organization, name: textOf(resource, "name") };
    return {
      value: { ...place, runsRemotely: runsRemotely(resource, this.#connection), resource, client },
      diagnostics,
    };
  }

  async #findOrCreate(localName: string): Promise<Found> {
    const name = remoteName(localName, this.mapping);
    if (typeof name !== "string") return { value: undefined, diagnostics: [name] };
    const { readOnly, env } = this.#connection.context;
    const workspace = await this.#organization.findWorkspace(name);
    if (isTfeError(workspace)) return failed(`Failed to retrieve workspace ${name}: ${workspace.message}`);
    if (workspace === undefined && isReadOnlyMode(env)) {
      const advice =
        'It does not exist yet, or the token may not read it. Outside this mode, "workspace new" or init creates it.';
      return { value: undefined, diagnostics: [readOnlyRefusal(`create the workspace ${name}`, advice)] };
    }
    if (workspace === undefined && readOnly)
      return failed(
        `Workspace ${name} does not exist, or the token may not read it. For a run on the server, its state must be shared with the run's workspace. To create it, run "workspace new" or init in its own configuration.`,
      );
    if (workspace === undefined) return this.#create(name);
    const error = readOnly ? undefined : await this.#organization.addMissingTags(workspace);
    if (error !== undefined) return failed(`Error updating the tags of workspace ${name}: ${error.message}`);
    return { value: workspace, diagnostics: [] };
  }

  async deleteWorkspace(localName: string, { force = false } = {}): Promise<readonly Diagnostic[]> {
    const name = this.mapping.kind === "name" ? onlyOne(this.mapping.name) : remoteName(localName, this.mapping);
    if (typeof name !== "string") return [name];
    const error = await this.#organization.deleteWorkspace(name, force);
    return error === undefined ? [] : [problem(`error deleting workspace ${name}: ${error.message}`)];
  }

  /** A workspace that `TF_WORKSPACE` names is neither created nor tagged, so that a typo changes nothing. */
  async checkSelection(name: string): Promise<Diagnostic | undefined> {
    const { context, settings } = this.#connection;
    const notFound = (where: string): Diagnostic => ({
      ...problem("Invalid workspace selection"),
      detail: `${context.dialect.productName} failed to find workspace "${name}" ${where}`,
    });
    const workspace = await this.#organization.findWorkspace(name);
    if (isTfeError(workspace)) return problem(`Failed to retrieve workspace ${name}: ${workspace.message}`);
    if (workspace === undefined) return notFound(`in organization ${settings.organization}.`);
    const { value: names, diagnostics } = await this.workspaces();
    if (this.mapping.kind !== "tags" || names.includes(name)) return undefined;
    const tags = formatTags(this.mapping.tags);
    return diagnostics[0] ?? notFound(`with the tags specified in your configuration:\n[${tags}]`);
  }

  async #create(name: string): Promise<Found> {
    const { version } = this.#connection.context.dialect;
    const created = await this.#organization.createWorkspace(name);
    if (isTfeError(created)) return failed(`Error creating workspace ${name}: ${created.message}`);
    // A separate request, because the server may not offer this version.
    const updated = await this.#organization.setVersion(created, version);
    if (!isTfeError(updated)) return { value: updated, diagnostics: [] };
    const warning: Diagnostic = {
      severity: "warning",
      summary: "Version not available on the server",
      detail: `The new workspace ${name} uses version ${textOf(created, "terraform-version")} instead of ${version}: ${updated.message}`,
    };
    return { value: created, diagnostics: [warning] };
  }
}

function remoteName(name: string, mapping: WorkspaceMapping): string | Diagnostic {
  if (mapping.kind === "default") return name === defaultWorkspace ? mapping.name : onlyOne(defaultWorkspace);
  if (mapping.kind === "name") return name === mapping.name ? name : onlyOne(mapping.name);
  if (name === defaultWorkspace) return noDefault;
  return withPrefix(name, mapping);
}

function onlyOne(name: string): Diagnostic {
  return { ...problem("workspaces not supported"), detail: `This configuration can only use the workspace "${name}".` };
}

const noDefault: Diagnostic = {
  severity: "error",
  summary: "default workspace not supported",
  detail: 'This backend has only named workspaces. Pick one with "workspace select", or add one with "workspace new".',
};

function failed(summary: string): Found {
  return { value: undefined, diagnostics: [problem(summary)] };
}

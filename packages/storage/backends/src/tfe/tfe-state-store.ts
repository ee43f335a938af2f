import { createHash } from "node:crypto";
import { type Diagnostic, hasErrors, invariant, type WithDiagnostics } from "@landform/diagnostics";
import type {
  ReadOptions,
  SideObjects,
  SnapshotDetails,
  StateHistory,
  StateStore,
  StateUse,
  StateVersions,
} from "@landform/state";
import { isAlreadyStored } from "../already-stored.js";
import { memberAt } from "../json-document.js";
import { loadingProblem, savingProblem } from "../remote-problems.js";
import { checkUse } from "./check-use.js";
import { type ApiResource, textOf } from "./json-api.js";
import { serverJournal } from "./server-journal.js";
import { stateVersions } from "./state-versions.js";
import { isTfeError, type ResourceResponse, type TfeError } from "./tfe-client.js";
import type { TfeConnection } from "./tfe-connection.js";
import { tfeHistory } from "./tfe-history.js";
import { WorkspaceLock } from "./workspace-lock.js";

const longestIntervalSeconds = 3600;

/** The state versions of one workspace. */
export class TfeStateStore implements StateStore {
  readonly writesUnchanged = false;
  readonly locking: WorkspaceLock;
  readonly sideObjects?: SideObjects;
  readonly versions: StateVersions;
  readonly history: StateHistory;
  readonly notePlace?: "server";
  snapshotIntervalMs = 0;
  readonly #workspace: ApiResource;
  readonly #connection: TfeConnection;
  #lastRead: string | undefined;
  /** The version last downloaded or uploaded. A version's content never changes. */
  #known: { readonly id: string; readonly snapshot: Uint8Array } | undefined;

  constructor(workspace: ApiResource, connection: TfeConnection) {
    this.#workspace = workspace;
    this.#connection = connection;
    this.locking = new WorkspaceLock(workspace, connection);
    this.versions = stateVersions(workspace, connection, () => this.#lastRead);
    this.history = tfeHistory(workspace, connection);
    if (memberAt(workspace.attributes, "has-journal") === true)
      this.sideObjects = serverJournal(connection.client, workspace.id);
    if (memberAt(workspace.attributes, "records-moves") === true) this.notePlace = "server";
    // Within a run on the server, the `remote` backend stores only the final state.
    if (connection.settings.type !== "cloud" && connection.context.env.TFE_RUN_ID)
      this.snapshotIntervalMs = Number.POSITIVE_INFINITY;
  }

  checkUse(use: StateUse): readonly Diagnostic[] {
    return checkUse(use, this.#workspace, this.#connection);
  }

  async read(options?: ReadOptions): Promise<WithDiagnostics<Uint8Array | undefined>> {
    const version = await this.#request("GET", "current-state-version");
    if (isTfeError(version)) {
      if (version.status !== 404) return unreadable(`error retrieving state: ${version.message}`, version);
      const isHidden = memberAt(this.#workspace.relationships, "current-state-version", "data", "id") !== undefined;
      if (isHidden) return unreadable("the workspace has a state, but the token may not read it", version);
      return { value: undefined, diagnostics: [] };
    }
    this.#lastRead = version.id;
    const excerpt = options?.onlyForWriter ? textOf(version, "writer-excerpt-v1") : "";
    if (excerpt !== "") return { value: Buffer.from(excerpt, "latin1"), diagnostics: [] };
    const url = textOf(version, "hosted-state-download-url");
    if (url === "") return unreadable("the server gave no address for the state", { status: 403 });
    if (version.id && version.id === this.#known?.id) return { value: this.#known.snapshot, diagnostics: [] };
    const response = await this.#connection.client.download(url);
    if (isTfeError(response)) return unreadable(`error downloading state: ${response.message}`, response);
    this.#known = { id: version.id, snapshot: response.body };
    return { value: response.body, diagnostics: [] };
  }

  async write(snapshot: Uint8Array, details?: SnapshotDetails): Promise<readonly Diagnostic[]> {
    invariant(details !== undefined, "state versions are written through a state manager");
    // Set first, because the run may give up on an upload that never ends.
    this.locking.isStateOutdated = details.isDispensable !== true;
    const written = await this.#write(snapshot, details);
    const mayBeStored = hasErrors(written) && details.signal?.aborted !== true;
    const diagnostics = mayBeStored && (await isAlreadyStored(this, snapshot)) ? [] : written;
    if (!hasErrors(diagnostics)) this.locking.isStateOutdated = false;
    return diagnostics;
  }

  async #write(snapshot: Uint8Array, details: SnapshotDetails): Promise<readonly Diagnostic[]> {
    const { file, isForced, isEncrypted, onlyMoves } = details;
    const { context, settings } = this.#connection;
    // The JSON documents would reveal what the encryption hides.
    const json = isEncrypted ? undefined : await context.stateJson?.(file.state, settings.type === "cloud");
    const attributes = {
      force: isForced,
      lineage: file.lineage,
      serial: file.serial,
      md5: createHash("md5").update(snapshot).digest("hex"),
      "json-state-outputs": base64(json?.outputs ?? "{}"),
      ...(onlyMoves === true && { "only-moves": true }),
    };
    const pending = await this.#createVersion(attributes);
    if (!isTfeError(pending)) return this.#upload(pending, snapshot, json?.state);
    if (!pending.message.includes("param is missing or the value is empty: state")) return [notUploaded(pending)];
    // Older servers have no upload URLs.
    const content = { state: base64(snapshot), ...(json?.state && { "json-state": base64(json.state) }) };
    const created = await this.#createVersion({ ...attributes, ...content });
    if (isTfeError(created)) return [notUploaded(created)];
    this.#known = { id: created.id, snapshot };
    return [];
  }

  async #upload(version: ApiResource, snapshot: Uint8Array, json: string | undefined): Promise<readonly Diagnostic[]> {
    const { client } = this.#connection;
    const jsonUrl = textOf(version, "hosted-json-state-upload-url");
    const [stateResponse, jsonResponse] = await Promise.all([
      client.upload(textOf(version, "hosted-state-upload-url"), snapshot),
      json === undefined || jsonUrl === "" ? undefined : client.upload(jsonUrl, json),
    ]);
    if (isTfeError(stateResponse)) return [notUploaded(stateResponse)];
    this.#known = { id: version.id, snapshot };
    if (!isTfeError(jsonResponse)) return [];
    const detail = `The state was saved, but not its JSON representation: ${jsonResponse.message}`;
    return [{ severity: "warning", summary: "Failed to upload the JSON state", detail }];
  }

  #createVersion(attributes: object): Promise<ResourceResponse | TfeError> {
    const id = this.#connection.context.env.TFE_RUN_ID;
    const run = id && { relationships: { run: { data: { type: "runs", id } } } };
    return this.#request("POST", "state-versions", { type: "state-versions", attributes, ...run });
  }

  /** For a `cloud` block, each response about state versions says whether the server wants intermediate snapshots. */
  async #request(method: string, path: string, data?: object): Promise<ResourceResponse | TfeError> {
    const { client, settings } = this.#connection;
    const response = await client.resource(method, `workspaces/${this.#workspace.id}/${path}`, data);
    if (settings.type === "cloud" && response.headers !== undefined) {
      const seconds = Math.min(Number(response.headers.get("x-terraform-snapshot-interval")), longestIntervalSeconds);
      this.snapshotIntervalMs = seconds > 0 ? seconds * 1000 : Number.POSITIVE_INFINITY;
    }
    return response;
  }
}

function base64(content: Uint8Array | string): string {
  return Buffer.from(content).toString("base64");
}

function notUploaded({ message }: TfeError): Diagnostic {
  return savingProblem(`error uploading state: ${message}`);
}

function unreadable(message: string, { status }: Pick<TfeError, "status">): WithDiagnostics<undefined> {
  const problem = loadingProblem(message);
  const isForbidden = status === 401 || status === 403 || status === 404;
  return { value: undefined, diagnostics: [isForbidden ? { ...problem, extra: { kind: "stateForbidden" } } : problem] };
}

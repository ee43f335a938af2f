import { readFileSync, statSync } from "node:fs";
import path from "node:path";
import { isConfigurationFile } from "@landform/analysis";
import type { Backend } from "@landform/backends";
import { isRecord } from "@landform/diagnostics";
import type { Dialect, FeatureName, Tool } from "@landform/dialect";
import { decodeText, type ProcessEnvironment } from "@landform/system";
import { currentWorkspace } from "../current-workspace.js";
import { attempt, namesIn, readStart, startBytes } from "../evidence-files.js";
import { isUnusedState, namesProviders, type StateWriter, writerOf } from "../state/state-writer.js";
import type { VariableOption } from "../variable-option.js";

/** How far a caller may go to read the stored state. Without it, only local files are read. */
export interface StateReach {
  /** The state, if the caller has read it. */
  readonly text?: string;
  /** The caller's backend, which replaces the one that the configuration names. */
  readonly backend?: Backend | undefined;
  /** Set if `init` may follow: the backend is then that of the configuration, with these `-backend-config` options. */
  readonly backendConfig?: readonly string[] | undefined;
  readonly variables?: readonly VariableOption[] | undefined;
  /** Finds the writer of the root's other environments. Called only if this one has never been applied. */
  readonly siblings?: (() => Promise<FoundWriter | undefined>) | undefined;
}

export interface WriterSearch {
  readonly directory: string;
  readonly dataDirectory: string;
  readonly env: ProcessEnvironment;
  readonly workspace: string | undefined;
  readonly access: StateReach | undefined;
  /** The tool, if it is already known. */
  readonly tool: Tool | undefined;
  readonly features?: readonly FeatureName[] | undefined;
  /** The release before 1.6 that `required_version` selects, if any. It signs in to S3 differently. */
  readonly olderRelease?: () => Promise<Dialect | undefined>;
}

export interface FoundWriter extends StateWriter {
  /** `record`: no state has told, so this is who last ran `init` here. */
  readonly source: "state" | "record";
  /** Reading the state failed. */
  readonly isUnread?: boolean;
  /** The state is the empty one that a new workspace gets. */
  readonly isUnused?: boolean;
  /** The state is that of another environment of the root. */
  readonly isOfSibling?: boolean;
}

/** Who wrote the stored state. This takes no lock, changes nothing and reports nothing: the command reads the state again. */
export async function findWriter(search: WriterSearch): Promise<FoundWriter | undefined> {
  const own = await findOwnWriter(search);
  const isNew = own?.source === "state" ? own.isUnused : !own?.isUnread;
  return (isNew ? await search.access?.siblings?.() : undefined) ?? own;
}

async function findOwnWriter(search: WriterSearch): Promise<FoundWriter | undefined> {
  const { directory, dataDirectory, env, access } = search;
  const workspace = search.workspace ?? (await currentWorkspace(env, directory));
  const remote = async () => import("./read-remote-state.js");
  if (access?.text !== undefined) return ofState(access.text);
  if (access?.backend !== undefined) {
    const stored = await (await remote()).readWorkspace(access.backend, workspace);
    return stored === undefined ? unread(undefined) : ofState(stored.text);
  }
  if (access?.backendConfig !== undefined && mayHaveBackend(directory)) {
    const found = await (await remote()).readFromConfiguration({ ...search, workspace });
    if (found?.text !== undefined) return ofState(found.text);
    // The state may be about to migrate from the former backend.
    const former = found?.isNew === false ? undefined : await findOwnWriter({ ...search, access: {} });
    if (former?.source === "state") return former;
    return found?.isUnread || former?.isUnread ? unread(ofBackend(found?.onlyTool)) : ofBackend(found?.onlyTool);
  }
  const recordText = readStart(path.resolve(directory, dataDirectory, "terraform.tfstate"));
  const record: unknown = attempt(() => JSON.parse(recordText).backend);
  const isLocal = !isRecord(record) || record.type === "local";
  const read = isLocal
    ? readLocal(directory, isRecord(record) && isRecord(record.config) ? record.config : {}, workspace)
    : access && (await (await remote()).readFromRecord({ ...search, workspace }));
  if (read?.text !== undefined) return ofState(read.text);
  const initializer = writerOf(recordText);
  // Without a state, a fresh clone cannot know a release. The backend's settings still fit only the tool that saved them.
  const found = initializer && { ...initializer, ...(read && { version: undefined }), source: "record" as const };
  return access !== undefined && read === undefined ? unread(found) : found;
}

function unread(found: FoundWriter | undefined): FoundWriter {
  return { tool: found?.tool, version: found?.version, source: "record", isUnread: true };
}

function ofState(text: string | undefined): FoundWriter | undefined {
  if (text === undefined) return undefined;
  const writer = writerOf(text);
  return writer && { ...writer, source: "state", isUnused: isUnusedState(text) };
}

function ofBackend(tool: Tool | undefined): FoundWriter | undefined {
  return tool && { tool, version: undefined, source: "record" };
}

/** Spares most configurations a second load. */
function mayHaveBackend(directory: string): boolean {
  return namesIn(directory)
    .filter(isConfigurationFile)
    .some((name) =>
      /\b(backend|cloud)\b/.test(attempt(() => decodeText(readFileSync(path.join(directory, name)))) ?? ""),
    );
}

/** A workspace without a state follows the default one. Undefined if a file cannot be read, as under a lock on Windows. */
function readLocal(
  directory: string,
  config: Readonly<Record<string, unknown>>,
  workspace: string,
): { readonly text: string | undefined } | undefined {
  const setting = (name: string, usual: string): string => (typeof config[name] === "string" ? config[name] : usual);
  const own = path.join(setting("workspace_dir", "terraform.tfstate.d"), workspace, "terraform.tfstate");
  for (const name of [...(workspace === "default" ? [] : [own]), setting("path", "terraform.tfstate")]) {
    const file = path.resolve(directory, name);
    const start = readStart(file);
    // Outputs come first, and may be large.
    if (start.length === startBytes && !namesProviders(start))
      return { text: attempt(() => readFileSync(file, "latin1")) };
    if (start !== "") return { text: start };
    if (attempt(() => statSync(file).size)) return undefined;
  }
  return { text: undefined };
}

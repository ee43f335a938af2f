import path from "node:path";
import { type Backend, backendTypeNamed, createBackend, defaultWorkspace, LocalBackend } from "@landform/backends";
import { hasErrors, silentLog } from "@landform/diagnostics";
import { type Dialect, dialectNamed, dialects, type Tool, withFeatures } from "@landform/dialect";
import { loadCliConfig } from "@landform/installer";
import { backendBlock } from "../backend/backend-block.js";
import { readBackendRecord } from "../backend/backend-record.js";
import { type BackendSettings, backendSetup, recordedSettings } from "../backend/open-backend.js";
import { createServiceFinder } from "../backend/service-finder.js";
import { readOverrides } from "../migration/read-overrides.js";
import type { WriterSearch } from "./find-writer.js";

type Search = WriterSearch & { readonly workspace: string };

/** The answer of a backend. `text` is undefined if it has no state. */
export interface StoredText {
  readonly text: string | undefined;
}

/** The state in the backend that `init` set up last. Undefined if it cannot be read. */
export async function readFromRecord(search: Search): Promise<StoredText | undefined> {
  const file = path.resolve(search.directory, search.dataDirectory, "terraform.tfstate");
  const { value: record } = await readBackendRecord(file);
  for (const dialect of await dialectsToTry(search)) {
    const type = record && backendTypeNamed(record.type, dialect.name);
    const settings = record && type && recordedSettings(record, type);
    const backend = settings && (await connect(settings, dialect, search));
    if (backend !== undefined) return read(backend, search.workspace);
  }
  return undefined;
}

export interface ConfiguredState extends StoredText {
  /** `init` has not set up this backend yet. */
  readonly isNew: boolean;
  /** The backend could not be read, so it may have a state. */
  readonly isUnread: boolean;
  /** Set if the backend's arguments are wrong for the other tool. */
  readonly onlyTool: Tool | undefined;
}

/** The state in the backend that the configuration names. Undefined if there is none, or its settings are wrong. */
export async function readFromConfiguration(search: Search): Promise<ConfiguredState | undefined> {
  let unreachable: ConfiguredState | undefined;
  for (const [index, dialect] of (await dialectsToTry(search)).entries()) {
    const configured = await configuredSettings(dialect, search);
    const backend = configured && (await connect(configured.settings, dialect, search));
    if (configured === undefined) continue;
    unreachable = { text: undefined, isNew: true, isUnread: true, onlyTool: undefined };
    if (backend === undefined) continue;
    const stored = await read(backend, search.workspace);
    const onlyTool = index > 0 ? dialect.name : undefined;
    return { text: stored?.text, isNew: configured.isNew, isUnread: stored === undefined, onlyTool };
  }
  return unreachable;
}

/**
 * The tools' backends differ in their arguments. The latest Terraform has the fewest errors in the rest of the module.
 * Before 1.7, keys in the environment replace the `profile` of `s3`, which a pipeline may lack.
 */
async function dialectsToTry({ tool, env, features, olderRelease }: Search): Promise<readonly Dialect[]> {
  const required = tool === "tofu" ? undefined : await olderRelease?.();
  const older = env.AWS_ACCESS_KEY_ID ? dialectNamed("terraform-1.5") : undefined;
  const all = [
    ...(required ? [required] : []),
    dialects.tofu,
    dialects["terraform-1.16"],
    ...(older ? [{ ...older, isUnpinned: true }] : []),
  ];
  return all.filter(({ name }) => tool === undefined || name === tool).map((each) => withFeatures(each, features));
}

async function configuredSettings(dialect: Dialect, { directory, env, workspace, access }: Search) {
  const { variables = [], backendConfig = [] } = access ?? {};
  const { openProject } = await import("../open-project.js");
  const { value: project } = await openProject({
    dialect,
    directory,
    env,
    workspace,
    variables,
    resolveModule: () => undefined,
  });
  const block = backendBlock(project);
  const type = block && backendTypeNamed(block.type, dialect.name);
  if (type === undefined) return undefined;
  const options = backendConfig.map((item) =>
    item === "" || item.includes("=") ? item : path.resolve(directory, item),
  );
  const overrides = options.length === 0 ? undefined : await readOverrides(options, type, project);
  if (hasErrors(overrides?.diagnostics ?? [])) return undefined;
  const { value: setup } = await backendSetup(project, overrides?.value);
  if (setup?.kind === "unchanged") return { settings: setup.recorded, isNew: false };
  return setup !== undefined && "given" in setup ? { settings: setup.given, isNew: true } : undefined;
}

async function connect(
  { type, config }: BackendSettings,
  dialect: Dialect,
  { directory, env }: Search,
): Promise<Backend | undefined> {
  const { value: cliConfig } = await loadCliConfig(env, dialect, directory);
  const findService = createServiceFinder({ dialect, env, cliConfig });
  // The command itself waits for a backend that does not answer, and says so.
  const given = Number(env.LANDFORM_BACKEND_TIMEOUT);
  const impatient = {
    ...env,
    LANDFORM_BACKEND_TIMEOUT: String(given > 0 ? Math.min(given, patienceSeconds) : patienceSeconds),
  };
  const context = { dialect, directory, env: impatient, log: silentLog, readOnly: true, findService };
  return (await createBackend(type, config, context)).value;
}

const patienceSeconds = 20;

/** A workspace without a state follows the default one, or the first where a server has no such workspace. */
async function read(backend: Backend, workspace: string): Promise<StoredText | undefined> {
  const listed =
    backend.mapping !== undefined || backend instanceof LocalBackend ? await backend.workspaces() : undefined;
  if (hasErrors(listed?.diagnostics ?? [])) return undefined;
  const names = listed?.value ?? [workspace];
  const own = names.includes(workspace) ? await readWorkspace(backend, workspace) : { text: undefined };
  const other = backend.mapping === undefined ? defaultWorkspace : names[0];
  if (own === undefined || own.text !== undefined || other === undefined || other === workspace) return own;
  return (await readWorkspace(backend, other)) ?? own;
}

/** Undefined if the state cannot be read. */
export async function readWorkspace(backend: Backend, workspace: string): Promise<StoredText | undefined> {
  const stored = await (await backend.open(workspace)).value?.read({ onlyForWriter: true });
  if (stored === undefined || hasErrors(stored.diagnostics)) return undefined;
  const { value: bytes } = stored;
  return {
    text: bytes?.length ? Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length).toString("latin1") : undefined,
  };
}

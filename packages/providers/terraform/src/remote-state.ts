import { type BackendContext, type BackendType, createBackend, defaultWorkspace, reasonOf } from "@landform/backends";
import {
  asMap,
  conversionErrorMessage,
  emptyObjectValue,
  isWhollyKnown,
  objectValue,
  type Value,
  valueToJson,
} from "@landform/cty";
import { type Diagnostic, hasErrors, memoize, quoted } from "@landform/diagnostics";
import { type Dialect, shellWord } from "@landform/dialect";
import { attr, type DataSource, isUnknown, type Reporter, withClient } from "@landform/provider-sdk";
import { coerceValue } from "@landform/schema";
import {
  type EncryptionProblem,
  isEncryptionProblem,
  readStateFile,
  type State,
  type StateEncryption,
  type StateStore,
} from "@landform/state";
import { type ReadOutputs, SharedReads } from "./shared-reads.js";

/** What `terraform_remote_state` can read. */
export interface RemoteStateOptions extends BackendContext {
  readonly backendTypeNamed: (name: string, dialect: Dialect["name"]) => BackendType | undefined;
  /** How the state that the data source with this address reads may be encrypted. */
  readonly encryptionOf?: (address: string) => Promise<StateEncryption | undefined>;
  /** Receives the outputs that a data source has read. Its result does not say which are sensitive. */
  readonly onOutputs?: (address: string, outputs: State["outputs"]) => void;
}

const configDescription = "The arguments that the other configuration has in its `backend` block, as an object.";

const schema = Object.freeze({
  backend: attr.string({
    required: true,
    description: "The type of the backend that holds the state, such as `s3`.",
  }),
  config: attr.dynamic({ optional: true, description: configDescription }),
  defaults: attr.dynamic({
    optional: true,
    description: "Values to use for outputs that the state does not have.",
  }),
  outputs: attr.dynamic({
    computed: true,
    description: "The outputs of the state's root module, by name.",
  }),
  workspace: attr.string({
    optional: true,
    description: "The workspace whose state is read. Defaults to `default`.",
  }),
});

/** `terraform_remote_state`: the root outputs of another configuration's state. */
export function defineRemoteState(options: RemoteStateOptions): DataSource {
  const reader = defineReader(options);
  const readsOf = memoize<object, SharedReads>(() => new SharedReads());
  return {
    ...reader,
    read: (request, call) => reader.read(request, { ...call, client: readsOf(request.readGroup ?? {}) }),
  };
}

function defineReader(options: RemoteStateOptions): DataSource<SharedReads> {
  return withClient<SharedReads>().defineDataSource({
    type: "terraform_remote_state",
    schema,
    validate({ config, error }) {
      if (!isUnknown(config.backend) && isWhollyKnown(config.config))
        prepare(options, config.backend, config.config, error);
      else if (!isObjectLike(config.config))
        error(
          "Invalid backend configuration",
          '"config" is not an object. Write config = { NAME = VALUE, ... }.',
          "config",
        );
      if (!isObjectLike(config.defaults))
        error(
          "Invalid default values",
          '"defaults" is not an object. Write defaults = { OUTPUT = VALUE, ... }.',
          "defaults",
        );
    },
    async read({ config, address, client: reads, error, warning }) {
      const prepared = prepare(options, config.backend, config.config, error);
      if (prepared === undefined) return undefined;
      const workspace = config.workspace ?? defaultWorkspace;
      const encryption = address === undefined ? undefined : await options.encryptionOf?.(address);
      const download: ReadOutputs = (reporter) => readOutputs(prepared, workspace, encryption, options, reporter);
      const settings = valueToJson(prepared.config, prepared.config.type);
      const source = typeof settings === "string" ? JSON.stringify([config.backend, settings, workspace]) : undefined;
      const read = source === undefined ? download : reads.share(source, encryption, download);
      const stored = await read({ error, warning });
      if (stored === undefined) return undefined;
      if (address !== undefined) options.onOutputs?.(address, stored);
      const outputs = new Map(config.defaults.kind === "known" ? asMap(config.defaults) : []);
      for (const [name, { value }] of stored) outputs.set(name, value);
      return { ...config, outputs: objectValue(outputs) };
    },
  });
}

/** A backend type with the configuration for it. */
interface Prepared {
  readonly type: BackendType;
  readonly config: Value;
}

/** Undefined after a problem was reported. */
function prepare(
  { backendTypeNamed, ...context }: RemoteStateOptions,
  name: string,
  given: Value,
  error: Reporter["error"],
): Prepared | undefined {
  const summary = "Invalid backend configuration";
  const type = backendTypeNamed(name === "_local" ? "local" : name, context.dialect.name);
  if (type === undefined) return error(summary, `There is no backend type named ${quoted(name)}.`, "backend");
  const config = coerceValue(asObject(given), type.schema);
  if (config.kind !== "conversionError") {
    const wrong = type.check?.(config, context).find(({ severity }) => severity === "error");
    if (wrong === undefined) return { type, config };
    const message = [wrong.summary, wrong.detail].filter((text) => text !== "").join(": ");
    return error(summary, `The backend configuration is incorrect: ${message}.`, "config");
  }
  const words = `"config" does not fit the ${quoted(name)} backend`;
  return error(summary, `${words}: ${conversionErrorMessage(config)}.`, "config");
}

function asObject(config: Value): Value {
  if (config.kind === "null") return emptyObjectValue;
  return config.kind === "known" && config.type.kind === "map" ? objectValue(asMap(config)) : config;
}

function isObjectLike({ type }: Value): boolean {
  return type.kind === "dynamic" || type.kind === "object" || type.kind === "map";
}

/** Undefined after an error was reported. */
async function readOutputs(
  prepared: Prepared,
  workspace: string,
  encryption: StateEncryption | undefined,
  context: BackendContext,
  reporter: Reporter,
): Promise<State["outputs"] | undefined> {
  const problems = new Problems(reporter);
  const store = await openStore(prepared, workspace, context, problems);
  const read = await store?.read();
  if (read === undefined || problems.haveLoadErrors(read.diagnostics)) return undefined;
  const decrypted = read.value === undefined ? undefined : await decrypt(read.value, encryption);
  if (decrypted !== undefined && "kind" in decrypted) return reporter.error(decrypted.message, "");
  const file = decrypted && readStateFile(decrypted, context.dialect);
  if (file !== undefined && problems.haveErrors(file.diagnostics)) return undefined;
  if (file?.value !== undefined) return file.value.state.outputs;
  return reporter.error("Unable to find remote state", missingStateDetail(workspace), "workspace");
}

function missingStateDetail(workspace: string): string {
  const advice = 'Check "config" and "workspace", and apply that configuration first.';
  if (workspace === defaultWorkspace) return `The backend has no state for this workspace. ${advice}`;
  return `The backend has no state for the workspace ${quoted(workspace)}. ${advice} If that workspace is meant to be empty, create it there with "workspace new ${shellWord(workspace)}".`;
}

async function openStore(
  { type, config }: Prepared,
  workspace: string,
  context: BackendContext,
  problems: Problems,
): Promise<StateStore | undefined> {
  const backend = await createBackend(type, config, { ...context, readOnly: true });
  if (problems.haveErrors(backend.diagnostics)) return undefined;
  const store = await backend.value?.open(workspace);
  if (store === undefined || problems.haveLoadErrors(store.diagnostics)) return undefined;
  return store.value;
}

async function decrypt(
  stored: Uint8Array,
  encryption: StateEncryption | undefined,
): Promise<Uint8Array | EncryptionProblem> {
  if (encryption === undefined || stored.length === 0) return stored;
  const decrypted = await encryption.decrypt(stored);
  return isEncryptionProblem(decrypted) ? decrypted : decrypted.plain;
}

/** Reports a backend's diagnostics as those of the data source. */
class Problems {
  readonly #reporter: Reporter;

  constructor(reporter: Reporter) {
    this.#reporter = reporter;
  }

  haveErrors(diagnostics: readonly Diagnostic[]): boolean {
    const { error, warning } = this.#reporter;
    for (const { severity, summary, detail } of diagnostics) (severity === "error" ? error : warning)(summary, detail);
    return hasErrors(diagnostics);
  }

  /** Like `haveErrors`, but an error points to the data source, because a configuration may read many states. */
  haveLoadErrors(diagnostics: readonly Diagnostic[]): boolean {
    const { error, warning } = this.#reporter;
    for (const found of diagnostics) {
      if (found.severity === "warning") warning(found.summary, found.detail);
      else error("Error loading state error", `error loading the remote state: ${reasonOf(found)}`, "backend");
    }
    return hasErrors(diagnostics);
  }
}

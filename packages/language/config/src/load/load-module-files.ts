import { cleanPath } from "@landform/addrs";
import { type Diagnostic, DiagnosticList, type DiagnosticSink } from "@landform/diagnostics";
import { hasFeature, isSameDialect } from "@landform/dialect";
import { type Body, completeBody } from "@landform/hcl";
import type { DecodeContext } from "../decode/decode-context.js";
import { type DecodedFile, decodeFile, decodeQueryFile } from "../decode/decode-file.js";
import { addFile, addRequiredProviders } from "../merge/add-file.js";
import { buildVariable } from "../merge/build-module.js";
import { emptyDraft, type ModuleDraft } from "../merge/module-draft.js";
import { overrideFile, overrideRequiredProviders } from "../merge/override-file.js";
import type { ConfigFiles } from "./config-files.js";
import type { DownloadedFiles } from "./downloaded-files.js";
import { isQueryFile, isStackDirectory, selectFiles, selectQueryFiles } from "./file-selection.js";
import { landformFileName, misnamedLandformFiles } from "./landform-file.js";
import { loadLifecycleRules } from "./load-lifecycle-rules.js";
import { onlyTofuFilesWarning } from "./only-tofu-files.js";
import { parseFile } from "./parse-file.js";
import {
  generatedFileName,
  isLikeProgramFile,
  type LoadedProgram,
  type LoadProgram,
  type ModuleDownload,
  type ProgramRequest,
  refusePrograms,
} from "./program-files.js";
import { incompatibilities } from "./version-requirements.js";

/** Each file that was read, by its path as messages have it. Filled while loading. */
export type Sources = Map<string, Uint8Array>;

export interface LoadedFiles {
  readonly draft: ModuleDraft;
  /** What is wrong with the files as texts. */
  readonly syntaxProblems: readonly Diagnostic[];
  /** What is wrong with what they say. */
  readonly problems: readonly Diagnostic[];
}

interface FileOptions extends Pick<DecodeContext, "dialect" | "stateStores"> {
  readonly isRoot: boolean;
  readonly queryFiles?: boolean;
  readonly deploymentBackend?: string | undefined;
  readonly loadProgram?: LoadProgram | undefined;
  readonly download?: ModuleDownload | undefined;
  readonly downloadedFiles?: DownloadedFiles | undefined;
  readonly forAnalysis?: boolean | undefined;
}

/** Read and decode all configuration files of `directory`; `undefined` when it can't be read. */
export async function loadModuleFiles(
  directory: string,
  files: ConfigFiles,
  {
    dialect,
    isRoot,
    queryFiles,
    deploymentBackend,
    stateStores = false,
    loadProgram = refusePrograms,
    download,
    downloadedFiles,
    forAnalysis,
  }: FileOptions,
  sources: Sources,
): Promise<LoadedFiles | undefined> {
  const names = await files.list(directory);
  if (names === undefined) return undefined;
  const deferred = new DiagnosticList();
  const context = { dialect, stateStores, isOverride: false, deferred, forAnalysis, downloadedFiles };
  const selected = selectFiles(names, dialect);
  const problems = new DiagnosticList();
  const readAll = (chosen: readonly string[], isOverride: boolean) =>
    Promise.all(
      chosen.map((name) => readFile(cleanPath(`${directory}/${name}`), files, { ...context, isOverride }, sources)),
    );
  const [primary, overrides] = await Promise.all([readAll(selected.primary, false), readAll(selected.overrides, true)]);
  const { programs } = selected;
  const written = decodedOf(primary);
  const variableNamed: ProgramRequest["variableNamed"] = (name, declared) => {
    const ignored = new DiagnosticList();
    const own = decodeFile(declared, generatedFileName, context, ignored);
    const block = assemble(emptyDraft(), [...written, own], decodedOf(overrides), context, ignored).variables.get(name);
    return block && buildVariable(block);
  };
  const request = { directory, programs, files, download, variableNamed };
  const program = programs.length > 0 ? await readProgram(request, loadProgram, context, sources) : undefined;
  if (program !== undefined) primary.push(program);
  for (const name of names.filter(isLikeProgramFile)) await checkNotProgram(name, request, sources, problems);
  const queries = queryFiles === true ? await readAll(selectQueryFiles(names), false) : [];
  const all = [...primary, ...overrides, ...queries];
  for (const file of all) problems.addAll(file.problems.items);
  const draft = assemble(emptyDraft(deferred), decodedOf(primary), decodedOf(overrides), context, problems);
  draft.program = program?.runtime;
  if (isRoot && primary.length === 0 && isStackDirectory(names)) {
    const { loadStack } = await import("../stack/load-stack.js");
    await loadStack(draft, { directory, names, files, sources, deploymentBackend }, context, problems);
  }
  // After the override files, which do not apply to query files.
  for (const file of decodedOf(queries)) addFile(draft, file, context, problems);
  checkStoreProvider(draft, problems);
  if (isRoot) problems.addAll(misnamedLandformFiles(names, directory));
  const unread = onlyTofuFilesWarning(names, directory, { dialect, isDownloaded: download !== undefined });
  if (unread !== undefined) problems.add(unread);
  draft.onlyTofuFiles = unread?.detail;
  if (names.includes(landformFileName)) {
    // A directory that has no sources counts as empty, and a called module's file must not stop its caller.
    const seen = all.length > 0 || draft.stack ? sources : new Map();
    const rules = await loadLifecycleRules(directory, files, seen, isRoot ? problems : new DiagnosticList());
    if (rules.length > 0) draft.lifecycleRules = rules;
  }
  const incompatible = hasFeature(context.dialect, "incompatibleModuleHidesErrors")
    ? incompatibilities(draft.requiredVersions, context)
    : [];
  if (incompatible.length > 0) return { draft, syntaxProblems: [], problems: incompatible };
  const syntaxProblems = all.flatMap((file) => file.syntaxProblems);
  return { draft, syntaxProblems, problems: problems.items };
}

/** The provider that is given the whole state is never guessed from its local name. */
function checkStoreProvider({ backend, requiredProviders }: ModuleDraft, diags: DiagnosticList): void {
  if (!backend?.providerName) return;
  const entry = requiredProviders.get(backend.providerName);
  if (entry === undefined) {
    const detail = `The provider "${backend.providerName}" of the state store must be listed in "required_providers".`;
    diags.add({ severity: "error", summary: "Missing entry in required_providers", detail, subject: backend.range });
  } else if (entry.computed?.source !== undefined) {
    const detail = "The state store's provider is needed even without variables. Write its source as a literal string.";
    diags.add({ severity: "error", summary: "Invalid source", detail, subject: entry.computed.source.range });
  }
}

interface ReadFile {
  readonly decoded: DecodedFile | undefined;
  readonly syntaxProblems: readonly Diagnostic[];
  readonly problems: DiagnosticList;
}

type FileContext = DecodeContext & Pick<FileOptions, "forAnalysis" | "downloadedFiles">;

async function readFile(path: string, files: ConfigFiles, context: FileContext, sources: Sources): Promise<ReadFile> {
  const problems = new DiagnosticList();
  const bytes = await files.read(path);
  if (bytes === undefined) {
    const detail = `Cannot read "${path}". Check its permissions and, if it is a link, its target.`;
    problems.add({ severity: "error", summary: "Failed to read file", detail });
    return { decoded: undefined, syntaxProblems: [], problems };
  }
  const known = context.downloadedFiles?.find(path, bytes);
  if (known !== undefined) {
    sources.set(path, known.source);
    return { decoded: known.decoded, syntaxProblems: [], problems };
  }
  const { value, diagnostics, source } = parseFile(bytes, path);
  sources.set(path, source);
  // What the parser recovered is decoded in spite of syntax errors.
  const once = decodeOnce(context.forAnalysis && diagnostics.length > 0 ? completeBody(value) : value, path, context);
  for (const problem of once.deferred.items) context.deferred.add(problem);
  const isClean = [diagnostics, once.problems.items, once.deferred.items].every((found) => found.length === 0);
  if (isClean) context.downloadedFiles?.add(path, { bytes, source, decoded: once.decoded });
  return { decoded: once.decoded, syntaxProblems: diagnostics, problems: once.problems };
}

interface Decoding extends Pick<DecodeContext, "dialect"> {
  readonly stateStores: boolean | undefined;
  readonly decoded: DecodedFile;
  readonly problems: DiagnosticList;
  readonly deferred: DiagnosticList;
}

const decodings = new WeakMap<Body, readonly Decoding[]>();

/** `parseFile` returns the same body for unchanged bytes, which all roots that read them then share. */
function decodeOnce(body: Body, path: string, given: DecodeContext): Decoding {
  const earlier = decodings.get(body) ?? [];
  const known = earlier.find(
    (each) => isSameDialect(each.dialect, given.dialect) && each.stateStores === given.stateStores,
  );
  if (known !== undefined) return known;
  const problems = new DiagnosticList();
  const context = { ...given, deferred: new DiagnosticList() };
  const decoded = isQueryFile(path)
    ? decodeQueryFile(body, context, problems)
    : decodeFile(body, path, context, problems);
  const { dialect, stateStores, deferred } = context;
  const decoding = { dialect, stateStores, deferred, decoded, problems };
  decodings.set(body, [...earlier, decoding]);
  return decoding;
}

async function readProgram(
  request: ProgramRequest,
  load: LoadProgram,
  context: DecodeContext,
  sources: Sources,
): Promise<ReadFile & Pick<LoadedProgram, "runtime">> {
  const { body, runtime, diagnostics, deferred = [], sources: read } = await load(request);
  for (const problem of deferred) context.deferred.add(problem);
  for (const [path, source] of read) sources.set(path, source);
  const problems = new DiagnosticList();
  const decoded = body && decodeFile(body, cleanPath(`${request.directory}/${generatedFileName}`), context, problems);
  return { decoded, syntaxProblems: diagnostics, problems, ...(runtime && { runtime }) };
}

/** Ignoring a file such as `main.tf.js` that declares objects would plan to destroy them. */
async function checkNotProgram(
  name: string,
  request: ProgramRequest,
  sources: Sources,
  diags: DiagnosticSink,
): Promise<void> {
  const file = cleanPath(`${request.directory}/${name}`);
  const stem = name.replace(/\.\w+\.\w+$/, "");
  const isImportedOrCompiled =
    sources.has(file) || request.programs.some((program) => program.startsWith(`${stem}.tf.`));
  if (isImportedOrCompiled || !new TextDecoder().decode(await request.files.read(file)).includes("landform/config"))
    return;
  const detail = `"${file}" imports landform/config, but only *.tf.ts files are run. Rename it to ${stem}.tf.ts, or import it from such a file.`;
  diags.add({ severity: "error", summary: "Unsupported program file", detail });
}

function decodedOf(files: readonly ReadFile[]): readonly DecodedFile[] {
  return files.map((file) => file.decoded).filter((decoded) => decoded !== undefined);
}

function assemble(
  draft: ModuleDraft,
  primary: readonly DecodedFile[],
  overrides: readonly DecodedFile[],
  context: DecodeContext,
  diags: DiagnosticSink,
): ModuleDraft {
  for (const file of primary) addRequiredProviders(draft, file, diags);
  for (const file of overrides) overrideRequiredProviders(draft, file);
  for (const file of primary) addFile(draft, file, context, diags);
  for (const file of overrides) overrideFile(draft, file, { ...context, isOverride: true }, diags);
  return draft;
}

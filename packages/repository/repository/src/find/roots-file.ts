import path from "node:path";
import { parseFile } from "@landform/config";
import { dynamicUnknown, objectValue, type Value } from "@landform/cty";
import { codeOf, type DiagnosticSink, fileProblem, type SourceRange } from "@landform/diagnostics";
import { dialects, languageOf } from "@landform/dialect";
import { type Attribute, type Block, contentOf, justAttributes, type Scope, traversalsIn } from "@landform/hcl";
import { functionTable } from "@landform/lang";
import { functionAccess } from "@landform/project";
import { disk, type FileReader } from "../file-reader.js";
import { rootError } from "../root.js";
import type { RootMove, RootRelocation, RootRemoval, RootRename, StateRemoval } from "../root-move.js";
import { markedValue, textsOf } from "./literal-values.js";
import { decodeMovedBlock } from "./moved-blocks.js";
import { functionsRecordingGlobs } from "./record-globs.js";
import { rootName } from "./root-name.js";
import { checkDistinctRoots, decodeRemoval, decodeWholeMove, namesWholeRoots } from "./whole-root-blocks.js";

export { rootName };

export const rootsFileName = "landform.roots.hcl";

export interface RootsFile {
  /** Patterns that replace the search for roots. */
  readonly roots?: readonly string[];
  readonly exclude: readonly string[];
  readonly locals: ReadonlyMap<string, Value>;
  readonly blocks: readonly RootBlock[];
  readonly moves: readonly RootMove[];
  readonly renames: readonly RootRename[];
  readonly relocations: readonly RootRelocation[];
  readonly removals: readonly RootRemoval[];
  readonly stateRemovals: readonly StateRemoval[];
  /** The absolute paths that functions outside `root` blocks have read. */
  readonly filesRead: ReadonlySet<string>;
  readonly sources: ReadonlyMap<string, Uint8Array>;
}

/** A `root` block. Its arguments are evaluated for each root that its label matches. */
export interface RootBlock {
  readonly label: string;
  readonly attributes: ReadonlyMap<string, Attribute>;
  /** The `input` blocks by variable. */
  readonly inputs: ReadonlyMap<string, ReadonlyMap<string, Attribute>>;
  readonly range: SourceRange;
}

const named = (...names: readonly string[]) => names.map((name) => ({ name }));
const fileSchema = {
  attributes: named("roots", "exclude"),
  blocks: [
    { type: "root", labels: ["path"] },
    { type: "locals", labels: [] },
    { type: "moved", labels: [] },
    { type: "removed", labels: [] },
  ],
};
const rootSchema = {
  attributes: named(
    "for_each",
    "on_demand",
    "compare_stages_with",
    "workspace",
    "backend",
    "backend_config",
    "backend_files",
    "variables",
    "var_files",
    "depends_on",
    "ignore_dependencies",
    "separate_files",
    "reads",
  ),
  blocks: [{ type: "input", labels: ["variable"] }],
};
const inputSchema = { attributes: ["root", "output"].map((name) => ({ name, required: true })), blocks: [] };

/** Read the optional roots file of `directory`. */
export function readRootsFile(directory: string, diags: DiagnosticSink, files: FileReader = disk): RootsFile {
  const file = path.join(directory, rootsFileName);
  const bytes = readIfPresent(file, files, diags);
  if (bytes !== undefined) return parseRootsFile(bytes, file, diags);
  const noBlocks = { blocks: [], moves: [], renames: [], relocations: [], removals: [], stateRemovals: [] };
  return { exclude: [], locals: new Map(), ...noBlocks, filesRead: new Set(), sources: new Map() };
}

export function parseRootsFile(bytes: Uint8Array, file: string, diags: DiagnosticSink): RootsFile {
  const parsed = parseFile(bytes, file);
  for (const diagnostic of parsed.diagnostics) diags.add(diagnostic);
  const { attributes, blocks } = contentOf(parsed.value, fileSchema, diags);
  const ofType = (wanted: string): readonly Block[] => blocks.filter(({ type }) => type === wanted);
  const filesRead = new Set<string>();
  const scopeWith = createScopeFactory(path.dirname(file), filesRead);
  const locals = evaluateLocals(ofType("locals"), scopeWith, diags);
  const scope = scopeWith({ local: objectValue(locals) });
  const roots = textsOf(attributes.get("roots"), scope, diags);
  const ofRoots = ofType("moved").filter((block) => namesWholeRoots(block, scope));
  const wholeMoves = ofRoots.flatMap((block) => decodeWholeMove(block, scope, diags));
  const renames = wholeMoves.filter((block) => "from" in block);
  const removed = ofType("removed").flatMap((block) => decodeRemoval(block, scope, diags));
  const removals = removed.filter((block) => "from" in block);
  checkDistinctRoots([...renames, ...removals], diags);
  return {
    ...(roots && { roots }),
    exclude: textsOf(attributes.get("exclude"), scope, diags) ?? [],
    locals,
    blocks: [...indexBlocksByLabel(ofType("root"), rootName, diags)].map(([label, block]) =>
      decodeBlock(label, block, diags),
    ),
    moves: ofType("moved").flatMap((block) => (ofRoots.includes(block) ? [] : decodeMovedBlock(block, scope, diags))),
    renames,
    relocations: wholeMoves.filter((block) => "commit" in block),
    removals,
    stateRemovals: removed.filter((block) => "commit" in block),
    filesRead,
    sources: new Map([[file, parsed.source]]),
  };
}

export type ScopeWith = (variables: Readonly<Record<string, Value>>) => Scope;

/**
 * Create evaluation scopes with the language's functions. Their paths are relative to `directory`, and are recorded in
 * `filesRead`.
 */
export function createScopeFactory(directory: string, filesRead: Set<string>): ScopeWith {
  const dialect = languageOf(dialects.tofu);
  const noted = (file: string): string => {
    filesRead.add(path.resolve(file));
    return file;
  };
  const { files: access } = functionAccess;
  const files: typeof access = {
    ...access,
    read: (file, options) => access.read(noted(file), options),
    kindOf: (file) => access.kindOf(noted(file)),
  };
  const table = functionTable({ dialect, baseDirectory: directory, pureOnly: true, ...functionAccess, files });
  const functions = functionsRecordingGlobs(table, (...parts) => noted(path.resolve(directory, ...parts)));
  return (variables) => ({ variables: new Map(Object.entries(variables)), functions, dialect });
}

function readIfPresent(file: string, files: FileReader, diags: DiagnosticSink): Uint8Array | undefined {
  try {
    return files.read(file);
  } catch (error) {
    if (codeOf(error) !== "ENOENT")
      diags.add(rootError("Failed to read the roots file", `${file} cannot be read: ${fileProblem(error, file)}.`));
    return undefined;
  }
}

function indexBlocksByLabel(blocks: readonly Block[], nameOf: (label: string) => string, diags: DiagnosticSink) {
  const found = new Map<string, Block>();
  for (const block of blocks) {
    const name = nameOf(block.labels[0] ?? "");
    const detail = `There is another ${block.type} block for "${name}". Keep only one.`;
    if (found.has(name)) diags.add(rootError(`Duplicate ${block.type} block`, detail, block.headerRange));
    found.set(name, block);
  }
  return found;
}

function decodeBlock(label: string, { body, headerRange }: Block, diags: DiagnosticSink): RootBlock {
  const { attributes, blocks } = contentOf(body, rootSchema, diags);
  const inputs = [...indexBlocksByLabel(blocks, String, diags)].map(
    ([variable, block]) => [variable, contentOf(block.body, inputSchema, diags).attributes] as const,
  );
  return { label, attributes, inputs: new Map(inputs), range: headerRange };
}

/** Evaluate `locals` blocks, whose values may refer to each other in any order. By default each must be known. */
export function evaluateLocals(
  blocks: readonly Block[],
  scopeWith: ScopeWith,
  diags: DiagnosticSink,
  evaluateOne = (attribute: Attribute, scope: Scope): Value | undefined => markedValue(attribute, scope, diags),
): ReadonlyMap<string, Value> {
  const declared = new Map<string, Attribute>();
  for (const [name, attribute] of blocks.flatMap(({ body }) => [...justAttributes(body, diags)])) {
    const detail = `There is another local value "${name}". Rename one.`;
    if (declared.has(name)) diags.add(rootError("Duplicate local value definition", detail, attribute.range));
    declared.set(name, attribute);
  }
  const values = new Map<string, Value>();
  const started = new Set<string>();
  const visit = (name: string): void => {
    const attribute = declared.get(name);
    if (attribute === undefined || values.has(name)) return;
    if (started.has(name)) {
      diags.add(rootError("Cycle", `local.${name} depends on itself. Remove one of the references.`, attribute.range));
      values.set(name, dynamicUnknown);
      return;
    }
    started.add(name);
    for (const {
      root,
      steps: [step],
    } of traversalsIn(attribute.expression))
      if (root === "local" && step?.kind === "attribute") visit(step.name);
    if (values.has(name)) return;
    values.set(name, evaluateOne(attribute, scopeWith({ local: objectValue(new Map(values)) })) ?? dynamicUnknown);
  };
  for (const name of declared.keys()) visit(name);
  return values;
}

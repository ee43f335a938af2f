import { argumentOf, blocksOf, constantText } from "@landform/analysis";
import { parseFile } from "@landform/config";
import { hasErrors } from "@landform/diagnostics";
import type { Block } from "@landform/hcl";
import { type BlockRange, topLevelBlocks } from "./top-level-blocks.js";

/** The types of the data sources that read the outputs of another state. */
export const stateReaderTypes = ["terraform_remote_state", "tfe_outputs"] as const;

/** The blocks that connect a module to other modules and to states. Nothing in them is evaluated, and their ranges have no meaning. */
export interface ModuleOutline {
  readonly calls: readonly OutlinedCall[];
  /** The `backend` and `cloud` blocks. */
  readonly backends: readonly Block[];
  /** The `data` blocks that read a state. */
  readonly stateReaders: readonly Block[];
  /** False if loading the module could find other such blocks, for example because it has a syntax error or a TypeScript file. */
  readonly isComplete: boolean;
}

export interface OutlinedCall {
  /** The call's `source` argument. Undefined unless it is a constant. */
  readonly source: string | undefined;
  /** The call's `version` argument. Empty if it has none, and undefined if it is not a constant. */
  readonly version: string | undefined;
}

export const unknownOutline: ModuleOutline = { calls: [], backends: [], stateReaders: [], isComplete: false };

const connectingBlock = new RegExp(`(?:module|terraform|check|data[ \\t"]+(?:${stateReaderTypes.join("|")}))\\b`, "g");

/** A `module` block that starts with a local source, as nearly all local calls do. */
const localCall = /^module[^{]*\{\s*source[ \t]*=[ \t]*"(\.\.?\/[\w./-]*)"[ \t]*[\r\n}]/;

/**
 * The outline of one configuration file. Only the blocks that it needs are parsed, unless the file is in JSON or another encoding,
 * or has unbalanced braces. `known` has the outlines of blocks by their text, because many roots repeat the same ones.
 */
export function outlineOfFile(
  bytes: Uint8Array,
  filename: string,
  known = new Map<string, ModuleOutline>(),
): ModuleOutline {
  // Latin-1 maps each byte to one character and back.
  const text = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length).toString("latin1");
  const ranges = filename.endsWith(".json") ? undefined : topLevelBlocks(text, connectingBlock);
  if (ranges === undefined) return parseOutline(bytes, filename);
  const outlineOfBlock = ([start, end]: BlockRange): ModuleOutline => {
    // Unlike a slice of `text`, a new string does not keep the whole file in memory.
    const block = Buffer.from(bytes.buffer, bytes.byteOffset + start, end - start).toString("latin1");
    const source = localCall.exec(block)?.[1];
    if (source !== undefined)
      return { calls: [{ source, version: "" }], backends: [], stateReaders: [], isComplete: true };
    const outline = known.get(block) ?? parseOutline(Buffer.from(`${block}\n`, "latin1"), filename);
    known.set(block, outline);
    return outline;
  };
  return mergeOutlines(ranges.map(outlineOfBlock));
}

function parseOutline(bytes: Uint8Array, filename: string): ModuleOutline {
  const { value: file, diagnostics } = parseFile(bytes, filename);
  const settings = blocksOf(file, "terraform").map(({ body }) => body);
  const checks = blocksOf(file, "check", 1).map(({ body }) => body);
  const hasStateStore = settings.some((body) => blocksOf(body, "state_store").length > 0);
  return {
    calls: blocksOf(file, "module", 1).map(outlineOfCall),
    backends: settings.flatMap((body) => [...blocksOf(body, "backend", 1), ...blocksOf(body, "cloud")]),
    stateReaders: [file, ...checks].flatMap((body) => blocksOf(body, "data", 2)).filter(readsState),
    isComplete: !hasErrors(diagnostics) && !hasStateStore,
  };
}

/** The outline of a file of a Terraform Stack. Its backend is in the roots file, so only loading it shows its state. */
export function outlineOfStackFile(bytes: Uint8Array, filename: string): ModuleOutline {
  const { value: file } = parseFile(bytes, filename);
  return {
    ...unknownOutline,
    calls: [...blocksOf(file, "component", 1), ...blocksOf(file, "removed")].map(outlineOfCall),
  };
}

export function mergeOutlines(outlines: readonly ModuleOutline[]): ModuleOutline {
  const [only] = outlines;
  if (only !== undefined && outlines.length === 1) return only;
  const calls: OutlinedCall[] = [];
  const backends: Block[] = [];
  const stateReaders: Block[] = [];
  for (const outline of outlines) {
    calls.push(...outline.calls);
    backends.push(...outline.backends);
    stateReaders.push(...outline.stateReaders);
  }
  return { calls, backends, stateReaders, isComplete: outlines.every(({ isComplete }) => isComplete) };
}

export function isLocalSource(source: string): boolean {
  return /^\.\.?[/\\]/.test(source);
}

function outlineOfCall({ body }: Block): OutlinedCall {
  const version = argumentOf(body, "version");
  return { source: constantText(argumentOf(body, "source")), version: version ? constantText(version) : "" };
}

function readsState({ labels: [type] }: Block): boolean {
  return stateReaderTypes.some((each) => each === type);
}

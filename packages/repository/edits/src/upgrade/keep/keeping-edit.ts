import { formatMoveEndpoint } from "@landform/addrs";
import { argumentOf, contentOf } from "@landform/analysis";
import { parseFile } from "@landform/config";
import type { Value } from "@landform/cty";
import type { SourceRange, TextEdit } from "@landform/diagnostics";
import type { FoundMoves } from "@landform/engine";
import { appendLineTo, type Block, type Expression } from "@landform/hcl";
import { movedBlocksText } from "@landform/project";
import type { Draft } from "../../files/draft.js";

/** An edit that may stop the upgrade from destroying or replacing objects. */
export type KeepingEdit = AddedArgument | AddedMoves;

/** A block in the user's files, which several environments may share. */
export interface BlockLocation {
  readonly file: string;
  /** The range of the block's header. Undefined for a unit's inputs. */
  readonly header: SourceRange | undefined;
}

export interface AddedArgument extends BlockLocation {
  readonly kind: "argument";
  /** The block's name for the report: `module.role`, the address of a resource block, or `inputs`. */
  readonly block: string;
  readonly name: string;
  /** The argument's value. Undefined if it is an expression that differs for each instance. */
  readonly value: Value | undefined;
  /** The argument's expression, as HCL source. */
  readonly text: string;
  readonly isOldDefault: boolean;
}

export interface AddedMoves {
  readonly kind: "moves";
  readonly file: string;
  /** The `moved` blocks, with addresses relative to the module that contains `file`. */
  readonly blocks: FoundMoves["blocks"];
}

export function blockLocationKey({ file, header }: BlockLocation): string {
  return `${file} ${header?.start.byte}`;
}

export function isArgument(edit: KeepingEdit): edit is AddedArgument {
  return edit.kind === "argument";
}

/** Apply `edits` to the draft `start`, to which their ranges refer. Returns undefined if one cannot be applied. */
export function applyEditsToDraft(start: Draft, edits: readonly KeepingEdit[]): Draft | undefined {
  let draft = withArguments(start, edits.filter(isArgument));
  for (const [file, blocks] of movesByFile(edits)) draft = draft?.append(file, movedBlocksText(blocks));
  return draft;
}

/** Group the `moved` blocks by file, removing the duplicates from environments that share a module. */
export function movesByFile(edits: readonly KeepingEdit[]): ReadonlyMap<string, FoundMoves["blocks"]> {
  const byFile = Map.groupBy(
    edits.filter((edit) => edit.kind === "moves"),
    ({ file }) => file,
  );
  return new Map(
    Array.from(byFile, ([file, own]) => {
      const blocks = own.flatMap((edit) => edit.blocks);
      const distinct = new Map(blocks.map((block) => [[block.from, block.to].map(formatMoveEndpoint).join(), block]));
      return [file, [...distinct.values()]];
    }),
  );
}

/** The values that `edits` add to the inputs of the unit configured by `unitFile`. */
export function unitInputsAddedBy(
  unitFile: string | undefined,
  edits: readonly KeepingEdit[],
): ReadonlyMap<string, Value> {
  const own = edits.filter(isArgument).filter(({ file, header }) => header === undefined && file === unitFile);
  return new Map(own.flatMap(({ name, value }) => (value ? [[name, value]] : [])));
}

function withArguments(draft: Draft, added: readonly AddedArgument[]): Draft | undefined {
  const edits: TextEdit[] = [];
  for (const own of Map.groupBy(added, blockLocationKey).values()) {
    const { file, header } = own[0] ?? {};
    const source = file === undefined ? undefined : draft.source(file);
    if (file === undefined || source === undefined) return undefined;
    const { value: body } = parseFile(source, file);
    const lines = own.flatMap(argumentLines);
    const block = contentOf(body).blocks.find(({ headerRange }) => headerRange.start.byte === header?.start.byte);
    if (body.kind !== "native" || (header && !block)) return undefined;
    edits.push(
      ...(block ? [appendToBlock(block, lines)] : appendToInputs(file, source, argumentOf(body, "inputs"), lines)),
    );
  }
  return draft.edit(edits);
}

function argumentLines({ name, text, isOldDefault }: AddedArgument): readonly string[] {
  const reason = isOldDefault ? "The default before the upgrade." : "As before the upgrade.";
  return [`# ${reason} Without it, existing objects are destroyed.`, ...`${name} = ${text}`.split("\n")];
}

/** Append lines to a block after an empty line, so that the alignment of the existing arguments does not change. */
function appendToBlock(block: Block, lines: readonly string[]): TextEdit {
  const edit = appendLineTo(block, "\0");
  const [, before = "", indentation = "", after = ""] = /^([^\0]*?)([ \t]*)\0(.*)$/s.exec(edit.text) ?? [];
  return { ...edit, text: `${before}\n${indentAndJoinLines(lines, indentation)}${after}` };
}

function appendToInputs(
  filename: string,
  source: Uint8Array,
  inputs: Expression | undefined,
  lines: readonly string[],
): readonly TextEdit[] {
  const insert = (at: number, text: string): TextEdit => ({ filename, start: at, end: at, text });
  const object = `{\n${indentAndJoinLines(lines, "  ")}\n}`;
  if (inputs === undefined)
    return [insert(source.length, `${source.at(-1) === 0x0a ? "" : "\n"}\ninputs = ${object}\n`)];
  const { start, end } = inputs.range;
  const lineStart = source.lastIndexOf(0x0a, end.byte - 1) + 1;
  const closesAlone =
    inputs.kind === "object" && Buffer.from(source.subarray(lineStart, end.byte)).toString().trim() === "}";
  if (closesAlone) return [insert(lineStart, `\n${indentAndJoinLines(lines, "  ")}\n`)];
  return [insert(start.byte, "merge("), insert(end.byte, `, ${object})`)];
}

function indentAndJoinLines(lines: readonly string[], indentation: string): string {
  return lines.map((line) => indentation + line).join("\n");
}

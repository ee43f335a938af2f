import { argumentOf, contentOf } from "@landform/analysis";
import { parseFile } from "@landform/config";
import { groupBy, type TextEdit } from "@landform/diagnostics";
import { appendLineTo, type Block, type Expression } from "@landform/hcl";
import type { Draft } from "../../files/draft.js";
import type { Candidate } from "./candidates.js";

/** The ranges of `candidates` refer to `draft`. Undefined if a place cannot be edited. */
export function addArguments(
  draft: Draft,
  candidates: readonly Candidate[],
  unitFile: string | undefined,
): Draft | undefined {
  const edits: TextEdit[] = [];
  for (const own of groupBy(candidates, ({ header }) => header && `${header.filename} ${header.start.byte}`).values()) {
    const header = own[0]?.header;
    const file = header?.filename ?? unitFile;
    const source = file === undefined ? undefined : draft.source(file);
    if (file === undefined || source === undefined) return undefined;
    const { value: body } = parseFile(source, file);
    const lines = own.flatMap(linesOf);
    const block = contentOf(body).blocks.find(({ headerRange }) => headerRange.start.byte === header?.start.byte);
    if (body.kind !== "native" || (header && !block)) return undefined;
    edits.push(...(block ? [intoBlock(block, lines)] : intoInputs(file, source, argumentOf(body, "inputs"), lines)));
  }
  return draft.edit(edits);
}

function linesOf({ name, text, isOldDefault }: Candidate): readonly string[] {
  const reason = isOldDefault ? "The default before the upgrade." : "As before the upgrade.";
  return [`# ${reason} Without it, existing objects are destroyed.`, ...`${name} = ${text}`.split("\n")];
}

/** The lines follow an empty one, so that the alignment of the other arguments stays. */
function intoBlock(block: Block, lines: readonly string[]): TextEdit {
  const edit = appendLineTo(block, "\0");
  const [, before = "", indentation = "", after = ""] = /^([^\0]*?)([ \t]*)\0(.*)$/s.exec(edit.text) ?? [];
  return { ...edit, text: `${before}\n${indented(lines, indentation)}${after}` };
}

function intoInputs(
  filename: string,
  source: Uint8Array,
  inputs: Expression | undefined,
  lines: readonly string[],
): readonly TextEdit[] {
  const insert = (at: number, text: string): TextEdit => ({ filename, start: at, end: at, text });
  const object = `{\n${indented(lines, "  ")}\n}`;
  if (inputs === undefined)
    return [insert(source.length, `${source.at(-1) === 0x0a ? "" : "\n"}\ninputs = ${object}\n`)];
  const { start, end } = inputs.range;
  const lineStart = source.lastIndexOf(0x0a, end.byte - 1) + 1;
  const closesAlone =
    inputs.kind === "object" && Buffer.from(source.subarray(lineStart, end.byte)).toString().trim() === "}";
  if (closesAlone) return [insert(lineStart, `\n${indented(lines, "  ")}\n`)];
  return [insert(start.byte, "merge("), insert(end.byte, `, ${object})`)];
}

function indented(lines: readonly string[], indentation: string): string {
  return lines.map((line) => indentation + line).join("\n");
}

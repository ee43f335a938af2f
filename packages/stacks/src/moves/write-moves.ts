import path from "node:path";
import { stringValue } from "@landform/cty";
import { type Diagnostic, fileProblem } from "@landform/diagnostics";
import { formatValue } from "@landform/hcl";
import { appendBlocks } from "@landform/project";
import { rootsFileName } from "@landform/repository";
import { rootError } from "../root.js";

/** A `moved` block of the roots file, with each end as `ROOT:ADDRESS` or `ROOT`. */
export interface MovedBlock {
  readonly from: string;
  readonly to: string;
}

export function rootsMovesText(blocks: readonly MovedBlock[]): string {
  const quoted = (text: string): string => formatValue(stringValue(text));
  return blocks.map(({ from, to }) => `moved {\n  from = ${quoted(from)}\n  to   = ${quoted(to)}\n}\n`).join("\n");
}

/** Add the blocks to the roots file of `directory`, which is created if it is missing. */
export async function writeRootsMoves(
  directory: string,
  blocks: readonly MovedBlock[],
): Promise<readonly Diagnostic[]> {
  const file = path.join(directory, rootsFileName);
  try {
    await appendBlocks(file, rootsMovesText(blocks));
    return [];
  } catch (error) {
    const detail = `${file} cannot be written: ${fileProblem(error, file)}. Copy the blocks into it yourself.`;
    return [rootError("Failed to write the moved blocks", detail)];
  }
}

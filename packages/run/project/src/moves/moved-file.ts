import { readFile } from "node:fs/promises";
import { formatMoveEndpoint } from "@landform/addrs";
import { codeOf } from "@landform/diagnostics";
import type { FoundMoves } from "@landform/engine";
import { replaceFile, withAppendedText } from "@landform/system";

export function movedBlocksText(blocks: FoundMoves["blocks"]): string {
  return blocks
    .map(({ from, to }) => `moved {\n  from = ${formatMoveEndpoint(from)}\n  to   = ${formatMoveEndpoint(to)}\n}\n`)
    .join("\n");
}

/** Add `text` to the end of a file, which is created if it is missing. Rejects if that fails. */
export async function appendBlocks(file: string, text: string): Promise<void> {
  const before = await readFile(file).catch((error: unknown) => {
    if (codeOf(error) !== "ENOENT") throw error;
    return Buffer.alloc(0);
  });
  await replaceFile(file, withAppendedText(before, text));
}

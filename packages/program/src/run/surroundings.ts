// The variables of a package cannot be compared between a plan and its apply, but what it has taken them from can.
import { createHash } from "node:crypto";
import { readFileSync, statSync } from "node:fs";
import path from "node:path";
import { type Loader, realPathOf } from "@landform/typescript";
import type { Program } from "./program.js";

/** These differ between any two jobs, and decide no result. */
const incidental =
  /^(?:AWS_(?:ACCESS|SECRET|SESSION)_\w+|CI|\w*COLOR\w*|DEBUG\w*|HOME|PATH|PWD|TERM\w*|TE?MP\w*|USER\w*)$/;
const maxBytes = 1_000_000;

/** A digest of each variable and data file that the run has read, and of each package's manifest. */
export function surroundingsOf(
  { computations }: Program,
  moduleDirectory: string,
  { fileChanges, isolation }: Loader,
): Readonly<Record<string, string>> {
  if (!computations.some(({ usesHiddenState, isCheck }) => usesHiddenState === true && isCheck !== true)) return {};
  const directory = realPathOf(moduleDirectory);
  const found = new Map<string, string>();
  for (const [name, value] of isolation.reads) if (!incidental.test(name)) found.set(name, digestOf(`${value}`));
  for (const file of fileChanges.read) {
    const [, root, name] = /^(.*node_modules[/\\]((?:@[^/\\]+.)?[^/\\]+))/.exec(file) ?? [];
    const key = name === undefined ? path.relative(directory, file).replaceAll(path.sep, "/") : `the package ${name}`;
    if (!found.has(key))
      found.set(key, digestOf(contentOf(root === undefined ? file : path.join(root, "package.json"))));
  }
  return Object.fromEntries(found);
}

function contentOf(file: string): string {
  try {
    const stats = statSync(file);
    return stats.isFile() && stats.size < maxBytes ? readFileSync(file, "latin1").replaceAll("\r\n", "\n") : "";
  } catch {
    return "";
  }
}

/** Too short to confirm a guess of a secret. */
function digestOf(text: string): string {
  return createHash("sha256").update(text).digest("base64url").slice(0, 3);
}

import { existsSync, readFileSync, statSync } from "node:fs";
import path from "node:path";
import { findGitTop } from "./find-git-top.js";

/**
 * Whether `git worktree add` has made `directory` inside a checkout. It then holds another revision of the same roots,
 * and is no part of that checkout. False for a submodule and for a clone. It does not run Git.
 */
export function isInnerWorktree(directory: string): boolean {
  return isLinkedWorktree(directory) && findGitTop(path.resolve(directory, "..")) !== undefined;
}

function isLinkedWorktree(directory: string): boolean {
  const file = path.join(directory, ".git");
  try {
    if (!statSync(file, { throwIfNoEntry: false })?.isFile()) return false;
    const [, target] = /^gitdir: (.*[\\/]worktrees[\\/][^\\/\r\n]+)\s*$/.exec(readFileSync(file, "utf8")) ?? [];
    // A submodule can have such a name too, but it has objects of its own.
    return target !== undefined && !existsSync(path.resolve(directory, target, "objects"));
  } catch {
    return false;
  }
}

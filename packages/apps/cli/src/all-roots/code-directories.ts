import path from "node:path";
import type { Root } from "@landform/multi-root";
import { pathOf } from "@landform/repository/roots";
import { realPath, withSlashes } from "@landform/system";

/** A directory with the user's code, and the roots that have it. */
export interface CodeDirectory {
  /** The path from the working directory. */
  readonly directory: string;
  readonly roots: readonly Root[];
}

const installed = /(?:^|\/)(?:node_modules|\.terraform|\.terragrunt-cache)(?:\/|$)/;

/**
 * The directories of `roots`, and then those of the local modules that they call, each once. A module that is missing
 * is left out, and so is one that a package manager has installed.
 */
export function codeDirectories(roots: readonly Root[]): readonly CodeDirectory[] {
  const modules = roots.flatMap((root) =>
    root.modules.map((module) => ({ root, directory: withSlashes(path.relative(".", module)) || "." })),
  );
  const all = [
    ...roots.map((root) => ({ root, directory: pathOf(root) })),
    ...modules.filter(({ directory }) => !installed.test(directory)),
  ];
  const byRealPath = Map.groupBy(all, ({ directory }) => realPath(path.resolve(directory)));
  return [...byRealPath].flatMap(([real, uses]) =>
    real === undefined || uses[0] === undefined
      ? []
      : { directory: uses[0].directory, roots: uses.map(({ root }) => root) },
  );
}

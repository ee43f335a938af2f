import path from "node:path";
import { selectNames } from "@landform/multi-root";
import { ancestorsOf, flag } from "@landform/system";
import type { Command } from "../command.js";
import { type CodeDirectory, codeDirectories } from "./code-directories.js";
import { inDirectories } from "./in-each-directory.js";
import { rootsCommand } from "./roots-command.js";

const flags = {
  check: flag.bool(),
  diff: flag.bool(),
  recursive: flag.bool(),
  list: flag.bool(),
  write: flag.bool(),
};

/** `formatHere` is the command without `-all`. */
export function fmt(formatHere: Command["run"]): Command {
  return rootsCommand({
    synopsis: "fmt -all [options]",
    summary: "Run fmt in every root, and in the local modules that they call",
    options: [{ flag: "-check", text: "This and -diff, -list, -recursive and -write are passed on." }],
    flags,
    mostArguments: 0,
    async run(job) {
      const { set, selection, run, given } = job;
      const options = Object.entries(job.flags).flatMap(([name, value]) =>
        given.has(name) ? `-${name}=${value}` : [],
      );
      const names = await selectNames(set, selection, run);
      if (names === undefined) return 1;
      const all = codeDirectories(names.flatMap((name) => set.roots.get(name) ?? []));
      return inDirectories(job, job.flags.recursive ? outermost(all) : all, formatHere, options);
    },
  });
}

/** Merge each directory into the outermost one from which `-recursive` reaches it. That enters no hidden directory. */
function outermost(all: readonly CodeDirectory[]): readonly CodeDirectory[] {
  const byPath = new Map(all.map(({ directory }) => [path.resolve(directory), directory]));
  const startOf = ({ directory }: CodeDirectory): string => {
    const above = ancestorsOf(path.resolve(directory));
    const hidden = above.findIndex((each) => path.basename(each).startsWith("."));
    const reaching = hidden < 0 ? above : above.slice(0, hidden + 1);
    return reaching.flatMap((each) => byPath.get(each) ?? []).at(-1) ?? directory;
  };
  return Array.from(Map.groupBy(all, startOf), ([directory, inside]) => ({
    directory,
    roots: inside.flatMap(({ roots }) => roots),
  }));
}

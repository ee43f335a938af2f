import { readdirSync } from "node:fs";
import { isConfigurationFile } from "@landform/analysis";
import { isComponentFile } from "@landform/config";
import { draftRoots, matchNames, plainRun } from "@landform/multi-root";
import { pathOf } from "@landform/repository/roots";
import { takeFlags } from "@landform/system";
import type { Usage } from "../arguments/help.js";
import type { Command } from "../command.js";
import { report, reportError } from "../views/report.js";
import { usageError } from "../views/usage-error.js";
import { codeDirectories } from "./code-directories.js";
import { selectionFlags } from "./roots-command.js";

const usage: Usage = {
  synopsis: "lint -all [options]",
  summary: "Check every root, and the local modules that they call",
  description: ["Checks every root and the local modules that they call, each once. It starts no program."],
  options: [
    { flag: "-root=PATH", text: "Select roots as plan -all does. Can be repeated." },
    { flag: "-exclude-dir=NAME", text: "Skip what is in directories of this name. Can be repeated." },
    { flag: "-fix", text: "This and the other options of lint are passed on." },
  ],
};

/** `lintHere` is the command without `-all`. It runs once, so that there is one result and one baseline. */
export function lint(lintHere: Command["run"]): Command {
  return {
    usage,
    async run(outer, argv) {
      const context = { ...outer, printsDocument: true };
      const { taken: patterns, rest: options } = takeFlags(argv, ["root"]);
      const { taken: excluded, rest: switches } = takeFlags(options, ["exclude-dir"]);
      const refused = selectionFlags.find((name) => switches.some((each) => each.replace(/^--?|=.*/g, "") === name));
      if (refused === "root") return usageError(context, usage, "flag needs an argument: -root");
      if (refused !== undefined) {
        const detail = "That selection can run the programs of a root, and lint starts none. Select with -root=PATH.";
        return reportError(context, `-${refused} cannot be used with lint -all`, detail);
      }
      if (switches.some((each) => !/^--?\w/.test(each)))
        return usageError(context, usage, "Too many arguments. Select roots with -root=PATH.");

      const { value: set, diagnostics } = await draftRoots(".");
      if (report(context, diagnostics, { sources: set.sources })) return 1;
      const run = plainRun((_, found) => void report(context, found));
      const names = await matchNames(set, { roots: patterns.map(({ value }) => value) }, run);
      if (names === undefined) return 1;
      const roots = names.flatMap((name) => set.roots.get(name) ?? []);
      // The file of a stack stands for the copies that it generates.
      const directories = [...roots.map(pathOf), ...codeDirectories(roots).map(({ directory }) => directory)].map(
        (directory) => directory.replace(/(?:^|\/)\.terragrunt-stack\/.*/, "") || ".",
      );
      const isExcluded = (directory: string): boolean =>
        excluded.some(({ value }) => directory.split("/").includes(value));
      const paths = [...new Set(directories)].filter((directory) => !isExcluded(directory) && hasCode(directory));
      if (paths.length === 0)
        return reportError(context, "No configuration files", "The options leave no root or module to check.");
      return lintHere(outer, [...options, ...paths.map((each) => each.replace(/^-/, "./-"))]);
    },
  };
}

/** A call of an empty directory is a mistake for `validate` to report. Lint itself reports one that it cannot read. */
function hasCode(directory: string): boolean {
  try {
    return readdirSync(directory).some(
      (name) => isConfigurationFile(name) || isComponentFile(name) || /^terragrunt(?:\.stack)?\.hcl$/.test(name),
    );
  } catch {
    return true;
  }
}

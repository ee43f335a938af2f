// The options that `upgrade` has with and without -all.

import { type FlagValues, flag } from "@landform/system";
import type { OptionHelp } from "./help.js";

export const upgradeFlags = {
  write: flag.bool(),
  since: flag.optionalString(),
  json: flag.bool(),
  markdown: flag.bool(),
};

export const upgradeOptions: readonly OptionHelp[] = [
  {
    flag: "-write",
    text: "Make the edits: the versions, the lock files, moved blocks, and the arguments that keep objects from being replaced or destroyed.",
  },
  {
    flag: "-since=REVISION",
    text: "Compare with the files of a Git revision, for a branch that has the new versions already. It needs no names.",
  },
  { flag: "-json", text: "Print a JSON document." },
  { flag: "-markdown", text: "Print the report as Markdown, for a pull request." },
];

export function upgradeMisuse(
  names: readonly string[],
  { write, since, json, markdown }: FlagValues<typeof upgradeFlags>,
): string | undefined {
  if (since === "") return "The option -since needs a Git revision, such as origin/main.";
  if (json && markdown) return "Use only one of -json and -markdown.";
  if (names.length > 0 || since !== undefined || !(write || markdown)) return undefined;
  return `The option -${write ? "write" : "markdown"} needs the names of what to upgrade, such as module.vpc or aws.`;
}

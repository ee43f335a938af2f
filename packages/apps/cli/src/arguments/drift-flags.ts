import { flag } from "@landform/system";
import type { OptionHelp } from "./help.js";

export const driftSummary = "Fix drift by editing the code";

export const driftFlags = {
  write: flag.bool(),
  json: flag.bool(),
  "detailed-exitcode": flag.bool(),
  "allow-wider": flag.list(),
  "not-secret": flag.list(),
};

export const driftOptions: readonly OptionHelp[] = [
  { flag: "-write", text: "Make the edits." },
  {
    flag: "-allow-wider=ADDR",
    text: "Write the edit that keeps this object's drift, even if it also changes other objects or environments. Can be repeated.",
  },
  {
    flag: "-not-secret=ADDR",
    text: "Show and write this object's values although they look like secrets. Sensitive values stay hidden. Can be repeated.",
  },
  { flag: "-json", text: "Print a JSON document." },
  {
    flag: "-detailed-exitcode",
    text: "Exit with 2 if the next apply would still undo something, with 0 if not, and with 1 on error.",
  },
];

/** What the options of a plan mean to `drift`, where that differs. */
const ownTexts: Readonly<Record<string, string>> = {
  "-target": "Keep only the changes of this module, resource or instance. * stands for any text. Can be repeated.",
  "-exclude": "Do not keep the changes of this module, resource or instance. Can be repeated.",
  "-policy": "Leave out the edits that one of these policies denies. Can be repeated.",
  "-state": "Read this state file instead of the configured one (local state only).",
};

/** Options of a plan that `drift` refuses, or that have no effect on it. */
const unusedOptions = /^-(?:destroy|refresh|minimal-refresh|replace|invoke|lock|state-out|backup|timings)/;

/** The help for the options of a plan, as `drift` takes them. */
export function forDrift(options: readonly OptionHelp[]): readonly OptionHelp[] {
  return options
    .filter(({ flag }) => !unusedOptions.test(flag))
    .map((option) => ({ ...option, text: ownTexts[option.flag.replace(/=.*/, "")] ?? option.text }));
}

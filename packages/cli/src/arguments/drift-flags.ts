import { flag } from "./flags.js";
import type { OptionHelp } from "./help.js";

export const driftSummary = "Edit the code to keep what was changed outside";

export const driftFlags = { write: flag.bool(), json: flag.bool(), "detailed-exitcode": flag.bool() };

export const driftOptions: readonly OptionHelp[] = [
  { flag: "-write", text: "Make the edits." },
  { flag: "-json", text: "Print a JSON document." },
  {
    flag: "-detailed-exitcode",
    text: "Exit with 2 if the next apply would still undo something, with 0 if not, and with 1 on error.",
  },
];

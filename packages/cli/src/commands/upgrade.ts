import { listUpgradesHere } from "../all-roots/list-upgrades.js";
import { flag, type OrderedFlag, parseFlags } from "../arguments/flags.js";
import { variableOptions } from "../arguments/variable-options.js";
import type { Command } from "../command.js";
import { report } from "../views/report.js";
import { tooManyArguments, usageError } from "../views/usage-error.js";

const flags = { json: flag.bool(), var: flag.list(), "var-file": flag.list() };

export const upgrade: Command = {
  usage: {
    synopsis: "upgrade [options]",
    summary: "Find newer releases of modules and providers",
    description: [
      "Lists the modules and providers that have newer releases: the present one, the newest that the constraints allow, the newest of all, and the constraints that hold it back. The list needs no init, state or cloud credentials.",
    ],
    options: [
      { flag: "-json", text: "Print a JSON document." },
      { flag: "-var 'NAME=VALUE'", text: "Set a variable of the root module. Can be repeated." },
      { flag: "-var-file=FILE", text: "Read variable values from a file. Can be repeated." },
    ],
  },
  async run(context, argv) {
    const ordered: OrderedFlag[] = [];
    const parsed = parseFlags(argv, flags, (one) => ordered.push(one));
    if (parsed.error !== undefined) return usageError(context, upgrade.usage, parsed.error);
    if (parsed.args.length > 0) return tooManyArguments(context, upgrade.usage);
    const { options: variables, diagnostics } = variableOptions(ordered);
    if (report(context, diagnostics)) return 1;
    return listUpgradesHere({ ...context, variables }, parsed.flags.json);
  },
};

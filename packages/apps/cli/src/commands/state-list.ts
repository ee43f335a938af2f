import { formatAbsResourceInstance } from "@landform/addrs";
import { hasFeature } from "@landform/dialect";
import { type ParsedFlags, parseFlags } from "@landform/system";
import { rootAddressHelp } from "../arguments/help.js";
import { searchFlags, searchHelp, searchOptions, searchRequest } from "../arguments/search-flags.js";
import type { Command, CommandContext } from "../command.js";
import { selectInstances, selectionFlags, selectionOptions } from "../operations/select-instances.js";
import { readStateOnly, reportNoState } from "../read-state.js";
import { showMessage } from "../views/message.js";
import { report } from "../views/report.js";
import { usageError } from "../views/usage-error.js";
import { withJsonOption } from "../with-json-log.js";

const flags = { ...selectionFlags, ...searchFlags };

export const stateList: Command = {
  usage: {
    synopsis: "state list [options] [[ROOT:]ADDRESS...]",
    summary: "List resources in the state",
    description: [
      "Lists the resource instances in the state, optionally limited to the given modules, resources, patterns and component.KEY.",
      searchHelp,
      rootAddressHelp,
    ],
    options: [...selectionOptions, ...searchOptions],
  },
  async run(context, argv) {
    const parsed = parseFlags(argv, flags);
    const isSearch = ["contains", "where", "show"].some((name) => parsed.given.has(name));
    // OpenTofu's -json prints a log.
    const isDocument = parsed.flags.json && !hasFeature(context.dialect, "jsonForAllCommands");
    return isSearch || isDocument ? search(context, parsed) : list.run(context, argv);
  },
};

const list: Command = withJsonOption({
  usage: stateList.usage,
  async run(context, argv) {
    const parsed = parseFlags(argv, flags);
    if (parsed.error !== undefined) return usageError(context, stateList.usage, parsed.error);
    const wanted = await selectInstances(context, parsed);
    if (wanted === undefined) return 1;
    for (const { address } of wanted) {
      const name = formatAbsResourceInstance(address);
      showMessage(context, {
        text: `${name}\n`,
        line: { level: "info", message: name, fields: { type: "resource_address" } },
      });
    }
    return 0;
  },
});

async function search(context: CommandContext, parsed: ParsedFlags<typeof flags>): Promise<number> {
  if (parsed.error !== undefined) return usageError(context, stateList.usage, parsed.error);
  const [{ showSearch }, { searchProject }] = await Promise.all([
    import("../views/show-search.js"),
    import("@landform/project/search"),
  ]);
  return showSearch(
    context,
    searchRequest(parsed.flags, parsed.args, context.showSensitive),
    parsed.flags.json,
    async (query) => {
      const found = await readStateOnly(context, parsed.flags.state);
      if (found?.exists === false) reportNoState(context);
      if (!found?.exists) return undefined;
      const { value, diagnostics } = await searchProject(found, query, parsed.flags.state);
      report({ ...context, printsDocument: true }, diagnostics);
      return value;
    },
  );
}

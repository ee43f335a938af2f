import { searchFlags, searchHelp, searchOptions, searchRequest } from "../arguments/search-flags.js";
import { idOption } from "../operations/select-instances.js";
import { rootsCommand } from "./roots-command.js";

export const stateList = rootsCommand({
  synopsis: "state list -all [options] [[ROOT:]ADDRESS...]",
  summary: "List or search the resources in the state of every root, as ROOT:ADDRESS",
  caution: `Addresses, patterns and component.KEY limit the list. One that matches in no root is an error. ${searchHelp} A search covers every workspace of each root.`,
  options: [idOption, ...searchOptions],
  flags: searchFlags,
  mostArguments: Number.POSITIVE_INFINITY,
  printsDocument: () => true,
  async run({ context, set, selection, run, flags, args }) {
    const [{ showSearch }, { searchRoots }] = await Promise.all([
      import("../views/show-search.js"),
      import("@landform/multi-root/search"),
    ]);
    const request = searchRequest(flags, args, context.showSensitive);
    return showSearch(context, request, flags.json, (query) => searchRoots(set, selection, query, run));
  },
});

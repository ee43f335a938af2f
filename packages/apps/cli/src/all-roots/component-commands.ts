// The commands that look at Terragrunt's units and stacks without running them.

import path from "node:path";
import { escapeLine, hasErrors } from "@landform/diagnostics";
import { diagnosticDocument, formatJson } from "@landform/json-output";
import { type Component, type Components, findComponents, validateComponents } from "@landform/multi-root";
import { type FlagSet, type FlagValues, flag, type OrderedFlag, parseFlags } from "@landform/system";
import { relativePath } from "@landform/terragrunt";
import { commandForUnits } from "../arguments/command-for-units.js";
import { filterOption, readFilters } from "../arguments/filter-flag.js";
import type { Usage } from "../arguments/help.js";
import { takeSwitch } from "../arguments/view-flags.js";
import type { Command, CommandContext } from "../command.js";
import {
  columnsText,
  dependencyTreeText,
  directoryTreeText,
  dotText,
  inRunOrder,
  tableText,
  typeOf,
} from "../views/component-list.js";
import { report, reportError } from "../views/report.js";
import { usageError } from "../views/usage-error.js";
import { listeners } from "./root-listeners.js";
import { rootsOptionsHere, valuesOf } from "./roots-command.js";
import { jsonOf } from "./unit-commands.js";

const listingFlags = {
  filter: flag.list(),
  format: flag.string(),
  dag: flag.bool(),
  dependencies: flag.bool(),
  as: flag.string(),
  "queue-construct-as": flag.string(),
  external: flag.bool(),
  hidden: flag.bool(),
  "no-hidden": flag.bool(),
};

const listingOptions = [
  filterOption,
  { flag: "-dag", text: "List each unit after its dependencies." },
  { flag: "-as=COMMAND", text: "List the units that this command would run, in its order." },
  { flag: "-external", text: "Add the dependencies outside this directory." },
  { flag: "-no-hidden", text: "Leave out what is in hidden directories." },
];

const findFlags = {
  ...listingFlags,
  json: flag.bool(),
  j: flag.bool(),
  include: flag.bool(),
  exclude: flag.bool(),
  reading: flag.bool(),
};

export const find = listingCommand(
  {
    synopsis: "find [options]",
    summary: "Print the paths of the roots, or of Terragrunt's units and stacks",
    description: [
      "Prints each directory here or below that has a terragrunt.hcl or a terragrunt.stack.hcl. If the whole checkout has neither, it prints the roots that -all finds.",
    ],
    options: [
      ...listingOptions,
      { flag: "-json", text: "Print a JSON array, as Terragrunt does." },
      { flag: "-dependencies", text: "With -json, add the dependencies of each unit." },
      { flag: "-include", text: "With -json, add the files that it includes." },
      { flag: "-reading", text: "With -json, add the files that its configuration reads." },
      { flag: "-exclude", text: "With -json, add its exclude block." },
    ],
  },
  findFlags,
  (components, flags) => {
    const format = flags.json || flags.j ? "json" : flags.format || "text";
    if (format === "text") return components.map(({ name }) => `${escapeLine(name)}\n`).join("");
    const document = components.map((each) => componentDocument(each, flags));
    return format === "json" ? `${formatJson(document, "indented")}\n` : undefined;
  },
);

export const list = listingCommand(
  {
    synopsis: "list [options]",
    summary: "Show the roots, or Terragrunt's units and stacks",
    description: ["Lists the same roots, units and stacks as the find command, in a layout for reading."],
    options: [
      ...listingOptions,
      {
        flag: "-format=NAME",
        text: 'One of "text", "long", "tree" and "dot". -long and -tree are short for two of them.',
      },
      { flag: "-dependencies", text: 'With "long" and "dot", add the dependencies of each unit.' },
    ],
  },
  { ...listingFlags, long: flag.bool(), l: flag.bool(), tree: flag.bool(), T: flag.bool() },
  (components, flags, { terminal }) => {
    if (flags.tree || flags.T || flags.format === "tree")
      return flags.dag ? dependencyTreeText(components) : directoryTreeText(components);
    if (flags.long || flags.l || flags.format === "long") return tableText(components, flags.dependencies);
    if (flags.format === "dot") return dotText(components, flags.dependencies || flags.dag);
    return (flags.format || "text") === "text" ? columnsText(components, terminal.width) : undefined;
  },
);

/** `render` returns undefined for a format that it does not know. */
function listingCommand<Flags extends FlagSet>(
  usage: Usage,
  specs: Flags,
  render: (components: readonly Component[], flags: FlagValues<Flags>, context: CommandContext) => string | undefined,
): Command {
  return {
    usage,
    async run(outer, argv) {
      const context = { ...outer, printsDocument: true };
      const ordered: OrderedFlag[] = [];
      const parsed = parseFlags(argv, specs, (one) => ordered.push(one));
      if (parsed.error !== undefined || parsed.args.length > 0)
        return usageError(context, usage, parsed.error ?? tooManyArguments);
      const flags = valuesOf(listingFlags, ordered);
      const [typed = "", ...args] = (flags.as || flags["queue-construct-as"]).split(" ");
      const { command } = commandForUnits({ command: typed, args });
      const filters = [...flags.filter, ...(flags.external ? ["{./**}..."] : [])];
      const withDependencies = flags.dag || flags.dependencies || command !== "";
      const found = await search(context, filters, command || "find", { withDependencies });
      if (found === undefined) return 1;
      const isReversed = command === "destroy" || takeSwitch(args, "destroy").value === true;
      const sorted = flags.dag || command ? inRunOrder(found.selected, isReversed) : found.selected;
      const isShown = ({ name, isExcluded }: Component): boolean =>
        !(command && isExcluded) && !(flags["no-hidden"] && hiddenStep.test(name));
      const text = render(sorted.filter(isShown), parsed.flags, context);
      if (text === undefined) return usageError(context, usage, `There is no format "${escapeLine(flags.format)}".`);
      context.terminal.out(text);
      return 0;
    },
  };
}

/** Terragrunt does not count `.terragrunt-stack` as hidden. */
const hiddenStep = /(?:^|\/)\.(?!\.?(?:\/|$)|terragrunt-stack(?:\/|$))/;
const tooManyArguments = "Too many arguments. Select with -filter, and change the directory with -chdir.";

function componentDocument(component: Component, flags: FlagValues<typeof findFlags>) {
  const { name, exclude, includes = new Map<string, string>(), dependencies = [] } = component;
  const fromHere = (file: string): string => relativePath(path.resolve(), file);
  const reading = flags.reading ? (component.reading?.() ?? []) : [];
  const include = Object.fromEntries([...includes].map(([label, file]) => [label, fromHere(file)]));
  return {
    type: typeOf(component),
    path: name,
    ...(flags.exclude && exclude && { exclude: jsonOf(exclude) }),
    ...(flags.include && includes.size > 0 && { include }),
    ...(flags.dependencies && dependencies.length > 0 && { dependencies }),
    ...(reading.length > 0 && { reading: reading.map(fromHere) }),
  };
}

const validateFlags = {
  filter: flag.list(),
  inputs: flag.bool(),
  strict: flag.bool(),
  json: flag.bool(),
  "show-config-path": flag.bool(),
};

export const hclValidate: Command = {
  usage: {
    synopsis: "hcl validate [options]",
    summary: "Check Terragrunt's files",
    description: ["Evaluates each unit and stack here or below. The outputs of dependencies count as unknown."],
    options: [
      filterOption,
      { flag: "-inputs", text: "Fetch each module, and compare its variables with the inputs." },
      { flag: "-strict", text: "With -inputs, fail if an input has no variable." },
      { flag: "-json", text: "Print the problems as a JSON array, if there are any." },
      { flag: "-show-config-path", text: "Print only the paths of the files that have errors." },
    ],
  },
  async run(outer, argv) {
    const context = { ...outer, printsDocument: true };
    const { flags, args, error } = parseFlags(argv, validateFlags);
    if (error !== undefined || args.length > 0)
      return usageError(context, hclValidate.usage, error ?? tooManyArguments);
    if (flags.strict && !flags.inputs) return usageError(context, hclValidate.usage, "-strict needs -inputs.");
    const found = await search(context, flags.filter, "validate");
    if (found === undefined) return 1;
    const results = await validateComponents(found, { inputs: flags.inputs, isStrict: flags.strict }, found.options);
    const invalid = results.filter(({ diagnostics }) => hasErrors(diagnostics)).map(({ file }) => file);
    const documents = results.flatMap(({ diagnostics, sources }) =>
      diagnostics.map((each) => diagnosticDocument(each, sources)),
    );
    const listed = flags["show-config-path"] ? invalid : documents;
    const { out } = context.terminal;
    if (flags.json) out(listed.length === 0 ? "" : `${formatJson(listed)}\n`);
    else if (flags["show-config-path"]) out(invalid.map((file) => `${escapeLine(file)}\n`).join(""));
    else {
      const shown = listeners(context);
      for (const { name, diagnostics, sources } of results) shown.report(name, diagnostics, sources);
      shown.showRepeats();
    }
    return invalid.length > 0 ? 1 : 0;
  },
};

type Found = Components & { readonly options: Awaited<ReturnType<typeof rootsOptionsHere>> };

/** `command` is the one that the files are evaluated for. Undefined after errors, which have been shown. */
async function search(
  context: CommandContext,
  texts: readonly string[],
  command: string,
  plain?: Parameters<typeof findComponents>[2],
): Promise<Found | undefined> {
  const given = await readFilters(texts, context.env);
  if (typeof given === "string") return void reportError(context, "Invalid filter", given);
  const options = await rootsOptionsHere(context, [], { command, args: [], filters: given.filters });
  const found = await findComponents(options, given.changedSince, plain);
  return report(context, found.diagnostics, { sources: found.sources }) ? undefined : { ...found, options };
}

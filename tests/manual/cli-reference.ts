import { dialects } from "@landform/dialect";
import type { Command } from "../../packages/apps/cli/src/command.js";
import { commandsByTask, globalOptions } from "../../packages/apps/cli/src/commands/command-list.js";
import { commands, isFamily, isListed } from "../../packages/apps/cli/src/commands/index.js";
import { withSharedOptions } from "../../packages/apps/cli/src/shared-options.js";

/** An option as the page shows it. `text` is Markdown, and names the dialects if only some have the option. */
interface Row {
  readonly flag: string;
  readonly text: string;
}

interface CommandHelp {
  readonly name: string;
  readonly usage: Command["usage"];
  readonly rows: readonly Row[];
}

interface SharedSection {
  readonly heading: string;
  readonly rows: readonly Row[];
}

/** The options that are described once, in the words of the command `from`. A command that words one otherwise keeps its own row. */
const sharedOptions: readonly { heading: string; from: string; flags: string }[] = [
  { heading: "Variables", from: "plan", flags: "-var -var-file" },
  { heading: "Module variables", from: "get", flags: "-var -var-file" },
  { heading: "Backend variables", from: "output", flags: "-var -var-file" },
  { heading: "Root variables", from: "ci plan", flags: "-var -var-file" },
  { heading: "Planning", from: "plan", flags: "-destroy -refresh-only -refresh -replace -invoke" },
  { heading: "Targeting", from: "plan", flags: "-target -target-file -exclude -exclude-file" },
  { heading: "Rounds", from: "plan", flags: "-rounds -allow-deferral" },
  { heading: "Speed", from: "plan", flags: "-parallelism -parallelism-for -minimal-refresh -timings" },
  { heading: "Applying", from: "apply", flags: "-auto-approve -retry-for -timeout-for -suppress-forget-errors" },
  { heading: "Locking", from: "plan", flags: "-lock -lock-timeout" },
  { heading: "State files", from: "plan", flags: "-state -state-out -backup" },
  { heading: "Messages", from: "plan", flags: "-json -concise -consolidate-warnings -consolidate-errors -deprecation" },
  {
    heading: "Pipelines",
    from: "ci plan",
    flags: "-forge -url -repository -name -root-parallelism -parallelism -lock-timeout",
  },
  { heading: "Base branch", from: "ci apply", flags: "-branch -policy" },
  { heading: "Listing", from: "list", flags: "-filter -as -dag -external -no-hidden" },
  {
    heading: "Other options",
    from: "plan",
    flags: "-all -input -no-color -compact-warnings -show-sensitive -summary -policy -lint -json-into",
  },
  { heading: "Other options", from: "import", flags: "-ignore-remote-version" },
  { heading: "Other options", from: "show", flags: "-json" },
  { heading: "Other options", from: "output", flags: "-state" },
  { heading: "Other options", from: "adopt", flags: "-parallelism" },
];

/** The part of docs/reference/cli.md that is generated from the help texts. */
export async function renderCliReference(): Promise<string> {
  const helps = await commandHelps();
  const shared = sharedSections(helps);
  return [
    "## Commands",
    renderIndex(helps),
    `\`\`\`text\n${globalOptions}\`\`\``,
    ...helps.map((help) => renderCommand(help, shared)),
    "## Shared options",
    "A command that names a section takes all of its options.",
    ...shared.flatMap(({ heading, rows }) => [`### ${heading}`, renderRows(rows)]),
  ].join("\n\n");
}

export function commandHelps(): Promise<readonly CommandHelp[]> {
  return Promise.all(
    listedCommands().map(async ([name, load]) => {
      const command = await load();
      return { name, usage: command.usage, rows: rowsOf(name, command) };
    }),
  );
}

function listedCommands(): (readonly [name: string, load: () => Promise<Command>])[] {
  return Object.entries(commands)
    .filter(([, entry]) => isListed(entry))
    .flatMap(([name, entry]) => [
      ...(entry.load === undefined ? [] : [[name, entry.load] as const]),
      ...Object.entries(isFamily(entry) ? entry.members : {})
        .filter(([, member]) => isListed(member))
        .map(([member, { load }]) => [`${name} ${member}`, load] as const),
    ])
    .sort(([a], [b]) => (a < b ? -1 : 1));
}

function rowsOf(name: string, command: Command): readonly Row[] {
  const all = Object.entries(dialects);
  const options = new Map<string, { text: string; names: Set<string> }>();
  for (const [dialectName, dialect] of all) {
    for (const { flag, text } of withSharedOptions(command, name.replace(" ", "_"), dialect).usage.options) {
      options.set(flag, { text, names: new Set(options.get(flag)?.names).add(`\`${dialectName}\``) });
    }
  }
  return [...options].map(([flag, { text, names }]) => {
    const only = names.size === all.length ? "" : ` Only in ${[...names].join(", ")}.`;
    return { flag, text: `${escaped(text).replaceAll(/\s*\n\s*/g, " ")}${only}` };
  });
}

function sharedSections(helps: readonly CommandHelp[]): readonly SharedSection[] {
  const rowOf = (command: string, flag: string): Row => {
    const row = helps.find(({ name }) => name === command)?.rows.find((each) => nameOf(each) === flag);
    if (row === undefined) throw new Error(`${command} has no option ${flag}`);
    return row;
  };
  return Array.from(
    Map.groupBy(sharedOptions, ({ heading }) => heading),
    ([heading, parts]) => ({
      heading,
      rows: parts.flatMap(({ from, flags }) => flags.split(" ").map((flag) => rowOf(from, flag))),
    }),
  );
}

/** A family such as `state` links to its first member. */
function renderIndex(helps: readonly CommandHelp[]): string {
  const linkTo = (command: string): string =>
    link(command, helps.find(({ name }) => name.split(" ")[0] === command)?.name ?? command);
  return Object.entries(commandsByTask)
    .map(([task, names]) => `- ${task}: ${names.map(linkTo).join(", ")}`)
    .join("\n");
}

function renderCommand({ name, usage, rows }: CommandHelp, shared: readonly SharedSection[]): string {
  const paragraphs = usage.description.map((text) =>
    /^ /m.test(text) ? `\`\`\`text\n${text}\n\`\`\`` : escaped(text),
  );
  const own = rows.filter((row) => !shared.some((section) => includes(section.rows, row)));
  const links = shared.flatMap((section) => {
    const taken = section.rows.filter((row) => includes(rows, row));
    if (taken.length === section.rows.length) return [link(section.heading.toLowerCase(), section.heading)];
    return taken.map((row) => link(`\`${nameOf(row)}\``, section.heading));
  });
  return [
    `### ${name}`,
    `\`landform ${usage.synopsis}\``,
    ...paragraphs,
    ...(own.length === 0 ? [] : [renderRows(own)]),
    ...(links.length === 0 ? [] : [`Shared options: ${links.join(", ")}.`]),
  ].join("\n\n");
}

function renderRows(rows: readonly Row[]): string {
  return rows.map(({ flag, text }) => `- \`${flag}\`: ${text}`).join("\n");
}

function includes(rows: readonly Row[], { flag, text }: Row): boolean {
  return rows.some((row) => row.flag === flag && row.text === text);
}

/** `-var` for `-var 'NAME=VALUE'`. */
function nameOf({ flag }: Row): string {
  return flag.replace(/[\s=].*/s, "");
}

function link(text: string, heading: string): string {
  return `[${text}](#${heading.toLowerCase().replaceAll(" ", "-")})`;
}

function escaped(text: string): string {
  return text.replaceAll(/[*<|]/g, "\\$&");
}

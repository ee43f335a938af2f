import { renderUsage } from "../views/usage.js";
import { type CommandFamily, commandNamed, commands, familyUsage, isFamily, isListed } from "./index.js";

/** Every listed command, under the task that it serves. */
export const commandsByTask: Readonly<Record<string, readonly string[]>> = {
  Running: ["init", "plan", "apply", "destroy", "compare"],
  Inspecting: ["why", "show", "output", "console", "graph"],
  Code: ["new", "fmt", "validate", "lint", "test", "uses", "moves", "drift", "lsp"],
  State: ["state", "workspace", "refresh", "taint", "untaint", "force-unlock"],
  Importing: ["import", "adopt", "query"],
  Packages: ["providers", "modules", "get", "upgrade"],
  Teams: ["ci", "server", "worker", "migrate", "login", "logout"],
  TypeScript: ["types", "synth"],
  Terragrunt: ["find", "list", "hcl", "render", "stack", "backend"],
  About: ["version", "metadata"],
};

/** The commands that the first page describes. It only names the others. */
const leadingCommands: Readonly<Record<string, readonly string[]>> = {
  "Main commands": ["init", "validate", "plan", "apply", "destroy", "fmt", "test", "output", "state"],
  "Main commands that Terraform does not have": ["compare", "why", "lint", "drift", "upgrade", "ci"],
};

export const globalOptions = `Global options (before the subcommand):
  -chdir=DIR      Switch to another working directory first.
  -dialect=NAME   Behave like "terraform" (1.11), "tofu" (1.12) or a release
                  of either, such as "terraform-1.14.0" or "tofu-1.9".
  -help           Show this text, or the help of the named subcommand.
  -install-autocomplete, -uninstall-autocomplete
                  Install or remove completion for bash, zsh and fish.
  -root=NAME      Work in one environment, such as stacks/app@dev, with its
                  directory, backend, workspace and variables.
  -version        The same as the "version" subcommand.
`;

/** What is shown when no command is named, and landform runs under its own name. */
export function renderFirstPage(program: string): string {
  const described = Object.values(leadingCommands).flat();
  const column = Math.max(...Object.keys(commandsByTask).map((task) => task.length));
  const others = Object.entries(commandsByTask)
    .map(([task, names]) => ({ task, names: names.filter((name) => !described.includes(name)) }))
    .filter(({ names }) => names.length > 0)
    .map(({ task, names }) => `  ${task.padEnd(column)}  ${names.join(", ")}`);
  const otherCommands = `Other commands, which "${program} help all" describes:\n${others.join("\n")}`;
  return renderPage([...renderGroups(leadingCommands), otherCommands], program);
}

/** What `help all` shows. */
export function renderCommandsByTask(program: string): string {
  return renderPage(renderGroups(commandsByTask), program);
}

function renderGroups(groups: Readonly<Record<string, readonly string[]>>): readonly string[] {
  return Object.entries(groups).map(([heading, names]) => `${heading}:\n${renderSummaries(names)}`);
}

function renderPage(groups: readonly string[], program: string): string {
  return `Usage: ${program} [global options] <subcommand> [args]

With -all, commands such as plan and apply run in every root module below here.
For the options of a command, run "${program} help COMMAND".

${groups.join("\n\n")}

${globalOptions}
The manual starts at docs/index.md in landform's repository.
`;
}

/** What is shown when no command is named, and landform stands in for `terraform` or `tofu`. */
export function renderCommandList(program: string): string {
  const entries = Object.entries(commands);
  const primary = entries.filter(([, entry]) => !isFamily(entry) && entry.primary).map(([name]) => name);
  const others = entries.filter(([name, entry]) => isListed(entry) && !primary.includes(name)).map(([name]) => name);
  return `Usage: ${program} [global options] <subcommand> [args]

The main workflow commands are listed first, followed by the less common ones.

Main commands:
${renderSummaries(primary)}

All other commands:
${renderSummaries(others.sort())}

${globalOptions}`;
}

export function renderFamily(name: string, family: CommandFamily, program: string): string {
  return renderUsage(familyUsage(name, family), program).replace("Options:", "Subcommands:");
}

function renderSummaries(names: readonly string[]): string {
  return names.map((name) => `  ${name.padEnd(12)}  ${commandNamed(name)?.summary}`).join("\n");
}

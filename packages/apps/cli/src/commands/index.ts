import type { Usage } from "../arguments/help.js";
import type { Command } from "../command.js";

/** A command as the list of commands knows it; its code is loaded when it runs. */
export interface CommandEntry {
  readonly summary: string;
  readonly primary: boolean;
  /** Not in the list of commands, because it is retired or only for other commands. */
  readonly isUnlisted?: true;
  readonly load: () => Promise<Command>;
}

/** Commands with commands of their own, such as `state`. */
export interface CommandFamily {
  readonly summary: string;
  readonly description: string;
  /** What the name alone does; without it, it needs the name of a member. */
  readonly load?: () => Promise<Command>;
  /** `-help` shows the options of that command instead of the members. */
  readonly hasOwnHelp?: true;
  readonly members: Readonly<Record<string, CommandEntry>>;
  /** Other names of members, in OpenTofu. */
  readonly aliases?: Readonly<Record<string, string>>;
  /** Not in the list of commands: an old name, and people are told so. */
  readonly isOld?: true;
}

export type CommandTable = Readonly<Record<string, CommandEntry | CommandFamily>>;

export function isFamily(entry: CommandEntry | CommandFamily): entry is CommandFamily {
  return "members" in entry;
}

// Each group is a bundle of its own (scripts/bundle.ts).
const validate = () => import("../groups/validate.js");
const planOnly = () => import("../groups/plan.js");
const operate = () => import("../groups/operate.js");
const inspect = () => import("../groups/inspect.js");
const manage = () => import("../groups/manage.js");
const standalone = () => import("../groups/standalone.js");
const serve = () => import("../groups/serve.js");
const allRoots = () => import("../groups/all-roots.js");
const text = () => import("../groups/text.js");

function entry(summary: string, load: () => Promise<Command>, primary = false): CommandEntry {
  return { summary, load, primary };
}

const workspace = {
  summary: "Workspace management",
  description: "Workspaces keep several states for one configuration.",
  members: {
    delete: entry("Delete a workspace", async () => (await manage()).workspaceDelete),
    list: entry("List workspaces", async () => (await manage()).workspaceList),
    new: entry("Create a new workspace", async () => (await manage()).workspaceNew),
    select: entry("Select a workspace", async () => (await manage()).workspaceSelect),
    show: entry("Show the name of the current workspace", async () => (await manage()).workspaceShow),
  },
} satisfies CommandFamily;

/** A new command also needs its line in `command-traits.ts`. */
const table = {
  init: entry("Prepare your working directory for other commands", async () => (await manage()).init, true),
  validate: entry("Check whether the configuration is valid", async () => (await validate()).validate, true),
  plan: entry("Show changes required by the current configuration", async () => (await planOnly()).plan, true),
  apply: entry("Create or update infrastructure", async () => (await operate()).apply, true),
  destroy: entry("Destroy previously-created infrastructure", async () => (await operate()).destroy, true),

  backend: {
    summary: "Set up the backend of a Terragrunt unit",
    description: "Commands for the storage that remote_state names.",
    members: {
      bootstrap: entry("Create its bucket and its lock table", async () => (await allRoots()).backendBootstrap.one),
      migrate: entry("Move its state to another unit", async () => (await allRoots()).backendMigrate),
    },
  },
  ci: {
    summary: "Plan pull requests, and apply what was reviewed",
    description: "Commands for the pipeline of a repository on GitHub, GitLab or Gitea.",
    members: {
      apply: entry("Apply what has been merged, if it was reviewed", async () => (await allRoots()).ciApply),
      drift: entry("Keep an issue open while anything has drifted", async () => (await allRoots()).ciDrift),
      plan: entry("Plan a pull request, and comment on it", async () => (await allRoots()).ciPlan),
      replan: entry("Plan open pull requests again after an apply", async () => (await allRoots()).ciReplan),
    },
  },
  compare: entry("Check that landform plans the same as your present tool", async () =>
    (await allRoots()).loadCompare(),
  ),
  console: entry("Try expressions at an interactive prompt", async () => (await manage()).console),
  drift: entry("Fix drift by editing the code", async () => (await allRoots()).loadDrift()),
  find: entry("Print the paths of the roots, or of Terragrunt's units and stacks", async () => (await allRoots()).find),
  fmt: entry("Reformat your configuration in the standard style", async () => (await text()).fmt),
  "force-unlock": entry("Remove a state lock that a failed run left behind", async () => (await manage()).forceUnlock),
  get: entry("Install or upgrade modules of this configuration", async () => (await manage()).get),
  graph: entry("Print the dependency graph in DOT format", async () => (await manage()).graph),
  hcl: {
    summary: "Check Terragrunt's files",
    description: 'Commands for terragrunt.hcl and terragrunt.stack.hcl. "hcl fmt" is the same as "fmt -hcl".',
    members: {
      validate: entry("Evaluate every unit and stack", async () => (await allRoots()).hclValidate),
    },
  },
  list: entry("Show the roots, or Terragrunt's units and stacks", async () => (await allRoots()).list),
  migrate: entry("Copy an organization to a landform server", async () => (await standalone()).migrate),
  lint: entry("Find likely mistakes in the configuration", async () => (await import("../groups/lint.js")).lint),
  login: entry("Get and store an API token for a host", async () => (await standalone()).login),
  logout: entry("Delete the stored API token for a host", async () => (await standalone()).logout),
  lsp: entry("Start the language server for an editor", async () => (await import("../groups/lsp.js")).lsp),
  metadata: {
    summary: "Metadata related commands",
    description: "Commands that tell about this program itself.",
    members: {
      functions: entry("Show the available functions", async () => (await manage()).metadataFunctions),
    },
  },
  adopt: entry("Import existing resources and write their code", async () => (await allRoots()).loadAdopt()),
  import: entry("Associate existing infrastructure with a resource", async () => (await manage()).importObject),
  modules: {
    summary: "Show all declared modules in a working directory",
    description: "Lists the modules that the configuration calls, with their installed versions.",
    load: async () => (await manage()).modules,
    hasOwnHelp: true,
    members: {
      lock: entry(
        "Record the version and the content of each remote module",
        async () => (await allRoots()).modulesLock,
      ),
    },
  },
  moves: entry("Propose moved blocks for what was renamed", async () => (await manage()).moves),
  new: entry("Start a project from a template", async () => (await standalone()).newProject),
  output: entry("Show output values from your root module", async () => (await inspect()).output),
  providers: {
    summary: "Show the providers required for this configuration",
    description:
      "Shows which provider each module of the configuration needs, with -all in every root. The subcommands are about their packages and schemas.",
    load: async () => (await manage()).providers,
    members: {
      docs: entry(
        "Write the registry documentation of a TypeScript provider",
        async () => (await standalone()).providersDocs,
      ),
      lock: entry("Add provider checksums to the lock file", async () => (await manage()).providersLock),
      mirror: entry(
        "Download the required providers into a mirror directory",
        async () => (await manage()).providersMirror,
      ),
      new: entry("Start a provider in TypeScript", async () => (await standalone()).providersNew),
      pack: entry(
        "Pack a TypeScript provider for mirrors and registries",
        async () => (await standalone()).providersPack,
      ),
      schema: entry("Print the providers' schemas as JSON", async () => (await manage()).providersSchema),
      test: entry("Run the tests of a TypeScript provider", async () => (await standalone()).providersTest),
    },
  },
  query: entry("Search and list remote infrastructure", async () => (await manage()).query),
  refresh: entry("Update the state to match remote systems", async () => (await operate()).refresh),
  render: entry("Show the configuration of a Terragrunt unit", async () => (await allRoots()).render.one),
  server: entry("Serve remote runs and states to the cloud block", async () => (await serve()).server),
  show: entry("Print the state or a saved plan", async () => (await inspect()).show),
  stack: {
    summary: "Work with Terragrunt's stack files",
    description: "Commands for terragrunt.stack.hcl. To plan or apply its units, use -all.",
    members: {
      clean: entry("Delete the generated units", async () => (await allRoots()).stackClean),
      generate: entry("Write the units that stack files declare", async () => (await allRoots()).stackGenerate),
      output: entry("Show the outputs of those units", async () => (await allRoots()).stackOutput),
    },
  },
  state: {
    summary: "Advanced state management",
    description:
      'Commands that inspect and edit the state. To go back to an earlier version, find it with "state history", and run "state recover -restore=VERSION".',
    members: {
      diff: entry("Compare two versions of the state", async () => (await manage()).stateDiff),
      history: entry("Show who has changed the state, and when", async () => (await manage()).stateHistory),
      identities: entry("List the identities of resources in the state", async () => (await inspect()).stateIdentities),
      list: entry("List resources in the state", async () => (await inspect()).stateList),
      locks: entry("Show who holds the state's lock, or stop all applies", async () => (await manage()).stateLocks),
      mv: entry("Move an item in the state", async () => (await manage()).stateMv),
      pull: entry("Print the stored state", async () => (await inspect()).statePull),
      push: entry("Store a state file", async () => (await manage()).statePush),
      recover: entry(
        "Restore an earlier state, or resolve interrupted runs",
        async () => (await manage()).stateRecover,
      ),
      "replace-provider": entry("Replace provider in the state", async () => (await manage()).stateReplaceProvider),
      rm: entry("Remove instances from the state", async () => (await manage()).stateRm),
      show: entry("Show a resource in the state", async () => (await inspect()).stateShow),
    },
    aliases: { ls: "list", move: "mv", remove: "rm" },
  },
  synth: entry("Write the TypeScript configuration as .tf.json", async () => (await manage()).synth),
  taint: entry("Mark an object to be replaced by the next apply", async () => (await manage()).taint),
  test: entry("Execute integration tests for modules", async () => (await manage()).test),
  types: entry("Write TypeScript declarations for providers and modules", async () => (await manage()).types),
  untaint: entry("Stop a tainted object from being replaced", async () => (await manage()).untaint),
  upgrade: entry("Upgrade modules and providers without replacing objects", async () => (await allRoots()).upgrade),
  uses: entry("List what uses a value, a provider or a module", async () => (await allRoots()).loadUses()),
  why: entry("Explain why a resource is changed or replaced", async () => (await manage()).why),
  worker: entry("Execute the runs of a server", async () => (await serve()).worker),
  workspace,
  env: { ...workspace, isOld: true },
  push: {
    ...entry("No longer supported", async () => (await import("./push.js")).push),
    isUnlisted: true,
  },
  "worker-job": {
    ...entry("Execute one plan or apply for a worker", async () => (await import("../groups/manage.js")).workerJob),
    isUnlisted: true,
  },
  version: entry("Show the current version", async () => (await import("./version.js")).version),
} satisfies CommandTable;

export const commands: CommandTable = table;

type Table = Omit<typeof table, "env">;
type OwnName<Word extends keyof Table> = Table[Word] extends { load: unknown } ? Word : never;
type MemberName<Word extends keyof Table> = Table[Word] extends { members: infer Members }
  ? `${Word}_${keyof Members & string}`
  : never;

/** A name such as `plan` or `state_list`. */
export type CommandName = { [Word in keyof Table]: OwnName<Word> | MemberName<Word> }[keyof Table];

export function commandNamed(name: string): CommandEntry | CommandFamily | undefined {
  return Object.hasOwn(commands, name) ? commands[name] : undefined;
}

/** Is it told of where all commands are listed? */
export function isListed(entry: CommandEntry | CommandFamily): boolean {
  return isFamily(entry) ? entry.isOld === undefined : entry.isUnlisted === undefined;
}

/** What a family shows for `-help`. */
export function familyUsage(name: string, family: CommandFamily): Usage {
  return {
    synopsis: `${name} <subcommand> [options] [args]`,
    summary: family.summary,
    description: [family.description],
    options: Object.entries(family.members).map(([member, { summary }]) => ({ flag: member, text: summary })),
  };
}

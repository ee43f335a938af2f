// What each command does. The rules around a command ask for these traits, which are known before its code is loaded.

import type { CommandName } from "./commands/index.js";
import type { Trait, Traits } from "./traits.js";

const evaluation = ["root", "locksState", "evaluates"] as const;
const operation = [...evaluation, "dialectFromState", "-show-sensitive", "-lint", "-concise", "-json-into"] as const;
const mainStep = ["notesLaterRelease", "-all", "onlySelected"] as const;
const inspection = ["root", "readsState", "dialectFromState"] as const;
const stateView = [...inspection, "spaced"] as const;
const stateEdit = ["root", "locksState", "writes", "dialectFromState", "spaced", "-json-into"] as const;
const installation = ["root", "noState", "noDeployment", "moduleVariables", "spaced", "-json-into"] as const;
const workspaceTraits = ["selectsWorkspace", "backendVariables", "spaced", "-json-into"] as const;
const pipeline = ["files", "locksState", "writes", "ownRoot", "anyRelease", "-json-into"] as const;
const search = ["files", "noState", "noRoot", "-json-into"] as const;
const tool = ["standalone", "noState", "noRoot", "anyRelease"] as const;
const providerTool = ["standalone", "noState", "moduleVariables", "spaced", "-json-into"] as const;

const declared = {
  adopt: [...evaluation, "realInputs", "noStack", "document"],
  apply: [...operation, ...mainStep, "writes", "applies", "realInputs", "takesPlan"],
  backend_bootstrap: ["files", "locksState", "writes", "-all", "-json-into"],
  backend_migrate: ["files", "locksState", "writes", "-json-into"],
  ci_apply: pipeline,
  ci_drift: pipeline,
  ci_plan: pipeline,
  ci_replan: pipeline,
  compare: ["root", "readsState", "opensEnvironment", "opensUnit", "noStack", "document"],
  console: [...stateView, "evaluates", "mockedInputs", "-show-sensitive", "-json-into"],
  destroy: [...operation, ...mainStep, "writes", "applies", "mockedInputs"],
  drift: [...evaluation, "document", "-all"],
  find: search,
  fmt: [...tool, "spaced", "-all"],
  "force-unlock": ["root", "locksState", "writes", "backendVariables", "spaced", "-json-into"],
  get: installation,
  graph: [...stateView, "quietOverrides", "moduleVariables", "document", "-all"],
  hcl_validate: search,
  import: [...stateEdit, "evaluates", "realInputs", "-show-sensitive"],
  init: ["root", "initsBackend", ...mainStep, "selectsWorkspace", "-json-into"],
  lint: [...tool, "-all"],
  list: search,
  login: [...tool, "backendVariables", "spaced", "-json-into"],
  logout: [...tool, "spaced", "-json-into"],
  lsp: [...tool, "-json-into"],
  metadata_functions: ["standalone", "noState"],
  migrate: [...tool, "writes", "-json-into"],
  modules: ["root", "noState", "anyStack", "moduleVariables", "document", "-all"],
  modules_lock: ["files", "noState", "moduleVariables", "-all"],
  moves: [...evaluation, "leavesState", "realInputs", "document", "-all", "-json-into"],
  new: ["standalone", "noState"],
  output: [...inspection, "onlySelected", "printsState", "backendVariables", "-all", "-show-sensitive", "-json-into"],
  plan: [...operation, ...mainStep, "realInputs"],
  providers: ["root", "readsState", "quietOverrides", "moduleVariables", "spaced", "-all"],
  providers_docs: providerTool,
  providers_lock: [...installation, "-all", "borrowsPackages"],
  providers_mirror: [...installation, "borrowsPackages"],
  providers_new: providerTool,
  providers_pack: providerTool,
  providers_schema: ["root", "noState", "moduleVariables", "spaced", "document"],
  providers_test: [...providerTool, "writes"],
  push: ["standalone", "noState"],
  query: [...inspection, "evaluates", "realInputs", "noStack"],
  refresh: [...operation, "writes", "applies", "realInputs"],
  render: ["files", "noState", "-all", "-json-into"],
  server: [...tool, "writes", "-json-into"],
  show: [
    ...inspection,
    "printsState",
    "formatsState",
    "moduleVariables",
    "document",
    "-all",
    "-show-sensitive",
    "-json-into",
    "takesPlan",
  ],
  stack_clean: ["files", "noState", "ownRoot", "-json-into"],
  stack_generate: ["files", "noState", "ownRoot", "-json-into"],
  stack_output: ["files", "readsState", "ownRoot", "-show-sensitive", "-json-into"],
  state_diff: [...stateView, "moduleVariables", "-show-sensitive"],
  state_history: [...stateView, "moduleVariables", "-all", "-show-sensitive"],
  state_identities: stateView,
  state_list: [...stateView, "printsState", "backendVariables", "-all", "-show-sensitive", "-json-into"],
  state_locks: ["root", "locksState", "writes", "dialectFromState", "backendVariables", "spaced", "-all"],
  state_mv: [...stateEdit, "moduleVariables"],
  state_pull: [...stateView, "printsState", "moduleVariables", "document"],
  state_push: [...stateEdit, "moduleVariables"],
  state_recover: [...stateEdit, "moduleVariables"],
  "state_replace-provider": [...stateEdit, "moduleVariables"],
  state_rm: [...stateEdit, "printsState", "moduleVariables"],
  state_show: [...stateView, "printsState", "formatsState", "moduleVariables", "-show-sensitive", "-json-into"],
  synth: ["files", "noState"],
  taint: [...stateEdit, "moduleVariables"],
  test: ["root", "noState", "notesLaterRelease", "realInputs", "noStack", "-json-into", "borrowsPackages"],
  types: ["files", "noState", "-all", "borrowsPackages"],
  untaint: [...stateEdit, "backendVariables"],
  upgrade: [...evaluation, "opensUnit", "noStack", "-all"],
  uses: ["standalone", "noState", "anyRelease", "opensEnvironment", "document", "-json-into"],
  validate: [
    "root",
    "noState",
    ...mainStep,
    "noDeployment",
    "moduleVariables",
    "-lint",
    "-json-into",
    "borrowsPackages",
  ],
  version: ["standalone", "noState", "spaced"],
  why: [...inspection, "evaluates", "mockedInputs", "document", "-all"],
  worker: [...tool, "writes", "-json-into"],
  "worker-job": ["standalone", "noState", "writes", "anyRelease", "-json-into"],
  workspace_delete: ["root", "locksState", "writes", ...workspaceTraits],
  workspace_list: ["root", "readsState", ...workspaceTraits, "-all"],
  workspace_new: ["root", "locksState", "writes", ...workspaceTraits],
  workspace_select: ["root", "locksState", ...workspaceTraits],
  workspace_show: ["root", "readsState", "backendVariables", "spaced"],
} as const satisfies Record<CommandName, Traits>;

/** The names of the commands that have a trait. */
export type CommandWith<T extends Trait> = {
  [Name in CommandName]: T extends (typeof declared)[Name][number] ? Name : never;
}[CommandName];

const traitsByName: Readonly<Record<string, readonly Trait[]>> = declared;

/** Whether a command, such as `plan` or `state_list`, has a trait. False for a name that is no command. */
export function hasTrait(name: string, trait: Trait): boolean {
  const own = name.replace(/^env_/, "workspace_");
  return Object.hasOwn(traitsByName, own) && traitsByName[own]?.includes(trait) === true;
}

/** Whether any command that starts with this word has a trait. It serves before the dialect has resolved aliases. */
export function familyHasTrait(word: string, trait: Trait): boolean {
  return Object.keys(declared).some((name) => name.split("_")[0] === word && hasTrait(name, trait));
}

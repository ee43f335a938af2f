// The traits that a command can declare in `command-traits.ts`.

/** Every command states what it works on, and what it does with the state. */
export type Traits = readonly [Scope, StateAccess, ...Detail[]];
export type Trait = Traits[number];

type Scope =
  | "root" // The root module, Terragrunt unit or Terraform Stack that is the working directory.
  | "files" // The files or the roots that it finds itself. It never runs in a unit's working copy.
  | "standalone"; // Like "files", and it uses no workspace.

type StateAccess =
  | "noState"
  | "initsBackend"
  | "readsState" // It works in an environment that `plan -all` refuses, and never brings back a destroyed stage.
  | "locksState"; // It may lock or change the state.

type Detail =
  | "writes" // Read-only mode refuses it, with the reason in `writing-commands.ts`.
  | "leavesState" // It locks the state only to read it, so it never brings back a destroyed stage either.
  | "evaluates" // It evaluates the configuration, and so needs the outputs of other roots.
  | "takesPlan" // Its operand may be a saved plan.
  | "applies" // It applies a plan.
  | "selectsWorkspace" // A user needs it in order to leave an invalid workspace.
  // The dialect
  | "anyRelease" // It works whatever release the files ask for.
  | "dialectFromState" // It opens the state anyway, so a remote one may be read to choose the dialect.
  | "notesLaterRelease" // It says so if the dialect's rules are older than the release that was asked for.
  // Environments
  | "ownRoot" // It selects among many roots with a `-root` of its own.
  | "noRoot" // It has no use for an environment, so `-root` cannot follow its name.
  | "opensEnvironment" // It takes only the name of the environment of `-root`.
  | "borrowsPackages" // Without `-root`, it uses the providers and modules that an environment has installed.
  | "quietOverrides" // It is about the code, so it does not say that a variable redirects the state.
  | "onlySelected" // With `-all`, it needs no root besides the selected ones and their dependencies.
  // Terragrunt units
  | "opensUnit" // It prepares the unit itself.
  | "realInputs"
  | "mockedInputs"
  | "printsState" // It prints stored values or keys, in which read-only mode hides the secrets of dependencies.
  | "formatsState" // It also hides them in its usual text.
  // Terraform Stacks
  | "noStack" // It writes `.tf` files, runs another tool, or reads files that only a module has.
  | "noDeployment" // It runs in a Stack without a selected deployment.
  | "anyStack" // It runs even in a Stack that has no backend.
  // Output
  | "document" // Its standard output is a document.
  | "spaced" // The reference tools still show its diagnostics in their older way.
  // The options of `shared-options.ts`
  | "-all"
  | "-json-into"
  | "-lint"
  | "-concise"
  | "-show-sensitive"
  | "moduleVariables" // It takes `-var` only to find modules.
  | "backendVariables"; // It takes `-var` only to find the state.

import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { familyHasTrait, hasTrait } from "./command-traits.js";
import { commands, isFamily } from "./commands/index.js";
import { onlyReadsState, writingCommandRefusal } from "./writing-commands.js";

const names = Object.entries(commands)
  .flatMap(([name, entry]) => [
    ...(entry.load ? [name] : []),
    ...Object.keys(isFamily(entry) ? entry.members : {}).map((member) => `${name}_${member}`),
  ])
  .sort();

const has =
  (...traits) =>
  (name) =>
    traits.some((trait) => hasTrait(name, trait));
const lacks =
  (...traits) =>
  (name) =>
    !has(...traits)(name);
const inFamily = (trait) => (name) => familyHasTrait(name.split("_")[0], trait);
const withRoot = (test) => (name) => !hasTrait(name, "opensEnvironment") && test(name);
const writingOptions = ["-thaw", "-adopt"];

const behaviours = {
  "is refused in read-only mode": (name) => writingCommandRefusal(name, writingOptions) !== undefined,
  "applies a plan": has("applies"),
  "checks the workspace's name": lacks("standalone"),
  "runs in an invalid workspace": has("selectsWorkspace"),
  "notes a later release": has("notesLaterRelease"),
  "ignores the release that the files ask for": inFamily("anyRelease"),
  "reads a remote state for the dialect": inFamily("dialectFromState"),
  "spaces its diagnostics": has("spaced"),
  "prints a document": has("document"),
  "takes -all": has("-all"),
  "takes -show-sensitive": has("-show-sensitive"),
  "takes -lint": has("-lint"),
  "takes -concise": has("-concise"),
  "takes -json-into": has("-json-into"),
  "takes -var to find modules": has("moduleVariables"),
  "takes -var to find the state": has("backendVariables"),
  "has its own -root": inFamily("ownRoot"),
  "takes no -root": inFamily("noRoot"),
  "with -root, reads the outputs of other roots": withRoot(has("evaluates")),
  "with -root, checks the backend": withRoot(has("readsState", "locksState")),
  "with -root, is refused where plan -all is": withRoot(has("locksState")),
  "with -root, creates no workspace for a stage": withRoot(
    (name) => lacks("noState")(name) && onlyReadsState(name, writingOptions),
  ),
  "says that a variable redirects the state": lacks("noState", "quietOverrides"),
  "with -all, opens only the selected roots": has("onlySelected"),
  "runs in a unit": (name) => hasTrait(name, "root") && !hasTrait(name, "opensUnit"),
  "in a unit, needs real inputs": has("realInputs"),
  "in a unit, accepts mocked inputs": has("mockedInputs"),
  "in a unit, hides stored secrets in read-only mode": has("printsState"),
  "in a unit, hides stored secrets in its text": has("formatsState"),
  "in a Stack, is checked": (name) => hasTrait(name, "root") && !hasTrait(name, "anyStack"),
  "in a Stack, is refused": has("noStack"),
  "in a Stack, needs no deployment": has("noDeployment"),
};

/** The commands of release 0.12.0 that have each behaviour. */
const recorded = JSON.parse(readFileSync(new URL("testdata/command-behaviours.json", import.meta.url), "utf8"));
const recordedNames = new Set(Object.values(recorded).flatMap((list) => list.split(" ")));

const withoutState =
  "-find -hcl_validate -list -login -logout -lsp -metadata_functions -migrate -new -push -render -server -stack_clean -stack_generate -worker -worker-job";
const providerTools = "-providers_docs -providers_new -providers_pack -providers_test";

/** The intended differences: `+` for a command that has gained the behaviour, and `-` for one that has lost it. */
const differences = {
  // A search prints values.
  "takes -show-sensitive": "+state_list",
  // Commands that use no state, or no root module, have lost the checks of one. `env` is now in all ways `workspace`.
  "checks the workspace's name": `${providerTools} -push -worker-job`,
  "with -root, checks the backend": withoutState,
  "says that a variable redirects the state": `${withoutState.replace(" -render", "")} -uses`,
  "runs in a unit": "-migrate -push",
  "in a Stack, is checked": `+env_delete +env_list +env_new +env_select +env_show ${providerTools}`,
  "takes -all": "+env_list",
  // These only read.
  "with -root, is refused where plan -all is": `${withoutState} -env_list -env_show -stack_output -state_identities`,
  "with -root, creates no workspace for a stage":
    "+console +env_list +env_show +graph +moves +providers +query +stack_output +state_identities +why +workspace_list +workspace_show",
};

it.each(Object.keys(recorded))("%s: only the intended commands differ from the record", (behaviour) => {
  const before = new Set(recorded[behaviour].split(" "));
  const changed = names
    .filter((name) => recordedNames.has(name) && behaviours[behaviour](name) !== before.has(name))
    .map((name) => `${before.has(name) ? "-" : "+"}${name}`);
  expect(new Set(changed)).toEqual(new Set(differences[behaviour]?.split(" ")));
});

it("knows no traits of a name that is no command", () => {
  for (const name of ["", "state", "constructor", "state_ls"]) expect(hasTrait(name, "root")).toBe(false);
});

// Locates a state whose settings come in part from a program, another unit's outputs or `init -backend-config`.
import path from "node:path";
import { isSameLocation, type StateLocation } from "@landform/backends";
import { objectValue, stringValue, withoutMarksDeep } from "@landform/cty";
import { membersOf, unknownVariable as placeholder, type UnitDraft } from "@landform/terragrunt";
import type { ModuleScanner } from "../find/module-scanner.js";
import type { RootSource } from "../root-source.js";
import { declaredStates } from "./root-outline.js";
import { outlineOfUnit } from "./unit-outline.js";

/** The arguments that many states have in common. A root that leaves its key to `init` shows nothing worth comparing. */
const storeArguments = [
  ["bucket"],
  ["storage_account_name"],
  ["container_name"],
  ["storage_account_name", "container_name"],
];

/** The location of a root's state, with a placeholder for each unknown part. Undefined if too little is known. */
export async function partialStateOf(root: RootSource, scanner: ModuleScanner): Promise<StateLocation | undefined> {
  const { unit, options, backendConfig = [] } = root;
  if (unit !== undefined) {
    const draft = withPlaceholders(await (await unit.draft()).withAssumedResults());
    return (await outlineOfUnit({ ...unit, draft: async () => draft }, scanner)).states?.[0];
  }
  const run = { directory: path.resolve(options.directory), workspace: options.workspace, env: options.env ?? {} };
  const [block] = scanner.scan(run.directory).outline().backends;
  if (block === undefined) return undefined;
  const statesWith = (names: readonly string[]) =>
    declaredStates(block, [...names.map((name) => `${name}=${placeholder}`), ...backendConfig], run) ?? [];
  return [[], ...storeArguments].flatMap(statesWith)[0];
}

/** Whether some values for the placeholders in `partial` make it the location `other`. */
export function agreesInKnownParts(partial: StateLocation, other: StateLocation): boolean {
  const pattern = new RegExp(`^${partial.key.split(placeholder).map(RegExp.escape).join('[^"]*')}$`);
  const server = partial.server.includes(placeholder) ? "" : partial.server;
  return pattern.test(other.key) && isSameLocation({ key: other.key, server }, other);
}

function withPlaceholders(draft: UnitDraft): UnitDraft {
  const { remoteState } = draft;
  const given = remoteState?.config && membersOf(withoutMarksDeep(remoteState.config).value);
  if (remoteState === undefined || given === undefined) return draft;
  const config = new Map(given);
  for (const [name, value] of given)
    if (value.kind === "unknown") config.set(name, stringValue((value.refinement.stringPrefix ?? "") + placeholder));
  return { ...draft, remoteState: { ...remoteState, config: objectValue(config) } };
}

import path from "node:path";
import { isConfigurationFile } from "@landform/analysis";
import type { StateLocation } from "@landform/backends";
import { withoutMarksDeep } from "@landform/cty";
import { membersOf } from "@landform/terragrunt";
import { isLocalSource, type ModuleOutline, mergeOutlines, outlineOfFile } from "../find/module-outline.js";
import type { ModuleScanner } from "../find/module-scanner.js";
import type { UnitDefinition } from "../root-source.js";
import { type DraftedRun, draftedRunOf } from "../units/drafted-run.js";
import {
  declaredStates,
  outlinedReads,
  type RootOutline,
  type Run,
  statesWithArguments,
  unknownRootOutline,
} from "./root-outline.js";

/** Read the outline of a Terragrunt unit: that of its source, its own files and the files that it generates. */
export async function outlineOfUnit(unit: UnitDefinition, scanner: ModuleScanner): Promise<RootOutline> {
  const drafted = await draftedRunOf(unit);
  if (drafted === undefined || drafted.draft.generatesUnknownFiles) return unknownRootOutline;
  const { draft, source, packageDirectory } = drafted;
  const module = packageDirectory && path.resolve(packageDirectory, source.subdirectory);
  const scanned = (directory: string): ModuleOutline | [] =>
    scanner.scan(directory).hasConfiguration ? scanner.scan(directory).outline() : [];
  const added = mergeOutlines([
    ...(module === draft.directory ? [] : [draft.directory]).flatMap(scanned),
    ...draft.generated
      .filter((file) => isConfigurationFile(file.path))
      .map((file) => outlineOfFile(Buffer.from(file.text), file.path)),
  ]);
  const own = mergeOutlines([added, ...(module ? [module] : []).flatMap(scanned)]);
  if (!own.isComplete) return unknownRootOutline;
  const states = possibleStates(drafted, own);
  // A module that an added file calls is found only in the working copy.
  const hasOtherModules = added.calls.some((call) => isLocalSource(call.source ?? ""));
  if (module === undefined || hasOtherModules) return { ...unknownRootOutline, states };
  const called = scanner.modulesOf(module).map((each) => scanner.scan(each).outline());
  return { states, ...outlinedReads(mergeOutlines([own, ...called]), runOf(drafted)) };
}

/** The state that `remote_state` names by itself. It is often known while other arguments, such as a role, are not. */
export function stateOfRemoteState(drafted: DraftedRun): StateLocation | undefined {
  const { type, config } = drafted.draft.remoteState ?? {};
  const given = config && membersOf(withoutMarksDeep(config).value);
  if (type === undefined || given === undefined) return undefined;
  return statesWithArguments(type, given, drafted.backendConfig, runOf(drafted))?.[0];
}

/** A generated file can replace one with another backend block, so each block counts. */
function possibleStates(drafted: DraftedRun, { backends }: ModuleOutline): RootOutline["states"] {
  const { remoteState } = drafted.draft;
  if (remoteState && (remoteState.whole === undefined || backends.length === 0)) {
    const state = stateOfRemoteState(drafted);
    return state && [state];
  }
  const options = [...(remoteState?.whole?.overrides ?? []), ...drafted.backendConfig];
  const blocks = backends.length === 0 ? [undefined] : backends;
  const states = blocks.map((block) => declaredStates(block, options, runOf(drafted)));
  return states.every((each) => each !== undefined) && states.flat().length > 0 ? states.flat() : undefined;
}

function runOf({ source, workspace, env }: DraftedRun): Run {
  return { directory: source.workingDirectory, workspace, env };
}

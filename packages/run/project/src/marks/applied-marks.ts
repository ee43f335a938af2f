import { configResourceOf, formatAbsResourceInstance, formatConfigResource } from "@landform/addrs";
import { concealedPaths, type PathMarks, pathStartsWith } from "@landform/cty";
import type { Plan } from "@landform/plan";
import {
  digestOf,
  instancesOf,
  isMarkedKey,
  keysIn,
  objectDigest,
  outermostPlaces,
  type Place,
  placeOf,
  placesOf,
  recordedLabels,
  type VersionMarks,
} from "@landform/plan/marks";
import type { State, StoredObject } from "@landform/state";
import type { AppliedState } from "../other-states.js";
import { codePlaces, copiedKeyEntries } from "./code-places.js";
import type { SecretSources } from "./secret-sources.js";

/** What was known before an apply. */
export interface EarlierMarks {
  /** Those of the version that it has started from. */
  readonly stored: VersionMarks;
  /** The copy in a saved plan. Its apply reads no data source again, so only this has their places. */
  readonly saved: VersionMarks | undefined;
  /** The variables that took a secret from outside, and are still declared. A run that Terragrunt starts gets them unmarked. */
  readonly inputs: readonly string[];
  /** The instance keys that the run has taken from a provider's copy of a secret. */
  readonly copiedKeys?: ReadonlySet<string>;
}

/** The marks of the version that an apply has left. One that has not evaluated everything only adds places. */
export function appliedMarks(
  applied: AppliedState,
  earlier: EarlierMarks,
  sources: SecretSources | undefined,
): VersionMarks {
  const { root, plan, state } = applied;
  const { stored: old } = earlier;
  // A run that does not follow the secrets from outside cannot know where they are.
  const isBlind =
    applied.isInferred === true ||
    (sources === undefined && (earlier.inputs.length > 0 || [...state.resources.values()].some(isRemoteState)));
  const isWhole = !applied.isPartial && !isBlind && evaluatesAllObjects(plan);
  const isReceived = sources?.keyTest(root);
  const isSecretKey = (key: string, block: string) => earlier.copiedKeys?.has(key) || isReceived?.(key, block);
  const keys = instancesOf(state)
    .flatMap(({ address }) => keysIn(address))
    .filter(({ key, block }) => isSecretKey(key, block) === true || (!isWhole && isMarkedKey(old, key)));
  const outputs = [...state.outputs].flatMap(([name, { concealed, secretLabels }]) => {
    const kept = isWhole ? undefined : old.outputs.get(name);
    return concealed || kept ? [[name, concealed ? recordedLabels(secretLabels) : (kept ?? [])] as const] : [];
  });
  const earlierBlocks = blocksIn(plan.previousRunState);
  const code = codePlaces(root, sources?.received(), state).filter(({ block, entry }) => {
    return isWhole || old.code.has(entry) || (!earlierBlocks.has(block) && !block.startsWith("output."));
  });
  return {
    isComplete: (isWhole || old.isComplete) && !isBlind,
    isLost: !isWhole && old.isLost,
    isOfOlderRelease: !isWhole && old.isOfOlderRelease,
    objects: objectPlaces(applied, earlier, readPlaces(sources), isWhole),
    keys: new Set(keys.map(({ key }) => digestOf(key))),
    outputs: new Map(outputs),
    code: new Set([...(isWhole ? [] : old.code), ...code.map(({ entry }) => entry), ...copiedKeyEntries(root, state)]),
  };
}

/** The places of the secret outputs in each remote state, by the digest of its data source. */
export function readPlaces(sources: SecretSources | undefined): ReadonlyMap<string, readonly Place[]> {
  const read = [...(sources?.readOutputs() ?? [])].filter(([, outputs]) => outputs.size > 0);
  return new Map(
    read.map(([address, outputs]) => [
      digestOf(address),
      Array.from(outputs, ([name, secretLabel]) => ({
        steps: ["outputs", name],
        secretLabels: recordedLabels([secretLabel]),
      })),
    ]),
  );
}

function objectPlaces(
  { plan, state, isInferred }: AppliedState,
  { stored, saved }: EarlierMarks,
  read: ReadonlyMap<string, readonly Place[]>,
  isWhole: boolean,
): VersionMarks["objects"] {
  const planned = new Map(
    plan.changes.flatMap((each) => (each.deposedKey ? [] : [[formatAbsResourceInstance(each.address), each]])),
  );
  const objects = instancesOf(state).flatMap(({ address, current, deposed }) => {
    const { change, previousAddress = address } = planned.get(formatAbsResourceInstance(address)) ?? {};
    // An unchanged object still carries the marks that were read with the state. Use only the plan's, so that
    // `nonsensitive` can remove a mark.
    const applied = change?.action === "no-op" && !isInferred ? [] : (current?.concealed ?? []);
    const marked = [...applied, ...(change ? concealedPaths(change.after) : [])];
    const isData = address.resource.mode === "data";
    const isEvaluated = isWhole && deposed.size === 0 && (change !== undefined || isData);
    const places = [
      ...marked.filter((each) => !isInsideSensitive(each, current)).map(placeOf),
      ...(isEvaluated ? [] : placesOf(stored, previousAddress)),
      ...(saved && change === undefined ? placesOf(saved, address) : []),
      ...((isData && read.get(objectDigest(address))) || []),
    ];
    return places.length === 0 ? [] : [[objectDigest(address), outermostPlaces(places)] as const];
  });
  return new Map(objects);
}

/** The state hides such a place, and its path could spell out a secret key. */
function isInsideSensitive({ path }: PathMarks, object: StoredObject | undefined): boolean {
  return object?.sensitivePaths.some((outer) => outer.length < path.length && pathStartsWith(path, outer)) === true;
}

function evaluatesAllObjects({ mode, targets, excludes, deferred, invoke }: Plan): boolean {
  return mode === "normal" && targets.length + excludes.length + deferred.length === 0 && invoke === undefined;
}

function blocksIn(state: State): ReadonlySet<string> {
  return new Set(instancesOf(state).map(({ address }) => formatConfigResource(configResourceOf(address))));
}

function isRemoteState({ resource }: { readonly resource: { readonly type: string } }): boolean {
  return resource.type === "terraform_remote_state";
}

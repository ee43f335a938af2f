import type { AbsResourceInstance } from "@landform/addrs";
import type { IsNewlyMarked } from "@landform/analysis";
import type { ModuleNode } from "@landform/config";
import { isPlainWord, type Plan } from "@landform/plan";
import {
  concealState,
  decodeRecord,
  digestOf,
  encodeRecord,
  hasMarks,
  instancesOf,
  isMarkedKey,
  keysIn,
  type MarksRecord,
  marksOfVersion,
  noRecord,
  objectDigest,
  outermostPlaces,
  placeOf,
  placesOf,
  type Version,
  type VersionMarks,
  withVersion,
} from "@landform/plan/marks";
import type { State } from "@landform/state";
import type { AppliedState, MarkedPlan, SavedMarks, StateMarks } from "../other-states.js";
import { appliedMarks, readPlaces } from "./applied-marks.js";
import { codePlaces, newlyMarked } from "./code-places.js";
import { holdsSecret } from "./holds-secret.js";
import type { SecretSources } from "./secret-sources.js";

/** Knows the record of the state that a project has opened, and computes the next one after an apply. */
export class MarksKeeper implements StateMarks {
  readonly #sources: SecretSources | undefined;
  readonly #placeholders = new Map<string, string>();
  readonly #copiedKeys = new Set<string>();
  #version: Version = { lineage: "", serial: 0 };
  #record = noRecord;
  #marks = marksOfVersion(noRecord, this.#version);
  #concealedKeys: ReadonlySet<string> = new Set();

  /** `sources` is undefined for a root that takes nothing from outside its code. */
  constructor(sources?: SecretSources) {
    this.#sources = sources;
  }

  onRead({ marks: text, lineage, serial }: SavedMarks): void {
    this.#version = { lineage, serial };
    this.#record = decodeRecord(text);
    this.#marks = this.#marksIn(this.#record, this.#version);
  }

  onPlanRead(plan: MarkedPlan): void {
    this.onRead(plan.metadata);
    this.#sources?.restore(plan, this.#record.links, (reader) => this.#markedOutputs(reader));
  }

  get hasCurrentRecord(): boolean {
    return this.#record !== noRecord && this.#version.lineage !== "" && this.#marks.isComplete;
  }

  get hasOutdatedRecord(): boolean {
    const { version, inputs = [] } = this.#record;
    const { isComplete, isOfOlderRelease } = this.#marks;
    if (version === undefined || isComplete || isOfOlderRelease) return false;
    const isRecorded = version.lineage === this.#version.lineage && version.serial === this.#version.serial;
    return !isRecorded && this.#sources === undefined && inputs.length === 0;
  }

  get hasLostRecord(): boolean {
    return this.#marks.isLost;
  }

  get hasSecretSource(): boolean {
    return this.#sources?.hasSecret() === true;
  }

  /** Whether an output counts as secret if the state behind the data source `reader` is not known. */
  mayBeSecret(reader: AbsResourceInstance, output: string): boolean {
    return !this.hasCurrentRecord || this.#markedOutputs(reader).includes(output);
  }

  doubtsAbout(metadata: SavedMarks): ReturnType<StateMarks["doubtsAbout"]> {
    const record = decodeRecord(metadata.marks);
    const { isComplete, isLost } = this.#marksIn(record, metadata);
    if (isComplete) return undefined;
    // A plan of 0.10 or earlier does not say where its secrets have entered.
    const hasUnknownSource = record.hasSecretSource === true && record.links === undefined;
    return {
      isLost,
      takesSecret: this.#sources?.received() !== undefined,
      canReadSecret: record.hasSecretSource === true || this.hasSecretSource,
      hasSecretInput: hasUnknownSource || this.#sources?.hasSecretInput() === true,
    };
  }

  conceal(state: State): State {
    const objects = new Map(this.#marks.objects);
    for (const [digest, places] of readPlaces(this.#sources))
      objects.set(digest, [...(objects.get(digest) ?? []), ...places]);
    return concealState(state, { ...this.#marks, objects });
  }

  newlyMarked(root: ModuleNode, state: State, recorded = this.#marks.code): IsNewlyMarked {
    return newlyMarked(() => codePlaces(root, this.#sources?.received(), state), recorded);
  }

  shownKey(key: string, block: string, root: ModuleNode): string {
    const isSecret = (): boolean =>
      this.#concealedKeys.has(key) ||
      this.#copiedKeys.has(key) ||
      isMarkedKey(this.#marks, key) ||
      this.#sources?.keyTest(root)(key, block) === true;
    if (!this.#placeholders.has(key) && isSecret())
      this.#placeholders.set(key, `(sensitive value ${this.#placeholders.size + 1})`);
    return this.#placeholders.get(key) ?? key;
  }

  concealKeys(keys: readonly string[]): void {
    this.#concealedKeys = new Set(keys);
  }

  addCopiedKeys(keys: readonly string[]): void {
    for (const key of keys) this.#copiedKeys.add(key);
  }

  concealRemovedKeys(plan: MarkedPlan): void {
    const doubts = this.doubtsAbout(plan.metadata);
    this.concealKeys(doubts?.isLost || doubts?.canReadSecret ? removedKeys(plan) : []);
  }

  mayHaveSecretKeys(root: ModuleNode, state: State, isPlanned: boolean): boolean {
    const isUnrecorded = this.#marks.isLost || (!this.#marks.isComplete && this.hasSecretSource);
    const keys = instancesOf(state).flatMap(({ address }) => keysIn(address));
    return (
      keys.some(({ key, block }) => this.shownKey(key, block, root) !== key || (isUnrecorded && !isPlainWord(key))) ||
      (isPlanned && (this.#copiedKeys.size > 0 || this.#sources?.hasSecretForEach(root) === true))
    );
  }

  forSavedPlan({ metadata, priorState }: MarkedPlan): string | undefined {
    const record = decodeRecord(metadata.marks);
    const marks = this.#marksIn(record, metadata);
    const objects = new Map(marks.objects);
    // A plan that was itself read from a file has no marks in its states.
    const reads = record.links === undefined ? instancesOf(priorState) : [];
    for (const { address, current } of reads.filter((each) => each.address.resource.mode === "data")) {
      const places = outermostPlaces((current?.concealed ?? []).map(placeOf));
      if (places.length > 0) objects.set(objectDigest(address), places);
      else objects.delete(objectDigest(address));
    }
    for (const [digest, places] of readPlaces(this.#sources))
      objects.set(digest, outermostPlaces([...(objects.get(digest) ?? []), ...places]));
    const keys = new Set([...marks.keys, ...Array.from(this.#copiedKeys, (key) => digestOf(key))]);
    if (metadata.marks === undefined && !this.hasSecretSource && objects.size + keys.size === 0) return undefined;
    return encodeRecord({
      latest: { ...marks, objects, keys },
      version: metadata,
      spans: [],
      variables: this.#sources?.variables,
      hasSecretSource: this.hasSecretSource || record.hasSecretSource,
      links: this.#sources?.save() ?? [],
    });
  }

  planLacksMarks({ module }: ModuleNode): boolean {
    const variables = this.#sources?.unplannedVariables().flatMap((name) => module.variables.get(name) ?? []) ?? [];
    return variables.some(({ sensitive, ephemeral }) => !sensitive && !ephemeral);
  }

  afterApply(applied: AppliedState): string | undefined {
    const { root, plan, state, stored } = applied;
    const copy = decodeRecord(plan.metadata.marks);
    const saved = copy.links === undefined && copy.hasSecretSource === undefined ? undefined : copy.latest;
    const earlierInputs = (this.#record.inputs ?? []).filter((name) => root.module.variables.has(name));
    const earlier = { stored: this.#marks, saved, inputs: earlierInputs, copiedKeys: this.#copiedKeys };
    const marks = appliedMarks(applied, earlier, this.#sources);
    // A root that can take a secret gets a record before it does. Otherwise its first secret would hide all old values.
    const mayTakeSecrets = this.#sources?.variables !== undefined || this.hasSecretSource;
    const isEmpty = state.resources.size + state.outputs.size === 0;
    const isNeeded = hasMarks(marks) || holdsSecret(state, plan.changes) || (mayTakeSecrets && !isEmpty);
    if (!isNeeded && this.#record === noRecord) return undefined;
    const record = withVersion(this.#record, this.#version, stored, marks);
    const inputs = this.#sources ? [...(this.#sources.received()?.variables ?? [])] : earlierInputs;
    return encodeRecord({ ...record, variables: this.#sources?.variables, inputs });
  }

  /** A variable that has become secret since the last run may have gone anywhere. */
  #marksIn(record: MarksRecord, version: Version): VersionMarks {
    const marks = marksOfVersion(record, version);
    const knowsVariables = (this.#sources?.variables ?? []).every((name) => record.variables?.includes(name) ?? true);
    return knowsVariables || version.lineage === "" ? marks : { ...marks, isComplete: false };
  }

  #markedOutputs(reader: AbsResourceInstance): readonly string[] {
    return placesOf(this.#marks, reader).flatMap(({ steps: [attribute, name] }) =>
      attribute === "outputs" && typeof name === "string" ? name : [],
    );
  }
}

/** The keys that `plan` leaves in no address, other than plain words. */
function removedKeys({ changes, drift }: Plan): readonly string[] {
  const keysOf = (address: AbsResourceInstance): readonly string[] => keysIn(address).map(({ key }) => key);
  const staying = changes.filter(({ change }) => change.after.kind !== "null");
  const kept = new Set(staying.flatMap(({ address }) => keysOf(address)));
  return [...changes, ...drift]
    .flatMap(({ previousAddress }) => keysOf(previousAddress))
    .filter((key) => !kept.has(key) && !isPlainWord(key));
}

import { type AbsResourceInstance, formatAbsResource } from "@landform/addrs";
import { declaresResource, type ModuleNode } from "@landform/config";
import { isApplyable, isPlainWord, type Plan, type ResourceInstanceChange } from "@landform/plan";
import type { ProjectPlan } from "@landform/project";
import type { State, StoredObject } from "@landform/state";
import { storedAddresses, stringKeys } from "./instance-keys.js";
import { isLeaving, ordinaryTexts } from "./ordinary-texts.js";
import { blockOf, offeredSecrets, receivedSecrets, unseenSecrets } from "./received-secrets.js";
import { type RootLink, remoteStateSources } from "./roots-plan.js";
import { decodeMarks, hasMarks, isMarkedKey, markedPaths, type StoredMarks } from "./stored-marks.js";
import { storedReads } from "./stored-reads.js";
import type { Exposure } from "./tree-secrets.js";

// Marks on values follow today's configuration, and a state has none for another root's secrets. The stored marks say
// where the last apply has put them. Where these are missing or outdated, whatever a secret could have reached is hidden.

/** What a plan takes out of the state that has been, or may have been, derived from a secret. */
export interface FormerSecrets {
  readonly marks: StoredMarks;
  /** The instance keys that go out of use. */
  readonly keys: readonly string[];
  /** Whether a change has lost its block, key or data source, so that all its values are in doubt. */
  readonly isDoubtful: (change: ResourceInstanceChange) => boolean;
  readonly isDoubtfulOutput: (change: Plan["outputChanges"][number]) => boolean;
  /** Whether a secret could have reached an object without a mark, so that the values which it drops are in doubt. */
  readonly isUnrecorded: (change: ResourceInstanceChange) => boolean;
  readonly hasUnrecordedOutputs: boolean;
  /** Whether the plan or its configuration still has this text as an ordinary value, or the root has read it as one. */
  readonly isOrdinary: (text: string) => boolean;
}

/** Whether a plan can have anything from another root's secrets. */
export function involvesSecrets({ origin }: ProjectPlan, links: readonly RootLink[]): boolean {
  return origin.marks !== undefined || links.some(({ secretOutputs }) => secretOutputs !== undefined);
}

/** `links`, and one for each way by which a secret may have entered a state that has no current marks. */
export function withPossibleLinks(links: readonly RootLink[], state: State, exposure: Exposure): readonly RootLink[] {
  const way = exposure(state);
  if (way === "unseen") return [...links, unseenSecrets];
  if (way !== "reads") return way ? [...links, offeredSecrets] : links;
  // As in `offeredSecrets`, the empty name stands for an output that may have been a secret.
  const secretOutputs = [""];
  const linked = remoteStateSources(links);
  const former = storedReads(state).flatMap(({ address }): RootLink[] =>
    linked.has(address) ? [] : [{ kind: "remoteState", address, root: "", secretOutputs, isFormer: true }],
  );
  return [...links.map((link) => (link.kind === "remoteState" ? { secretOutputs, ...link } : link)), ...former];
}

export function showsValues(plan: Plan): boolean {
  return isApplyable(plan) || plan.errored || plan.drift.length + plan.deferred.length > 0;
}

export function formerSecrets(plan: ProjectPlan, root: ModuleNode, links: readonly RootLink[]): FormerSecrets {
  const marks = decodeMarks(plan.origin.marks, plan.origin, links);
  const received = receivedSecrets(links);
  const planned = [...plan.changes, ...plan.deferred.map(({ change }) => change)];
  const ordinary = ordinaryTexts(plan, root, links, marks);
  const formerReads = new Set(
    links.flatMap((link) =>
      link.kind === "remoteState" && link.isFormer && !marks.isCurrent ? blockOf(link.address) : [],
    ),
  );
  // A state records the data sources that an object has used, but no variables.
  const dependenciesOf = (change: ResourceInstanceChange) => storedObject(plan, change)?.dependencies ?? [];
  const variables = [...(received?.variables ?? [])];
  const takesSecret = variables.some((name) => root.module.variables.get(name)?.sensitive === false);
  // When all links have gone, only the marks show that the root has had secrets.
  const mayHaveTakenSecret = received ? variables.includes(offeredSecrets.variable) : hasMarks(marks);
  const isRemoved = ({ module, resource }: AbsResourceInstance): boolean =>
    resource.mode === "managed" && !declaresResource(root, module, resource);
  const isReached = (change: ResourceInstanceChange): boolean =>
    takesSecret ||
    (variables.length > 0 && isRemoved(change.address)) ||
    dependenciesOf(change).some((block) => received?.reads.has(block));
  const isUnrecorded = (change: ResourceInstanceChange): boolean =>
    !marks.isCurrent && (mayHaveTakenSecret || isReached(change));
  const inUse = new Set(planned.flatMap((each) => (isLeaving(each) ? [] : stringKeys(each.address))));
  const doubtfulKeys = [...planned, ...plan.drift].flatMap((change) =>
    stringKeys(change.address).filter(
      (key) =>
        !ordinary.has(key) &&
        (isUnrecorded(change) || (plan.mode === "normal" && isReached(change) && !isPlainWord(key))),
    ),
  );
  const stored = [...storedAddresses(plan.previousRunState), ...planned.map((each) => each.previousAddress)];
  const markedKeys = stored.flatMap(stringKeys).filter((key) => isMarkedKey(marks, key));
  const keys = new Set([...doubtfulKeys, ...markedKeys].filter((key) => !inUse.has(key)));
  return {
    marks,
    keys: [...keys],
    isDoubtful: (change) =>
      (isRemoved(change.address) && isReached(change)) ||
      stringKeys(change.address).some((key) => keys.has(key)) ||
      dependenciesOf(change).some((block) => formerReads.has(block)),
    isDoubtfulOutput: ({ name }) => received !== undefined && (formerReads.size > 0 || !root.module.outputs.has(name)),
    isUnrecorded,
    hasUnrecordedOutputs: !marks.isCurrent && (takesSecret || mayHaveTakenSecret || (received?.reads.size ?? 0) > 0),
    isOrdinary: (text) => ordinary.has(text),
  };
}

/** Whether only the finished plan can tell if the key or the id of this object is a former secret. */
export function mayBeFormerSecret(
  root: ModuleNode,
  address: AbsResourceInstance,
  { stored: marks, isInDoubt }: { readonly stored: StoredMarks; readonly isInDoubt: boolean },
  receivesSecrets: boolean,
): boolean {
  if (!isInDoubt && !receivesSecrets && !hasMarks(marks)) return false;
  return (
    !marks.isCurrent ||
    markedPaths(marks, address).length > 0 ||
    stringKeys(address).some((key) => !isPlainWord(key) || isMarkedKey(marks, key)) ||
    !declaresResource(root, address.module, address.resource)
  );
}

export function storedObject(plan: Plan, { address, deposedKey }: ResourceInstanceChange): StoredObject | undefined {
  const stored = plan.previousRunState.resources.get(formatAbsResource(address))?.instances.get(address.key);
  return deposedKey === undefined ? stored?.current : stored?.deposed.get(deposedKey);
}

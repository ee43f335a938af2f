import { type AbsResourceInstance, formatAbsResource } from "@landform/addrs";
import { declaresResource, type ModuleNode } from "@landform/config";
import { isSecret, type Value, walkValue } from "@landform/cty";
import { isPlainWord, keysOf, type Plan, type ResourceInstanceChange, textOf } from "@landform/plan";
import { blockOf, receivedSecrets } from "./other-states.js";
import type { RootLink } from "./roots-plan.js";
import { storedReads } from "./stored-reads.js";

// Marks follow today's configuration, and a state has none for another root's secrets. So when a block or a key has
// gone, nothing proves that its stored values are not secrets, and they are hidden if a secret could have reached them.

/** What a plan takes out of the state that may have been derived from a secret. */
export interface FormerSecrets {
  /** The instance keys that go out of use. */
  readonly keys: readonly string[];
  /** Whether the values that a change drops are in doubt. */
  readonly isDoubtful: (change: ResourceInstanceChange) => boolean;
  readonly isDoubtfulOutput: (change: Plan["outputChanges"][number]) => boolean;
  /** Whether the plan still has this text as an ordinary value, or the root has read it as one. */
  readonly isOrdinary: (text: string) => boolean;
}

export function formerSecrets(plan: Plan, root: ModuleNode, links: readonly RootLink[]): FormerSecrets {
  const received = receivedSecrets(links);
  const planned = [...plan.changes, ...plan.deferred.map(({ change }) => change)];
  const ordinary = ordinaryTexts(plan, planned, links);
  const formerReads = new Set(
    links.flatMap((link) => (link.kind === "remoteState" && link.isFormer ? blockOf(link.address) : [])),
  );
  // A state records the data sources that an object has used, but no variables.
  const dependenciesOf = ({ address, deposedKey }: ResourceInstanceChange): readonly string[] => {
    const stored = plan.previousRunState.resources.get(formatAbsResource(address))?.instances.get(address.key);
    return (deposedKey === undefined ? stored?.current : stored?.deposed.get(deposedKey))?.dependencies ?? [];
  };
  const variables = [...(received?.variables ?? [])];
  const takesSecret = variables.some((name) => root.module.variables.get(name)?.sensitive === false);
  const isRemoved = ({ module, resource }: AbsResourceInstance): boolean =>
    resource.mode === "managed" && !declaresResource(root, module, resource);
  const isReached = (change: ResourceInstanceChange): boolean =>
    takesSecret ||
    (variables.length > 0 && isRemoved(change.address)) ||
    dependenciesOf(change).some((block) => received?.reads.has(block));
  const inUse = new Set(planned.flatMap((each) => (isLeaving(each) ? [] : stringKeys(each.address))));
  const leaving = plan.mode === "normal" ? [...planned, ...plan.drift] : [];
  const keys = new Set(
    leaving
      .filter(isReached)
      .flatMap(({ address }) => stringKeys(address))
      .filter((key) => !inUse.has(key) && !ordinary.has(key) && !isPlainWord(key)),
  );
  return {
    keys: [...keys],
    isDoubtful: (change) =>
      (isRemoved(change.address) && isReached(change)) ||
      stringKeys(change.address).some((key) => keys.has(key)) ||
      dependenciesOf(change).some((block) => formerReads.has(block)),
    isDoubtfulOutput: ({ name }) => received !== undefined && (formerReads.size > 0 || !root.module.outputs.has(name)),
    isOrdinary: (text) => ordinary.has(text),
  };
}

/** Whether only the finished plan can tell if the key or the id of this object is a former secret. */
export function mayBeFormerSecret(root: ModuleNode, address: AbsResourceInstance): boolean {
  const { module, resource } = address;
  return stringKeys(address).some((key) => !isPlainWord(key)) || !declaresResource(root, module, resource);
}

function isLeaving({ change: { action } }: ResourceInstanceChange): boolean {
  return action === "delete" || action === "forget";
}

function stringKeys({ module, key }: AbsResourceInstance): readonly string[] {
  return [...module.map((call) => call.key), key].filter((each) => typeof each === "string");
}

function ordinaryTexts(
  { outputChanges, previousRunState }: Plan,
  planned: readonly ResourceInstanceChange[],
  links: readonly RootLink[],
): ReadonlySet<string> {
  const linked = new Map(links.flatMap((link) => (link.kind === "remoteState" ? [[link.address, link]] : [])));
  const values: readonly Value[] = [
    ...planned.flatMap((each) => (isLeaving(each) ? [] : each.change.after)),
    ...outputChanges.flatMap(({ after, sensitive, concealed }) => (sensitive || concealed ? [] : after)),
    ...storedReads(previousRunState).flatMap(({ address, outputs }) =>
      [...outputs()].flatMap(([name, value]) => (linked.get(address)?.secretOutputs?.includes(name) ? [] : value)),
    ),
  ];
  const texts = new Set([""]);
  for (const value of values)
    walkValue(value, (_, part) => {
      if (isSecret(part.marks)) return false;
      for (const text of [textOf(part), ...keysOf(part)]) texts.add(text);
      return true;
    });
  return texts;
}

import { formatAbsProviderConfig, formatAbsResourceInstance } from "@landform/addrs";
import { nullValue, unknownValue } from "@landform/cty";
import { noBytes } from "@landform/diagnostics";
import type { DeferredChange, ResourceInstanceChange } from "@landform/plan";
import { instanceKeys } from "../../evaluate/repetition.js";
import { isEphemeral } from "../../graph/vertex.js";
import { canTrigger } from "../../resource/replace-triggers.js";
import { withinStackComponent } from "../../stack-components.js";
import { deferStackComponents, mayJoinDeferred } from "../../walk/plan/defer-stack-components.js";
import { deferUnverifiable } from "../../walk/plan/defer-unverifiable.js";
import { typeOf } from "../common/changed-blocks.js";
import { EphemeralUsers } from "./ephemeral-users.js";
import { ephemeralsSentBy } from "./ephemeral-uses.js";
import {
  blockOf,
  dependenciesOf,
  hasAction,
  mayProveNeedless,
  type Round,
  storedObject,
  waitingObjects,
} from "./round.js";

/** What the changes that are deferred so far depend on or share with others. */
interface Waiting {
  /** The blocks on which the existing objects of the deferred changes depend. */
  readonly usedBlocks: Set<string>;
  /** The resource types of the existing objects of the deferred changes, as `typeOf` gives them. */
  readonly types: Set<string>;
  readonly ephemerals: EphemeralUsers;
}

/**
 * Defer every change that must be made in the same round as a deferred one, unless its block is `needed` for the next
 * plan. Returns the blocks on which the deferred objects depend.
 */
export function deferRelated(round: Round, needed: ReadonlySet<string>): ReadonlySet<string> {
  const { results } = round.run;
  const waiting: Waiting = { usedBlocks: new Set(), types: new Set(), ephemerals: new EphemeralUsers() };
  // An existing object that changes in this round may free its name. Other objects of its type might take that name, so
  // they wait for the next round.
  for (const change of results.changes.filter(mayJoinDeferred(round.run)))
    if (hasAction(change) && needed.has(blockOf(change)) && storedObject(change, round))
      waiting.types.add(typeOf(change));
  for (let seen = 0; seen < results.deferred.length;) {
    addWaiting(waiting, results.deferred.slice(seen), round);
    seen = results.deferred.length;
    const isRelated = mayJoinDeferred(round.run);
    results.deferChanges(
      (change) =>
        hasAction(change) && !needed.has(blockOf(change)) && mustWait(change, waiting, round, isRelated(change)),
    );
    deferUnverifiable(round.graph, round.run);
    deferStackComponents(round.run, { isNeeded: (change) => needed.has(blockOf(change)) });
  }
  deferEphemerals(round, needed);
  return waiting.usedBlocks;
}

function addWaiting(waiting: Waiting, deferred: readonly DeferredChange[], round: Round): void {
  for (const object of waitingObjects(deferred, round)) {
    waiting.types.add(typeOf(object));
    const used = [...object.stored.dependencies, ...dependenciesOf(blockOf(object), round)];
    for (const name of withinStackComponent(round.run.context.config, object.address.module[0]?.name, used))
      waiting.usedBlocks.add(name);
  }
  for (const { change, address } of deferred) waiting.ephemerals.add(ephemeralsSentBy(change, round), address);
}

/**
 * Whether `change` must be deferred along with the changes that already are. `isRelated` is false only in a Terraform
 * Stack, for a component that has no deferred change.
 */
function mustWait(change: ResourceInstanceChange, waiting: Waiting, round: Round, isRelated: boolean): boolean {
  const { results, context } = round.run;
  const { module, resource } = change.address;
  const { action } = change.change;
  const name = blockOf(change);
  const isUsed = waiting.usedBlocks.has(name);
  const isUnsure = round.notes.unsureProviders.has(formatAbsProviderConfig(change.provider));
  if (action === "delete")
    return isUsed || isUnsure || results.hasDeferred(module, storedObject(change, round)?.dependencies ?? []);
  const block = round.blocks.get(name);
  if (block === undefined || action === "forget") return false;
  // A deferred object depends on this one, and a single apply would replace, update or destroy both together.
  const affectsUsers = isUsed && canTrigger(action, context.dialect);
  const mayTakeName = resource.mode === "managed" && waiting.types.has(typeOf(change));
  // The provider did not find the object, but its settings were unknown. With the real settings it may find the object
  // after all.
  const isDoubted = action === "create" && isUnsure && results.previousRun.getObject(change.address) !== undefined;
  return (
    affectsUsers ||
    isDoubted ||
    (isRelated && (mayTakeName || mayProveNeedless(change) || round.inputsOf(block).changesInEveryPlan)) ||
    results.hasDeferred(module, dependenciesOf(name, round)) ||
    ephemeralsSentBy(change, round).some((use) => waiting.ephemerals.find(use) !== undefined)
  );
}

/**
 * Defer the ephemeral resources that depend on deferred changes. Otherwise the apply would open them before their
 * dependencies exist.
 */
function deferEphemerals(round: Round, needed: ReadonlySet<string>): void {
  const { results, modules } = round.run;
  for (const [name, block] of round.blocks) {
    if (!isEphemeral(block) || needed.has(name)) continue;
    for (const module of modules.instancesOf(block.module)) {
      const live = module.resource(block.localName);
      if (live === undefined || results.hasDeferred(module.address, [name])) continue;
      if (!results.hasDeferred(module.address, dependenciesOf(name, round))) continue;
      const read = { action: "read", before: nullValue(live.type), after: unknownValue(live.type) } as const;
      const planned = { provider: block.provider, change: read, requiredReplace: [], private: noBytes };
      for (const key of instanceKeys(live.repetition)) {
        const address = { module: module.address, resource: block.address.resource, key };
        const change = { address, previousAddress: address, ...planned };
        results.addDeferred({ reason: "deferred_prereq", address: formatAbsResourceInstance(address), change });
      }
    }
  }
}

import { formatConfigResource } from "@landform/addrs";
import { isWhollyKnown } from "@landform/cty";
import { isReplace, type ResourceInstanceChange } from "@landform/plan";
import type { ConfigVertex, ResourceVertex } from "../../graph/vertex.js";
import type { PlanRun } from "../../walk/plan/plan-run.js";
import { ResourcePlaces } from "../../walk/plan/resource-places.js";
import type { AddedNotes } from "../common/added-notes.js";
import { blockNameOf, ChangedBlocks } from "../common/changed-blocks.js";
import { breaksDeferredDependents } from "../common/waiting-children.js";
import { mayProveNeedless } from "../rounds/round.js";
import { BlockingObjects } from "./blocking-objects.js";
import { hasSideEffects, isForcedByArguments, mayStayEqual } from "./forcing-values.js";
import { LinkedReplacements } from "./linked-replacements.js";
import { blocksNeededBy } from "./needed-values.js";

/**
 * Find the planned replacements that the apply may skip if they turn out to be unnecessary. A replacement qualifies if:
 *
 * - only unknown values force it,
 * - those values may turn out to be unchanged, and
 * - no unconditional change needs the old object destroyed or the new one created.
 */
export function conditionalReplacements(
  vertices: readonly ConfigVertex[],
  run: PlanRun,
  notes: AddedNotes,
): ReadonlySet<ResourceInstanceChange> {
  const { results, context, schemas, facts } = run;
  const replacements = results.changes.filter(isForcedByArguments);
  if (replacements.length === 0) return new Set();
  const { config, dialect } = context;
  const blocks = new ChangedBlocks(results.changes, vertices, { config, dialect, schemas, facts });
  const uncertain = replacements.filter((change) => {
    const block = blocks.blockOf(change);
    return block !== undefined && !hasSideEffects(block) && mayStayEqual(change, blocks);
  });
  if (uncertain.length === 0) return new Set();
  const surroundings = surroundingsIn(run);
  const candidates = uncertain.filter((change) => canWait(change, blocks, surroundings, run));
  if (candidates.length === 0) return new Set();
  const links = new LinkedReplacements(new Set(candidates), blocks, ({ address }) =>
    results.previousRun.getObject(address),
  );
  links.makeCertain([
    ...knownBlockingObjects(candidates, blocks),
    ...neededByLaterRounds(candidates, blocks, run, notes),
  ]);
  return new Set(candidates.filter((change) => !links.certain.has(change)));
}

/** Which blocks the plan changes or creates, which decides whether a replacement can be left open until the apply. */
interface Surroundings {
  /** The managed resources that have any planned change. */
  readonly changed: ResourcePlaces;
  readonly created: ResourcePlaces;
  /** The managed resources with at least one instance that may exist already. */
  readonly existing: ResourcePlaces;
  readonly hasUnknownVariables: boolean;
}

function surroundingsIn({ results, variables }: PlanRun): Surroundings {
  const places = { changed: new ResourcePlaces(), created: new ResourcePlaces(), existing: new ResourcePlaces() };
  for (const { address, change, condition } of results.changes) {
    if (address.resource.mode !== "managed") continue;
    if (change.action !== "no-op") places.changed.add(address);
    (change.action === "create" && condition === undefined ? places.created : places.existing).add(address);
  }
  return { ...places, hasUnknownVariables: [...variables.values()].some(({ value }) => !isWhollyKnown(value)) };
}

function canWait(
  change: ResourceInstanceChange,
  blocks: ChangedBlocks,
  around: Surroundings,
  { results }: PlanRun,
): boolean {
  const { address } = change;
  const dependencies = blocks.dependenciesOf(change);
  if (!around.hasUnknownVariables && !results.hasPending(address.module, dependencies)) return false;
  // If the object no longer depends on a block that changes, the old object must be destroyed before that change. No
  // edge would make the apply decide on the replacement early enough, so it stays unconditional.
  const present = new Set(dependencies);
  const former = results.refreshed.getObject(address)?.dependencies.filter((block) => !present.has(block)) ?? [];
  if (around.changed.hasAny(former, address.module)) return false;
  const isNew = (source: ResourceVertex): boolean => {
    const names = [formatConfigResource(source.address)];
    return around.created.hasAny(names, address.module) && !around.existing.hasAny(names, address.module);
  };
  return !blocks.forcingSourcesOf(change).some(({ attributes }) => [...attributes.keys()].some(isNew));
}

/**
 * The `candidates` that must be replaced in any case, because the planned values already show that the old object
 * blocks a change on which it depends, or would swap names with another object.
 */
function knownBlockingObjects(
  candidates: readonly ResourceInstanceChange[],
  blocks: ChangedBlocks,
): readonly ResourceInstanceChange[] {
  const blockingObjects = new BlockingObjects(candidates, blocks);
  const awaited = new Set(candidates.flatMap((change) => blocks.dependenciesOf(change)));
  const inTheWay = [...awaited]
    .flatMap((block) => blocks.changesOf(block))
    .flatMap((planned) => {
      const { action, after } = planned.change;
      const found =
        action === "create" ? blockingObjects.ofCreation(planned, after) : blockingObjects.ofUpdate(planned, after);
      return found.filter((old) => blocks.dependenciesOf(old).includes(blockNameOf(planned)));
    });
  return [...inTheWay, ...candidates.filter((each) => blockingObjects.exchangesName(each, each.change.after))];
}

/**
 * The `candidates` that must be replaced in any case because of deferred changes: either a deferred replacement needs
 * their new values, or renaming them in place would keep the next plan from finding a deferred dependent.
 */
function neededByLaterRounds(
  candidates: readonly ResourceInstanceChange[],
  blocks: ChangedBlocks,
  { results: { deferred }, state }: PlanRun,
  { passingNames }: AddedNotes,
): readonly ResourceInstanceChange[] {
  const certain = deferred.filter(
    ({ change }) => isReplace(change.change.action) && (!mayProveNeedless(change) || passingNames.has(change)),
  );
  const sources = new Set(certain.flatMap(({ change }) => blocksNeededBy(change, blocks)));
  return candidates.filter((change) => {
    const block = blocks.blockOf(change);
    return (
      (block && sources.has(block)) ||
      breaksDeferredDependents(change, change.change.after, blocks.schemaOf(change), { deferred, state })
    );
  });
}

import { isWhollyKnown } from "@landform/cty";
import type { Graph } from "@landform/dag";
import { type DiagnosticList, hasErrors } from "@landform/diagnostics";
import type { ConfigVertex } from "../../graph/vertex.js";
import type { PlanRun } from "../../walk/plan/plan-run.js";
import type { AddedNotes } from "../common/added-notes.js";
import { keepOldObjects, taintTriggered } from "./carry-over.js";
import { deferRelated } from "./defer-related.js";
import { maySplitEphemeral, splitEphemerals } from "./ephemeral-uses.js";
import { heldDeletionErrors } from "./held-deletions.js";
import { neededBlocks } from "./needed-blocks.js";
import { acts, blockOf, type Round, roundOf } from "./round.js";
import { passingNames } from "./urgent-replacements.js";

/**
 * Decide where a plan with deferred changes ends, so that all rounds together have the result of one apply.
 *
 * 1. What belongs with a deferred change is deferred too, unless the next round needs it.
 * 2. What the needed changes owe to the waiting objects goes into the state, as a taint or a deposed object.
 * 3. What the state cannot carry is an error, and so is a deferred deletion that holds up a data source.
 *    `reasonNotToWait` is set if a plan without waiting providers may avoid the error.
 */
export async function cutRound(
  graph: Graph<ConfigVertex>,
  run: PlanRun,
  notes: AddedNotes,
  diags: DiagnosticList,
): Promise<void> {
  const round = roundOf(graph, run, notes);
  const needed = neededBlocks(round);
  keepOldObjects(round, deferRelated(round, needed));
  notes.passingNames = new Set(passingNames(round));
  const found = [...taintTriggered(round), ...(await splitEphemerals(round))];
  const held = heldDeletionErrors(round, needed);
  diags.addAll([...found, ...held]);
  if (!waitsForOwnSettings(round, needed)) return;
  const mustShareRound = hasErrors(found) || (await maySplitEphemeral(round));
  if (mustShareRound)
    notes.reasonNotToWait = "a trigger or an ephemeral value ties their objects to the source of those settings";
  else if (held.length > 0) notes.reasonNotToWait = "a data source needs a deletion that would wait with them";
  else notes.reasonNotToWait = repeatedSource(round, needed);
}

/** Whether a provider waits for settings, and none of those can come from another root that is not applied yet. */
function waitsForOwnSettings({ run, blocks }: Round, needed: ReadonlySet<string>): boolean {
  const readsOtherRoots =
    run.context.foreseeRead !== undefined &&
    [...needed].some((name) => blocks.get(name)?.config.type === "terraform_remote_state");
  return (
    !readsOtherRoots &&
    [...run.variables.values()].every(({ value }) => isWhollyKnown(value)) &&
    run.results.deferred.some(({ reason }) => reason === "provider_config_unknown")
  );
}

/** Describes a change that the next round would repeat, if that runs a provisioner again or leaves the settings unknown. */
function repeatedSource({ run, blocks, inputsOf }: Round, needed: ReadonlySet<string>): string | undefined {
  const changes = run.results.changes.filter((change) => acts(change) && needed.has(blockOf(change)));
  const createsSomething = changes.some(({ change }) => change.action === "create");
  const repeated = changes.map(blockOf).find((name) => {
    const block = blocks.get(name);
    return block && inputsOf(block).changesInEveryPlan && (block.config.provisioners.length > 0 || !createsSomething);
  });
  return repeated && `${repeated} has to come first, and changes in every plan`;
}

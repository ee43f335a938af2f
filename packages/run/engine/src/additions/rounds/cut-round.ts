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
import { blockOf, hasAction, type Round, roundOf } from "./round.js";
import { passingNames } from "./urgent-replacements.js";

/**
 * Decide which changes of a plan are applied in this round and which are deferred, so that all rounds together have the
 * same result as a single apply.
 *
 * - A change that must be made together with a deferred one is deferred too, unless the next plan needs its result.
 * - If a change in this round requires a later replacement or deletion, the state records that as a taint or a deposed
 *   object.
 * - It is an error if the state cannot record such a requirement, or if a data source waits for a deferred deletion.
 *   `notes.reasonNotToWait` is set if planning with unknown provider settings, instead of deferring, may avoid the
 *   error.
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
  else if (held.length > 0)
    notes.reasonNotToWait = "a data source waits for a deletion that would be deferred with them";
  else notes.reasonNotToWait = repeatedSource(round, needed);
}

/**
 * Whether changes are deferred because a provider's settings are unknown, and those settings come from this root
 * module, not from another one that has yet to be applied.
 */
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

/**
 * Describe a block that must be applied in this round but changes in every plan, as with `timestamp()`. It is reported
 * only if repeating its change in the next round would run a provisioner again, or leave the provider settings unknown
 * again.
 */
function repeatedSource({ run, blocks, inputsOf }: Round, needed: ReadonlySet<string>): string | undefined {
  const changes = run.results.changes.filter((change) => hasAction(change) && needed.has(blockOf(change)));
  const createsSomething = changes.some(({ change }) => change.action === "create");
  const repeated = changes.map(blockOf).find((name) => {
    const block = blocks.get(name);
    return block && inputsOf(block).changesInEveryPlan && (block.config.provisioners.length > 0 || !createsSomething);
  });
  return repeated && `${repeated} has to come first, and changes in every plan`;
}

import { formatAbsResourceInstance, instanceKeyValue } from "@landform/addrs";
import { dynamicUnknown, nullValue } from "@landform/cty";
import { type Diagnostic, DiagnosticList, noBytes } from "@landform/diagnostics";
import type { ResourceInstanceChange } from "@landform/plan";
import { errorAt, warningAt } from "../../diagnostics.js";
import type { ResourceVertex } from "../../graph/vertex.js";
import { isTriggered } from "../../resource/replace-triggers.js";
import { blockOf, destructionOf, type Round, type WaitingObject, waitingObjects } from "./round.js";

/**
 * Taint the objects whose changes are deferred to a later round, but whose `replace_triggered_by` fires in this one.
 * The trigger will not fire again, so the taint makes sure that the next plan replaces them, whichever command or tool
 * makes it.
 */
export function taintTriggered(round: Round): readonly Diagnostic[] {
  const staying = round.run.results.deferred.filter(({ change }) => change.change.action !== "delete");
  const ready = waitingObjects(staying, round).filter(
    ({ deposedKey, stored }) => deposedKey === undefined && stored.status === "ready",
  );
  return [...Map.groupBy(ready, blockOf)].flatMap(([name, objects]): readonly Diagnostic[] => {
    const block = round.blocks.get(name);
    const triggered = objects.filter((object) => block !== undefined && fires(block, object, round));
    if (block === undefined || triggered.length === 0) return [];
    const cause = `This round fires the replace_triggered_by of ${name}, but a later round has to replace its objects (${triggered.length}).`;
    const { provisioners, range } = block.config;
    if (provisioners.some(({ when }) => when === "destroy")) {
      const detail = `${cause} A taint would record that, but would skip the destroy-time provisioner. Apply the trigger with -target, and then apply with -replace.`;
      return [errorAt(range, "Replacement cannot wait for the next round", detail)];
    }
    for (const object of triggered) taint(object, round);
    const detail = `${cause} The apply marks each as tainted, so the next plan replaces it even if you stop after this round.`;
    return [
      { ...warningAt(range, "Replacement waits for the next round", detail), extra: { kind: "carriedReplacement" } },
    ];
  });
}

function fires({ config }: ResourceVertex, { address }: WaitingObject, { run }: Round): boolean {
  const module = run.modules.at(address.module);
  if (module === undefined) return false;
  const key = address.key === undefined ? dynamicUnknown : instanceKeyValue(address.key);
  const scope = run.scopes.in(module, { countIndex: key, eachKey: key });
  const planned = { results: run.results, dialect: run.context.dialect };
  // Discard the diagnostics: a trigger that is itself deferred has no planned change yet, which is not an error here.
  return isTriggered(config.lifecycle.replaceTriggeredBy, module, scope, planned, new DiagnosticList());
}

function taint({ address, stored }: WaitingObject, { run }: Round): void {
  const { refreshed } = run.results;
  const config = refreshed.getResource(address)?.provider;
  const key = refreshed.getInstance(address)?.providerKey;
  if (config === undefined) return;
  refreshed.setObject(address, { ...stored, status: "tainted" }, { config, ...(key !== undefined && { key }) });
}

/**
 * Defer the `create_before_destroy` deletions in `usedBlocks`, the blocks on which deferred objects depend. Those
 * dependents must be updated before the old objects go. A replacement therefore leaves a deposed object, which a later
 * round deletes.
 */
export function keepOldObjects(round: Round, usedBlocks: ReadonlySet<string>): void {
  const { results } = round.run;
  const stays = (change: ResourceInstanceChange): boolean =>
    destructionOf(change, round) === "late" && usedBlocks.has(blockOf(change));
  results.deferChanges((change) => change.change.action === "delete" && stays(change));
  for (const replacement of results.changes.filter((change) => change.change.action !== "delete" && stays(change))) {
    const address = formatAbsResourceInstance(replacement.address);
    results.addDeferred({ reason: "deferred_prereq", address, change: deletionOfOld(replacement, round) });
  }
}

function deletionOfOld(
  { address, provider, change: { before } }: ResourceInstanceChange,
  { run }: Round,
): ResourceInstanceChange {
  // Use the first free number as the deposed key. A random key would make two plans of the same change differ.
  const keyOf = (count: number): string => count.toString(16).padStart(8, "0");
  let count = 1;
  while (run.results.refreshed.getObject(address, keyOf(count)) !== undefined) count++;
  return {
    address,
    previousAddress: address,
    deposedKey: keyOf(count),
    provider,
    change: { action: "delete", before, after: nullValue(before.type) },
    requiredReplace: [],
    private: noBytes,
  };
}

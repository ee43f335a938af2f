// Finds objects that are absent for longer than with the control, because their creation waits for unrelated work.
//
// The cloud has no clock. Instead one write is made so slow that all else that can happen happens first.
// A wait for a value or a decision is the limit "A replaced object can be missing for longer" of docs/reference/known-differences.md.
import { flawsOf } from "./judge.mjs";
import { conditionalReplacements, hasDeferred } from "./messages.mjs";
import { hasOwner, lineOf, nameOfCall, nodeIdOf } from "./owners.mjs";

/** The writes that are worth slowing down: at their turn a creation had not started, although nothing that it needs was under way. */
export function suspectedWrites(ours, { graphs }, parallelism) {
  // A later round waits for all of the round before, as the control's stages do (docs/concepts/applies.md).
  if (hasDeferred(ours)) return [];
  const { calls } = ours.applies[0];
  const lines = new Map(calls.map((call) => [call.owner, lineOf(graphs.slice(-2), call)]));
  const needs = (creation, call) =>
    call.owner === creation.owner || lines.get(creation.owner).slice(1).includes(nodeIdOf(call));
  const holdsUp = ({ waiting }, index) =>
    waiting.length < parallelism &&
    overdueCreations(ours.applies[0], index).some((creation) => {
      // An object is changed only after the deletions of what depends on it.
      const ahead = calls
        .slice(index)
        .filter((call) => needs(creation, call))
        .map(nodeIdOf);
      const clearsWay = (call) => call.operation === "delete" && lines.get(call.owner).some((id) => ahead.includes(id));
      return !waiting.some((call) => needs(creation, call) || clearsWay(call));
    });
  return calls.filter(holdsUp);
}

/** Whether `call` does the work of `write`. The control may create what landform only updates. */
export const isSameWork = (write, call) =>
  call.owner === write.owner && (call.operation === "delete") === (write.operation === "delete");

/** The creations that have waited for the `slow` write only in `ours`. A wait is right if the control comes to harm without it. */
export function findDelays(ours, control, slow, graphs = []) {
  const [here, there] = [ours, control].map(({ calls }) => calls.findIndex((call) => isSameWork(slow, call)));
  const isHarm = (flaw) => flaw.kind !== "ignored" && !hasOwner(flawsOf(ours), flaw);
  if (here < 0 || there < 0 || flawsOf(control).some(isHarm)) return [];
  const created = control.calls.slice(0, there).filter(({ operation, error }) => operation === "create" && !error);
  // A substitute update frees a unique value later than the control's destruction does, so that write is not unrelated.
  const held = ours.before.find(({ owner }) => owner === slow.owner)?.priority ?? undefined;
  const takers = ours.calls.slice(here + 1).filter(({ object }) => held !== undefined && object?.priority === held);
  const needsValue = (creation) =>
    hasOwner(takers, creation) || takers.some((taker) => lineOf(graphs, creation).slice(1).includes(nodeIdOf(taker)));
  return overdueCreations(ours, here)
    .filter((creation) => !needsValue(creation))
    .filter((creation) => hasOwner(created, creation))
    .map(({ owner }) =>
      hasOwner(ours.calls.slice(0, here), { owner })
        ? { kind: "down", owner, text: `${owner} stays destroyed during the unrelated ${nameOfCall(slow)}` }
        : { kind: "late", owner, text: `the new ${owner} waits for the unrelated ${nameOfCall(slow)}` },
    );
}

/**
 * The creations after the write at `index` whose old objects are gone by then. After a deletion, those of new objects count too,
 * unless they may be waiting for a decision.
 */
function overdueCreations({ calls, output }, index) {
  const countsNew = calls[index].operation === "delete" && conditionalReplacements({ output }).length === 0;
  const deletions = (list) => list.filter(({ operation }) => operation === "delete");
  const isDown = (creation) => hasOwner(deletions(calls.slice(0, index)), creation);
  const isNew = (creation) => countsNew && !hasOwner(deletions(calls), creation);
  return calls.slice(index + 1).filter((call) => call.operation === "create" && (isDown(call) || isNew(call)));
}

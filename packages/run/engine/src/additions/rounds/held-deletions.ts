import { absResourceOf, formatAbsResource } from "@landform/addrs";
import { abridge, type Diagnostic } from "@landform/diagnostics";
import { commandFor, shellWord } from "@landform/dialect";
import { formatObject, isMove, type ResourceInstanceChange } from "@landform/plan";
import { errorAt } from "../../diagnostics.js";
import { blockOf, destructionOf, hasAction, type Round } from "./round.js";

/**
 * An error if this round defers a deletion in a `needed` block while a data source waits for that block. The next round
 * would make the deletion, so the data source would be unknown again, which can replace the objects that use it. The
 * error suggests making the deletion first with `-target`.
 */
export function heldDeletionErrors(round: Round, needed: ReadonlySet<string>): readonly Diagnostic[] {
  const { results, context } = round.run;
  const all = [...results.changes, ...results.deferred.map(({ change }) => change)];
  const readers = readersByAwaitedBlock(all, round);
  const held = results.deferred
    .flatMap(({ reason, change }) => (reason === "deferred_prereq" ? change : []))
    .filter((change) => change.change.action === "delete" && destructionOf(change, round) === "early")
    .filter((change) => needed.has(blockOf(change)) && readers.has(blockOf(change)));
  const [first] = held;
  if (first === undefined) return [];
  const apply = `${commandFor(context.dialect.target)} apply`;
  const resources = new Set(held.map(({ address }) => formatAbsResource(absResourceOf(address))));
  const commands = [
    // A plan with `-target` fails if it leaves out a moved object, so suggest recording the moves with a refresh first.
    ...(all.some(isMove) ? [`${apply} -refresh-only`] : []),
    `${apply} ${[...resources].map((address) => `-target=${shellWord(address)}`).join(" ")}`,
  ];
  const detail = [
    `The deletion of ${abridge(held.map(formatObject), 5).join(", ")} would be left to the next round, and ${readers.get(blockOf(first))} waits for it. That round could replace objects only because the data source is unknown.`,
    "Make the deletion first, with the same variables, and then repeat your command:",
    commands.map((command) => `  ${command}`).join("\n"),
  ].join("\n\n");
  return [errorAt(undefined, "Deletion cannot wait for the next round", detail)];
}

/**
 * Map each block whose changes delay a data source until the apply to one such data source. Data sources in `check`
 * blocks are ignored, because no resource can use their results.
 */
function readersByAwaitedBlock(
  changes: readonly ResourceInstanceChange[],
  { blocks, run }: Round,
): ReadonlyMap<string, string> {
  const waiting = new Set(
    changes.filter((each) => each.address.resource.mode === "data" && hasAction(each)).map(blockOf),
  );
  return new Map(
    [...waiting].flatMap((reader) => {
      const block = blocks.get(reader);
      if (block === undefined || block.config.checkName !== undefined) return [];
      return (run.facts.get(block)?.readsAfter ?? []).map((awaited): [string, string] => [awaited, reader]);
    }),
  );
}

// Detects that a deletion has removed a remote object which another address still manages. Each object that shares an
// ID, its identity or its arguments with a destroyed one is a "suspect", and is read before and after the deletion.

import { formatAbsResourceInstance } from "@landform/addrs";
import { type Diagnostic, DiagnosticList, type DiagnosticSink, memoize } from "@landform/diagnostics";
import { formatObject, type ResourceInstanceChange } from "@landform/plan";
import { errorAt, warningAt } from "../../diagnostics.js";
import { resourceSchema } from "../../providers/schemas.js";
import type { Effect } from "../../resource/findings.js";
import type { ApplyRun, DestroyedObject } from "../../walk/apply/apply-run.js";
import type { Executor } from "../../walk/apply/apply-vertex.js";
import { dataOfValue, isEmpty, parseObject } from "../common/fields.js";
import { acceptAdvice, listUnconfirmed } from "../common/list-unconfirmed.js";
import { readRemote } from "../common/read-remote.js";
import { currentTraits, type Suspect, suspectsOf } from "./find-suspects.js";
import { requiredArgumentsOf } from "./provider-facts.js";

/**
 * Wrap `execute` so that before each deletion, it reads the other objects that may be the same remote object. Their
 * providers keep running, so that `checkSurvivors` can read them again.
 */
export function withSuspectsRead(execute: Executor, run: ApplyRun): Executor {
  for (const { provider } of allSuspects(run)) run.providers.retain(provider);
  if (suspectsOf(run).unchanged.size === 0) return execute;
  return (vertex) => {
    const reading = vertex.kind === "destroy" ? readBeforeDeletion(vertex.change, run) : undefined;
    if (reading === undefined) return execute(vertex);
    run.deletionsFirst?.announceRead(reading);
    return reading.then(() => execute(vertex));
  };
}

/**
 * Read the unchanged objects that may be the same remote object as the one that `change` destroys. Each is read at most
 * once in an apply. Returns undefined if there are none.
 */
function readBeforeDeletion(change: ResourceInstanceChange, run: ApplyRun): Promise<unknown> | undefined {
  const { destroyedTraits, unchanged } = suspectsOf(run);
  const groups = (destroyedTraits.get(formatObject(change)) ?? [])
    .map((trait) => unchanged.get(trait))
    .filter((group) => group !== undefined);
  return groups.length === 0 ? undefined : Promise.all(groups.map(earlierReads(run).readGroup));
}

/**
 * Report each object that is still declared but was removed by the deletion of another address. This is an error, or a
 * warning with `exact = true`. It runs after all changes, because a deletion and a creation without a dependency
 * between them can finish in either order.
 */
export async function checkSurvivors(run: ApplyRun, diags: DiagnosticSink): Promise<void> {
  if (run.destroyed.length === 0) return;
  const { destroyedTraits } = suspectsOf(run);
  const traits = run.destroyed.flatMap((cause) =>
    (destroyedTraits.get(formatObject(cause.change)) ?? []).map((trait) => ({ trait, cause })),
  );
  const byTrait = Map.groupBy(traits, ({ trait }) => trait);
  const checks = allSuspects(run).flatMap((suspect) => {
    const name = formatAbsResourceInstance(suspect.address);
    // In a delete-then-create replacement, the new object did not exist yet when the old one was deleted, so that
    // deletion cannot have removed it.
    const canHaveHit = ({ change, wasDeposed }: DestroyedObject): boolean =>
      wasDeposed || formatAbsResourceInstance(change.address) !== name;
    const [match] = currentTraits(suspect, run).texts.flatMap(
      (trait) => byTrait.get(trait)?.find(({ cause }) => canHaveHit(cause)) ?? [],
    );
    return match === undefined ? [] : [check(suspect, match.cause, run)];
  });
  for (const diagnostic of (await Promise.all(checks)).flat()) diags.add(diagnostic);
}

function allSuspects(run: ApplyRun): readonly Suspect[] {
  const { unchanged, written } = suspectsOf(run);
  return [...new Set([...unchanged.values()].flat()), ...written];
}

/**
 * How a read shows that an object was deleted. Some providers do not report it as gone, but return it with an empty
 * required argument.
 */
type Loss =
  { readonly kind: "gone"; readonly removal: Effect } | { readonly kind: "emptied"; readonly argument: string };

/**
 * Caches the reads that are made before the deletions of one apply. Many deletions can affect the same group of
 * objects, which is then read only once.
 */
const earlierReads = memoize((run: ApplyRun) => {
  const losses = new Map<Suspect, Loss | undefined>();
  const read = memoize(async (suspect: Suspect): Promise<void> => {
    losses.set(suspect, await findLoss(suspect, run, new DiagnosticList()));
  });
  return { losses, readGroup: memoize((group: readonly Suspect[]) => Promise.all(group.map(read))) };
});

/** Read an object to see whether it was deleted. Returns undefined if the object is intact or cannot be read. */
async function findLoss(
  { address, provider }: Suspect,
  run: ApplyRun,
  diags: DiagnosticSink,
): Promise<Loss | undefined> {
  const schema = resourceSchema(run.schemas, provider.provider, address.resource);
  const recorded = run.working.getResource(address)?.provider;
  if (schema === undefined || recorded === undefined || run.providers.retain(recorded) === undefined) return undefined;
  const read = await readRemote({ address }, run, diags);
  if (read?.kind !== "exists") return read;
  const [before, after] = [parseObject(run.working.getObject(address)?.attributesJson), dataOfValue(read.object.value)];
  const argument = requiredArgumentsOf(schema).find((name) => isEmpty(after[name]) && !isEmpty(before[name] ?? null));
  return argument === undefined ? undefined : { kind: "emptied", argument };
}

async function check(suspect: Suspect, cause: DestroyedObject, run: ApplyRun): Promise<readonly Diagnostic[]> {
  const wasLostBefore = earlierReads(run).losses.get(suspect) !== undefined;
  if (wasLostBefore) return [];
  const problems = new DiagnosticList();
  const loss = await findLoss(suspect, run, problems);
  const name = formatAbsResourceInstance(suspect.address);
  const causeName = formatAbsResourceInstance(cause.change.address);
  const destroyed = cause.wasDeposed ? `the old object of ${causeName}` : causeName;
  if (loss === undefined) {
    const failure = problems.items.find(({ severity }) => severity === "error");
    if (failure === undefined) return [];
    const detail = `${name} may be the same remote object as ${destroyed}, which was destroyed. Reading it failed: ${failure.summary}\n\nRun a plan to see whether it still exists.`;
    return [warningAt(undefined, "Cannot tell whether the object exists", detail)];
  }
  const onlyWarns = run.plan.exact === true;
  const isRemoved = loss.kind === "gone" && !onlyWarns;
  if (isRemoved) {
    run.record(loss.removal);
    run.tally.lose(name);
  } else {
    const damage = loss.kind === "gone" ? loss : ({ kind: "differs", names: [loss.argument] } as const);
    listUnconfirmed(suspect.address, "sharedObject", damage, run);
  }
  const finding = loss.kind === "gone" ? "no longer exists" : `has lost its "${loss.argument}"`;
  const repair = isRemoved
    ? "It has been removed from the state, and the next apply creates it again."
    : "Apply again to restore it.";
  const advice =
    causeName === name
      ? " To prevent this, give each replacement a new name, or turn off create_before_destroy here and in what depends on it."
      : "";
  const acceptance = isRemoved ? "" : `\n\n${acceptAdvice([name], run)}`;
  const detail = `${name} ${finding} after ${destroyed} was destroyed, so the two were probably one remote object. ${repair}${advice}${acceptance}`;
  const report = onlyWarns ? warningAt : errorAt;
  return [{ ...report(undefined, "Deletion removed an object that is still declared", detail), address: name }];
}

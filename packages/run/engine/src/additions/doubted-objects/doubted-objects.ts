import { formatAbsProviderConfig } from "@landform/addrs";
import {
  type Diagnostic,
  DiagnosticList,
  type DiagnosticSink,
  hasErrors,
  type SourceRange,
} from "@landform/diagnostics";
import { type DoubtedObject, doubtingProviders, formatObject } from "@landform/plan";
import type { StoredObject } from "@landform/state";
import { errorAt } from "../../diagnostics.js";
import type { DestroyVertex, ProviderVertex } from "../../graph/vertex.js";
import type { Findings } from "../../resource/findings.js";
import type { ApplyRun } from "../../walk/apply/apply-run.js";
import type { Executor } from "../../walk/apply/apply-vertex.js";
import { configureProvider } from "../../walk/configure-provider.js";
import { parseObject } from "../common/fields.js";
import { readRemote } from "../common/read-remote.js";

/**
 * Wrap `execute` so that the apply checks the plan's "doubted" objects. Those are objects that a provider reported as
 * gone while its settings were unknown, so it may have looked in the wrong place. Each is read again once its provider
 * is configured, and before it is destroyed.
 */
export function withDoubtsChecked(execute: Executor, run: ApplyRun): Executor {
  const doubted = new Set(run.plan.doubtedObjects?.map(formatObject));
  if (doubted.size === 0) return execute;
  for (const provider of doubtingProviders(run.plan)) run.providers.retain(provider);
  return (vertex) => {
    if (vertex.kind === "provider") return configureAndLook(vertex, run);
    const isDoubted = vertex.kind === "destroy" && doubted.has(formatObject(vertex.change));
    return isDoubted ? destroyDoubted(vertex, execute, run) : execute(vertex);
  };
}

/**
 * Configure a provider, and then read the objects that it reported as gone while its settings were unknown. This must
 * happen before the provider changes anything. Later, a read by name could find another block's new object, or the
 * empty settings of a recreated parent.
 */
async function configureAndLook(vertex: ProviderVertex, run: ApplyRun): Promise<Findings> {
  const { diagnostics, effects } = await run.providerFunctions.settle(() => configureProvider(vertex, run));
  for (const effect of effects) run.record(effect);
  const own = (run.plan.doubtedObjects ?? []).filter(({ address }) => {
    const provider = run.working.getResource(address)?.provider;
    return provider !== undefined && formatAbsProviderConfig(provider) === formatAbsProviderConfig(vertex.address);
  });
  // Ignore read errors here, because the service may not be ready yet. An object that stays in the state is read again
  // later, and errors are reported then.
  if (!hasErrors(diagnostics)) await Promise.all(own.map((object) => lookFor(object, run, new DiagnosticList())));
  return { diagnostics, effects: [] };
}

/**
 * At the end of an apply, read the objects that the plan could not find with unknown provider settings, and for which
 * it has no change. Those that are really gone are removed from the state.
 */
export async function settleDoubtedObjects(run: ApplyRun, diags: DiagnosticSink): Promise<void> {
  const { plan, context } = run;
  if (plan.doubtedObjects === undefined) return;
  const changed = new Set(plan.changes.filter(({ change }) => change.action !== "no-op").map(formatObject));
  const settle = async (object: DoubtedObject): Promise<void> => {
    if ((await lookFor(object, run, diags)) !== "exists") return;
    const { address } = object;
    // If the object exists, the plan had no change for it because it is no longer declared. That does not hold if
    // changes are deferred: the next round then plans the object with the real provider settings.
    const isOrphan = plan.mode === "normal" && plan.deferred.length === 0;
    if (isOrphan && wasOverwritten(object, run)) forget(object, run);
    else if (isOrphan) diags.add(stillExists(formatObject(object), "is no longer declared"));
    else context.onEvent?.({ kind: "decided", address, planned: "forget", outcome: "keep" });
  };
  await Promise.all(plan.doubtedObjects.filter((object) => !changed.has(formatObject(object))).map(settle));
}

/** Whether this apply has created an object with the same ID, as for a block that is renamed without `moved`. */
function wasOverwritten({ address, deposedKey }: DoubtedObject, { plan, working }: ApplyRun): boolean {
  const idOf = (stored: StoredObject | undefined): unknown => stored && parseObject(stored.attributesJson).id;
  const id = idOf(working.getObject(address, deposedKey));
  const provider = working.getResource(address)?.provider;
  if (typeof id !== "string" || provider === undefined) return false;
  return plan.changes
    .filter((each) => each.change.action === "create" && each.condition === undefined)
    .filter((each) => each.address.resource.type === address.resource.type)
    .filter((each) => formatAbsProviderConfig(each.provider) === formatAbsProviderConfig(provider))
    .some((each) => idOf(working.getObject(each.address)) === id);
}

function forget(object: DoubtedObject, run: ApplyRun): void {
  const provider = run.working.getResource(object.address)?.provider;
  if (provider !== undefined) run.record({ kind: "object", in: "working", ...object, object: undefined, provider });
}

/**
 * Destroy an object that the plan could not find, if a new read shows that it exists. If the provider's settings are
 * still unknown, report an error, because the provider might report success without destroying anything.
 */
async function destroyDoubted(vertex: DestroyVertex, execute: Executor, run: ApplyRun): Promise<Findings> {
  const diags = new DiagnosticList();
  const reading = lookFor(vertex.change, run, diags);
  run.deletionsFirst?.announceRead(reading);
  const answer = await reading;
  if (answer === "exists") return execute(vertex);
  if (answer === "unknown" && !diags.hasErrors && !run.isStopping())
    diags.add(cannotLookFor(formatObject(vertex.change)));
  return { diagnostics: diags.items, effects: [] };
}

/**
 * Read the object with the provider's real settings, and remove it from the state if it is gone. Returns `unknown` if
 * the read fails or the settings are still unknown.
 */
async function lookFor(
  object: DoubtedObject,
  run: ApplyRun,
  diags: DiagnosticSink,
): Promise<"exists" | "gone" | "unknown"> {
  if (run.working.getObject(object.address, object.deposedKey) === undefined) return "gone";
  const read = await readRemote(object, run, diags);
  if (read?.kind === "gone") run.record(read.removal);
  return read?.kind ?? "unknown";
}

export function stillExists(name: string, problem: string, range?: SourceRange): Diagnostic {
  const detail = `The plan assumed that ${name} had been deleted, because the settings of its provider were not known yet. It exists, and ${problem}. It stays in the state: plan and apply again. With -rounds, one command does both.`;
  return errorAt(range, "Object still exists", detail);
}

function cannotLookFor(name: string): Diagnostic {
  const detail = `The provider of ${name} does not find it, but some of that provider's settings are unknown, so it may be looking in the wrong place. Apply what those settings depend on, and destroy again. If the object is gone, remove it with "state rm".`;
  return errorAt(undefined, "Cannot tell whether the object exists", detail);
}

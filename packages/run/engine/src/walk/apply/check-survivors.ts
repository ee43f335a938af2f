import { type AbsResourceInstance, formatAbsResourceInstance } from "@landform/addrs";
import { type Diagnostic, DiagnosticList, type DiagnosticSink, groupBy } from "@landform/diagnostics";
import { isReplace } from "@landform/plan";
import type { Schema } from "@landform/schema";
import type { ResourceState, StoredObject } from "@landform/state";
import { errorAt, warningAt } from "../../diagnostics.js";
import { resourceSchema } from "../../providers/schemas.js";
import { parseObject } from "../../shared-objects/fields.js";
import type { ApplyRun, DestroyedObject } from "./apply-run.js";
import { lookFor } from "./doubted-objects.js";

/** Keep the providers running that `checkSurvivors` may need after the walk. */
export function retainSurvivorProviders({ plan, providers, leaving }: ApplyRun): void {
  const destroying = plan.changes.filter(({ change }) => change.action === "delete" || isReplace(change.action));
  if (destroying.length === 0) return;
  const types = new Set(destroying.map(({ address }) => address.resource.type));
  for (const { address, provider, change } of plan.changes)
    if (change.action === "create" && types.has(address.resource.type)) providers.retain(provider);
  for (const resource of plan.priorState.resources.values()) {
    if (!types.has(resource.resource.type)) continue;
    const stays = addressesIn(resource).some((address) => !leaving.has(formatAbsResourceInstance(address)));
    if (stays) providers.retain(resource.provider);
  }
}

/**
 * Read each remaining object that has the type of a destroyed one, and its ID, identity or arguments. That proves
 * nothing, but the deletion may have hit it. If it is gone, it leaves the state and the apply fails. This runs after
 * the walk, because a deletion and a creation without a dependency between them can finish in either order.
 */
export async function checkSurvivors(run: ApplyRun, diags: DiagnosticSink): Promise<void> {
  if (run.destroyed.length === 0) return;
  const byType = groupBy(run.destroyed, ({ change }) => change.address.resource.type);
  const remaining = groupBy(run.working.resources(), ({ resource }) => resource.mode === "managed" && resource.type);
  const suspects = [...byType].flatMap(([type, destroyed]) => findSuspects(remaining.get(type) ?? [], destroyed, run));
  const found = await Promise.all(suspects.map((suspect) => check(suspect, run)));
  for (const diagnostic of found.flat()) diags.add(diagnostic);
}

interface Suspect {
  readonly address: AbsResourceInstance;
  readonly cause: DestroyedObject;
}

/** `resources` and `destroyed` have one type. */
function findSuspects(
  resources: readonly ResourceState[],
  destroyed: readonly DestroyedObject[],
  run: ApplyRun,
): readonly Suspect[] {
  const readable = resources.filter(({ provider }) => run.providers.retain(provider) !== undefined);
  const [first] = readable;
  const schema = first && resourceSchema(run.schemas, first.provider.provider, first.resource);
  if (schema === undefined) return [];
  const traits = destroyed.flatMap((cause) => traitsOf(cause.stored, schema).map((trait) => ({ trait, cause })));
  const byTrait = groupBy(traits, ({ trait }) => trait);
  return readable.flatMap(addressesIn).flatMap((address) => {
    const name = formatAbsResourceInstance(address);
    const stored = run.working.getObject(address);
    if (stored === undefined || run.leaving.has(name)) return [];
    // A successor that was created after the deletion cannot have been hit by it.
    const canHaveHit = ({ change, wasDeposed }: DestroyedObject): boolean =>
      wasDeposed || formatAbsResourceInstance(change.address) !== name;
    const [match] = traitsOf(stored, schema).flatMap(
      (trait) => byTrait.get(trait)?.find(({ cause }) => canHaveHit(cause)) ?? [],
    );
    return match === undefined ? [] : [{ address, cause: match.cause }];
  });
}

function addressesIn({ module, resource, instances }: ResourceState): readonly AbsResourceInstance[] {
  return Array.from(instances.keys(), (key) => ({ module, resource, key }));
}

/** The object's ID, its identity and its arguments, as texts to compare. What is empty says nothing. */
function traitsOf({ attributesJson, identityJson }: StoredObject, { block }: Schema): readonly string[] {
  const object = parseObject(attributesJson);
  const isArgument = (name: string): boolean => {
    const attribute = block.attributes.get(name);
    return attribute === undefined ? name !== "timeouts" : attribute.required === true || attribute.optional === true;
  };
  const entries = Object.entries(object).filter(([, value]) => !isEmpty(value));
  const ids = entries.filter(([name]) => name === "id" || name === "arn" || name === "self_link");
  const args = entries.filter(([name]) => name !== "id" && isArgument(name));
  const traits = [...ids, ...(args.length === 0 ? [] : [args])].map((trait) => JSON.stringify(trait));
  return identityJson === undefined ? traits : [...traits, identityJson];
}

function isEmpty(value: unknown): boolean {
  return value === null || value === "" || (typeof value === "object" && Object.keys(value).length === 0);
}

async function check({ address, cause }: Suspect, run: ApplyRun): Promise<readonly Diagnostic[]> {
  const problems = new DiagnosticList();
  const answer = await lookFor({ address }, run, problems);
  const name = formatAbsResourceInstance(address);
  const causeName = formatAbsResourceInstance(cause.change.address);
  const destroyed = cause.wasDeposed ? `the old object of ${causeName}` : causeName;
  if (answer === "gone") {
    run.tally.lose(name);
    const advice =
      causeName === name
        ? " To prevent this, give each replacement a new name, or turn off create_before_destroy here and in what depends on it."
        : "";
    const detail = `${name} no longer exists after ${destroyed} was destroyed, so the two were probably one remote object. It has been removed from the state, and the next apply creates it again.${advice}`;
    return [{ ...errorAt(undefined, "Deletion removed an object that is still declared", detail), address: name }];
  }
  const failure = problems.items.find(({ severity }) => severity === "error");
  if (failure === undefined) return [];
  const detail = `${name} may be the same remote object as ${destroyed}, which was destroyed. Reading it failed: ${failure.summary}\n\nRun a plan to see whether it still exists.`;
  return [warningAt(undefined, "Cannot tell whether the object exists", detail)];
}

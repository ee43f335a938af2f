import { configResourceOf, formatConfigResource } from "@landform/addrs";
import { isWhollyKnown, type Path, type Value, valuesEqual } from "@landform/cty";
import { memoize } from "@landform/diagnostics";
import { isReplace, type ResourceInstanceChange } from "@landform/plan";
import { attributeAtPath, type BlockSchema } from "@landform/schema";
import { type Sources, ValueSources } from "../../graph/value-sources.js";
import type { ConfigVertex, ResourceVertex } from "../../graph/vertex.js";
import { resourceSchema } from "../../providers/schemas.js";
import { valueAt } from "../../resource/value-at.js";
import type { PlanRun } from "./plan-run.js";
import { ResourcePlaces } from "./resource-places.js";

/**
 * The replacements that the apply makes only if they prove necessary. Only unknown values force them, those may turn out
 * unchanged, and nothing that the object depends on is destroyed in any case.
 */
export function conditionalReplacements(
  vertices: readonly ConfigVertex[],
  run: PlanRun,
): ReadonlySet<ResourceInstanceChange> {
  const replacements = run.results.changes.filter(isForcedByArguments);
  if (replacements.length === 0) return new Set();
  const blocks = new Map([...run.facts.keys()].map((vertex) => [formatConfigResource(vertex.address), vertex]));
  let surroundings: Surroundings | undefined;
  const candidates = replacements.flatMap((change): readonly Candidate[] => {
    const resource = blocks.get(formatConfigResource(configResourceOf(change.address)));
    if (resource === undefined || hasSideEffects(resource) || !mayStayEqual(change, resource, run)) return [];
    const candidate = { change, resource, dependencies: run.facts.get(resource)?.dependencies ?? [] };
    surroundings ??= surroundingsIn(vertices, run);
    return canWait(candidate, surroundings, run) ? [candidate] : [];
  });
  return withoutDestroyedParents(candidates, run);
}

interface Candidate {
  readonly change: ResourceInstanceChange;
  readonly resource: ResourceVertex;
  readonly dependencies: readonly string[];
}

/** Tainted objects, `-replace` and `replace_triggered_by` have other reasons. */
function isForcedByArguments({ change: { action }, reason }: ResourceInstanceChange): boolean {
  const destroys = action === "delete-then-create" || action === "create-then-delete";
  return destroys && reason === "replace_because_cannot_update";
}

/** Somebody may rely on the replacement to run these. */
function hasSideEffects({ config }: ResourceVertex): boolean {
  return config.provisioners.length + (config.lifecycle.actionTriggers?.length ?? 0) > 0;
}

/** Whether every value that forces the replacement is unknown, and may turn out to be the present one. */
function mayStayEqual(planned: ResourceInstanceChange, { provider, config }: ResourceVertex, run: PlanRun): boolean {
  const schema = resourceSchema(run.schemas, provider.provider, config)?.block;
  return schema !== undefined && planned.requiredReplace.every((path) => mayBeEqualAt(path, planned, schema));
}

function mayBeEqualAt(path: Path, { change }: ResourceInstanceChange, schema: BlockSchema): boolean {
  const [old, planned] = [change.before, change.after].map((object) => valueAt(object, path));
  // A path can lead into a collection that is unknown as a whole.
  if (planned === undefined) return isUnknownAbove(path, change.after);
  if (isWhollyKnown(planned)) return false;
  // In a block, a provider may store an empty value for an argument that it plans as null.
  const isComparable = old !== undefined && attributeAtPath(schema, path) !== undefined;
  return !isComparable || valuesEqual(old, planned) !== false;
}

function isUnknownAbove(path: Path, object: Value): boolean {
  return path.some((_, length) => valueAt(object, path.slice(0, length))?.kind === "unknown");
}

/** What the plan does to other blocks. */
interface Surroundings {
  /** Managed resources that change in any way. */
  readonly changed: ResourcePlaces;
  readonly created: ResourcePlaces;
  /** Blocks with an instance that is not new. */
  readonly existing: ResourcePlaces;
  readonly hasUnknownVariables: boolean;
  readonly sourcesOf: (resource: ResourceVertex, argument: string) => Sources;
}

function surroundingsIn(
  vertices: readonly ConfigVertex[],
  { results, context, schemas, variables }: PlanRun,
): Surroundings {
  const places = { changed: new ResourcePlaces(), created: new ResourcePlaces(), existing: new ResourcePlaces() };
  for (const { address, change, isConditional } of results.changes) {
    if (address.resource.mode !== "managed") continue;
    if (change.action !== "no-op") places.changed.add(address);
    (change.action === "create" && !isConditional ? places.created : places.existing).add(address);
  }
  const search = new ValueSources(vertices, { config: context.config, dialect: context.dialect, schemas });
  const known = memoize((_: ResourceVertex) => new Map<string, Sources>());
  return {
    ...places,
    hasUnknownVariables: [...variables.values()].some(({ value }) => !isWhollyKnown(value)),
    sourcesOf(resource, argument) {
      const sources = known(resource).get(argument) ?? search.ofArgument(resource, argument);
      known(resource).set(argument, sources);
      return sources;
    },
  };
}

/** Their results differ in every apply. */
const changingFunctions = ["timestamp", "uuid", "bcrypt"];

function canWait({ change, resource, dependencies }: Candidate, around: Surroundings, { results }: PlanRun): boolean {
  const { address, requiredReplace } = change;
  if (!around.hasUnknownVariables && !results.hasPending(address.module, dependencies)) return false;
  // The old object must go before a former dependency changes, and nothing would order the decision before that.
  const present = new Set(dependencies);
  const former = results.refreshed.getObject(address)?.dependencies.filter((block) => !present.has(block)) ?? [];
  if (around.changed.hasAny(former, address.module)) return false;
  const isNew = (source: ResourceVertex): boolean => {
    const blocks = [formatConfigResource(source.address)];
    return around.created.hasAny(blocks, address.module) && !around.existing.hasAny(blocks, address.module);
  };
  return requiredReplace.every(([step]) => {
    if (step?.kind !== "attribute") return false;
    const { attributes, functions } = around.sourcesOf(resource, step.name);
    return !changingFunctions.some((name) => functions.has(name)) && ![...attributes.keys()].some(isNew);
  });
}

/** An object is destroyed before those that it depends on, and may vanish with them. It cannot wait for its values then. */
function withoutDestroyedParents(
  candidates: readonly Candidate[],
  { results }: PlanRun,
): ReadonlySet<ResourceInstanceChange> {
  const conditional = new Set(candidates.map(({ change }) => change));
  if (conditional.size === 0) return conditional;
  const ending = new ResourcePlaces();
  for (const planned of results.changes) {
    if (!conditional.has(planned) && endsObject(planned, results)) ending.add(planned.address);
  }
  for (let size = 0; size !== conditional.size; ) {
    size = conditional.size;
    for (const { change, dependencies } of candidates) {
      if (!conditional.has(change) || !ending.hasAny(dependencies, change.address.module)) continue;
      conditional.delete(change);
      ending.add(change.address);
    }
  }
  return conditional;
}

/** An object that was deleted outside and is made again counts as replaced. */
function endsObject({ address, change, isConditional }: ResourceInstanceChange, results: PlanRun["results"]): boolean {
  if (change.action === "create") return !isConditional && results.previousRun.getObject(address) !== undefined;
  return change.action === "delete" || change.action === "forget" || isReplace(change.action);
}

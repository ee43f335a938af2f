import type { ResourceInstanceChange } from "@landform/plan";
import type { BlockSchema } from "@landform/schema";
import { resourceSchema } from "../../providers/schemas.js";
import { typeOf } from "../common/changed-blocks.js";
import { delimited, equalAt, namesOf, referenceTextsOf } from "../common/object-names.js";
import { breaksDeferredDependents } from "../common/waiting-children.js";
import { forcingTexts } from "./old-children.js";
import { blockOf, dependenciesOf, mayProveNeedless, type Round } from "./round.js";

type Change = ResourceInstanceChange;

/**
 * The blocks that must be replaced in this round, even though only unknown values force the replacement. A later round
 * would plan an update or no change instead, and then fail. There are two cases:
 *
 * - A new object takes the name of an object that depends on it. The old object must be destroyed first, or get a new
 *   random suffix.
 * - One of `sources`, the blocks that produce the unknown values, depends on an object that gets a new name, while a
 *   deferred object still refers to the old name.
 *
 * Both count only if applying `sources` with `-target` would also replace the object or its parents, so that no
 * additional data is lost.
 */
export function urgentReplacements(sources: readonly string[], round: Round): readonly string[] {
  const { results, state } = round.run;
  const passing = passingNames(round);
  const belowPassing = new Set(passing.flatMap((change) => dependenciesOf(blockOf(change), round)));
  const belowSources = new Set(sources.flatMap((name) => dependenciesOf(name, round)));
  const replacements = results.changes.filter(mayProveNeedless);
  const undecided = new Set(replacements.map(blockOf));
  const isUrgent = (change: Change): boolean => {
    if (passing.includes(change)) {
      const parents = dependenciesOf(blockOf(change), round).filter((name) => undecided.has(name));
      const isChild = replacements.some((parent) => parents.includes(blockOf(parent)) && isBoundTo(change, parent));
      return isChild && parents.every((name) => belowSources.has(name));
    }
    const schema = schemaOf(change, round);
    if (schema === undefined || !belowSources.has(blockOf(change))) return false;
    const isSuffix = schema.attributes.has("keepers") && belowPassing.has(blockOf(change));
    return (
      isSuffix || breaksDeferredDependents(change, change.change.after, schema, { deferred: results.deferred, state })
    );
  };
  return replacements.filter(isUrgent).map(blockOf);
}

/**
 * The replacements whose old names may be taken by a new object: they may be renamed, and they depend on a new object
 * of the same type. Deferred replacements are included.
 */
export function passingNames(round: Round): readonly Change[] {
  const { changes, deferred, previousRun } = round.run.results;
  const planned = deferred.filter(({ reason }) => reason === "deferred_prereq");
  const all = [...changes, ...planned.map(({ change }) => change)];
  const created = all.filter(({ address, change }) => change.action === "create" && !previousRun.getObject(address));
  const createdTypes = new Map(created.map((change) => [blockOf(change), typeOf(change)]));
  return all.filter(mayProveNeedless).filter((replacement) => {
    const { before, after } = replacement.change;
    const schema = schemaOf(replacement, round);
    const dependsOnNameReuser = dependenciesOf(blockOf(replacement), round).some(
      (name) => createdTypes.get(name) === typeOf(replacement),
    );
    return (
      dependsOnNameReuser && schema && namesOf(before, schema).some(({ path }) => equalAt(path, before, after) !== true)
    );
  });
}

/**
 * Whether an argument that forces the replacement contains the ID or name of `parent`. Otherwise the object might
 * survive the replacement of `parent`.
 */
function isBoundTo(change: Change, parent: Change): boolean {
  const handles = referenceTextsOf(parent.change.before).map(delimited);
  return forcingTexts(change).some((text) => handles.some((handle) => delimited(text).includes(handle)));
}

function schemaOf({ provider, address }: Change, { run }: Round): BlockSchema | undefined {
  return resourceSchema(run.schemas, provider.provider, address.resource)?.block;
}

import type { ResourceInstanceChange } from "@landform/plan";
import type { BlockSchema } from "@landform/schema";
import { resourceSchema } from "../../providers/schemas.js";
import { typeOf } from "../common/changed-blocks.js";
import { delimited, equalAt, handlesOf, namesOf } from "../common/object-names.js";
import { strandsChildren } from "../common/waiting-children.js";
import { forcingTexts } from "./old-children.js";
import { blockOf, dependenciesOf, mayProveNeedless, type Round } from "./round.js";

type Change = ResourceInstanceChange;

/**
 * The blocks whose replacements may prove needless, and still cannot wait. A later round would plan an update or nothing,
 * and then fail where the replacement succeeds:
 *
 * - An object passes its name to a new one on which it depends. It must go first, or its suffix must change.
 * - One of the `sources` needs an object that is renamed, while a waiting object holds the old name.
 *
 * Either counts only if staging the `sources` with `-target` would replace the object or its parents too, so no more data is lost.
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
    return isSuffix || strandsChildren(change, change.change.after, schema, { deferred: results.deferred, state });
  };
  return replacements.filter(isUrgent).map(blockOf);
}

/** The replacements, also deferred ones, that may get another name while they depend on a new object of their type. */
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

/** Whether an argument that forces the replacement names `parent`. With any other value, the object could outlive it. */
function isBoundTo(change: Change, parent: Change): boolean {
  const handles = handlesOf(parent.change.before).map(delimited);
  return forcingTexts(change).some((text) => handles.some((handle) => delimited(text).includes(handle)));
}

function schemaOf({ provider, address }: Change, { run }: Round): BlockSchema | undefined {
  return resourceSchema(run.schemas, provider.provider, address.resource)?.block;
}

import { isReplace, type ResourceInstanceChange } from "@landform/plan";
import { resourceSchema } from "../../providers/schemas.js";
import type { ApplyRun } from "../../walk/apply/apply-run.js";
import { typeOf } from "../common/changed-blocks.js";
import { argumentTexts, namesOf } from "../common/object-names.js";

type Change = ResourceInstanceChange;

/**
 * Map each change that destroys an object to the change that creates the object again. For a replacement, both are the
 * same change. They differ if an object is deleted and one with the same name is created at another address.
 */
export function findReplacements({ plan, schemas }: ApplyRun): ReadonlyMap<Change, Change> {
  const successors = new Map(plan.changes.filter(({ change }) => isReplace(change.action)).map((each) => [each, each]));
  const deleted = Map.groupBy(
    plan.changes.filter(({ change }) => change.action === "delete"),
    typeOf,
  );
  if (deleted.size === 0) return successors;
  const created = plan.changes.filter((each) => each.change.action === "create" && deleted.has(typeOf(each)));
  for (const [type, nameReusers] of Map.groupBy(created, typeOf)) {
    const [first] = nameReusers;
    const schema = first && resourceSchema(schemas, first.provider.provider, first.address.resource)?.block;
    if (schema === undefined) continue;
    const byText = new Map(
      nameReusers.flatMap((nameReuser) =>
        argumentTexts(nameReuser.change.after, schema).map(({ text }) => [text, nameReuser]),
      ),
    );
    for (const old of deleted.get(type) ?? []) {
      const [name] = namesOf(old.change.before, schema);
      const nameReuser = name && byText.get(name.text);
      if (nameReuser !== undefined) successors.set(old, nameReuser);
    }
  }
  return successors;
}

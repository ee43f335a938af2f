import { attributeOf, elementsOf, type Value, withoutMarksDeep } from "@landform/cty";
import type { Block } from "@landform/hcl";
import { leavesOf } from "@landform/plan";
import { outcomeOf } from "./evaluations.js";
import type { UseContext } from "./use-context.js";

/** Among nested blocks of one type, the first whose arguments match none of the old elements in `before`. */
export function firstNewBlock(
  blocks: readonly Block[],
  before: Value,
  { evaluations: [scope] }: UseContext,
): Block | undefined {
  const collection = withoutMarksDeep(before).value;
  const isCollection = collection.kind === "known" && ["list", "set"].includes(collection.type.kind);
  if (scope === undefined || !isCollection) return undefined;
  const oldElements = Array.from(elementsOf(collection), ([, element]) => element).filter(
    ({ kind }) => kind === "known",
  );
  return blocks.find(({ body }) => {
    const written = [...(body.kind === "native" ? body.attributes : [])].flatMap(([name, { expression }]) => {
      const value = outcomeOf(expression, scope);
      return typeof value === "string" || value.kind !== "known" ? [] : [{ name, texts: textsOf(value) }];
    });
    return !oldElements.some((old) => written.every(({ name, texts }) => texts === textsOf(attributeOf(old, name))));
  });
}

/** An argument is not yet converted to its type, so neither types nor order count. */
function textsOf(value: Value | undefined): string {
  const leaves = value === undefined ? [] : [...leavesOf(withoutMarksDeep(value).value).known.values()];
  return leaves
    .map(({ text }) => text)
    .sort()
    .join("\0");
}

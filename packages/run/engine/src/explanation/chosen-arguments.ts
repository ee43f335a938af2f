// What decides which argument gives the result of `coalesce`, `merge`, `lookup` and a conditional.

import { asMap, type Value } from "@landform/cty";
import {
  type Expression,
  type FunctionCallExpression,
  functionCallsIn,
  type Traversal,
  traversalsIn,
} from "@landform/hcl";
import { keyOf, type SelectorStep, stepOf } from "../evaluate/selector.js";
import { type Evaluation, oncePerValue } from "./evaluation.js";
import { type Outcome, outcomeOf } from "./evaluations.js";
import { listIn } from "./rearranged-parts.js";

export function isEmpty(value: Value, name: string): boolean {
  if (value.kind !== "known") return true;
  return name === "coalesce" ? stepOf(value) === "" : listIn(value)?.length === 0;
}

export function hasKey(step: SelectorStep | undefined): (outcome: Value | "error") => boolean | undefined {
  return (outcome) => {
    if (outcome === "error" || keyOf(step) === undefined) return undefined;
    const isMap = outcome.kind === "known" && ["map", "object"].includes(outcome.type.kind);
    return isMap && asMap(outcome).has(String(step));
  };
}

/** Whether more than one of the maps that `call` merges may have a key that `step` selects. */
export function mayOverride(call: FunctionCallExpression, scope: Evaluation, step: SelectorStep): boolean {
  const repeated = repeatedKeys(call, scope);
  if (repeated === "unknown") return true;
  return keyOf(step) === undefined ? repeated.size > 0 : repeated.has(String(step));
}

const repeatedKeys = oncePerValue(
  ({ args, expandLast }: FunctionCallExpression, scope): ReadonlySet<string> | "unknown" => {
    const maps = args.flatMap((argument, at): readonly Outcome[] => {
      const outcome = outcomeOf(argument, scope);
      return expandLast && at === args.length - 1 ? (listIn(outcome) ?? ["unknown", "unknown"]) : [outcome];
    });
    const keys = maps.map(keysOf);
    if (maps.length > 1 && keys.includes(undefined)) return "unknown";
    const all = keys.flatMap((each) => each ?? []);
    scope.budget.spend(all.length);
    return new Set([...Map.groupBy(all, (key) => key)].flatMap(([key, alike]) => (alike.length > 1 ? key : [])));
  },
);

/** Whether `condition` tests what `branch` gives, as in `var.size != null ? var.size : local.size`. */
export function guards(condition: Expression, branch: Expression): boolean {
  const nameOf = ({ root, steps: [first] }: Traversal): string =>
    `${root}.${first?.kind === "attribute" ? first.name : ""}`;
  const tested = new Set(traversalsIn(condition).map(nameOf));
  return traversalsIn(branch).some((traversal) => tested.has(nameOf(traversal)));
}

export function testsForFile(condition: Expression): boolean {
  return functionCallsIn(condition).some(({ name }) => name === "fileexists");
}

function keysOf(map: Outcome): readonly string[] | undefined {
  if (typeof map === "string" || map.kind === "unknown" || map.marks.size > 0) return undefined;
  return map.kind === "known" && ["map", "object"].includes(map.type.kind) ? [...asMap(map).keys()] : [];
}

import { formatInstanceKey, type InstanceKey } from "@landform/addrs";
import { asNumber, asString, type Path, toSafeInteger, type Value } from "@landform/cty";
import { isValidIdentifier } from "@landform/hcl";

/** Selects every element: a splat, or a key that is not known without evaluation. */
export const anyKey = Symbol("any key");

/** As the last step: only whether the element exists matters, not its value. */
export const existence = Symbol("existence");

export type SelectorStep = string | number | typeof anyKey | typeof existence;

/** The part of a value that is being traced. Unlike a `Path`, it has wildcards and treats `.a` and `["a"]` alike. */
export type Selector = readonly SelectorStep[];

export function selectorOf(path: Path): Selector {
  return path.map((step) => (step.kind === "attribute" ? step.name : stepOf(step.key)));
}

export function stepOf(key: Value): SelectorStep {
  if (key.kind !== "known") return anyKey;
  if (key.type.kind === "string") return asString(key);
  return key.type.kind === "number" ? (toSafeInteger(asNumber(key)) ?? anyKey) : anyKey;
}

/** `undefined` unless the step selects exactly one element. */
export function keyOf(step: SelectorStep | undefined): InstanceKey {
  return typeof step === "symbol" ? undefined : step;
}

/** Whether a change at `path` affects the selected part. */
export function selects(selector: Selector, path: Path): boolean {
  return selectorOf(path).every((step, index) => {
    const wanted = selector[index] ?? anyKey;
    return wanted === anyKey || String(wanted) === String(step);
  });
}

/** The steps as in an expression, without trailing wildcards. */
export function formatSelector(selector: Selector): string {
  const end = selector.findLastIndex((step) => typeof step !== "symbol") + 1;
  return selector.slice(0, end).map(formatStep).join("");
}

function formatStep(step: SelectorStep): string {
  if (typeof step === "symbol") return "[*]";
  return typeof step === "string" && isValidIdentifier(step) ? `.${step}` : formatInstanceKey(step);
}

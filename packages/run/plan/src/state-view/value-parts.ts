import { isRecord } from "@landform/diagnostics";
import { formatExactly, isLongNumber } from "@landform/state/exact-numbers";

/** Names and indexes that lead into a JSON value. */
export type Steps = readonly (string | number)[];

export interface Part {
  readonly steps: Steps;
  readonly value: unknown;
}

export function childrenOf(value: unknown): readonly (readonly [string | number, unknown])[] {
  return Array.isArray(value) ? [...value.entries()] : isRecord(value) ? Object.entries(value) : [];
}

/** The part at the end of `path`, or the last one that exists. */
export function follow(value: unknown, path: Steps, steps: Steps = []): Part {
  const step = path[steps.length];
  const child = step === undefined ? undefined : childAt(value, step);
  return step === undefined || child === undefined ? { steps, value } : follow(child, path, [...steps, step]);
}

/** Undefined if `value` has no such member or element. */
export function childAt(value: unknown, step: string | number): unknown {
  if (Array.isArray(value)) return typeof step === "number" ? value[step] : undefined;
  return isRecord(value) && typeof step === "string" && Object.hasOwn(value, step) ? value[step] : undefined;
}

/** The places that `names` lead to. `*` stands for any member, and the index of a list may be left out. */
export function placesMatching(value: unknown, names: readonly string[], steps: Steps = []): readonly Steps[] {
  const [name, ...rest] = names;
  if (name === undefined || typeof value === "string") return [steps];
  return childrenOf(value).flatMap(([step, child]) => {
    if (name === "*" || name === step) return placesMatching(child, rest, [...steps, step]);
    return typeof step === "number" ? placesMatching(child, names, [...steps, step]) : [];
  });
}

export function textsIn(value: unknown): readonly string[] {
  if (typeof value === "string" || typeof value === "number") return [textOf(value)];
  return childrenOf(value).flatMap(([, child]) => textsIn(child));
}

export function textOf(value: unknown): string {
  return typeof value === "string" && !isLongNumber(value) ? value : formatExactly([value]).slice(1, -1);
}

export function isEmpty(value: unknown): boolean {
  return value === "" || (typeof value === "object" && childrenOf(value).length === 0);
}

/** A test for whether a path starts with one of `starts`. Its time does not depend on their number. */
export function startsWithAny(starts: readonly Steps[]): (steps: Steps) => boolean {
  const ids = new Set(starts.map((start) => JSON.stringify(start)));
  return (steps) => ids.has("[]") || steps.some((_, index) => ids.has(JSON.stringify(steps.slice(0, index + 1))));
}

/** As in `tags.Name` or `ingress[0].port`. */
export function formatSteps(steps: Steps): string {
  const parts = steps.map((step) =>
    typeof step === "string" && /^[a-z_][\w-]*$/i.test(step) ? `.${step}` : `[${JSON.stringify(step)}]`,
  );
  return parts.join("").replace(/^\./, "");
}

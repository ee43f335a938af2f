import { memoize } from "@landform/diagnostics";
import { isEmpty, parseObject } from "../common/fields.js";
import type { Evidence } from "./proof.js";

/** How to compare a value that is empty in only one of two objects: as a difference, or not at all. */
type Gaps = "differ" | "ignored";

/**
 * Whether two objects have equal values for the attributes `names`. An unknown value equals anything, and JSON
 * documents are compared by content, ignoring whitespace and key order.
 */
export function agreeOn(names: Iterable<string>, a: Evidence, b: Evidence, gaps: Gaps): boolean {
  const [first, second] = [dataOf(a), dataOf(b)];
  for (const name of names) if (!agree(first[name], second[name], gaps)) return false;
  return true;
}

const dataOf = memoize((evidence: Evidence) => evidence.data());

function agree(a: unknown, b: unknown, gaps: Gaps): boolean {
  if (a === b || a === undefined || b === undefined) return true;
  if (isEmpty(a) || isEmpty(b)) return gaps === "ignored" || (isEmpty(a) && isEmpty(b));
  if (typeof a === "string" && typeof b === "string") return areEqualDocuments(a, b);
  // In a policy document, `["s3:Get"]` and `"s3:Get"` mean the same, and each resource keeps the spelling of its own
  // configuration.
  if (Array.isArray(a) !== Array.isArray(b)) return agree([a].flat(), [b].flat(), gaps);
  if (typeof a !== "object" || typeof b !== "object" || a === null || b === null) return false;
  const names = Object.keys(a);
  return (
    names.length === Object.keys(b).length &&
    names.every((name) => Object.hasOwn(b, name) && agree(Reflect.get(a, name), Reflect.get(b, name), gaps))
  );
}

function areEqualDocuments(a: string, b: string): boolean {
  if (!a.trimStart().startsWith("{")) return false;
  const document = parseObject(a);
  return !isEmpty(document) && agree(document, parseObject(b), "differ");
}

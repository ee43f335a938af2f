import { isRecord } from "@landform/diagnostics";
import { matchesName } from "@landform/system";
import { parseDocument } from "../../plain/data.js";

/**
 * The values at a path such as `rule.port`, as text, without those that are empty, `false` or 0. A step leads into every
 * element of a list, unless it is a number. It also leads into a JSON document.
 */
export function textValuesAtPath(data: unknown, path: string): readonly string[] {
  return path
    .split(".")
    .reduce<readonly unknown[]>((values, step) => values.flatMap((each) => valuesAtPathStep(each, step)), [data])
    .flatMap(textsIn);
}

/** Whether all values at each path match its pattern. An empty pattern requires that there is no value. */
export function matchesAtPaths(data: unknown, patterns: Readonly<Record<string, string>> = {}): boolean {
  return Object.entries(patterns).every(([path, pattern]) => {
    const texts = textValuesAtPath(data, path);
    return pattern === "" ? texts.length === 0 : texts.length > 0 && texts.every((text) => matchesName(text, pattern));
  });
}

function valuesAtPathStep(data: unknown, step: string): readonly unknown[] {
  if (typeof data === "string") return valuesAtPathStep(parseDocument(data), step);
  if (!Array.isArray(data)) return isRecord(data) && Object.hasOwn(data, step) ? [data[step]] : [];
  return /^\d+$/.test(step) ? [data[Number(step)]] : data.flatMap((each) => valuesAtPathStep(each, step));
}

function textsIn(data: unknown): readonly string[] {
  if (typeof data === "object" && data !== null) return Object.values(data).flatMap(textsIn);
  return data ? [String(data)] : [];
}

/** The name in an ARN, or else `id` itself. */
export function nameInArn(id: string): string {
  return id.replace(/^arn:.*[:/]/, "");
}

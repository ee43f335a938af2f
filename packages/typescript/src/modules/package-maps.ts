import { isRecord } from "@landform/diagnostics";

/** The target of `key` in the `exports` or `imports` of a package. */
export function mappedTarget(map: unknown, key: string, conditions: readonly string[]): string | undefined {
  if (!isRecord(map)) return undefined;
  if (Object.hasOwn(map, key)) return targetOf(map[key], conditions) ?? undefined;
  const patterns = Object.keys(map)
    .filter((each) => each.includes("*") && key.length >= each.length)
    .sort((a, b) => b.indexOf("*") - a.indexOf("*") || b.length - a.length);
  for (const pattern of patterns) {
    const [start = "", end = ""] = pattern.split("*");
    if (key.startsWith(start) && key.endsWith(end))
      return targetOf(map[pattern], conditions)?.replaceAll("*", () =>
        key.slice(start.length, key.length - end.length),
      );
  }
  return undefined;
}

/** `null` if the package hides it. */
function targetOf(value: unknown, conditions: readonly string[]): string | null | undefined {
  if (typeof value === "string" || value === null) return value;
  const choices: readonly unknown[] = Array.isArray(value)
    ? value
    : Object.entries(Object(value)).flatMap(([key, inner]) => (conditions.includes(key) ? [inner] : []));
  return choices.map((each) => targetOf(each, conditions)).find((each) => each !== undefined);
}

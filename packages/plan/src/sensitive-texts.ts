import { asList, asMap, asNumber, asString, formatNumber, hasMark, type Value } from "@landform/cty";
import { type BlockSchema, markSensitive } from "@landform/schema";
import type { Plan, ResourceInstanceChange } from "./plan.js";

/**
 * The strings and numbers that are sensitive anywhere in `plan`, also in objects that do not change, each as it is and as
 * JSON quotes it. A plan does not record which variables are sensitive, so the caller passes their values.
 */
export function sensitiveTexts(
  plan: Plan,
  schemaOf: (change: ResourceInstanceChange) => BlockSchema | undefined,
  sensitiveVariables: readonly Value[],
): readonly string[] {
  const found = new Set<string>();
  for (const each of [...plan.changes, ...plan.drift]) {
    const schema = schemaOf(each);
    for (const value of [each.change.before, each.change.after])
      collect(schema === undefined || value.kind !== "known" ? value : markSensitive(value, schema), false, found);
  }
  for (const { before, after, sensitive } of plan.outputChanges)
    for (const value of [before, after]) collect(value, sensitive, found);
  for (const value of sensitiveVariables) collect(value, true, found);
  for (const { config } of plan.invocations) collect(config, false, found);
  return [...found];
}

function collect(value: Value, isInsideSecret: boolean, found: Set<string>): void {
  if (value.kind !== "known") return;
  const isSecret = isInsideSecret || hasMark(value, "sensitive");
  switch (value.type.kind) {
    case "string":
      if (isSecret) for (const text of spellings(asString(value))) found.add(text);
      break;
    case "number":
      if (isSecret) found.add(formatNumber(asNumber(value)));
      break;
    case "list":
    case "set":
    case "tuple":
      for (const element of asList(value)) collect(element, isSecret, found);
      break;
    case "map":
    case "object":
      for (const member of asMap(value).values()) collect(member, isSecret, found);
  }
}

/** `jsonencode` also escapes the characters that are special in HTML. */
function spellings(text: string): readonly string[] {
  const json = JSON.stringify(text).slice(1, -1);
  return [text, json, json.replace(/[<>&]/g, (character) => `\\u00${character.charCodeAt(0).toString(16)}`)];
}

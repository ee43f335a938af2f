import { asList, asMap, asNumber, asString, formatNumber, hasMark, type Value } from "@landform/cty";
import { markSensitive } from "@landform/schema";
import type { PlanToCheck } from "./policy-input.js";
import { rootVariables } from "./root-variables.js";

/** Shorter values would match ordinary words and numbers. */
const shortestSecret = 4;

/** A function that replaces the plan's sensitive values in a policy's message, as they are or as JSON quotes them. */
export function secretHider({ plan, root, schemaOf }: PlanToCheck): (text: string) => string {
  const found = new Set<string>();
  for (const each of plan.changes) {
    const schema = schemaOf(each);
    for (const value of [each.change.before, each.change.after])
      collect(schema === undefined || value.kind !== "known" ? value : markSensitive(value, schema), false, found);
  }
  for (const { before, after, sensitive } of plan.outputChanges)
    for (const value of [before, after]) collect(value, sensitive, found);
  for (const [name, value] of rootVariables(plan, root))
    collect(value, root.module.variables.get(name)?.sensitive === true, found);
  for (const { config } of plan.invocations) collect(config, false, found);
  const secrets = [...found].filter(({ length }) => length >= shortestSecret).sort((a, b) => b.length - a.length);
  return (text) => secrets.reduce((hidden, secret) => hidden.replaceAll(secret, "(sensitive value)"), text);
}

function collect(value: Value, isInsideSecret: boolean, found: Set<string>): void {
  if (value.kind !== "known") return;
  const isSecret = isInsideSecret || hasMark(value, "sensitive");
  switch (value.type.kind) {
    case "string":
      if (isSecret) found.add(asString(value)).add(JSON.stringify(asString(value)).slice(1, -1));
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

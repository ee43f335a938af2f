import { sensitiveTexts } from "@landform/plan";
import type { PlanToCheck } from "./policy-input.js";
import { rootVariables } from "./root-variables.js";

/** Shorter values would match ordinary words and numbers. */
const shortestSecret = 4;

/** A function that replaces the plan's sensitive values in a policy's message, as they are or as JSON quotes them. */
export function secretHider({ plan, root, schemaOf }: PlanToCheck): (text: string) => string {
  const variables = [...rootVariables(plan, root)].flatMap(([name, value]) =>
    root.module.variables.get(name)?.sensitive === true ? [value] : [],
  );
  const secrets = sensitiveTexts(plan, schemaOf, variables)
    .filter(({ length }) => length >= shortestSecret)
    .sort((a, b) => b.length - a.length);
  return (text) => secrets.reduce((hidden, secret) => hidden.replaceAll(secret, "(sensitive value)"), text);
}

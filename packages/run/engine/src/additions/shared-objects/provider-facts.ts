// The facts about providers that a plan keeps, so that the objects of several root modules can be compared after their
// providers have stopped.
import { asMap, type Value } from "@landform/cty";
import { memoize } from "@landform/diagnostics";
import { isReplace, type Plan } from "@landform/plan";
import type { Schema } from "@landform/schema";
import { resourceSchema, type SchemaSource } from "../../providers/schemas.js";
import { plainData } from "../common/fields.js";

export function providerFacts(
  plan: Plan,
  schemas: SchemaSource,
  settings: ReadonlyMap<string, Value>,
): Required<Plan>["providerFacts"] {
  return {
    requiredArguments: requiredArgumentsByType(plan, schemas),
    endpoints: new Map(Array.from(settings, ([provider, values]) => [provider, endpointsOf(values)])),
  };
}

/** The names of the required arguments, for each resource type of which the plan destroys an object. */
export function requiredArgumentsByType(
  plan: Pick<Plan, "changes" | "deferred">,
  schemas: SchemaSource,
): ReadonlyMap<string, readonly string[]> {
  const requiredArguments = new Map<string, readonly string[]>();
  for (const { address, provider, change } of [...plan.changes, ...plan.deferred.map((each) => each.change)]) {
    if (change.action !== "delete" && !isReplace(change.action)) continue;
    const schema = resourceSchema(schemas, provider.provider, address.resource);
    if (schema !== undefined) requiredArguments.set(address.resource.type, requiredArgumentsOf(schema));
  }
  return requiredArguments;
}

/** The names of a resource type's required arguments, including the nested blocks of which at least one is required. */
export const requiredArgumentsOf = memoize(({ block }: Schema): readonly string[] => [
  ...[...block.attributes].filter(([, { required }]) => required === true).map(([name]) => name),
  ...[...block.blockTypes].filter(([, { minItems }]) => minItems > 0).map(([name]) => name),
]);

export const endpointSetting = /(?:^|_)(?:endpoints?|host|address|server|url)$/;
/** AWS's token service is only used for signing in, so its endpoint does not say where objects are. */
const signInService = "sts";

/**
 * The server addresses in a provider's settings, as one string for comparison. Empty if the provider uses its default
 * servers. `settings` must have no marks.
 */
export function endpointsOf(settings: Value): string {
  if (settings.kind !== "known") return "";
  const named = [...asMap(settings)].filter(([name]) => endpointSetting.test(name));
  const servers = named.flatMap(([, value]) => serversIn(plainData(value))).map((text) => text.replace(/\/$/, ""));
  return [...new Set(servers)].toSorted().join(" ");
}

function serversIn(data: unknown): readonly string[] {
  if (typeof data === "string") return data === "" ? [] : [data];
  if (typeof data !== "object" || data === null) return [];
  return Object.entries(data).flatMap(([name, value]) => (name === signInService ? [] : serversIn(value)));
}

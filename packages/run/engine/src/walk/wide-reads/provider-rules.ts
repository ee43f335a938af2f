import type { ProviderConfig } from "@landform/config";
import { asNumber, attributeOf, numberToFloat64, type Value } from "@landform/cty";
import { DiagnosticList, memoize } from "@landform/diagnostics";
import { partialContentOf } from "@landform/hcl";
import type { WideReadFacts } from "../../providers/provider-facts.js";

/** The service whose quota the calls for a resource type or data source count for. */
export function serviceOf(facts: WideReadFacts, typeName: string): string {
  const [, first = "", second = ""] = typeName.split("_");
  const services = servicesByWords(facts);
  return services.get(`${first}_${second}`) ?? services.get(first) ?? facts.defaultService;
}

const servicesByWords = memoize(
  ({ services }: WideReadFacts): ReadonlyMap<string, string> =>
    new Map(Object.entries(services).flatMap(([service, starts]) => starts.map((words) => [words, service]))),
);

/** Whether a provider block has an argument that could lower its retries, whatever its value. */
export function mayLowerRetries({ retryArguments }: WideReadFacts, { body }: ProviderConfig): boolean {
  const attributes = Object.keys(retryArguments).map((name) => ({ name }));
  return partialContentOf(body, { attributes, blocks: [] }, new DiagnosticList()).content.attributes.size > 0;
}

/** Whether a provider with these settings repeats throttled requests as it does by default. An unknown value may not. */
export function keepsRetries({ retryArguments }: WideReadFacts, settings: Value): boolean {
  return Object.entries(retryArguments).every(([name, isHarmless]) => {
    const value = attributeOf(settings, name);
    if (value === undefined || value.kind === "null") return true;
    return value.kind === "known" && value.type.kind === "number" && isHarmless(numberToFloat64(asNumber(value)));
  });
}

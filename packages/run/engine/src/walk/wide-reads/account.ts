import { asString, attributeOf, canIterate, elementsOf, type Value } from "@landform/cty";
import type { WideReadFacts } from "../../providers/provider-facts.js";

/** Whose quotas a provider configuration uses. It is a guess, which may therefore decide only how long a plan takes. */
export interface Account {
  readonly name: string;
  readonly region: string;
}

type Environment = Readonly<Record<string, string | undefined>>;

export function guessAccount({ account, region }: WideReadFacts, settings: Value, env: Environment): Account {
  const firstOf = (sources: readonly string[]): string =>
    sources.map((source) => env[source] || textAt(settings, source.split("."))).find(Boolean) ?? "";
  const name = firstOf(account.sources);
  return { name: account.id.exec(name)?.[0] ?? name, region: firstOf(region.sources) };
}

/** Of a list, such as that of a repeated block, the last element counts. */
function textAt(value: Value | undefined, path: readonly string[]): string | undefined {
  if (value?.kind !== "known") return undefined;
  const [name, ...rest] = path;
  if (value.type.kind === "string") return name === undefined ? asString(value) : undefined;
  if (value.type.kind === "object") return name === undefined ? undefined : textAt(attributeOf(value, name), rest);
  return canIterate(value) ? textAt([...elementsOf(value)].at(-1)?.[1], path) : undefined;
}

import { encodeAddress, entriesOf, type JsonObject } from "./encode.js";
import { type Dependency, dependencies, type ProviderRef } from "./meta-arguments.js";
import { expressionOf } from "./reference.js";
import { type Collector, type ComponentScope, currentScope } from "./shared.js";

export interface ComponentOptions {
  /** For the blocks that name no provider themselves: `{ aws: west }`. */
  readonly providers?: Readonly<Record<string, ProviderRef | string | undefined>> | undefined;
  /** Every resource, data source and module of the component waits for these. */
  readonly depends_on?: readonly Dependency[] | undefined;
}

/** The scope of a component inside the current one. Throws if `options` are no `ComponentOptions`. */
export function openComponent(prefix: string, options: unknown): ComponentScope {
  const { collector, component: outer } = currentScope();
  const { providers = {}, depends_on: dependsOn = [], ...others } = Object.fromEntries(entriesOf(options));
  const [unknown] = Object.keys(others);
  if (unknown !== undefined)
    throw new Error(`component has no option "${unknown}". Its options are "depends_on" and "providers".`);
  if (!Array.isArray(dependsOn)) throw new Error('The option "depends_on" of component must be an array.');
  const own = entriesOf(providers).map(([name, value]) => [name, encodeAddress(value)]);
  return {
    outer,
    keys: [...(outer?.keys ?? []), prefix.slice(0, -1)],
    providers: { ...outer?.providers, ...Object.fromEntries(own) },
    dependsOn: [...(outer?.dependsOn ?? []), ...dependencies(dependsOn)],
    lines: collector.callingLines(),
    members: [],
  };
}

/** Let `result` stand for the component in `depends_on` and `moved`, and return it. A reference goes on naming its own object. */
export function rememberResult(
  result: unknown,
  prefix: string,
  { members }: ComponentScope,
  { componentResults, components }: Collector,
): unknown {
  if (typeof result === "object" && result !== null && expressionOf(result) === undefined) {
    components.prefixOfResult.set(result, prefix);
    componentResults.set(result, [...(componentResults.get(result) ?? []), ...members]);
  }
  return result;
}

/** Add a block to the current component, and return its body with the component's options. */
export function joinComponent(
  [blockType, type = ""]: readonly string[],
  address: string,
  body: JsonObject,
): JsonObject {
  const { component } = currentScope();
  if (component === undefined) return body;
  for (let each: ComponentScope | undefined = component; each !== undefined; each = each.outer)
    each.members.push(address);
  const { providers, dependsOn } = component;
  const waiting =
    dependsOn.length === 0 ? body : { ...body, depends_on: [...new Set([dependsOn, body.depends_on ?? []].flat())] };
  if (Object.keys(providers).length === 0) return waiting;
  if (blockType === "module") return { ...waiting, providers: { ...providers, ...Object(body.providers) } };
  const provider = providers[String(body.provider ?? type.split("_")[0])];
  return provider === undefined ? waiting : { ...waiting, provider };
}

import { formatAbsProviderConfig } from "@landform/addrs";
import type { Value } from "@landform/cty";
import type { FileAccess } from "@landform/lang";
import type { Plan, ResourceInstanceChange } from "@landform/plan";
import { attributeText } from "../common/object-names.js";
import { placeFacts, regionFacts } from "./place-settings.js";
import type { Leaving, Succession } from "./successions.js";

type Places = Required<Plan>["providerPlaces"];

/**
 * For `Plan.providerPlaces`: record where each provider configuration works, such as its region and account. Each
 * distinct value is replaced by a number, because a setting may be secret or ephemeral and only equality matters.
 */
export function providerPlaces(
  changes: readonly ResourceInstanceChange[],
  settings: ReadonlyMap<string, Value>,
  files?: Pick<FileAccess, "homeDirectory">,
): Places {
  const places = new Map<string, ReadonlyMap<string, number>>();
  if (settings.size < 2) return places;
  const acting = changes.filter(
    ({ address, change }) => address.resource.mode === "managed" && change.action !== "no-op",
  );
  const providersOfOneType = [...Map.groupBy(acting, ({ address }) => address.resource.type).values()]
    .map((ofType) => [...new Set(ofType.map(providerOf))])
    .filter((providers) => providers.length > 1);
  const numbers = new Map<string, number>();
  const numberOf = (text: string): number => {
    if (!numbers.has(text)) numbers.set(text, numbers.size);
    return numbers.get(text) ?? 0;
  };
  for (const provider of [...new Set(providersOfOneType.flat())].toSorted()) {
    const values = settings.get(provider);
    const place = values === undefined ? [] : placeFacts(values, files?.homeDirectory());
    if (place.length > 0) places.set(provider, new Map(place.map(([name, text]) => [name, numberOf(text)])));
  }
  return places;
}

/**
 * Split `succession` by provider, so that an object waits for a name only if its provider may work in the same place,
 * such as the same region and account, as that of the object which frees the name.
 */
export function splitByPlace(succession: Succession, { providerPlaces: places }: Plan): readonly Succession[] {
  if (places === undefined) return [succession];
  const groups = Map.groupBy(
    succession.leaving,
    (old) => `${providerOf(old.change)} ${irrelevantSettings(old).join()}`,
  );
  return [...groups.values()].map((leaving) => {
    const [old] = leaving;
    const place = old ? [...(places.get(providerOf(old.change)) ?? [])] : [];
    const relevant = place.filter(([name]) => old && !irrelevantSettings(old).includes(name));
    const mayBeThere = ({ change }: Leaving): boolean =>
      relevant.every(([name, value]) => (places.get(providerOf(change))?.get(name) ?? value) === value);
    return { leaving, nameReusers: succession.nameReusers.filter(mayBeThere) };
  });
}

const providerOf = ({ provider }: ResourceInstanceChange): string => formatAbsProviderConfig(provider);

/**
 * The provider settings that do not limit where this object's name is unique. That is the region for a global object,
 * such as an IAM role, whose ARN has no region.
 */
function irrelevantSettings({ change }: Leaving): readonly string[] {
  return attributeText(change.change.before, "arn")?.split(":")[3] === "" ? regionFacts : [];
}

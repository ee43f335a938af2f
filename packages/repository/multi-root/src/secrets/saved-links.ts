import { type AbsResourceInstance, formatAbsResourceInstance } from "@landform/addrs";
import { type MarkedPlan, remoteStatesIn } from "@landform/project";
import { isRootLink, type RootLink } from "../roots-plan.js";
import { hasSecretSource } from "./received-secrets.js";

/** The links that bring in secrets, without the null outputs, which would change what a data source returns. */
export function secretLinks(links: readonly RootLink[]): readonly RootLink[] {
  return links.flatMap((link): readonly RootLink[] => {
    if (!hasSecretSource([link])) return [];
    return [link.kind === "remoteState" ? { ...link, nullOutputs: [] } : link];
  });
}

/** The links of a plan that was saved together with those of other roots. */
export function recordedLinks({ metadata }: MarkedPlan): RootLink[] {
  const links = metadata.rootRecord?.links;
  return Array.isArray(links) ? links.filter(isRootLink) : [];
}

/** Where secrets entered a saved plan. `saved` and `markedOutputs` come from the plan's copy of the record. */
export function secretLinksOfPlan(
  plan: MarkedPlan,
  saved: readonly unknown[] | undefined,
  markedOutputs: (reader: AbsResourceInstance) => readonly string[],
): readonly RootLink[] {
  if (saved !== undefined) return saved.filter(isRootLink);
  if (plan.metadata.rootRecord !== undefined) return secretLinks(recordedLinks(plan));
  // A plan of 0.10 or earlier has only the marks of its data sources.
  const readers = remoteStatesIn(plan.priorState).flatMap(({ module, resource, instances }) =>
    Array.from(instances.keys(), (key) => ({ module, resource, key })),
  );
  const links = readers.map(
    (reader): RootLink => ({
      kind: "remoteState",
      root: "",
      address: formatAbsResourceInstance(reader),
      secretOutputs: markedOutputs(reader),
    }),
  );
  return secretLinks(links);
}

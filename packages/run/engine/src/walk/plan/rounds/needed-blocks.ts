import { formatAbsProviderConfig, formatConfigResource } from "@landform/addrs";
import { attributeOf, isWhollyKnown } from "@landform/cty";
import { reachable } from "@landform/dag";
import { groupBy } from "@landform/diagnostics";
import type { DeferredChange, ResourceInstanceChange } from "@landform/plan";
import { withChecksNeeded } from "../../../graph/program-checks.js";
import { isOfResource } from "../../../graph/transforms/keep-selected.js";
import { isEphemeral } from "../../../graph/vertex.js";
import { acts, blockOf, destructionOf, mayProveNeedless, type Round, storedObject } from "./round.js";
import { unknownArguments } from "./unknown-arguments.js";

/**
 * The blocks that this round has to apply so that the next one knows more: the sources of the unknown values, what
 * those depend on, and what has to be destroyed before them.
 */
export function neededBlocks(round: Round): ReadonlySet<string> {
  const graph = withChecksNeeded(round.graph);
  const needed = new Set<string>();
  const destructions = round.run.results.changes.filter((change) => destructionOf(change, round) === "early");
  const destroyed = new Set(destructions.map(blockOf));
  const isDestroyedNow = (name: string): boolean => needed.has(name) && destroyed.has(name);
  let added = unknownSources(round);
  while (added.length > 0) {
    const upstream = reachable(
      graph,
      added.flatMap((name) => round.blocks.get(name) ?? []),
      "dependencies",
    );
    for (const name of added) needed.add(name);
    for (const { address } of [...upstream].filter(isOfResource)) needed.add(formatConfigResource(address));
    added = destructions
      .filter((change) => !needed.has(blockOf(change)) && parentsOf(change, round).some(isDestroyedNow))
      .map(blockOf);
  }
  return needed;
}

/** The blocks that must outlive an object. Mere `depends_on` is no reason for a replacement that may prove needless. */
function parentsOf(change: ResourceInstanceChange, round: Round): readonly string[] {
  const block = round.blocks.get(blockOf(change));
  if (block !== undefined && mayProveNeedless(change)) return round.inputsOf(block).blocks;
  return storedObject(change, round)?.dependencies ?? [];
}

function unknownSources(round: Round): readonly string[] {
  const { results, context } = round.run;
  const changes = groupBy(results.changes.filter(acts), blockOf);
  const isUnknown = (block: string, attribute: string | undefined): boolean =>
    (changes.get(block) ?? []).some(
      ({ change: { after } }) =>
        !isWhollyKnown(
          attribute === undefined || after.kind !== "known" ? after : (attributeOf(after, attribute) ?? after),
        ),
    );
  return distinctCauses(results.deferred).flatMap((deferred) => {
    const unknown = unknownArguments(context.config, deferred);
    // A provider that defers a change does not say what it is missing.
    if (unknown === undefined) return [blockOf(deferred.change)];
    const { attributes } = round.sources.ofExpressions(unknown.node, unknown.expressions);
    return [...attributes].flatMap(([block, names]) => {
      const name = formatConfigResource(block.address);
      return isEphemeral(block) || [...names].some((each) => isUnknown(name, each)) ? [name] : [];
    });
  });
}

/** One deferred change for each provider with unknown settings, and for each other block that cannot be planned. */
function distinctCauses(deferred: readonly DeferredChange[]): readonly DeferredChange[] {
  const keyOf = ({ reason, change }: DeferredChange): string =>
    reason === "provider_config_unknown" ? formatAbsProviderConfig(change.provider) : `${reason} ${blockOf(change)}`;
  const causes = deferred.filter(({ reason }) => reason !== "deferred_prereq");
  return [...new Map(causes.map((each) => [keyOf(each), each])).values()];
}

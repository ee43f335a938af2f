import { formatAbsProviderConfig, formatConfigResource } from "@landform/addrs";
import { attributeOf, isWhollyKnown } from "@landform/cty";
import { reachable } from "@landform/dag";
import type { DeferredChange } from "@landform/plan";
import { withChecksNeeded } from "../../graph/program-checks.js";
import { isOfResource } from "../../graph/transforms/keep-selected.js";
import { isEphemeral } from "../../graph/vertex.js";
import { childrenOf, childrenOfRenamed } from "./old-children.js";
import { blockOf, dependenciesOf, destructionOf, hasAction, mayProveNeedless, type Round } from "./round.js";
import { unknownArguments } from "./unknown-arguments.js";
import { urgentReplacements } from "./urgent-replacements.js";

/**
 * The blocks that this round has to apply so that the next plan has fewer unknown values. These are the blocks that
 * produce the unknown values, their dependencies, and the objects that must be destroyed before any of them. The blocks
 * of `urgentReplacements` are included in the same way.
 */
export function neededBlocks(round: Round): ReadonlySet<string> {
  const graph = withChecksNeeded(round.graph);
  const needed = new Set<string>();
  const destructions = round.run.results.changes.filter((change) => destructionOf(change, round) === "early");
  const sources = unknownSources(round);
  let added = [...firstSources(sources, round), ...urgentReplacements(sources, round)];
  while (added.length > 0) {
    const upstream = reachable(
      graph,
      added.flatMap((name) => round.blocks.get(name) ?? []),
      "dependencies",
    );
    for (const name of added) needed.add(name);
    for (const { address } of [...upstream].filter(isOfResource)) needed.add(formatConfigResource(address));
    const destroyed = destructions.filter((change) => needed.has(blockOf(change)));
    const others = destructions.filter((change) => !needed.has(blockOf(change)));
    const made = round.run.results.changes.filter((change) => needed.has(blockOf(change)));
    added = [...childrenOf(destroyed, others, needed, round), ...childrenOfRenamed(made, others, round)].map(blockOf);
  }
  return needed;
}

/**
 * Of the blocks that produce unknown values (`sources`), keep those to apply first. One is left for later if it has, or
 * depends on, a replacement that may prove unnecessary once another of the `sources` has been applied.
 */
function firstSources(sources: readonly string[], round: Round): readonly string[] {
  const { changes } = round.run.results;
  const managed = new Set(sources.filter((name) => round.blocks.get(name)?.config.mode === "managed"));
  const followsSource = (name: string): boolean => dependenciesOf(name, round).some((each) => managed.has(each));
  const undecided = new Set(changes.filter(mayProveNeedless).map(blockOf).filter(followsSource));
  return sources.filter((name) => ![name, ...dependenciesOf(name, round)].some((each) => undecided.has(each)));
}

function unknownSources(round: Round): readonly string[] {
  const { results, context } = round.run;
  const changes = Map.groupBy(results.changes.filter(hasAction), blockOf);
  const isUnknown = (block: string, attribute: string | undefined): boolean =>
    (changes.get(block) ?? []).some(
      ({ change: { after } }) =>
        !isWhollyKnown(
          attribute === undefined || after.kind !== "known" ? after : (attributeOf(after, attribute) ?? after),
        ),
    );
  return distinctCauses(results.deferred).flatMap((deferred) => {
    const unknown = unknownArguments(context.config, deferred);
    // If the provider itself deferred the change, it has not said which value it lacks, so apply all dependencies of
    // the block.
    if (unknown === undefined) return [blockOf(deferred.change)];
    const { attributes } = round.sources.ofExpressions(unknown.node, unknown.expressions);
    return [...attributes].flatMap(([block, names]) => {
      const name = formatConfigResource(block.address);
      return isEphemeral(block) || [...names].some((each) => isUnknown(name, each)) ? [name] : [];
    });
  });
}

/**
 * Reduce `deferred` to one change for each cause: one for each provider with unknown settings, and one for each other
 * block that cannot be planned.
 */
function distinctCauses(deferred: readonly DeferredChange[]): readonly DeferredChange[] {
  const keyOf = ({ reason, change }: DeferredChange): string =>
    reason === "provider_config_unknown" ? formatAbsProviderConfig(change.provider) : `${reason} ${blockOf(change)}`;
  const causes = deferred.filter(({ reason }) => reason !== "deferred_prereq");
  return [...new Map(causes.map((each) => [keyOf(each), each])).values()];
}

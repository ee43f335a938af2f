import { type AddressPattern, formatConfigResource } from "@landform/addrs";
import type { Diagnostic } from "@landform/diagnostics";
import { didYouMean } from "@landform/hcl";
import { declaredBlocks } from "../../declared-blocks.js";
import { errorAt, warningAt } from "../../diagnostics.js";
import type { EvaluatedRule } from "../../rules/evaluate-rules.js";
import { invalidRule } from "../../rules/rule-scope.js";
import { matchesAnything, type PatternSearch, patternAdvice } from "./unmatched-patterns.js";

/**
 * Report each pattern of a lifecycle rule that matches nothing. In a rollout that is an error if the plan `mayRoll`: with
 * a misspelt pattern, all members would change at once, or unchecked. Validation has no state, and so only warns of what
 * may be an object whose block was deleted.
 */
export function unmatchedRules(
  rules: readonly EvaluatedRule[],
  search: PatternSearch,
  mayRoll: boolean,
): readonly Diagnostic[] {
  return rules.flatMap((rule) => {
    const isRollout = mayRoll && rule.config.rollout !== undefined;
    const label = (isRollout ? labelError(rule, search) : undefined) ?? labelWarning(rule, search);
    // The siblings and checks of a fleet are deleted together with its block.
    const hasBlock = isRollout && matchesAnything(rule.pattern, { ...search, states: [], modules: undefined }, true);
    return [...(label ? [label] : []), ...(hasBlock ? siblingProblems(rule, search) : [])];
  });
}

function labelWarning({ pattern, config }: EvaluatedRule, search: PatternSearch): Diagnostic | undefined {
  if (matchesAnything(pattern, search, true)) return undefined;
  const places = search.states.length === 0 ? "the configuration" : "the configuration or the state";
  const detail = `${pattern.text} matches no managed resource in ${places}. ${patternAdvice}`;
  return warningAt(config.range, "Lifecycle rule matches nothing", detail);
}

function labelError({ pattern, config }: EvaluatedRule, search: PatternSearch): Diagnostic | undefined {
  // Keys may differ between environments, so a label that only misses those is no error.
  if (matchesAnything(pattern, { ...afterMoves(search), modules: undefined }, true)) return undefined;
  if (namesDataSource(pattern)) {
    const detail = `${pattern.text} is a data source, which has no members to change. Label the rule with a resource or module, and list the data source in rollout_with.`;
    return invalidRule(config.range, detail);
  }
  if (search.states.length === 0) return undefined;
  const detail = `${pattern.text} matches no managed resource, so nothing would change in waves.${suggestion(pattern, search)} Correct the label, or remove the rule.`;
  return errorAt(config.range, summary, detail);
}

/** The first state has the present addresses. A pattern for an earlier address selects no change. */
function afterMoves(search: PatternSearch): PatternSearch {
  return { ...search, states: search.states.slice(0, 1) };
}

function siblingProblems({ writtenSiblings = [] }: EvaluatedRule, search: PatternSearch): readonly Diagnostic[] {
  // A stored data source does not count: without its block, nothing reads it.
  const isMatched = (pattern: AddressPattern): boolean =>
    matchesAnything(pattern, { ...search, states: [] }, false) || matchesAnything(pattern, afterMoves(search), true);
  return writtenSiblings
    .filter(({ pattern }) => !isMatched(pattern))
    .map(({ pattern, range }) => {
      const report = search.states.length > 0 || namesDataSource(pattern) ? errorAt : warningAt;
      const detail = `${pattern.text} matches no resource or data source.${suggestion(pattern, search)} Correct the address, which starts at the root module, or remove it from rollout_with.`;
      return report(range, summary, detail);
    });
}

const summary = "Rollout pattern matches nothing";

const dataAfterModules = /^(?:\*\.?|module\.[^.[]+(?:\[[^\]]*\])?\.)*data\./;

function namesDataSource({ text }: AddressPattern): boolean {
  return dataAfterModules.test(text);
}

function suggestion({ text }: AddressPattern, { config }: PatternSearch): string {
  const others = declaredBlocks(config).map(({ address }) => formatConfigResource(address));
  return didYouMean(text, others);
}

import { patternCoverage } from "@landform/addrs";
import type { ModuleNode } from "@landform/config";
import type { Diagnostic } from "@landform/diagnostics";
import { declaredBlocks } from "../declared-blocks.js";
import { errorAt } from "../diagnostics.js";
import { isStack } from "../stack-components.js";
import type { EvaluatedRule } from "./evaluate-rules.js";

/** Waves reorder the changes of an apply, which would break the order of a Stack's components. */
export function stackRollouts(rules: readonly EvaluatedRule[], root: ModuleNode): readonly Diagnostic[] {
  if (!isStack(root)) return [];
  const coversBlock = ({ pattern }: EvaluatedRule): boolean =>
    declaredBlocks(root).some(({ address, keyTypes }) => patternCoverage(pattern, address, keyTypes) !== "none");
  return rules
    .filter((rule) => rule.rollout !== undefined && coversBlock(rule))
    .map(({ pattern, config }) => {
      const detail = `The rule for ${pattern.text} has a rollout, but the components of a Stack are applied whole. Remove the rollout from this rule.`;
      return errorAt(config.range, "Rollouts are not supported in a Stack", detail);
    });
}

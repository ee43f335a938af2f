import { type LifecycleRuleConfig, movesOutOfRules, unprotectedMoveError } from "@landform/config";
import type { Diagnostic } from "@landform/diagnostics";
import { findReimports, moveOf } from "@landform/engine";
import { hideKeys, type PlanToReview } from "@landform/project";

interface PlannedRoot extends PlanToReview {
  readonly name: string;
}

/**
 * An error for each `prevent_destroy` rule whose objects one root forgets, and another imports without such a rule. It belongs
 * to the importing root. Each root's own plan has reported the pairs within that root.
 */
export function unprotectedImports(
  roots: readonly PlannedRoot[],
): readonly { readonly root: PlannedRoot; readonly diagnostic: Diagnostic }[] {
  const sources = roots.filter((root) => protectingRules(root).length > 0);
  if (sources.length === 0) return [];
  const pairs = findReimports(roots.flatMap(({ plan }) => plan.changes));
  if (pairs.length === 0) return [];
  const owners = new Map(roots.flatMap((root) => root.plan.changes.map((change) => [change, root])));
  return sources.flatMap((source) => {
    const leaving = pairs.filter(({ forgotten }) => owners.get(forgotten) === source);
    return [...Map.groupBy(leaving, ({ imported }) => owners.get(imported))].flatMap(([root, own]) => {
      if (root === undefined || root === source) return [];
      return Array.from(
        movesOutOfRules(own.map(moveOf), protectingRules(source), protectingRules(root)),
        ([rule, moves]) => {
          // The rule's range is in the files of the other root.
          const { severity, summary, detail } = unprotectedMoveError(rule, moves, root.name);
          const text = `${root.name} imports objects that ${source.name} forgets. ${detail}`;
          return {
            root,
            diagnostic: { severity, summary, detail: hideKeys(hideKeys(text, source.project), root.project) },
          };
        },
      );
    });
  });
}

function protectingRules({ project, plan }: PlannedRoot): readonly LifecycleRuleConfig[] {
  return (project.root.module.lifecycleRules ?? []).filter((_, index) => plan.lifecycleRules?.[index]?.preventDestroy);
}

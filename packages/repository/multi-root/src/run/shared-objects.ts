import { type Diagnostic, hasErrors } from "@landform/diagnostics";
import { sharedObjectProblems } from "@landform/engine";
import { unprotectedImports } from "../moves/protected-imports.js";
import type { RootsRun } from "../root.js";
import type { RootPlan } from "../roots-plan.js";

/**
 * Fail each root that would destroy an object which another planned root goes on holding, and warn if it changes one.
 * A root also fails if it imports an object out of another one's `prevent_destroy` rule. Each root's own plan has reported the pairs within that root.
 */
export function checkSharedObjects(plans: readonly RootPlan[], run: RootsRun): readonly RootPlan[] {
  const planned = plans.flatMap(({ name, shown }) => (shown ? [{ name, config: shown.project.root, ...shown }] : []));
  const [first, second] = planned;
  if (first === undefined || second === undefined) return plans;
  const problems = [...sharedObjectProblems(planned, first.project.dialect), ...unprotectedImports(planned)];
  return plans.map((root) => {
    const own = problems.filter((each) => each.root.name === root.name).map(({ diagnostic }) => diagnostic);
    if (own.length === 0) return root;
    const found = root.former ? own.map(withAdviceForRemovedRoot) : own;
    run.report(root.name, found, root.shown?.project.lookup);
    const warnings = [...(root.warnings ?? []), ...found.filter(({ severity }) => severity === "warning")];
    if (!hasErrors(found)) return { ...root, warnings };
    const findings = [...root.findings, ...found.filter(({ severity }) => severity === "error")];
    return { ...root, status: "failed", paused: undefined, warnings, findings };
  });
}

function withAdviceForRemovedRoot(diagnostic: Diagnostic): Diagnostic {
  if (diagnostic.severity !== "error") return diagnostic;
  const note =
    "This root has been removed, so run the command in a checkout that still has it. To keep all of its objects instead, set destroy = false in its removed block. To allow the deletion, write the rule for the other address, in the other root.";
  return { ...diagnostic, note };
}

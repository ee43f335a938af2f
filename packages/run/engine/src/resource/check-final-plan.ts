import { formatProvider } from "@landform/addrs";
import type { Value } from "@landform/cty";
import type { DiagnosticSink } from "@landform/diagnostics";
import { quoted } from "@landform/diagnostics";
import type { ResourceInstanceChange } from "@landform/plan";
import { assertObjectCompatible, formatProblem } from "@landform/schema";
import { errorAt } from "../diagnostics.js";
import { actionWords } from "./apply-change.js";
import { changedArguments } from "./changed-arguments.js";
import type { PlannedChange } from "./plan-change.js";
import { type ConfiguredInstance, providerBug } from "./resource-block.js";

/**
 * Is what the provider wants to do now, knowing all values, what was planned? Only unknown values may have been filled
 * in, by which an update may turn out to be none. Differences are reported.
 */
export function isAsPlanned(
  { block, name, config: { body } }: ConfiguredInstance,
  planned: ResourceInstanceChange,
  final: PlannedChange,
  config: Value,
  diags: DiagnosticSink,
): boolean {
  const versions = { planned: planned.change.after, config, final: final.change.after };
  const problems = assertObjectCompatible(block.schema.block, versions.planned, versions.final);
  const changed = changedArguments({ name, body, ...versions }, problems);
  for (const error of changed) diags.add(error);
  // Other differences follow from a changed argument, so the provider is not at fault for them.
  if (changed.length > 0) return false;
  const before = planned.change.action;
  const now = final.change.action;
  const provider = quoted(formatProvider(block.provider.address.provider));
  const intro = `${name} was planned again with the values now known, and provider ${provider}`;
  const summary = "Provider produced inconsistent final plan";
  let isSame = true;
  const report = (what: string): void => {
    isSame = false;
    diags.add(errorAt(undefined, summary, `${intro} ${what}.\n\n${providerBug}`));
  };
  if (before !== now && !(before === "update" && now === "no-op")) {
    report(`changed the planned action from ${actionWords[before]} to ${actionWords[now]}`);
  }
  for (const problem of problems) report(`produced an invalid new value for ${formatProblem(problem)}`);
  return isSame;
}

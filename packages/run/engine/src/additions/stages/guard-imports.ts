// A stage (an on-demand copy of an environment) must not import remote objects, because destroying the stage would then
// delete objects that it did not create. It may import objects that exist only in the state, such as random values.
import {
  type AbsResourceInstance,
  configResourceOf,
  formatAbsResourceInstance,
  formatConfigResource,
  formatResource,
} from "@landform/addrs";
import type { ImportConfig } from "@landform/config";
import { moduleAt } from "@landform/config";
import { abridge, type Diagnostic, memoize } from "@landform/diagnostics";
import {
  isForgettingReplace,
  isReplace,
  type LifecycleRule,
  type Plan,
  type ResourceInstanceChange,
} from "@landform/plan";
import { errorAt, warningAt } from "../../diagnostics.js";
import type { OperationContext, Stage } from "../../operation.js";
import { blockNameOf } from "../common/changed-blocks.js";
import { fieldsOfValue } from "../common/fields.js";
import { conditionFor, forgetCommand, ownObjectAdvice } from "./advice.js";
import { isAllowedByRule, isLocal, isLocalProvider } from "./exceptions.js";
import { importedIds, isIdOf } from "./import-blocks.js";

const summary = "A stage cannot import";

/**
 * An error for each import in a stage's plan, and one for deleting objects that an earlier landform release allowed the
 * stage to import.
 */
export function importErrors(plan: Plan, context: OperationContext): readonly Diagnostic[] {
  const { stage, config } = context;
  if (stage === undefined) return [];
  const imports = [...plan.changes, ...plan.deferred.map(({ change }) => change)].filter(
    (planned) => planned.change.importing !== undefined && !isExempt(planned, plan.lifecycleRules),
  );
  const errors = [...Map.groupBy(imports, blockNameOf)].flatMap(([target, changes]) => {
    const blocks = config.module.imports.filter((block) => formatConfigResource(block.target) === target);
    const active = blocks.filter((block) => importedIds(block, stage.values).length > 0);
    const shown = active.length > 0 ? active : blocks;
    // Report the import even if the root module has no `import` block for it, as when it comes from a saved plan or a
    // child module.
    return (shown.length > 0 ? shown : [undefined]).map((block) => blockError(block, target, changes.length, stage));
  });
  const deletions = deletionsOfImported(plan, stage);
  return deletions.length > 0 ? [...errors, deletionError(deletions, stage, context)] : errors;
}

/**
 * The error that stops the `import` command from importing a remote object into a stage. Empty outside stages, or if
 * the import is allowed.
 */
export function importCommandErrors(
  address: AbsResourceInstance,
  rules: readonly LifecycleRule[],
  { stage, config }: OperationContext,
): readonly Diagnostic[] {
  if (stage === undefined || isAllowedByRule(rules, address)) return [];
  const target = configResourceOf(address);
  const block = moduleAt(config, target.module)?.module.managedResources.get(formatResource(target.resource));
  if (block !== undefined && isLocalProvider(block.provider)) return [];
  const problem = `Destroying the stage ${stage.name} would then delete ${formatAbsResourceInstance(address)}, which it has not created.`;
  return [errorAt(undefined, summary, `${problem}\n\n${ownObjectAdvice(formatConfigResource(target), stage)}`)];
}

/**
 * Change a stage's destroy plan so that imported objects are only removed from the state, and not deleted. Returns a
 * warning that names them.
 */
export function forgetImported(plan: Plan, { stage }: OperationContext): readonly Diagnostic[] {
  const imported = new Set(stage && plan.mode === "destroy" ? deletionsOfImported(plan, stage) : []);
  if (imported.size === 0) return [];
  const changes = plan.changes.map(
    (planned): ResourceInstanceChange =>
      imported.has(planned) ? { ...planned, change: { ...planned.change, action: "forget" } } : planned,
  );
  // Change the plan in place. Copying it would evaluate its lazy `relevantAttributes`.
  Object.assign(plan, { changes });
  const detail = `An import block names these objects, so the stage only removes them from its state: ${namesOf([...imported])}.`;
  return [warningAt(undefined, "Imported objects are not destroyed", detail)];
}

/**
 * The changes that would delete an object which the stage has imported. The state does not record how an object got
 * there, so an object counts as imported if one of the stage's `import` blocks has its ID.
 */
function deletionsOfImported({ changes, lifecycleRules }: Plan, { values }: Stage): readonly ResourceInstanceChange[] {
  const blocks = Map.groupBy(values.node.module.imports, ({ target }) => formatConfigResource(target));
  if (blocks.size === 0) return [];
  const idsOf = memoize((block: ImportConfig) => importedIds(block, values));
  return changes.filter((planned) => {
    const { action, before, importing } = planned.change;
    const deletes = action === "delete" || (isReplace(action) && !isForgettingReplace(action));
    if (!deletes || importing || isExempt(planned, lifecycleRules)) return false;
    const ids = blocks.get(blockNameOf(planned))?.flatMap(idsOf) ?? [];
    return ids.some((id) => isIdOf(id, fieldsOfValue(before)));
  });
}

function isExempt(planned: ResourceInstanceChange, rules: Plan["lifecycleRules"]): boolean {
  return isLocal(planned) || isAllowedByRule(rules, planned.address);
}

function blockError(block: ImportConfig | undefined, target: string, count: number, stage: Stage): Diagnostic {
  const { condition, setup } = conditionFor(stage);
  const objects = count === 1 ? "an object" : `${count} objects`;
  const paragraphs = [
    `The stage ${stage.name} would import ${objects} to ${target}. Destroying the stage would then delete what it has not created. To leave the import out of stages, give its block this argument:`,
    `  for_each = ${forEachOutsideStages(block, condition, stage)}`,
    ...setup,
    `The stage then creates ${target} itself, so give that another name in stages, or leave it out with count.`,
    ownObjectAdvice(target, stage),
  ];
  return errorAt(block?.range, summary, paragraphs.join("\n\n"));
}

function forEachOutsideStages(block: ImportConfig | undefined, condition: string, { values, codeAt }: Stage): string {
  if (block?.forEach === undefined) return `toset(${condition} ? [] : ["once"])`;
  const code = codeAt(block.forEach.range) ?? "PRESENT_FOR_EACH";
  const { kind } = values.evaluate(block.forEach).type;
  return kind === "list" || kind === "tuple"
    ? `[for value in ${code} : value if !${condition}]`
    : `{ for key, value in ${code} : key => value if !${condition} }`;
}

function deletionError(
  changes: readonly ResourceInstanceChange[],
  stage: Stage,
  context: OperationContext,
): Diagnostic {
  const detail = `This plan would delete objects that an import block names, so the stage ${stage.name} has not created them: ${namesOf(changes)}. To leave them as they are, run this command and plan again:\n\n  ${forgetCommand(changes, stage, context)}`;
  return errorAt(undefined, "Stage would delete an imported object", detail);
}

function namesOf(changes: readonly ResourceInstanceChange[]): string {
  const names = changes.map(({ address }) => formatAbsResourceInstance(address));
  return abridge(names, 20).join(", ");
}

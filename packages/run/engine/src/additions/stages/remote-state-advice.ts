import { formatAbsResource } from "@landform/addrs";
import type { ResourceConfig } from "@landform/config";
import type { Diagnostic } from "@landform/diagnostics";
import type { Plan } from "@landform/plan";
import type { State } from "@landform/state";
import { warningAt } from "../../diagnostics.js";
import type { OperationContext } from "../../operation.js";
import { blockNameOf } from "../common/changed-blocks.js";
import { isEmpty, parseObject, plainData } from "../common/fields.js";
import { conditionFor } from "./advice.js";

/**
 * If the plan of a stage (an on-demand copy of an environment) has failed, warn of each `terraform_remote_state` that
 * reads the stage's workspace and finds no outputs there. That is a likely cause of the failure.
 */
export function emptyRemoteStateWarnings(plan: Plan, { stage, config }: OperationContext): readonly Diagnostic[] {
  if (stage === undefined || !plan.errored || stage.workspacePrefixes.length === 0) return [];
  const { name, workspace, values, copiedWorkspace } = stage;
  const readsOwnWorkspace = ({ type, body }: ResourceConfig): boolean => {
    const given = type === "terraform_remote_state" ? values.argument(body, "workspace") : undefined;
    return given !== undefined && plainData(given) === workspace;
  };
  const readLater = new Set(plan.changes.filter(({ change }) => change.action === "read").map(blockNameOf));
  return [...config.module.dataResources.values()]
    .filter((block) => !readLater.has(`data.${block.type}.${block.name}`))
    .filter((block) => readsOwnWorkspace(block) && !hasOutputs(block, plan.priorState))
    .map((block) => {
      const argument = `workspace = ${conditionFor(stage).condition} ? "${copiedWorkspace}" : terraform.workspace`;
      const detail = `data.${block.type}.${block.name} has found no outputs in the workspace "${workspace}". If the root that it reads has stages, deploy ${name} there too. Otherwise let stages read the environment that they copy:\n\n  ${argument}`;
      return warningAt(block.range, "Remote state has no such stage", detail);
    });
}

function hasOutputs(block: ResourceConfig, { resources }: State): boolean {
  const instances = resources.get(formatAbsResource({ module: [], resource: block }))?.instances.values() ?? [];
  return [...instances].some(({ current }) => {
    // `outputs` has a dynamic type, so the state stores it as an object with `value` and `type`.
    const { outputs } = parseObject(current?.attributesJson);
    return typeof outputs === "object" && outputs !== null && "value" in outputs && !isEmpty(outputs.value);
  });
}

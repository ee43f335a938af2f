import { configResourceOf, formatAbsResourceInstance, type ModuleInstance } from "@landform/addrs";
import type { ModuleNode } from "@landform/config";
import { abridge, type Diagnostic } from "@landform/diagnostics";
import { removalOf, removedBlocks } from "@landform/engine";
import type { Plan, ResourceInstanceChange } from "@landform/plan";
import type { Project } from "../project.js";

/**
 * An error for each module whose program has skipped some of its code, if `plan` destroys objects that the module no longer
 * declares. A state does not say which code has declared an object, so only a `removed` block shows that this is meant.
 */
export function incompleteProgramErrors({ root, dialect }: Project, plan: Plan): readonly Diagnostic[] {
  if (plan.mode !== "normal") return [];
  const undeclared = plan.changes.filter(isUndeclaredDeletion);
  return [...Map.groupBy(undeclared, ({ address }) => innermostModule(root, address.module))].flatMap(
    ([node, changes]) => {
      const omission = node.module.program?.omissions[0];
      if (omission === undefined) return [];
      const removed = removedBlocks(root, dialect);
      const lost = changes.filter(
        ({ address }) => removalOf(removed, configResourceOf(address), dialect) === undefined,
      );
      if (lost.length === 0) return [];
      const names = lost.map(({ address }) => formatAbsResourceInstance(address));
      const detail = `Part of this program has not run, and the rest does not declare ${abridge(names, 5).join(", ")}, which the plan would destroy. Fix what the warning about this line reports. To destroy an object all the same, add removed({ from: "ADDRESS", destroy: true }).`;
      return { ...omission, severity: "error", summary: "Incomplete program would destroy its objects", detail };
    },
  );
}

function isUndeclaredDeletion({ address, change, reason }: ResourceInstanceChange): boolean {
  const isUndeclared = reason === "delete_because_no_resource_config" || reason === "delete_because_no_move_target";
  return isUndeclared && change.action === "delete" && address.resource.mode === "managed";
}

/** The module at `address`, or else the nearest one around it that is still called. */
function innermostModule(node: ModuleNode, [step, ...rest]: ModuleInstance): ModuleNode {
  const child = step && node.children.get(step.name);
  return child === undefined ? node : innermostModule(child, rest);
}

import { formatAbsResourceInstance } from "@landform/addrs";
import type { Plan } from "@landform/plan";
import { rootError } from "@landform/repository/roots";
import type { RootsRun } from "../root.js";
import type { RootPlan } from "../roots-plan.js";

/**
 * Fail the destroy plan of a root if `-exclude` keeps objects in a dependent root, which may still need it. With
 * `-target` it only gets a note, unless it is one of the `added` dependencies. `plans` must be in dependency order.
 */
export function failDestroysOfNeededRoots(
  plans: readonly RootPlan[],
  added: readonly string[],
  run: RootsRun,
): readonly RootPlan[] {
  const { targets = [], excludes = [] } = run.options ?? {};
  if (targets.length + excludes.length === 0) return plans;
  const keepersBelow = new Map<string, ReadonlySet<string>>();
  for (const { name, dependsOn, content } of plans.toReversed()) {
    const keepers = [...(keepersBelow.get(name) ?? []), ...(content && keepsObjects(content.plan) ? [name] : [])];
    for (const other of dependsOn) keepersBelow.set(other, new Set([...(keepersBelow.get(other) ?? []), ...keepers]));
  }
  return plans.map((root) => {
    const keepers = [...(keepersBelow.get(root.name) ?? [])].toSorted().join(", ");
    if (keepers === "" || root.content === undefined || !deletesObjects(root.content.plan)) return root;
    if (targets.length > 0 && !added.includes(root.name))
      return {
        ...root,
        notes: [
          ...root.notes,
          `These roots depend on this one, and keep objects that may use what this plan destroys: ${keepers}.`,
        ],
      };
    const error =
      targets.length > 0
        ? rootError(
            "Dependency is still in use",
            `The objects that -target leaves in ${keepers} may use what this plan destroys. Run the command without -with-dependencies.`,
          )
        : rootError(
            "Excluded objects may depend on this root",
            `The objects that are excluded in ${keepers} may use what this plan destroys. To keep this root, exclude "${root.name}:*" too. To destroy it anyway, select it alone afterwards.`,
          );
    run.report(root.name, [error]);
    return { ...root, status: "failed", paused: undefined, findings: [...root.findings, error] };
  });
}

function deletesObjects({ changes }: Plan): boolean {
  return changes.some(({ address, change }) => address.resource.mode === "managed" && change.action === "delete");
}

function keepsObjects({ changes, deferred, priorState }: Plan): boolean {
  const removed = new Set(
    [...changes, ...deferred.map(({ change }) => change)]
      .filter(({ change }) => change.action !== "no-op")
      .map(({ address }) => formatAbsResourceInstance(address)),
  );
  return [...priorState.resources.values()].some(
    ({ module, resource, instances }) =>
      resource.mode === "managed" &&
      [...instances.keys()].some((key) => !removed.has(formatAbsResourceInstance({ module, resource, key }))),
  );
}

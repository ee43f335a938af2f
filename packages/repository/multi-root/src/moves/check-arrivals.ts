import { formatAbsResourceInstance, formatMoveEndpoint, formatResource, type MoveEndpoint } from "@landform/addrs";
import type { ModuleNode } from "@landform/config";
import { abridge, type Diagnostic } from "@landform/diagnostics";
import type { ResourceInstanceChange } from "@landform/plan";
import { hideKeys, type PlanToReview, type Project, type ProjectPlan } from "@landform/project";
import type { RootMove } from "@landform/repository/roots";
import { rootError } from "@landform/repository/roots";
import type { ObjectMove } from "../root-move.js";
import { formatRootAddress } from "./follow-moves.js";
import { managedChanges } from "./guard-moves.js";

/** Set `movedFrom` on the planned change of each object that moves here from another root. */
export function withMovedFromOtherRoots(plan: ProjectPlan, arrivals: readonly ObjectMove[]): ProjectPlan {
  if (arrivals.length === 0) return plan;
  const previousAddresses = previousAddressesOf(arrivals);
  const marked = (change: ResourceInstanceChange): ResourceInstanceChange => {
    const movedFrom = previousAddresses.get(formatAbsResourceInstance(change.previousAddress));
    return movedFrom === undefined || change.address.resource.mode !== "managed" ? change : { ...change, movedFrom };
  };
  const deferred = plan.deferred.map((each) => ({ ...each, change: marked(each.change) }));
  return { ...plan, changes: plan.changes.map(marked), deferred };
}

function previousAddressesOf(arrivals: readonly ObjectMove[]): ReadonlyMap<string, string> {
  return new Map(arrivals.map(({ from, to }) => [formatAbsResourceInstance(to.address), formatRootAddress(from)]));
}

/** Errors for the moved objects that the destination root would destroy, or that its provider cannot find. */
export function lostMovedObjectErrors(
  root: string,
  { project, plan }: PlanToReview,
  arrivals: readonly ObjectMove[],
): readonly Diagnostic[] {
  const previousAddresses = previousAddressesOf(arrivals);
  const deletedAmong = (changes: readonly ResourceInstanceChange[]): readonly string[] =>
    changes.flatMap(({ previousAddress, deposedKey, change }) => {
      const address = formatAbsResourceInstance(previousAddress);
      const isDeleted = change.action === "delete" && deposedKey === undefined;
      return isDeleted && previousAddresses.has(address) ? hideKeys(address, project) : [];
    });
  const undeclared = deletedAmong(managedChanges(plan));
  const missing = deletedAmong(plan.drift);
  const detail = `The provider configuration of ${root} does not find ${abridge(missing, 5).join(", ")}. Give it the region and account that it had in the old root. If an object is really gone, remove it from the old state with "state rm".`;
  return [
    ...(undeclared.length === 0 ? [] : [notDeclaredError(root, undeclared)]),
    ...(missing.length === 0 ? [] : [rootError("Moved object not found", detail)]),
  ];
}

/** Errors for `moved` blocks whose destination is not declared. It needs no plan, so it also covers a waiting root. */
export function undeclaredDestinationErrors(blocks: readonly RootMove[], { root }: Project): readonly Diagnostic[] {
  // Skip a TypeScript root that uses `known`: it declares its blocks only once other roots' outputs are available.
  if (root.module.program?.knownVariables?.size) return [];
  return blocks
    .filter(({ to }) => !declaresEndpoint(root, to.endpoint))
    .map(({ to, range }) => ({ ...notDeclaredError(to.root, [formatMoveEndpoint(to.endpoint)]), subject: range }));
}

function declaresEndpoint(root: ModuleNode, endpoint: MoveEndpoint): boolean {
  const steps = endpoint.kind === "module" ? endpoint.module : endpoint.address.module;
  const node = steps.reduce<ModuleNode | undefined>((outer, { name }) => outer?.children.get(name), root);
  if (node === undefined) return false;
  return endpoint.kind === "module" || node.module.managedResources.has(formatResource(endpoint.address.resource));
}

function notDeclaredError(root: string, addresses: readonly string[]): Diagnostic {
  const detail = `${root} does not declare ${abridge(addresses, 5).join(", ")}, and would destroy what moves there. Correct the moved block or the configuration. To delete an object, do so in an apply after the move.`;
  return rootError("Moved object is not declared", detail);
}

// Why blocks cannot keep the objects of a resource that has changed its type. Each reason follows "because".
import path from "node:path";
import {
  type ConfigResource,
  configResourceOf,
  formatAbsResourceInstance,
  formatConfigResource,
  formatResource,
} from "@landform/addrs";
import { moduleAt } from "@landform/config";
import { walkValue } from "@landform/cty";
import { abridge, DiagnosticList } from "@landform/diagnostics";
import { hasFeature } from "@landform/dialect";
import type { TypeChange } from "@landform/engine";
import { confidentialTexts } from "@landform/hcl";
import { differingLeaves, isReplace, leavesOf, type Plan, type ResourceInstanceChange } from "@landform/plan";
import { hideKeys, oldestAllowedRelease, type Project } from "@landform/project";
import { environmentsIn } from "@landform/repository";
import { changedMembers, changesByAddress, importRejectionReason } from "../adopt/code/planned-imports.js";
import { importsOf, type Retyped } from "./blocks-text.js";

export async function objectionToRoot({ dialect, directory, root }: Project): Promise<string | undefined> {
  if (root.module.stackComponents) return "a Terraform Stack has no place for these blocks";
  const oldest = (await oldestAllowedRelease(dialect.name, path.resolve(directory))) ?? dialect;
  const lacking = [dialect, oldest].find((each) => !hasFeature(each, "forgettingBlocks"));
  if (lacking)
    return `this root may run as ${lacking.name} ${lacking.version}, and "removed" with "destroy = false" needs Terraform 1.7 or OpenTofu 1.10`;
  const { environments } = environmentsIn(path.resolve(directory), new DiagnosticList());
  const hasStages = environments.some(({ settings }) => settings.stages?.length);
  return hasStages ? "this root has stages, and a new stage would import another environment's objects" : undefined;
}

/** What rules out the blocks in one environment. `plan` is made without them. */
export function objectionToObjects(
  project: Project,
  plan: Plan,
  resource: string,
  changes: readonly TypeChange[],
): string | undefined {
  const paired = new Set(changes.map(({ from }) => formatAbsResourceInstance(from.address)));
  for (const stored of plan.priorState.resources.values()) {
    const block = configResourceOf(stored);
    if (formatConfigResource(block) !== resource) continue;
    if (moduleAt(project.root, block.module)?.module.managedResources.has(formatResource(block.resource)))
      return "the old resource is still declared";
    if (hasRemovedBlock(project, block)) return 'it has a "removed" block already';
    for (const [key, { current, deposed, providerKey }] of stored.instances) {
      const name = formatAbsResourceInstance({ ...stored, key });
      if (current?.status === "tainted" || deposed.size > 0) return `${name} is tainted or has a deposed object`;
      if (providerKey !== undefined)
        return `${name} uses a provider with for_each, and might be imported from elsewhere`;
      if (!paired.has(name)) return `${name} has no successor, and a "removed" block would forget it too`;
    }
  }
  if (changes.some(({ id }) => id === "")) return "the state has no ID that imports the new type";
  return changes.some((each) => hasSecret(each, project)) ? "an ID or an instance key is secret" : undefined;
}

function hasRemovedBlock({ root }: Project, { module, resource }: ConfigResource): boolean {
  return [...module.keys(), module.length].some((depth) => {
    const name = formatConfigResource({ module: module.slice(depth), resource });
    const { removed = [] } = moduleAt(root, module.slice(0, depth))?.module ?? {};
    return removed.some(({ from }) => from.kind === "resource" && formatConfigResource(from.address) === name);
  });
}

/** A secret such as "app" in the ID "default/app-login" is harmless if the configuration has "app-login" in the open. */
function hasSecret({ from, to, id }: TypeChange, project: Project): boolean {
  const address = formatAbsResourceInstance(to.address);
  const secrets = [from.change.before, to.change.after].flatMap((value) => confidentialTexts(value));
  const open: string[] = [];
  walkValue(to.change.after, (_, part) => {
    if (part.marks.size > 0) return false;
    if (part.kind === "known" && typeof part.raw === "string" && id.includes(part.raw)) open.push(part.raw);
    return true;
  });
  const isPublic = (secret: string): boolean => open.some((text) => text.includes(secret));
  return hideKeys(address, project) !== address || secrets.some((secret) => id.includes(secret) && !isPublic(secret));
}

/** An `import` block can tell environments apart only by their workspaces. */
export function objectionToIds(retyped: Retyped): string | undefined {
  const clashes = [...importsOf(retyped).values()].some((ids) => {
    const byWorkspace = new Map(ids);
    return ids.some(([workspace, id]) => byWorkspace.get(workspace) !== id);
  });
  return clashes ? "environments with the same workspace name need different IDs" : undefined;
}

/**
 * The objects must be imported as they are. An import cannot read an argument such as `wait_for_rollout`, so the plan
 * may set it again to the value that the old object has.
 */
export function objectionToImports(tried: Plan, changes: readonly TypeChange[]): string | undefined {
  const planned = changesByAddress(tried);
  for (const { from, to } of changes) {
    const imported = planned.get(formatAbsResourceInstance(to.address));
    if (imported === undefined) return "the plan does not import it";
    if (planned.get(formatAbsResourceInstance(from.address))?.change.action === "delete")
      return "the plan would still destroy it";
    const rejection = importRejectionReason(imported);
    if (rejection !== undefined) return rejection;
    if (!onlyRestores(imported, from))
      return `the plan would also change ${abridge(changedMembers(imported), 5).join(", ")}`;
  }
  return undefined;
}

function onlyRestores({ change }: ResourceInstanceChange, old: ResourceInstanceChange): boolean {
  const after = leavesOf(change.after);
  const changed = new Set(differingLeaves(after, leavesOf(old.change.before)).map((leaf) => leaf.path));
  return (
    after.unknown.length === 0 &&
    !differingLeaves(after, leavesOf(change.before)).some((leaf) => changed.has(leaf.path))
  );
}

/** An object that the plan changes, or replaces, only with the blocks. */
export function objectionToOthers(base: Plan, tried: Plan): string | undefined {
  const before = changesByAddress(base);
  for (const [name, { change }] of changesByAddress(tried)) {
    const was = before.get(name)?.change.action;
    const isWorse =
      was === "no-op" ? !["no-op", "read"].includes(change.action) : was === "update" && isReplace(change.action);
    if (isWorse) return `the plan would also change ${name}`;
  }
  return undefined;
}

import path from "node:path";
import { formatInstanceKey } from "@landform/addrs";
import {
  type AnalyzedModule,
  contentOf,
  type Environment,
  environmentInputs,
  fileInputs,
  type Instance,
  ModuleValues,
} from "@landform/analysis";
import type { ModuleNode, ResourceConfig } from "@landform/config";
import type { Value } from "@landform/cty";
import { withChosenFiles } from "../workspace/chosen-files.js";
import { pathInFolder } from "../workspace/paths.js";
import type { Use, Workspace } from "../workspace/workspace.js";

export interface ModuleInstance {
  readonly values: ModuleValues;
  /** Such as `envs/prod module.app["a"]`. Empty for a root module in its default environment. */
  readonly label: string;
}

/** Instances beyond this number are not evaluated. */
export const mostShown = 1000;

/** The instances of a directory's module in the followed environments, as far as its first `mostCalls` calls there. */
export async function moduleInstances(
  directory: string,
  workspace: Workspace,
  mostCalls: number,
): Promise<{ readonly instances: readonly ModuleInstance[]; readonly isComplete: boolean }> {
  const uses = await workspace.uses(directory, await workspace.followed(directory), mostCalls + 1);
  const roots = new Map<Environment, ModuleInstance>();
  const found: ModuleInstance[] = [];
  for (const use of uses.slice(0, mostCalls)) {
    if (await mayLoseMarks(use.module, workspace)) continue;
    const root = roots.get(use.environment) ?? (await rootInstance(use, workspace));
    roots.set(use.environment, root);
    for (const instance of instancesAt(use.node, root))
      if (found.push(instance) > mostShown) return { instances: found, isComplete: false };
  }
  return { instances: found, isComplete: uses.length <= mostCalls };
}

/** As in an address. `[?]` stands for the instances of an unknown `count` or `for_each`. */
export function keyLabel({ count, forEach }: Pick<ResourceConfig, "count" | "forEach">, { key }: Instance): string {
  if (key === undefined) return count || forEach ? "[?]" : "";
  return formatInstanceKey(count ? Number(key) : key);
}

/** The instances of `target`, which is a module in the tree of `parent`. */
export function* instancesAt(target: ModuleNode, parent: ModuleInstance): Generator<ModuleInstance> {
  const depth = parent.values.node.path.length;
  const node = parent.values.node.children.get(target.path[depth] ?? "");
  if (depth === target.path.length) yield parent;
  if (node?.call === undefined) return;
  for (const child of parent.values.childrenAt(node)) {
    const label = `${parent.label}${depth === 0 ? " " : "."}module.${node.call.name}${keyLabel(node.call, child)}`;
    yield* instancesAt(target, { values: child.values, label });
  }
}

/** The values that a plan in the editor would have. Unless the environment names a workspace, the selected one counts. */
async function rootInstance({ module, node, ...use }: Use, workspace: Workspace): Promise<ModuleInstance> {
  const { environment, chosen } = await withChosenFiles(use.environment, workspace);
  const { root, surroundings } = module;
  const { workspace: name = surroundings.workspace, workingDirectory = surroundings.workingDirectory } = environment;
  const fromChosen = fileInputs(chosen);
  const fromEnvironment = environmentInputs(root.module, environment);
  const input = (variable: string): Value | undefined => fromChosen(variable) ?? fromEnvironment(variable);
  const values = new ModuleValues(root, { ...surroundings, workspace: name, workingDirectory }, input);
  if (environment.definedBy !== "default") return { values, label: environment.name };
  const folder = pathInFolder(module.directory, workspace) ?? path.posix.basename(module.directory);
  return { values, label: node === root ? "" : folder };
}

/** Whether the block of a secret variable has an error, as while it is typed. The loader may then miss its `sensitive`. */
async function mayLoseMarks({ diagnostics }: AnalyzedModule, workspace: Workspace): Promise<boolean> {
  for (const { severity, subject } of diagnostics) {
    const document = severity === "error" && subject && (await workspace.document(subject.filename));
    if (!document) continue;
    const blocks = contentOf(document.file.body).blocks;
    const at = blocks.findLastIndex(({ typeRange }) => typeRange.start.byte <= subject.start.byte);
    const text = document.text(blocks[at]?.typeRange.start.byte, blocks[at + 1]?.typeRange.start.byte);
    if (blocks[at]?.type === "variable" && /sensitive|ephemeral/.test(text)) return true;
  }
  return false;
}

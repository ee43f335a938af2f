import path from "node:path";
import { formatInstanceKey } from "@landform/addrs";
import {
  type AnalyzedModule,
  automaticFiles,
  contentOf,
  fileInputs,
  type Instance,
  ModuleValues,
  readSourceFiles,
} from "@landform/analysis";
import { type ModuleNode, parseInput, type ResourceConfig } from "@landform/config";
import { dynamicUnknown, type Value } from "@landform/cty";
import { DiagnosticList } from "@landform/diagnostics";
import { withSlashes } from "@landform/system";
import { pathInFolder } from "../workspace/paths.js";
import type { Workspace } from "../workspace/workspace.js";

export interface ModuleInstance {
  readonly values: ModuleValues;
  /** Such as `envs/prod module.app["a"]`. Empty for a root module. */
  readonly label: string;
}

/** Instances beyond this number are not evaluated. */
export const mostShown = 1000;

/** The instances of a directory's module in its first `mostCalls` calls, or else the directory as a root module. */
export async function moduleInstances(
  directory: string,
  workspace: Workspace,
  mostCalls: number,
): Promise<{ readonly instances: readonly ModuleInstance[]; readonly isComplete: boolean }> {
  const callers = await workspace.callers(directory, mostCalls + 1);
  const own = callers.length === 0 ? await workspace.module(directory) : undefined;
  const roots = new Map<AnalyzedModule, ModuleValues>();
  const found: ModuleInstance[] = [];
  for (const { module, node } of own ? [{ module: own, node: own.root }] : callers.slice(0, mostCalls)) {
    if (await mayLoseMarks(module, workspace)) continue;
    const values = roots.get(module) ?? (await rootValues(module, workspace));
    roots.set(module, values);
    const label = own ? "" : (pathInFolder(module.directory, workspace) ?? path.posix.basename(module.directory));
    for (const instance of instancesAt(node, { values, label }))
      if (found.push(instance) > mostShown) return { instances: found, isComplete: false };
  }
  return { instances: found, isComplete: callers.length <= mostCalls };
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

/** Variables have the values of a plan with `-var-file` for each file in the settings. */
async function rootValues(root: AnalyzedModule, workspace: Workspace): Promise<ModuleValues> {
  const paths = workspace.settings.variableFiles.map((name) => withSlashes(path.resolve(root.directory, name)));
  const chosen = await readSourceFiles(paths, workspace.files);
  const fromFiles = fileInputs([...automaticFiles(root), ...chosen]);
  const fromEnvironment = (name: string): Value | undefined => {
    const [text, variable] = [workspace.env[`TF_VAR_${name}`], root.root.module.variables.get(name)];
    if (text === undefined || variable === undefined) return undefined;
    const input = parseInput({ kind: "text", text, source: "environment" }, variable, new DiagnosticList());
    return input?.value ?? dynamicUnknown;
  };
  return new ModuleValues(root.root, root.surroundings, (name) => fromFiles(name) ?? fromEnvironment(name));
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

import { formatModuleSource } from "@landform/addrs";
import type { ModuleNode } from "@landform/config";
import { compareStrings } from "@landform/cty";
import { type ModuleManifest, readModuleManifest } from "@landform/installer";
import type { CommandContext } from "../command.js";
import { loadProject } from "../session.js";
import { report } from "../views/report.js";
import { type TreeLine, treeText } from "../views/tree.js";

/** The calls of the root in the working directory. Undefined after errors, which have been shown. */
export async function declaredModules(context: CommandContext): Promise<readonly DeclaredModule[] | undefined> {
  const project = await loadProject(context);
  if (project === undefined) return undefined;
  const { value: manifest, diagnostics } = await readModuleManifest(
    project.dataDirectory.modulesManifest,
    project.directory,
  );
  return report(context, diagnostics) ? undefined : declaredIn(project.root, manifest);
}

interface DeclaredModule {
  /** The name of the call. */
  readonly key: string;
  readonly source: string;
  /** Of modules from registries. */
  readonly version: string;
  /** What the call asks for, as written. */
  readonly constraint: string | undefined;
  readonly calls: readonly DeclaredModule[];
}

function declaredIn(node: ModuleNode, manifest: ModuleManifest): readonly DeclaredModule[] {
  return [...node.children]
    .sort(([a], [b]) => compareStrings(a, b))
    .map(([key, child]) => ({
      key,
      source: manifest.get(child.path.join("."))?.source ?? sourceOf(child),
      version: child.version ?? "",
      constraint: child.call?.versionConstraint?.constraint,
      calls: declaredIn(child, manifest),
    }));
}

function sourceOf({ call }: ModuleNode): string {
  return call?.sourceAddress === undefined ? (call?.source ?? "") : formatModuleSource(call.sourceAddress);
}

export function modulesDocument(declared: readonly DeclaredModule[]): string {
  const all = moduleEntries(declared);
  return JSON.stringify({ format_version: "1.0", modules: all.length === 0 ? null : all });
}

export function moduleEntries(declared: readonly DeclaredModule[]): Record<"key" | "source" | "version", string>[] {
  return declared.flatMap(withCalls).map(({ key, source, version }) => ({ key, source, version }));
}

function withCalls(module: DeclaredModule): readonly DeclaredModule[] {
  return [module, ...module.calls.flatMap(withCalls)];
}

export function modulesText(declared: readonly DeclaredModule[]): string {
  if (declared.length === 0) return "No modules found in configuration.\n";
  return `\nModules declared by configuration:\n.\n${treeText(declared.map(moduleLine))}\n`;
}

function moduleLine({ key, source, version, constraint, calls }: DeclaredModule): TreeLine {
  const installed = version === "" ? "" : ` ${version}`;
  const asked = constraint === undefined ? "" : ` (${constraint})`;
  return { label: `${JSON.stringify(key)}[${source}]${installed}${asked}`, below: calls.map(moduleLine) };
}

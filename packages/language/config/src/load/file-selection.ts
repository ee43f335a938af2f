import type { Dialect } from "@landform/dialect";
import { generatedFileName, isProgramFile } from "./program-files.js";

/** The configuration files among the names of a directory, in name order. */
export interface SelectedFiles {
  readonly primary: readonly string[];
  /** Merged into the others afterwards. */
  readonly overrides: readonly string[];
  /** TypeScript files, which are run together. */
  readonly programs: readonly string[];
}

const extensions = { terraform: [".tf", ".tf.json"], tofu: [".tofu", ".tofu.json", ".tf", ".tf.json"] } as const;

/** Which of `names` are read. In OpenTofu `x.tofu` hides `x.tf`, and `x.tofu.json` hides `x.tf.json`. */
export function selectFiles(names: readonly string[], dialect: Pick<Dialect, "name">): SelectedFiles {
  const known = new Set(names);
  const primary: string[] = [];
  const overrides: string[] = [];
  const programs = names.filter((name) => isProgramFile(name) && !isIgnored(name)).sort();
  for (const name of [...names].sort()) {
    if (name === generatedFileName && programs.length > 0) continue;
    const extension = extensions[dialect.name].find((ending) => name.endsWith(ending));
    if (extension === undefined || isIgnored(name)) continue;
    const base = name.slice(0, -extension.length);
    if (dialect.name === "tofu" && extension.startsWith(".tf") && known.has(base + extension.replace(".tf", ".tofu"))) {
      continue;
    }
    (isOverrideFile(name) ? overrides : primary).push(name);
  }
  return { primary, overrides, programs };
}

/** `name` may be a path with slashes. */
export function isOverrideFile(name: string): boolean {
  return /(?:^|[/_])override\.(?:tf|tofu)(?:\.json)?$/.test(name);
}

export function isQueryFile(name: string): boolean {
  return name.endsWith(".tfquery.hcl") || name.endsWith(".tfquery.json");
}

/** Whether a file belongs to Terraform Stacks. `.tfstack` is the former `.tfcomponent`. */
export function isStacksFile(name: string): boolean {
  return /\.tf(?:component|stack|deploy)\.(?:hcl|json)$/.test(name) && !isIgnored(name);
}

/** Whether a file declares the components of a Terraform Stack, and so is part of its root module. */
export function isComponentFile(name: string): boolean {
  return /\.tfcomponent\.(?:hcl|json)$/.test(name) && !isIgnored(name);
}

/** Whether `names` are those of a Terraform Stack. A directory that also has ordinary configuration files is none. */
export function isStackDirectory(names: readonly string[]): boolean {
  if (!names.some(isStacksFile)) return false;
  const { primary, programs } = selectFiles(names, { name: "tofu" });
  return primary.length + programs.length === 0;
}

/** The query files among `names`, in name order. */
export function selectQueryFiles(names: readonly string[]): readonly string[] {
  return names.filter((name) => isQueryFile(name) && !isIgnored(name)).sort();
}

/** Hidden files, and what editors leave behind. */
export function isIgnored(name: string): boolean {
  return name.startsWith(".") || name.endsWith("~") || (name.startsWith("#") && name.endsWith("#"));
}

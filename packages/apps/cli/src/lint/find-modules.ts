import { type Dirent, existsSync, readdirSync, realpathSync, statSync } from "node:fs";
import path from "node:path";
import { isConfigurationFile } from "@landform/analysis";
import { isComponentFile, isProgramFile } from "@landform/config";
import { type DiagnosticSink, fileProblem } from "@landform/diagnostics";
import { isInnerWorktree, withSlashes } from "@landform/system";

export interface ModuleSearch {
  /** Directories, or files that stand for their directories. */
  readonly paths: readonly string[];
  readonly recursive: boolean;
  /** The names of subdirectories to skip. */
  readonly excluded: readonly string[];
  /** Called for each directory that is searched. */
  readonly onDirectory?: (directory: string) => void;
}

export interface FoundModules {
  readonly modules: readonly string[];
  /** The files of Terragrunt's units and stacks. */
  readonly terragruntFiles: readonly string[];
}

const terragruntNames = ["terragrunt.hcl", "terragrunt.stack.hcl"];

/** What there is to check. A file beside which there is no module is passed over, since hooks name every changed file. */
export function findModules(search: ModuleSearch, diags: DiagnosticSink): FoundModules {
  const { paths, recursive, excluded, onDirectory } = search;
  const modules = new Set<string>();
  const terragruntFiles = new Set<string>();
  const skipped = new Set<string>();
  for (const given of paths) {
    const isDirectory = attempt(given, () => statSync(given).isDirectory(), diags);
    if (isDirectory === undefined) continue;
    const start = shortest(isDirectory ? given : path.dirname(given));
    const searched = [...walk(start, (name) => recursive && isDirectory && !excluded.includes(name), diags)];
    for (const { directory } of searched) onDirectory?.(directory);
    // A Terraform Stack that a search finds may be one that HCP Terraform runs, with blocks that are refused here.
    const isModuleFile = (name: string): boolean => isConfigurationFile(name) || (!recursive && isComponentFile(name));
    const found = searched.filter(({ entries }) =>
      entries.some((entry) => !entry.isDirectory() && isModuleFile(entry.name)),
    );
    for (const { directory } of found) modules.add(withSlashes(directory));
    const ofTerragrunt = searched.flatMap(({ directory, entries }) =>
      entries.filter(({ name }) => terragruntNames.includes(name)).map(({ name }) => path.join(directory, name)),
    );
    for (const file of ofTerragrunt) terragruntFiles.add(withSlashes(file));
    const programs = searched.flatMap(({ directory, entries }) =>
      entries.filter(({ name }) => isProgramFile(name)).map(({ name }) => path.join(directory, name)),
    );
    for (const file of programs) skipped.add(withSlashes(file));
    if (found.length + ofTerragrunt.length + programs.length > 0 || !isDirectory) continue;
    const detail = recursive
      ? `There are no .tf or .tofu files in or below "${given}".`
      : `There are no .tf or .tofu files in "${given}". To check the modules below it, add -recursive.`;
    diags.add({ severity: "error", summary: "No configuration files", detail });
  }
  if (skipped.size > 0) {
    const detail = `Lint reads only HCL, so it skipped ${[...skipped].join(", ")}. Check TypeScript with "landform validate" and tsc.`;
    diags.add({ severity: "warning", summary: "TypeScript files are not checked", detail });
  }
  return { modules: [...modules], terragruntFiles: [...terragruntFiles] };
}

/** The real paths of the configuration files that links below `top` lead to. */
export function linkedFiles(top: string): ReadonlySet<string> {
  const links = [...walk(top, () => true, { add() {} })].flatMap(({ directory, entries }) =>
    entries.flatMap((entry) =>
      entry.isSymbolicLink() && isConfigurationFile(entry.name) ? [path.join(directory, entry.name)] : [],
    ),
  );
  return new Set(links.filter((link) => existsSync(link)).map((link) => realpathSync(link)));
}

/** One spelling for a directory, so that the paths of its environments match it. An absolute path stays absolute. */
function shortest(directory: string): string {
  return path.isAbsolute(directory) ? path.resolve(directory) : path.relative(".", directory) || ".";
}

interface Listing {
  readonly directory: string;
  readonly entries: readonly Dirent[];
}

/** In name order. Hidden directories such as `.terraform`, `node_modules`, links and worktrees are never entered. */
function* walk(directory: string, enters: (name: string) => boolean, diags: DiagnosticSink): Iterable<Listing> {
  const all = attempt(directory, () => readdirSync(directory, { withFileTypes: true }), diags) ?? [];
  const entries = all.filter(({ name }) => !name.startsWith(".")).sort((a, b) => (a.name < b.name ? -1 : 1));
  yield { directory, entries };
  for (const entry of entries) {
    const below = path.join(directory, entry.name);
    if (entry.isDirectory() && entry.name !== "node_modules" && enters(entry.name) && !isInnerWorktree(below))
      yield* walk(below, enters, diags);
  }
}

function attempt<T>(name: string, read: () => T, diags: DiagnosticSink): T | undefined {
  try {
    return read();
  } catch (error) {
    diags.add({ severity: "error", summary: `Cannot read ${name}`, detail: `${fileProblem(error, name)}.` });
    return undefined;
  }
}

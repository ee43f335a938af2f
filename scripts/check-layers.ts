// Checks that imports follow the order of the groups and of each package's folders, and form no cycle. See docs/contributing/architecture.md.
import { readdir, readFile } from "node:fs/promises";
import path from "node:path";
import { fileURLToPath } from "node:url";
import { type FolderLayers, folderLayers } from "./folder-layers.ts";
import { isOwnPackage, workspacePackages } from "./workspace.ts";

const root = path.dirname(path.dirname(fileURLToPath(import.meta.url)));

/** The folders of `packages/`, from the bottom up. A package imports only from its own group and from earlier ones. */
const groups = ["base", "language", "plugins", "storage", "run", "repository", "apps"];

/** By a package's name without `@landform/`. The embedded providers count as part of `run`. */
const packages = new Map(
  workspacePackages(root).map(({ directory, manifest }) => {
    const [, folder = ""] = directory.split(path.sep);
    const group = folder === "providers" ? "run" : folder;
    return [manifest.name.replace("@landform/", ""), { directory, manifest, group }];
  }),
);

/**
 * The server reaches the engine only through the library. It takes the masker from `plan`, the scanner for secrets from `lint`,
 * and only parsers from `addrs`, `hcl` and `typescript-loader`, to refuse bad input when it is saved.
 * Its provider cache reads lock files with `installer`, and its pages read state files with `state` and `dialect`.
 * The others are the edges.
 */
const serverImports = new Set([
  "landform",
  "forge",
  "ci",
  "plan",
  "lint",
  "addrs",
  "hcl",
  "typescript-loader",
  "installer",
  "state",
  "dialect",
  "diagnostics",
  "system",
  "http",
]);

interface FileImport {
  readonly imported: string;
  readonly typeOnly: boolean;
}

function checkFolderImport(
  sources: string,
  layers: FolderLayers,
  file: string,
  { imported, typeOnly }: FileImport,
): void {
  const { order, typeImports = [] } = layers;
  const inPackage = (name: string): string => path.relative(sources, name).replaceAll(path.sep, "/");
  const [from, to] = [inPackage(file), inPackage(imported)];
  if (typeOnly && typeImports.some((allowed) => allowed.from === from && allowed.to === to)) return;
  const [fromPart, toPart] = [partOf(from, order), partOf(to, order)];
  const rank = (part: string): number => order.findIndex((parts) => parts.includes(part));
  const where = path.relative(root, file);
  if (rank(fromPart) === -1) problems.push(`${where}: its folder has no layer in scripts/folder-layers.ts`);
  else if (toPart !== fromPart && rank(toPart) >= rank(fromPart))
    problems.push(`${where}: may not import ${to}, by the order in scripts/folder-layers.ts`);
}

/** The entry of `order` that a file belongs to: its subfolder, its folder, its own name, or "*". */
function partOf(file: string, order: FolderLayers["order"]): string {
  const [first = "", ...rest] = file.split("/");
  if (order.flat().includes(`${first}/${rest[0]}`)) return `${first}/${rest[0]}`;
  return rest.length > 0 || order.flat().includes(first) ? first : "*";
}

async function sourcesBelow(directory: string): Promise<string[]> {
  const entries = await readdir(directory, { withFileTypes: true, recursive: true }).catch(() => []);
  return entries
    .filter((entry) => entry.isFile() && /(?<!\.d)\.ts$/.test(entry.name) && !entry.parentPath.includes("testdata"))
    .map((entry) => path.join(entry.parentPath, entry.name));
}

/** Static imports and re-exports. Types count too: they are how layers leak. */
function importsOf(text: string): { target: string; typeOnly: boolean }[] {
  // Templates of users' files hold imports too.
  const found = text
    .replaceAll(/=> `import [^`]*`/g, "")
    .matchAll(/^(?:import|export)\b(?<head>[^'"`;]*?\bfrom\s*)?\s*["'](?<target>[^"']+)["']/gm);
  return [...found].map(({ groups }) => ({
    target: groups?.target ?? "",
    typeOnly: /^\s*type\b/.test(groups?.head ?? ""),
  }));
}

/** The files that `import("./file.js")` loads. `typeof import(…)` and `import(…).Name` are types. */
function lazyImportsOf(file: string, text: string): string[] {
  const found = text.matchAll(/(?<!typeof )\bimport\("(?<target>\.[^"]+)\.js"\)(?!\.[A-Z])/g);
  return [...found].map(({ groups }) => path.resolve(path.dirname(file), `${groups?.target}.ts`));
}

function checkPackageImport(own: string, from: string, file: string, other: string): void {
  const where = path.relative(root, file);
  const to = packages.get(other)?.group;
  if (to === undefined) {
    problems.push(`${where}: imports the unknown package ${other}`);
    return;
  }
  if (groups.indexOf(to) > groups.indexOf(from)) problems.push(`${where}: ${from} may not import ${to}/${other}`);
  if (own === "server" && !serverImports.has(other)) problems.push(`${where}: the server may not import ${other}`);
  packageGraph.get(own)?.add(other);
}

const problems: string[] = [];
const fileGraph = new Map<string, string[]>();
const packageGraph = new Map([...packages.keys()].map((name) => [name, new Set<string>()]));
for (const [own, { directory, group }] of packages) {
  if (!groups.includes(group)) problems.push(`${directory}: "${group}" is not one of the groups`);
  const sources = path.join(root, directory, "src");
  for (const file of await sourcesBelow(sources)) {
    if (/\.test(-d)?\.ts$/.test(file)) continue;
    const text = await readFile(file, "utf8");
    const edges = lazyImportsOf(file, text);
    fileGraph.set(file, edges);
    for (const { target, typeOnly } of importsOf(text)) {
      if (!target.startsWith(".")) {
        const other = /^(?:@landform\/|(?=landform(?:\/|$)))([^/]+)/.exec(target)?.[1];
        if (other !== undefined && other !== own) checkPackageImport(own, group, file, other);
        continue;
      }
      const imported = path.resolve(path.dirname(file), target.replace(/\.js$/, ".ts"));
      if (imported === path.join(root, "package.json")) continue;
      if (!imported.startsWith(sources + path.sep))
        problems.push(`${path.relative(root, file)}: imports another package by path`);
      if (!typeOnly) edges.push(imported);
      const layers = folderLayers[own];
      if (layers !== undefined) checkFolderImport(sources, layers, file, { imported, typeOnly });
    }
  }
}

/**
 * Files that call each other because the language is recursive: an expression holds calls that hold expressions. Each
 * set is one idea in several files; anything else that goes in a cycle is an error.
 */
const recursions = [
  { name: "parsing", files: /^packages\/language\/hcl\/src\/parse\// },
  { name: "evaluation", files: /^packages\/language\/hcl\/src\/evaluate\// },
  { name: "body content", files: /^packages\/language\/hcl\/src\/content\// },
  { name: "decoding of nested blocks", files: /^packages\/language\/lang\/src\/decode-/ },
  { name: "uses in expressions", files: /\/engine\/src\/explanation\/(?:find-uses|exact-uses|uses-in-calls)\.ts$/ },
  { name: "origins of references", files: /\/engine\/src\/explanation\/(?:find|reference|resource)-origins\.ts$/ },
];

/** A small file loads the rest of its subject on demand, and that rest uses one of its names. */
const lazyHalves = [
  { name: "programs", files: /\/project\/src\/programs\/(?:lazy-programs|load-program|saved-programs)\.ts$/ },
  { name: "encryption", files: /\/encryption\/src\/(?:find|open)-encryption\.ts$/ },
];

interface Visit {
  readonly index: number;
  low: number;
}

/** Tarjan's algorithm: sets of files, or of packages, that all reach each other. */
function cyclesIn(edges: ReadonlyMap<string, Iterable<string>>): string[][] {
  /** By file: when it was visited, and the earliest visit on the stack that it reaches. */
  const visits = new Map<string, Visit>();
  const stack: string[] = [];
  const cycles: string[][] = [];
  const visit = (file: string): Visit => {
    const own = { index: visits.size, low: visits.size };
    visits.set(file, own);
    stack.push(file);
    for (const next of edges.get(file) ?? []) {
      if (!edges.has(next)) continue;
      const { low } = visits.get(next) ?? visit(next);
      if (stack.includes(next)) own.low = Math.min(own.low, low);
    }
    if (own.low !== own.index) return own;
    const members = stack.splice(stack.indexOf(file));
    if (members.length > 1) cycles.push(members);
    return own;
  };
  for (const file of edges.keys()) if (!visits.has(file)) visit(file);
  return cycles;
}

for (const cycle of cyclesIn(fileGraph)) {
  const files = cycle.map((file) => path.relative(root, file).replaceAll(path.sep, "/")).sort();
  if ([...recursions, ...lazyHalves].some(({ files: pattern }) => files.every((file) => pattern.test(file)))) continue;
  problems.push(`import cycle: ${files.join(", ")}`);
}

for (const cycle of cyclesIn(packageGraph)) problems.push(`packages import each other: ${cycle.sort().join(", ")}`);

for (const { directory, manifest } of packages.values()) {
  const pinned = Object.entries({ ...manifest.dependencies, ...manifest.devDependencies }).some(
    ([name, version]) => isOwnPackage(name) && version !== "*",
  );
  if (pinned || manifest.version !== "0.0.0")
    problems.push(
      `${directory}/package.json: write "0.0.0" as its version and "*" for our packages, which are not published.`,
    );
}

for (const problem of problems) console.error(problem);
console.log(`${fileGraph.size} files, ${packages.size} packages, ${problems.length} problems`);
process.exitCode = problems.length === 0 ? 0 : 1;

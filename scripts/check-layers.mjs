// Checks the import layers of the packages and their folders (docs/contributing/architecture.md) and that no files import each other in a cycle.
import { readdir, readFile } from "node:fs/promises";
import path from "node:path";
import { fileURLToPath } from "node:url";
import { folderLayers } from "./folder-layers.mjs";
import { isOwnPackage, workspacePackages } from "./workspace.mjs";

const root = path.dirname(path.dirname(fileURLToPath(import.meta.url)));

/** From the bottom up. A package imports only from layers before its own. */
const layers = [
  ["diagnostics", "dialect"],
  ["system", "typescript", "cty", "dag"],
  ["hcl", "schema"],
  ["addrs"],
  ["lang"],
  ["config", "state", "provider-protocol", "http"],
  ["analysis"],
  ["plan", "backends", "provider-sdk", "encryption"],
  [
    "engine",
    "installer",
    "json-output",
    "provisioners",
    "provider-terraform",
    "provider-random",
    "provider-null",
    "provider-local",
    "provider-time",
  ],
  ["program", "plan-view", "policy", "terragrunt", "lint"],
  ["project"],
  ["repository"],
  ["stacks", "authoring"],
  ["edits"],
  ["landform"],
  ["forge", "language-server"],
  ["server"],
  ["cli"],
];
const layerOf = new Map(layers.flatMap((names, index) => names.map((name) => [name, index])));

/**
 * The server reaches the engine only through the library. It takes the masker from `plan`, and only parsers from `addrs`,
 * `hcl` and `typescript`, to refuse bad input when it is saved. Its provider cache reads lock files with `installer`.
 * The others are the edges.
 */
const serverImports = new Set([
  "landform",
  "forge",
  "plan",
  "addrs",
  "hcl",
  "typescript",
  "installer",
  "diagnostics",
  "system",
  "http",
]);

function checkFolderImport(own, file, { imported, typeOnly }) {
  const { order, typeImports = [] } = folderLayers[own];
  const inPackage = (name) => path.relative(path.join(root, "packages", own, "src"), name).replaceAll(path.sep, "/");
  const [from, to] = [file, imported].map(inPackage);
  if (typeOnly && typeImports.some((allowed) => allowed.from === from && allowed.to === to)) return;
  const [fromPart, toPart] = [from, to].map((name) => partOf(name, order));
  const rank = (part) => order.findIndex((parts) => parts.includes(part));
  const where = `packages/${own}/src/${from}`;
  if (rank(fromPart) === -1) problems.push(`${where}: its folder has no layer in scripts/folder-layers.mjs`);
  else if (toPart !== fromPart && rank(toPart) >= rank(fromPart))
    problems.push(`${where}: may not import ${to}, by the order in scripts/folder-layers.mjs`);
}

/** The entry of `order` that a file belongs to: its folder, its own name, or "*". */
function partOf(file, order) {
  const [first, ...rest] = file.split("/");
  return rest.length > 0 || order.flat().includes(first) ? first : "*";
}

async function sourcesBelow(directory) {
  const entries = await readdir(directory, { withFileTypes: true, recursive: true }).catch(() => []);
  return entries
    .filter((entry) => entry.isFile() && /(?<!\.d)\.ts$/.test(entry.name) && !entry.parentPath.includes("testdata"))
    .map((entry) => path.join(entry.parentPath, entry.name));
}

function packageOf(file) {
  const [group, name] = path.relative(root, file).split(path.sep);
  return group === "providers" ? `provider-${name}` : name;
}

/** Static imports and re-exports. Types count too: they are how layers leak. */
function importsOf(text) {
  // Templates of users' files hold imports too.
  const found = text
    .replaceAll(/=> `import [^`]*`/g, "")
    .matchAll(/^(?:import|export)\b(?<head>[^'"`;]*?\bfrom\s*)?\s*["'](?<target>[^"']+)["']/gm);
  return [...found].map(({ groups }) => ({ target: groups.target, typeOnly: /^\s*type\b/.test(groups.head ?? "") }));
}

const problems = [];
const graph = new Map();
for (const parent of ["packages", "providers"]) {
  for (const file of await sourcesBelow(path.join(root, parent))) {
    const own = packageOf(file);
    const isTest = /\.test(-d)?\.ts$/.test(file);
    if (!layerOf.has(own)) problems.push(`${file}: package "${own}" has no layer`);
    const edges = [];
    for (const { target, typeOnly } of importsOf(await readFile(file, "utf8"))) {
      if (target.startsWith(".")) {
        const imported = path.resolve(path.dirname(file), target.replace(/\.js$/, ".ts"));
        if (imported === path.join(root, "package.json")) continue;
        if (!isTest && packageOf(imported) !== own)
          problems.push(`${path.relative(root, file)}: imports another package by path`);
        if (!typeOnly) edges.push(imported);
        if (own in folderLayers && !isTest) checkFolderImport(own, file, { imported, typeOnly });
        continue;
      }
      const other =
        target === "landform" || target.startsWith("landform/") ? "landform" : target.match(/^@landform\/([^/]+)/)?.[1];
      if (other === undefined || other === own) continue;
      if (isTest) continue;
      if (own === "server" && !serverImports.has(other))
        problems.push(`${path.relative(root, file)}: the server may not import ${other}`);
      else if (!layerOf.has(other)) problems.push(`${path.relative(root, file)}: imports unknown package ${target}`);
      else if (layerOf.get(other) >= layerOf.get(own)) {
        problems.push(
          `${path.relative(root, file)}: ${own} may not import ${other} (layer ${layerOf.get(own) + 1} from ${layerOf.get(other) + 1})`,
        );
      }
    }
    if (!isTest) graph.set(file, edges);
  }
}

/**
 * Files that call each other because the language is recursive: an expression holds calls that hold expressions. Each
 * set is one idea in several files; anything else that goes in a cycle is an error.
 */
const recursions = [
  { name: "parsing", files: /^packages\/hcl\/src\/parse\// },
  { name: "evaluation", files: /^packages\/hcl\/src\/evaluate\// },
  { name: "body content", files: /^packages\/hcl\/src\/content\// },
  { name: "decoding of nested blocks", files: /^packages\/lang\/src\/decode-/ },
];

/** Tarjan's algorithm: sets of files that all reach each other. */
function cyclesIn(edges) {
  const index = new Map();
  const low = new Map();
  const stack = [];
  const cycles = [];
  const visit = (file) => {
    index.set(file, index.size);
    low.set(file, index.get(file));
    stack.push(file);
    for (const next of edges.get(file) ?? []) {
      if (!edges.has(next)) continue;
      if (!index.has(next)) visit(next);
      if (stack.includes(next)) low.set(file, Math.min(low.get(file), low.get(next)));
    }
    if (low.get(file) !== index.get(file)) return;
    const members = stack.splice(stack.indexOf(file));
    if (members.length > 1) cycles.push(members);
  };
  for (const file of edges.keys()) if (!index.has(file)) visit(file);
  return cycles;
}

for (const cycle of cyclesIn(graph)) {
  const files = cycle.map((file) => path.relative(root, file).replaceAll(path.sep, "/")).sort();
  if (recursions.some(({ files: pattern }) => files.every((file) => pattern.test(file)))) continue;
  problems.push(`import cycle: ${files.join(", ")}`);
}

for (const { directory, manifest } of workspacePackages(root)) {
  const pinned = Object.entries({ ...manifest.dependencies, ...manifest.devDependencies }).some(
    ([name, version]) => isOwnPackage(name) && version !== "*",
  );
  if (pinned || manifest.version !== "0.0.0")
    problems.push(
      `${directory}/package.json: write "0.0.0" as its version and "*" for our packages. Packing sets both.`,
    );
}

for (const problem of problems) console.error(problem);
console.log(`${graph.size} files, ${layers.flat().length} packages, ${problems.length} problems`);
process.exitCode = problems.length === 0 ? 0 : 1;

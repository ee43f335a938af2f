// What a project has beyond one function. The result is one recorded answer, so that most edits there keep the cached archive.
import { readdirSync, readFileSync } from "node:fs";
import path from "node:path";
import { isPrivate } from "./private-files.js";

export interface Survey {
  /** The packages that code other than tests imports. */
  readonly imported: readonly string[];
  /** The data, scripts, programs and modules that are no import or asset, and not for people or tools. Relative, with forward slashes. */
  readonly loose: readonly string[];
  /** The constants for environment variables that name one of its files or packages. Other values may be secrets. */
  readonly variables: readonly (readonly [name: string, value: string])[];
}

const skipped = /^(?:\.|(?:node_modules|coverage|_*(?:tests?|spec|mocks?|fixtures?)_*)$)|\.(?:test|spec|d)\.\w+$/;
/** Documentation, manifests, lock files, the settings of tools, and the infrastructure. Any other file may be one that a function needs. */
const forPeopleAndTools = [
  /^(?:docs?|examples?)\/|^[^/]*\.md$|(?:^|\/)(?:README|LICEN[CS]E|CHANGELOG|(?:NOTICE|AUTHORS|CODEOWNERS|COPYING)$)/i,
  /^(?:[^/]*\.conf(?:ig)?|[Gg](?:ulp|runt)file)\.[cm]?[jt]s$/,
  /(?:^|\/)(?:(?:Make|Docker|Container|Jenkins|Proc|Vagrant|Brew|just)file(?:\.\w+)?|samconfig\.toml|netlify\.toml)$/,
  /(?:^|\/)(?:package|pnpm-|npm-shrinkwrap|[jt]sconfig|biome|renovate|turbo|(?:docker-)?compose|buildspec)[^/]*\.(?:jsonc?|ya?ml)$/,
  /(?:^|\/)(?:serverless|cdk|cdktf|nodemon|nest-cli|lerna|nx|vercel|tslint|typedoc|Taskfile|(?:jest|babel)\.config)\.(?:json|ya?ml)$/,
  /\.(?:tf|tofu|tf\.\w+|tftpl|hcl|lockb?|log|[cm]?[jt]s\.map|tsbuildinfo)$|(?:^|[/.])plan$/,
];
const code = /\.(?:[cm]?[jt]s|[jt]sx)$/;
const reference = /(?:\b(?:import|require|(bundle|assets?))\s*\(|\bimport|\bfrom)\s*["'`]([^"'`$\s]+)/g;
/** As in `CA_FILE: "/var/task/ca.pem"`, which starts at the archive's top on AWS Lambda. */
const variable = /\b([A-Z][A-Z\d_]+)["']?\s*[:=]\s*["'`](?:\/var\/task\/|\.\/)?([\w@][\w./-]*?)\/?["'`]/g;
const withoutEffect = /^\s*(?:\/\/|(?:im|ex)port type\b[^;"']*\bfrom\b).*/gm;
/** A `package.json` may be far up, as in a home directory. The files nearest to it come first. */
const maxEntries = 20_000;

export function survey(project: string): Survey {
  const files = filesIn(project, skipped);
  const [imported, modules, assets] = [new Set<string>(), new Set<string>(), new Set<string>()];
  const read = (file: string): string => attempt(() => readFileSync(path.join(project, file), "utf8")) ?? "";
  const [manifest, places] = [read("package.json"), `/${files.join("/\n/")}/`];
  const variables: [string, string][] = [];
  for (const file of files.filter((each) => code.test(each) || /\.(?:tf|tofu)$/.test(each))) {
    const text = read(file);
    for (const [, name = "", value = ""] of text.matchAll(variable))
      if (places.includes(`/${value}/`) || manifest.includes(`"${value}":`)) variables.push([name, value]);
    for (const [, call = "", name = ""] of text.replaceAll(withoutEffect, "").matchAll(reference)) {
      const named = path.posix.join(path.posix.dirname(file), name).replace(/\/$/, "");
      if (call.startsWith("asset")) assets.add(named);
      else if (call === "bundle" || name.startsWith(".")) modules.add(moduleOf(named));
      else imported.add(name.split("/", name.startsWith("@") ? 2 : 1).join("/"));
    }
  }
  const isAsset = (name: string): boolean => name !== "." && (assets.has(name) || isAsset(path.posix.dirname(name)));
  const isLoose = (file: string): boolean =>
    !forPeopleAndTools.some((each) => each.test(file)) && !isAsset(file) && !modules.has(moduleOf(file));
  return { imported: [...imported].sort(), loose: files.filter(isLoose), variables };
}

/** All but the hidden and private files and the installed packages. Relative, with forward slashes. */
export function projectFiles(project: string): readonly string[] {
  return filesIn(project, /^(?:\.|node_modules$)/);
}

/** The files of the project that may declare a `const enum` for others without an export. */
export function ambientEnumFiles(project: string): readonly string[] {
  return projectFiles(project)
    .filter((name) => /\.[cm]?tsx?$/.test(name))
    .map((name) => path.join(project, name))
    .filter((file) => {
      const text = attempt(() => readFileSync(file, "utf8")) ?? "";
      return /\bconst\s+enum\b/.test(text) && /\bdeclare\s/.test(text);
    });
}

/** The same for a file and for each way to import it. */
function moduleOf(name: string): string {
  return name.replace(code, "").replace(/\/index$/, "");
}

function filesIn(project: string, ignored: RegExp): readonly string[] {
  const [directories, files]: [string[], string[]] = [[""], []];
  for (const directory of directories) {
    if (directories.length + files.length > maxEntries) break;
    const entries = attempt(() => readdirSync(path.join(project, directory), { withFileTypes: true })) ?? [];
    for (const entry of entries.filter(({ name }) => !ignored.test(name) && !isPrivate(name)))
      if (entry.isDirectory()) directories.push(`${directory}${entry.name}/`);
      else if (entry.isFile() || entry.isSymbolicLink()) files.push(directory + entry.name);
  }
  return files.sort();
}

/** What the function does not need may be unreadable, or gone by now. */
function attempt<Result>(read: () => Result): Result | undefined {
  try {
    return read();
  } catch {
    return undefined;
  }
}

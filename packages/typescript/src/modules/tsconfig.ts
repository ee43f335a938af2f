import { existsSync, readFileSync } from "node:fs";
import { createRequire } from "node:module";
import path from "node:path";
import { isRecord } from "@landform/diagnostics";
import type { FieldStyle } from "./lowered-fields.js";

interface Settings {
  readonly all?: Readonly<Record<string, unknown>>;
  readonly lacksBase?: boolean;
  readonly target?: string;
  readonly useDefineForClassFields?: boolean;
  readonly experimentalDecorators?: boolean;
  readonly baseUrl?: string;
  readonly outDir?: string;
  readonly rootDir?: string;
  readonly paths?: { readonly directory: string; readonly patterns: Readonly<Record<string, unknown>> };
}

/** The files that `paths` and `baseUrl` of the nearest `tsconfig.json` offer for a specifier, best first. */
export function tsconfigCandidates(specifier: string, directory: string): readonly string[] {
  const { baseUrl, paths } = nearestSettings(directory);
  const matches = Object.entries(paths?.patterns ?? {}).flatMap(([pattern, targets]) => {
    const [prefix = "", suffix] = pattern.split("*");
    const fits =
      suffix === undefined ? specifier === prefix : specifier.startsWith(prefix) && specifier.endsWith(suffix);
    const rank = suffix === undefined ? Number.POSITIVE_INFINITY : prefix.length;
    const star = specifier.slice(prefix.length, specifier.length - (suffix ?? "").length);
    return fits && Array.isArray(targets) ? [{ rank, star, targets }] : [];
  });
  const [best] = matches.sort((a, b) => b.rank - a.rank);
  const base = baseUrl ?? paths?.directory ?? directory;
  const mapped =
    best?.targets.map((target) =>
      path.resolve(
        base,
        String(target).replace("*", () => best.star),
      ),
    ) ?? [];
  return baseUrl === undefined ? mapped : [...mapped, path.resolve(baseUrl, specifier)];
}

/** The class fields that the nearest `tsconfig.json` asks for. */
export function fieldStyleIn(directory: string): FieldStyle {
  const { target = "esnext", useDefineForClassFields } = nearestSettings(directory);
  const isLowered = /^es(?:[356]|201\d|202[01])$/i.test(target);
  return { isAssigned: !(useDefineForClassFields ?? !isLowered), isLowered };
}

export function hasExperimentalDecorators(directory: string): boolean {
  return nearestSettings(directory).experimentalDecorators === true;
}

/** Since TypeScript 6, `strict` is the default. */
export function hasStrictNullChecks(directory: string): boolean {
  const { strictNullChecks, strict } = compilerOptionsIn(directory);
  return (strictNullChecks ?? strict ?? !isBeforeTypeScript6(path.resolve(directory, "tsconfig.json"))) === true;
}

/** Whether an import whose names are unused, or only types, still runs its file. */
export function keepsUnusedImports(options: Readonly<Record<string, unknown>>): boolean {
  const { importsNotUsedAsValues = "remove", preserveValueImports, verbatimModuleSyntax } = options;
  return verbatimModuleSyntax === true || preserveValueImports === true || importsNotUsedAsValues !== "remove";
}

/** The `compilerOptions` of the nearest `tsconfig.json`, with the inherited ones. */
export function compilerOptionsIn(directory: string): Readonly<Record<string, unknown>> {
  return nearestSettings(directory).all ?? {};
}

/** The files of which `tsc` may have made `file`, if that is below an `outDir`. */
export function sourcesOfOutput(file: string): readonly string[] {
  const [config] = configsAbove(path.dirname(file));
  const { outDir, rootDir } = config === undefined ? {} : readSettings(config, []);
  const name = outDir === undefined ? ".." : path.relative(outDir, file).replace(/js$/, "ts");
  if (config === undefined || name.startsWith("..")) return [];
  return (rootDir === undefined ? ["src", "."] : [rootDir]).map((root) =>
    path.resolve(path.dirname(config), root, name),
  );
}

/** As in editors, a file that does not include the directory gives way to one further up that does. */
function nearestSettings(directory: string): Settings {
  const files = configsAbove(directory);
  const including =
    files.length > 1 ? files.find((each) => includes(projectFor(directory, each), directory)) : undefined;
  const file = including ?? files[0];
  return file === undefined ? {} : withDefaultTarget(readSettings(projectFor(directory, file), []), file);
}

function configsAbove(directory: string): readonly string[] {
  const file = path.join(directory, "tsconfig.json");
  const parent = path.dirname(directory);
  return [...(existsSync(file) ? [file] : []), ...(parent === directory ? [] : configsAbove(parent))];
}

/** Whether `project` may have files of `directory`. */
function includes(project: string, directory: string): boolean {
  const { files: listed, include: patterns = listed === undefined ? ["."] : [] } = parseWithComments(project);
  return [patterns, listed ?? []].flat().some((pattern) => {
    const start = path.resolve(path.dirname(project), String(pattern).replace(/[^/]*[*?].*|[^/]*\.[cm]?[jt]sx?$/s, ""));
    return `${path.resolve(directory)}${path.sep}`.startsWith(start + path.sep);
  });
}

/** Before TypeScript 6, the default target is ES5, unless `module` names a release of Node. */
function withDefaultTarget(settings: Settings, file: string): Settings {
  if (settings.target !== undefined || settings.lacksBase || /^node/i.test(String(settings.all?.module)))
    return settings;
  return isBeforeTypeScript6(file) ? { ...settings, target: "es5", all: { ...settings.all, target: "es5" } } : settings;
}

function isBeforeTypeScript6(file: string): boolean {
  const manifest = findBase("typescript/package.json", file);
  return manifest !== undefined && /^[0-5]\./.test(String(parseWithComments(manifest).version));
}

/** A file that only lists other projects leaves each directory to the first of them that includes it. */
function projectFor(directory: string, file: string): string {
  const { files, include = [], references } = parseWithComments(file);
  if (!Array.isArray(references) || !Array.isArray(files) || [files, include].flat().length > 0) return file;
  const projects = references
    .map((each) => path.resolve(path.dirname(file), String(Object(each).path)))
    .map((place) => (place.endsWith(".json") ? place : path.join(place, "tsconfig.json")))
    .filter((project) => existsSync(project));
  return projects.find((project) => includes(project, directory)) ?? file;
}

/** A missing base is skipped: the one that `landform types` writes is not there in a fresh clone. */
function readSettings(file: string, extending: readonly string[]): Settings {
  const { extends: bases = [], compilerOptions } = parseWithComments(file, path.dirname(extending[0] ?? file));
  const { baseUrl, experimentalDecorators, outDir, paths, rootDir, target, useDefineForClassFields } = isRecord(
    compilerOptions,
  )
    ? compilerOptions
    : {};
  const directory = path.dirname(file);
  const inherited = [bases].flat().flatMap((name): readonly Settings[] => {
    const base = findBase(String(name), file);
    if (base === undefined) return [{ lacksBase: true }];
    return extending.includes(base) ? [] : [readSettings(base, [...extending, file])];
  });
  const resets = Object.fromEntries(
    Object.entries(Object(compilerOptions)).flatMap(([name, value]) => (value === null ? [[name, undefined]] : [])),
  );
  return Object.assign(
    {},
    ...inherited,
    resets,
    { all: Object.assign({}, ...inherited.map(({ all }) => all), compilerOptions, resets) },
    typeof target === "string" && { target },
    typeof useDefineForClassFields === "boolean" && { useDefineForClassFields },
    typeof experimentalDecorators === "boolean" && { experimentalDecorators },
    typeof baseUrl === "string" && { baseUrl: path.resolve(directory, baseUrl) },
    typeof outDir === "string" && { outDir: path.resolve(directory, outDir) },
    typeof rootDir === "string" && { rootDir: path.resolve(directory, rootDir) },
    isRecord(paths) && { paths: { directory, patterns: paths } },
  );
}

function findBase(name: string, from: string): string | undefined {
  for (const candidate of [name, `${name}.json`, `${name}/tsconfig.json`]) {
    try {
      const file = createRequire(from).resolve(candidate);
      if (file.endsWith(".json")) return file;
    } catch {}
  }
  return undefined;
}

const stringOrComment = /("(?:[^"\\]|\\.)*")|\/\/.*|\/\*[\s\S]*?\*\//g;
const stringOrLastComma = /("(?:[^"\\]|\\.)*")|,(?=\s*[}\]])/g;

/** A path that starts with the variable `configDir` is in that directory, which for a base file is that of the file which extends it. */
function parseWithComments(file: string, configDir = path.dirname(file)): Readonly<Record<string, unknown>> {
  const text = readFileSync(file, "utf8").replace(stringOrComment, "$1").replace(stringOrLastComma, "$1").trim();
  try {
    const settings: unknown = JSON.parse(text || "{}", (_, value: unknown) =>
      typeof value === "string" ? value.replace(/^\$\{configDir\}/, () => path.resolve(configDir)) : value,
    );
    return isRecord(settings) ? settings : {};
  } catch {
    throw new Error(`${file} is not valid JSON, so its settings cannot be used. Correct the file.`);
  }
}

import { existsSync, readdirSync } from "node:fs";
import { mkdir } from "node:fs/promises";
import { createRequire } from "node:module";
import path from "node:path";
import { formatProvider, impliedProvider } from "@landform/addrs";
import { nodeConfigFiles } from "@landform/config";
import { type Diagnostic, fileProblem, type WithDiagnostics } from "@landform/diagnostics";
import { providerRequirements } from "@landform/installer";
import { installationProblems, installationUrl, replaceFile } from "@landform/system";
import { formatDeclarations, type TypedProvider } from "@landform/typescript-config/types";
import type { Project } from "../project.js";
import { selectionProblems } from "../providers/check-providers.js";
import { SchemaCatalog } from "../providers/schema-catalog.js";
import { hasPartialProgram } from "./partial-programs.js";
import { programModules } from "./program-modules.js";

type TypesPlace = Pick<Project, "directory" | "dataDirectory">;

/**
 * Write the declarations for the projects' programs into the data directory of `top`, with compiler settings that find them and
 * this installation's own. Its `tsconfig.json` is created if there is none. The value lists the files.
 */
export async function writeTypes(
  projects: readonly Project[],
  top: TypesPlace,
): Promise<WithDiagnostics<readonly string[]>> {
  const providers = new Map<string, TypedProvider>();
  for (const project of projects) {
    const { value, diagnostics } = await typedProviders(project);
    if (diagnostics.length > 0) return { value: [], diagnostics };
    for (const each of value) providers.set(keyOf(each), each);
  }
  const unavailable = installationProblems();
  if (unavailable.length > 0) return { value: [], diagnostics: unavailable };
  const library = libraryDirectory();
  if (library === undefined) return { value: [], diagnostics: [notBuilt] };

  const nodes = new Set(projects.flatMap((project) => [project.root, ...programModules(project)]));
  const directory = path.join(top.dataDirectory.path, "types");
  const settingsFile = path.join(directory, "tsconfig.json");
  const files = new Map([
    [path.join(directory, "schemas.d.ts"), formatDeclarations([...providers.values()], [...nodes])],
    [settingsFile, formatJson(compilerSettings(top.directory, directory))],
    ...entryDeclarations(library, path.join(directory, "packages", "landform")),
  ]);

  const ownFile = path.join(top.directory, "tsconfig.json");
  const own = await nodeConfigFiles.read(ownFile);
  const base = relativePath(top.directory, settingsFile);
  if (own === undefined) files.set(ownFile, formatJson({ extends: base }));
  const isLinked = own === undefined || Buffer.from(own).includes(base);
  const problems = await writeAll(files);
  const listed = [...files.keys()].filter((file) => !file.startsWith(path.join(directory, "packages")));
  return { value: listed, diagnostics: isLinked ? problems : [...problems, notExtended(ownFile, base)] };
}

async function typedProviders(project: Project): Promise<WithDiagnostics<readonly TypedProvider[]>> {
  const unselected = await selectionProblems(project);
  if (unselected.length > 0) return { value: [], diagnostics: unselected };
  const required = Array.from(providerRequirements(project.root, undefined).values(), ({ provider }) => provider);
  // A program that has failed may not have named all its providers yet.
  const locked = hasPartialProgram(project.root)
    ? Array.from(project.lockFile.values(), ({ provider }) => provider)
    : [];
  const addresses = [impliedProvider("terraform", project.dialect.registryHost), ...required, ...locked];
  const catalog = await SchemaCatalog.load(project, addresses);
  if (catalog.problems.length > 0) return { value: [], diagnostics: catalog.problems };
  const providers = addresses.flatMap((provider) => {
    const schemas = catalog.get(provider);
    const version = project.lockFile.get(formatProvider(provider))?.version;
    return schemas === undefined ? [] : [{ provider, version, schemas }];
  });
  return { value: providers, diagnostics: [] };
}

function keyOf({ provider, version }: TypedProvider): string {
  return JSON.stringify([formatProvider(provider), version]);
}

function compilerSettings(projectDirectory: string, directory: string): object {
  const hasNodeTypes = resolveFrom(path.resolve(projectDirectory, "tsconfig.json"), "@types/node/package.json");
  return {
    compilerOptions: {
      target: "es2023",
      lib: ["es2023"],
      types: hasNodeTypes === undefined ? [] : ["node"],
      module: "preserve",
      moduleResolution: "bundler",
      allowImportingTsExtensions: true,
      strict: true,
      allowJs: true,
      resolveJsonModule: true,
      skipLibCheck: true,
      noEmit: true,
      // Unlike "paths", this is not replaced by the aliases in the project's own file.
      typeRoots: ["./packages", ...typePackages(projectDirectory)],
    },
    files: ["schemas.d.ts"],
    include: ["*.tf.ts", "*.tf.mts", "*.tf.cts", "policies/**/*.ts", "*policy.ts"].map(
      (files) => `${relativePath(directory, projectDirectory)}/**/${files}`,
    ),
  };
}

/** The directories that the compiler searches by default. */
function typePackages(directory: string): readonly string[] {
  return (
    createRequire(path.resolve(directory, "tsconfig.json"))
      .resolve.paths("@types/node")
      ?.map((base) => path.join(base, "@types"))
      .filter((base) => existsSync(base)) ?? []
  );
}

/** For each entry of this installation, a file below `directory` that passes its declarations on. */
function entryDeclarations(library: string, directory: string): readonly (readonly [string, string])[] {
  const names = readdirSync(library, { recursive: true, encoding: "utf8" }).filter((name) => name.endsWith(".d.ts"));
  return names.map((name) => [
    path.join(directory, name),
    `export * from ${JSON.stringify(path.join(library, name.replace(/\.d\.ts$/, ".js")))};\n`,
  ]);
}

/** Where the entries of the running installation and their declarations are. */
function libraryDirectory(): string | undefined {
  const entry = resolveFrom(installationUrl(import.meta.url), "landform/config");
  return entry && path.dirname(entry);
}

function resolveFrom(file: string, specifier: string): string | undefined {
  try {
    return createRequire(file).resolve(specifier);
  } catch {
    return undefined;
  }
}

async function writeAll(files: ReadonlyMap<string, string>): Promise<readonly Diagnostic[]> {
  for (const [file, content] of files) {
    try {
      await mkdir(path.dirname(file), { recursive: true });
      await replaceFile(file, content);
    } catch (error) {
      return [{ severity: "error", summary: "Failed to write declarations", detail: `${fileProblem(error, file)}.` }];
    }
  }
  return [];
}

function relativePath(from: string, to: string): string {
  const relative = path.relative(from, to).replaceAll(path.sep, "/");
  return /^\.\.(\/|$)/.test(relative) ? relative : `./${relative}`;
}

function formatJson(value: object): string {
  return `${JSON.stringify(value, null, 2)}\n`;
}

function notExtended(file: string, base: string): Diagnostic {
  const detail = `Add "extends": "${base}" to ${file}, so that the compiler finds the declarations.`;
  return { severity: "warning", summary: "Declarations are not in use", detail };
}

const notBuilt: Diagnostic = {
  severity: "error",
  summary: "The library's declarations are missing",
  detail: 'This installation of landform has only the command line. Reinstall it, or run "npm run build" in its clone.',
};

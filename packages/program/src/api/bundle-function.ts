import { existsSync, readFileSync } from "node:fs";
import path from "node:path";
import { buffer } from "node:stream/consumers";
import { messageOf } from "@landform/diagnostics";
import { emitsDecoratorMetadata, isOwnTypeScript, sourceOf } from "@landform/typescript";
import type { BuildOptions, Message, Plugin } from "esbuild-wasm";
import { lateSetting } from "../run/late-settings.js";
import { readsFunctionText, withFunctionText } from "./bundled-function-text.js";
import { implicitGlobals, withGlobals, withModuleParents, withNodeNamespaces } from "./bundled-scripts.js";
import { missedSources, withFileLookUp } from "./computed-imports.js";
import { earlyUses, hasImportCycle } from "./early-uses.js";
import { hasOwnAnnotations, importDifferences } from "./import-differences.js";
import { buildMapped } from "./mapped-code.js";
import { keepSloppyThis } from "./sloppy-this.js";
import { fileSeekers, maySeekFiles, packageOf, unbundledFile } from "./unbundled-files.js";

/** Bundled CommonJS packages call `require` for Node's own modules. */
const banner =
  'import { createRequire as __createRequire } from "node:module"; globalThis.require ??= __createRequire(import.meta.url);';

/** A module has neither. */
const define = { __dirname: "import.meta.dirname", __filename: "import.meta.filename" };

/** As in a program, TypeScript that imports `./a.js` gets `a.ts`, although `tsc` has left an `a.js` beside it. */
const preferSources: Plugin = {
  name: "prefer-sources",
  setup(build): void {
    build.onResolve({ filter: /\.[cm]?js$/ }, async ({ path: specifier, importer, kind, resolveDir }) => {
      if (!isOwnTypeScript(importer.replaceAll(path.sep, "/"))) return undefined;
      // Without an importer, this call does not come back here.
      const found = await build.resolve(specifier, { kind, resolveDir });
      const source = found.external ? undefined : sourceOf(found.path.replaceAll(path.sep, "/"));
      return source === undefined ? undefined : { path: path.normalize(source) };
    });
  },
};

/** The bundler loads a JSON file a second time for an import with attributes, but Node has one object. */
function shareJson(files: readonly string[]): Plugin {
  return {
    name: "share-json",
    setup(build): void {
      build.onLoad({ filter: /\.json$/ }, ({ path: file, with: { type } }) =>
        type === "json" && files.includes(file)
          ? { contents: `export default require(${JSON.stringify(`./${path.basename(file)}`)});` }
          : undefined,
      );
    },
  };
}

const onlyForBundlers =
  'A package has no export that Node can load, so all packages are bundled with the condition "module", which Node ignores. Use a release of that package that runs in Node.';

let runningBuilds = 0;

export interface Bundle {
  readonly archive: Buffer;
  /** The packages and own files whose code may look for files that the archive lacks. */
  readonly fileSeekers: readonly string[];
  /** What may fail or differ when the function runs. */
  readonly doubts: readonly string[];
}

/** The archive for `bundle`. Nothing in it depends on the time, the time zone or the directory of the build. */
export async function bundleFunction(entry: string, external: readonly string[]): Promise<Bundle> {
  const [code, { default: yazl }] = await Promise.all([compile(entry, external), import("yazl")]);
  const archive = new yazl.ZipFile();
  // Stored, because the bytes of compressed data depend on Node's release.
  const options = { mtime: new Date(1980, 0, 1), mode: 0o100644, compress: false, forceDosTimestamp: true };
  archive.addBuffer(Buffer.from(code.contents), code.name, options);
  archive.end();
  return { archive: await buffer(archive.outputStream), fileSeekers: code.fileSeekers, doubts: code.doubts };
}

interface Code extends Omit<Bundle, "archive"> {
  readonly name: string;
  readonly contents: string;
}

async function compile(entry: string, external: readonly string[]): Promise<Code> {
  const esbuild = await import("esbuild-wasm");
  const directory = path.dirname(entry);
  // Without a list, the bundler adds "module". With "module-sync", `require` would not get the export "module.exports".
  const conditions: string[] = [];
  const settings = {
    entryPoints: [entry],
    absWorkingDir: directory,
    external: [...external],
    bundle: true,
    plugins: [preferSources, keepSloppyThis()],
    write: false as const,
    metafile: true as const,
    platform: "node" as const,
    target: "node20",
    conditions,
    // Also drops the comments that name each source file.
    minifyWhitespace: true,
    // Otherwise the second class of a name is renamed, which its `name` shows.
    keepNames: true,
    ignoreAnnotations: false,
    logLevel: "silent" as const,
  };
  runningBuilds++;
  try {
    const forModule = { format: "esm", banner: { js: banner }, define } as const;
    const buildModule = () => esbuild.build({ ...settings, ...forModule });
    const first = await buildModule().catch((error: unknown) => {
      // A package that is only meant for bundlers has nothing that Node could load instead.
      if (!messageOf(error).includes("Could not resolve")) throw error;
      conditions.push("module");
      return buildModule();
    });
    // Node runs `import "./setup.js"` whatever "sideEffects" in package.json says, and a call that is marked as pure.
    settings.ignoreAnnotations =
      first.warnings.some(({ id }) => id === "ignored-bare-import") ||
      hasOwnAnnotations(first.metafile.inputs, directory);
    const loadedTwice = Object.keys(first.metafile.inputs)
      .flatMap((name) => /^(.*\.json) with \{/.exec(name)?.[1] ?? [])
      .filter((name) => name in first.metafile.inputs)
      .map((name) => path.resolve(directory, name));
    if (loadedTwice.length > 0) settings.plugins.push(shareJson(loadedTwice));
    const asModule = settings.ignoreAnnotations || loadedTwice.length > 0 ? await buildModule() : first;
    const unmatched = asModule.warnings.find(
      ({ id, location }) => id === "empty-glob" && location?.file.includes("node_modules/") === false,
    );
    if (unmatched?.location)
      throw new Error(
        `${unmatched.location.file}:${unmatched.location.line} imports a computed path that matches no file, so it would fail when it runs. Write the extension that the files have, such as ".ts", or import each file by its name.`,
      );
    const { inputs, outputs } = asModule.metafile;
    // As a module, CommonJS has only a default export, and `export *` of it none. A runtime would not find the handler.
    const isCommonJs = Object.values(outputs).some(
      ({ entryPoint = "", exports }) =>
        inputs[entryPoint]?.format === "cjs" ||
        (exports.length === 0 && asModule.outputFiles.some(({ text }) => text.includes("__reExport("))),
    );
    const { outputFiles } = isCommonJs ? await esbuild.build({ ...settings, format: "cjs" }) : asModule;
    const [output, ...others] = outputFiles;
    if (output === undefined || others.length > 0) throw new Error("it imports files that are not code");
    const mapped = (options: BuildOptions) => buildMapped(esbuild.build, { ...settings, ...options });
    const code = readsFunctionText(inputs, directory)
      ? withFunctionText(await mapped(isCommonJs ? { format: "cjs" } : forModule))
      : { text: output.text, doubts: [] };
    const packages = new Set(Object.keys(inputs).flatMap((name) => packageOf(name) ?? []));
    const ownCode = { ...forModule, external: [...external, ...packages], keepNames: false };
    const doubts = [
      ...code.doubts,
      ...(hasImportCycle(inputs) ? earlyUses(await mapped(ownCode), directory) : []),
      ...asModule.warnings.flatMap(importDoubt),
      ...conditions.map(() => onlyForBundlers),
      ...missedSources(inputs, directory),
      ...(await importDifferences(asModule.metafile, directory)),
    ];
    for (const input of Object.keys(inputs).filter((name) => /^(?!.*node_modules\/).*\.[cm]?[jt]sx?$/.test(name))) {
      if (
        output.text.includes("__decorateClass(") &&
        emitsDecoratorMetadata(path.dirname(path.resolve(directory, input)))
      )
        throw new Error(
          `its decorators would lack the types that "emitDecoratorMetadata" asks for. Compile it with tsc into another directory and bundle that, or turn the option off.`,
        );
      const late = await lateSetting(input, readFileSync(path.resolve(directory, input), "utf8"));
      if (late !== undefined) doubts.push(`${input}:${late.line}: ${late.detail}`);
      const missing = unbundledFile(path.resolve(directory, input), output.text);
      if (missing !== undefined)
        throw new Error(
          `${input} opens "${missing}" when it runs, but the archive has only what is imported. Import the file, or build the archive yourself and use asset.`,
        );
    }
    const annotated = maySeekFiles(output.text)
      ? await esbuild.build({ ...settings, format: "esm", minifyWhitespace: false, legalComments: "none" })
      : undefined;
    // A file that neither imports nor exports has no format, and Node runs it as a script.
    const scripts = Object.keys(inputs)
      .filter((name) => inputs[name]?.format !== "esm" && /\.c?js$/.test(name))
      .map((name) => path.resolve(directory, name))
      .filter(existsSync);
    const globals = await Promise.all(
      scripts.map((file) => implicitGlobals(readFileSync(file, "utf8"), esbuild.transform)),
    );
    return {
      doubts,
      name: isCommonJs ? "index.js" : "index.mjs",
      contents: withGlobals(withModuleParents(withNodeNamespaces(withFileLookUp(code.text))), globals.flat()),
      fileSeekers: fileSeekers(annotated?.outputFiles[0]?.text ?? "", new Set(Object.keys(inputs)), external),
    };
  } catch (error) {
    throw new Error(`${path.basename(entry)} cannot be bundled: ${messageOf(error)}`);
  } finally {
    if (--runningBuilds === 0) await esbuild.stop();
  }
}

const importAdvice: Readonly<Record<string, string>> = {
  "call-import-namespace": 'Import the function without "* as".',
  "import-is-undefined": "Correct the name, or export it.",
};

/** A member that is read with `?.` is known to be optional. */
function importDoubt({ id, location, text }: Message): readonly string[] {
  const advice = importAdvice[id];
  if (advice === undefined || location === null || location.file.includes("node_modules/")) return [];
  if (location.lineText.startsWith("?.", location.column + location.length)) return [];
  return [`${location.file}:${location.line}: ${text}. ${advice}`];
}

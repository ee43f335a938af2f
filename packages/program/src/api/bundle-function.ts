import path from "node:path";
import { buffer } from "node:stream/consumers";
import { messageOf } from "@landform/diagnostics";
import { emitsDecoratorMetadata, isOwnTypeScript, sourceOf } from "@landform/typescript";
import type { Plugin } from "esbuild-wasm";
import { fileSeekers, maySeekFiles, unbundledFile } from "./unbundled-files.js";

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

let runningBuilds = 0;

export interface Bundle {
  readonly archive: Buffer;
  /** The packages and own files whose code may look for files that the archive lacks. */
  readonly fileSeekers: readonly string[];
}

/** The archive for `bundle`. Nothing in it depends on the time, the time zone or the directory of the build. */
export async function bundleFunction(entry: string, external: readonly string[]): Promise<Bundle> {
  const [code, { default: yazl }] = await Promise.all([compile(entry, external), import("yazl")]);
  const archive = new yazl.ZipFile();
  // Stored, because the bytes of compressed data depend on Node's release.
  const options = { mtime: new Date(1980, 0, 1), mode: 0o100644, compress: false, forceDosTimestamp: true };
  archive.addBuffer(Buffer.from(code.contents), code.name, options);
  archive.end();
  return { archive: await buffer(archive.outputStream), fileSeekers: code.fileSeekers };
}

interface Code extends Pick<Bundle, "fileSeekers"> {
  readonly name: string;
  readonly contents: Uint8Array;
}

async function compile(entry: string, external: readonly string[]): Promise<Code> {
  const esbuild = await import("esbuild-wasm");
  const directory = path.dirname(entry);
  const settings = {
    entryPoints: [entry],
    absWorkingDir: directory,
    external: [...external],
    bundle: true,
    plugins: [preferSources],
    write: false as const,
    metafile: true as const,
    platform: "node" as const,
    target: "node20",
    // Also drops the comments that name each source file.
    minifyWhitespace: true,
    // Otherwise the second class of a name is renamed, which its `name` shows.
    keepNames: true,
    logLevel: "silent" as const,
  };
  runningBuilds++;
  try {
    const asModule = await esbuild.build({ ...settings, format: "esm", banner: { js: banner }, define });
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
    for (const input of Object.keys(inputs).filter((name) => /^(?!.*node_modules\/).*\.[cm]?[jt]sx?$/.test(name))) {
      if (
        output.text.includes("__decorateClass(") &&
        emitsDecoratorMetadata(path.dirname(path.resolve(directory, input)))
      )
        throw new Error(
          `its decorators would lack the types that "emitDecoratorMetadata" asks for. Compile it with tsc into another directory and bundle that, or turn the option off.`,
        );
      const missing = unbundledFile(path.resolve(directory, input), output.text);
      if (missing !== undefined)
        throw new Error(
          `${input} opens "${missing}" when it runs, but the archive has only what is imported. Import the file, or build the archive yourself and use asset.`,
        );
    }
    const annotated = maySeekFiles(output.text)
      ? await esbuild.build({ ...settings, format: "esm", minifyWhitespace: false, legalComments: "none" })
      : undefined;
    return {
      name: isCommonJs ? "index.js" : "index.mjs",
      contents: output.contents,
      fileSeekers: fileSeekers(annotated?.outputFiles[0]?.text ?? "", new Set(Object.keys(inputs)), external),
    };
  } catch (error) {
    throw new Error(`${path.basename(entry)} cannot be bundled: ${messageOf(error)}`);
  } finally {
    if (--runningBuilds === 0) await esbuild.stop();
  }
}

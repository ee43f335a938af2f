import { createRequire } from "node:module";
import path from "node:path";
import type * as esbuild from "esbuild";
import { globalsCode } from "./runtime.js";
import type { Trace } from "./trace.js";

/** Make one file of the entry and its imports, with the esbuild that the user's project has installed. */
export async function minify({ entry, base, disk }: Trace, external: readonly string[]) {
  const installed = disk.findPackage("esbuild", path.dirname(entry)) ?? disk.findPackage("esbuild", base);
  if (installed === undefined)
    throw new Error('"minify" needs the package esbuild. Run: npm install --save-dev esbuild');
  const { build }: typeof esbuild = createRequire(entry)(installed);
  // The target is that of users' runtimes, not ours. Another would change their hashes, and so redeploy their functions.
  const buildAs = (format: "esm" | "cjs") =>
    build({
      ...{ entryPoints: [entry], absWorkingDir: path.dirname(entry), external: [...external], logLevel: "silent" },
      ...{ bundle: true, minify: true, keepNames: true, platform: "node", target: "node20", format },
      ...{ write: false, metafile: true },
    });
  const noteRead = (file: string): unknown => disk.ask("stamp", path.resolve(path.dirname(entry), file));
  const asModule = await buildAs("esm").catch((failure: Partial<esbuild.BuildFailure>) => {
    for (const { location } of failure.errors ?? []) if (location) noteRead(location.file);
    throw failure;
  });
  for (const file of Object.keys(asModule.metafile.inputs)) noteRead(file);
  const isModule = asModule.metafile.inputs[path.basename(entry)]?.format !== "cjs";
  const code = (isModule ? asModule : await buildAs("cjs")).outputFiles[0]?.text ?? "";
  const globals = isModule ? globalsCode(["require", "__dirname", "__filename"]) : "";
  return { code: globals + code.replace(/^#!.*/, ""), isModule };
}

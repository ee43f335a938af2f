import { readFileSync } from "node:fs";
import path from "node:path";
import { build } from "esbuild";
import { hasBrowserScript, inlineBrowserScripts } from "../browser-scripts.ts";
import { hasExample, inlineExamples } from "../inline-examples.ts";
import { packageEntries } from "../workspace.ts";

/** The name, without `.js`, of the file for a specifier such as `@landform/lang/node`. */
export function bundleName(specifier) {
  return specifier.replaceAll("/", "+");
}

/** Bundle the package's own files into `outdir`. Libraries stay imports, and other packages are expected in the same directory. */
export function bundlePackage(root, { directory, manifest, sources }, outdir) {
  const entries = packageEntries({ directory, manifest }).map(([specifier, source]) => ({
    in: path.join(root, source),
    out: bundleName(specifier),
  }));
  return build({
    absWorkingDir: root,
    entryPoints: entries,
    outdir,
    chunkNames: `${bundleName(manifest.name)}.[name]-[hash]`,
    bundle: true,
    splitting: true,
    packages: "external",
    format: "esm",
    platform: "node",
    target: "node26",
    sourcemap: true,
    sourcesContent: false,
    logLevel: "error",
    plugins: [otherPackages, inlinedTextsIn(sources)],
  });
}

const otherPackages = {
  name: "other-packages",
  setup({ onResolve }) {
    const filter = /^(@landform\/|landform($|\/))/;
    onResolve({ filter }, ({ path: specifier }) => ({ path: `./${bundleName(specifier)}.js`, external: true }));
  },
};

/** Only the files with a script or an example pass through the plugin, because each call is a message to another process. */
function inlinedTextsIn(sources) {
  const read = (file) => readFileSync(file, "utf8");
  const inlinesText = (code) => hasBrowserScript(code) || hasExample(code);
  const files = sources.filter((file) => file.endsWith(".ts") && inlinesText(read(file)));
  const filter = new RegExp(`^(${files.map((file) => file.replace(/[\\^$.*+?()[\]{}|]/g, "\\$&")).join("|")})$`);
  const load = async ({ path: file }) => ({
    contents: inlineExamples(await inlineBrowserScripts(read(file), path.dirname(file))),
    loader: "ts",
  });
  return { name: "inlined-texts", setup: ({ onLoad }) => onLoad({ filter }, load) };
}

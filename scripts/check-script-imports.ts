// Fails if a benchmark, an oracle or a test helper imports a file or a name that is gone. No compiler checks those scripts,
// and CI runs few of them. So they are bundled with the packages' sources, and the bundle is discarded.
// Usage: node scripts/check-script-imports.ts [FOLDER...]
import { readdirSync, readFileSync } from "node:fs";
import path from "node:path";
import { fileURLToPath } from "node:url";
import { build, type Plugin } from "esbuild";

const root = fileURLToPath(new URL("..", import.meta.url));
const folders = process.argv.length > 2 ? process.argv.slice(2) : ["tests/bench", "tests/oracles", "tests/support"];
const scripts = folders
  .map((folder) => path.resolve(root, folder))
  .flatMap((folder) =>
    readdirSync(folder, { recursive: true, encoding: "utf8" }).map((name) => path.join(folder, name)),
  )
  .filter((file) => /\.(?:mjs|cjs|ts)$/.test(file) && !file.endsWith(".test.ts"));

const lateImport = /(?:\{([^{}]*)\} = )?await (import|importSource)\(\s*"([^"]+)"/g;

/** A bundler checks only the names of static imports, so this gives one for each late import in `code`. */
function staticImportsOf(code: string): string {
  return Array.from(code.matchAll(lateImport), ([, bindings = "", call, name = ""], index) => {
    const names = bindings.match(/(?<=^\s*|,\s*)\w+/g) ?? [];
    const source = call === "importSource" ? path.join(root, name) : name;
    return `\nexport { ${names.map((each) => `${each} as late${index}_${each}`)} } from ${JSON.stringify(source)};`;
  }).join("");
}

const plugin: Plugin = {
  name: "scripts",
  setup({ onLoad, onResolve }) {
    onLoad({ filter: /\.mjs$/ }, ({ path: file }) => {
      if (!scripts.includes(file)) return undefined;
      const code = readFileSync(file, "utf8");
      return { contents: code + staticImportsOf(code) };
    });
    // Following every import of other people's packages would take long, and the compiler checks those of our packages.
    onResolve({ filter: /./ }, ({ path: name, importer, kind }) => {
      const isOwn = /^(?:\.|@?landform)/.test(name) && !importer.includes("node_modules");
      return isOwn || kind === "entry-point" || scripts.includes(importer) ? undefined : { external: true };
    });
  },
};

try {
  await build({
    entryPoints: scripts.map((file, index) => ({ in: file, out: String(index) })),
    bundle: true,
    splitting: true,
    write: false,
    outdir: "unused",
    format: "esm",
    platform: "node",
    conditions: ["landform-source"],
    plugins: [plugin],
    logLevel: "error",
    logOverride: { "import-is-undefined": "error" },
  });
} catch (error) {
  // esbuild has printed its own errors.
  if (!(error instanceof Error && "errors" in error)) throw error;
  process.exitCode = 1;
}

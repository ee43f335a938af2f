// Importing the sources one by one would take seconds in each new worker. So this script, which runs once in Stryker's
// sandbox, replaces each test file by a call into a bundle.
// The sandbox has only the mutated files and the tests. Everything else is read from the repository.
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { pathToFileURL } from "node:url";
import { build } from "esbuild";
import { areaNamed, root } from "./areas.mjs";

const sandbox = process.cwd();
const { files, tests } = areaNamed(process.env.LANDFORM_MUTATION_AREA);

function sourceOf(file) {
  const name = path.relative(root, file).replaceAll(path.sep, "/");
  const copy = path.join(sandbox, name);
  const source = readFileSync(files.includes(name) && existsSync(copy) ? copy : file, "utf8");
  return tests.includes(name) ? asFunction(source) : source;
}

const leadingImports = /^(?:\s*(?:\/\/[^\n]*|\/\*.*?\*\/|import\s[^;]*;))*/s;

/** A worker loads a bundle once, but must declare its tests again for each mutant. */
function asFunction(testFile) {
  const [imports] = leadingImports.exec(testFile);
  return `${imports}\nexport async function declareTests() {${testFile.slice(imports.length)}}`;
}

const sources = {
  name: "sources",
  setup({ onLoad, onResolve }) {
    onResolve({ filter: /^[@a-z]/ }, ({ path: name }) =>
      /^@?landform/.test(name) ? undefined : { external: true, sideEffects: false },
    );
    // Tests find their data beside their sources.
    onLoad({ filter: /\.(?:ts|mjs)$/ }, ({ path: file }) => ({
      loader: "ts",
      contents: sourceOf(file)
        .replace(/(?<!["'`]|\$\{)\bimport\.meta\.url/g, JSON.stringify(pathToFileURL(file).href))
        .replace(/(?<!["'`])\bimport\.meta\.dirname(?!\.")/g, JSON.stringify(path.dirname(file))),
    }));
  },
};

await build({
  entryPoints: tests.map((test, index) => ({ in: path.join(root, test), out: String(index) })),
  outdir: "bundles",
  outExtension: { ".js": ".mjs" },
  bundle: true,
  splitting: true,
  format: "esm",
  platform: "node",
  target: "node26",
  conditions: ["landform-source"],
  plugins: [sources],
  logLevel: "error",
});

for (const [index, test] of tests.entries()) {
  const bundle = JSON.stringify(path.join(sandbox, "bundles", `${index}.mjs`));
  writeFileSync(test, `import { declareTests } from ${bundle};\nawait declareTests();\n`);
}

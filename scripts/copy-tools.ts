// jiti, TypeScript and esbuild-wasm are bundles already, and some find their parts by path. Each part becomes a file of `dist`.
import { readFile, writeFile } from "node:fs/promises";
import path from "node:path";
import { brotliCompressSync, constants } from "node:zlib";
import { minify } from "rolldown/utils";

type Read = (file: string, replacements?: Readonly<Record<string, string>>) => Promise<string>;

const jitiFile = "vendor.jiti.cjs";
const esbuildFile = "vendor.esbuild.cjs";
const wasmFile = "vendor.esbuild-service.wasm.br";

/** The file in `dist` that stands for each package. */
export const toolFiles: ReadonlyMap<string, string> = new Map([
  ["jiti", jitiFile],
  ["esbuild-wasm", esbuildFile],
]);

export const typeScriptFile = "vendor.typescript.cjs";

/** Write the tools into `outdir`, and return the paths that were read. */
export async function copyTools(root: string, outdir: string): Promise<string[]> {
  const sources: string[] = [];
  /** Fails if a new release of the package lacks a text that is to be replaced. */
  const read: Read = async (file, replacements = {}) => {
    const source = path.join(root, "node_modules", file);
    sources.push(source);
    let code = await readFile(source, "utf8");
    for (const [before, after] of Object.entries(replacements)) {
      if (code.split(before).length !== 2) throw new Error(`${file} must contain this text once: ${before}`);
      code = code.replace(before, () => after);
    }
    return code;
  };
  const files = {
    [jitiFile]: await read("jiti/lib/jiti.cjs", {
      "../dist/jiti.cjs": "./vendor.jiti-core.cjs",
      "../dist/babel.cjs": "./vendor.jiti-babel.cjs",
    }),
    "vendor.jiti-core.cjs": await read("jiti/dist/jiti.cjs"),
    "vendor.jiti-babel.cjs": await read("jiti/dist/babel.cjs"),
    [esbuildFile]: await read("esbuild-wasm/lib/main.js", {
      // The original starts the `node` on the PATH, and there may be none.
      "var esbuildCommandAndArgs = () => {": `var esbuildCommandAndArgs = () =>
  [globalThis[Symbol.for("landform.executable")]?.file ?? process.execPath, [path2.join(__dirname, "vendor.esbuild-service.cjs")]];
var unusedCommandAndArgs = () => {`,
    }),
    // The repository's own `typescript` is a later release, which is a native program.
    [typeScriptFile]: await minified(
      await read("../packages/base/typescript-loader/node_modules/typescript/lib/typescript.js"),
    ),
    "vendor.esbuild-service.cjs": await esbuildService(read),
    [wasmFile]: brotliCompressSync(await readFile(path.join(root, "node_modules", "esbuild-wasm", "esbuild.wasm")), {
      // A higher quality takes five times as long, and saves 3%.
      params: { [constants.BROTLI_PARAM_QUALITY]: 5, [constants.BROTLI_PARAM_LGWIN]: 24 },
    }),
  };
  for (const [name, code] of Object.entries(files)) await writeFile(path.join(outdir, name), code);
  return sources;
}

async function minified(source: string): Promise<string> {
  const { code, errors } = await minify(typeScriptFile, source, {
    compress: false,
    codegen: { legalComments: "inline" },
  });
  if (errors[0] !== undefined) throw new Error(`${typeScriptFile}: ${errors[0].message}`);
  return code;
}

/** esbuild's program, with Go's runtime in the same file. The WebAssembly lies beside it, or inside the executable. */
async function esbuildService(read: Read): Promise<string> {
  const wasm = `globalThis[Symbol.for("landform.executable")]?.readAsset("dist/${wasmFile}")
  ?? fs.readFileSync(path.join(__dirname, "${wasmFile}"))`;
  const runtime = await read("esbuild-wasm/wasm_exec_node.js", {
    'require("./wasm_exec");': await read("esbuild-wasm/wasm_exec.js"),
    "fs.readFileSync(process.argv[2])": "wasm",
  });
  return read("esbuild-wasm/bin/esbuild", {
    "#!/usr/bin/env node": "",
    "fs.readFileSync(wasm_exec_node, 'utf8')": JSON.stringify(runtime),
    "new Function('require', 'WebAssembly', code)": `new Function('wasm', 'require', 'WebAssembly', code)
  .bind(undefined, require('zlib').brotliDecompressSync(${wasm}))`,
  });
}

// Bundles the command line as CommonJS (docs/contributing/design/packaging.md). `main`, each group of commands and
// each large library is bundled alone, so a command loads one file with only the code that its group can reach.
import { readdir } from "node:fs/promises";
import path from "node:path";
import { build, type InputOptions, type OutputOptions, type Plugin, type RolldownOutput } from "rolldown";
import { minify } from "rolldown/utils";
import { browserScripts } from "./browser-scripts.ts";
import { toolFiles, typeScriptFile } from "./copy-tools.ts";
import { inlinedExamples } from "./inline-examples.ts";
import { chunksByEntries } from "./library-chunks.ts";
import { libraryNodeCheck, librarySyntax, writeNodeCheck } from "./library-node-check.ts";
import { libraryEntries } from "./workspace.ts";

/** Libraries that few commands need. All groups share one copy. */
const libraries = [
  "bcryptjs",
  "fflate",
  "hash-wasm",
  "node-forge",
  "pg",
  "re2js",
  "seek-bzip",
  "socks",
  "ssh2",
  "tar-stream",
  "xz-decompress",
  "yaml",
  "yauzl",
  "yazl",
];

/** Our own modules of which one copy serves all groups, with their folders. They share no state with their callers. */
const sharedModules = {
  "bundle-function": "packages/run/typescript-config/src/api/bundle",
  gunzip: "packages/language/lang/src/functions/encoding/deflate",
  "secure-context": "packages/storage/http/src",
};

/**
 * Vendors' libraries, and LGPL code, which must stay replaceable. Each specifier that our code imports becomes a file
 * `vendor.SPECIFIER.cjs`. Those of one vendor share their common code, and with it their classes.
 */
const vendors = {
  aws: /^@(aws-sdk|smithy)\//,
  azure: /^@azure\//,
  dbos: /^@dbos-inc\/dbos-sdk$/,
  google: /^google-auth-library$/,
  openpgp: /^openpgp$/,
  opentelemetry: /^@opentelemetry\//,
};

/** What libraries use if it happens to be installed. The launcher never finds it. */
const optionalPackages = ["cpu-features", "pg-native", /\.node$/];

/** These parts of @vercel/nft find the add-ons of packages. `bundle` copies packages whole, and never traces one. */
const withoutAddOnFinders: Plugin = {
  name: "without-add-on-finders",
  resolveId: { filter: { id: /^@mapbox\/node-pre-gyp$|\/binary-locators$/ }, handler: () => "empty:add-on-finder" },
  load: { filter: { id: /^empty:/ }, handler: () => "module.exports = { pregyp: { find: () => undefined } };" },
};

/** secretlint loads a copy of node-forge to open `.p12` files. Only texts are scanned here. */
const withoutKeyFileReader: Plugin = {
  name: "without-key-file-reader",
  resolveDynamicImport: (id, importer) =>
    importer?.includes("secretlint-rule-preset") && id.startsWith("./") ? "empty:key-file-reader" : null,
};

const common = {
  platform: "node",
  resolve: { conditionNames: ["landform-source", "node", "default"] },
  external: optionalPackages,
  transform: { target: "node26" },
  plugins: [browserScripts, inlinedExamples, withoutAddOnFinders, withoutKeyFileReader],
  preserveEntrySignatures: "allow-extension",
  // What one entry loads on demand, another may need from the start.
  // Re-exports of the packages form cycles of chunks, which only keep the bundler from merging some.
  checks: {
    ineffectiveChunkOptimization: false,
    ineffectiveDynamicImport: false,
    mixedExports: false,
    pluginTimings: false,
  },
  onLog(level, log, report) {
    report(log.code === "UNRESOLVED_IMPORT" ? "error" : level, log);
  },
} satisfies InputOptions;

interface Folders {
  readonly root: string;
  readonly outdir: string;
}

/**
 * Write the library's entries as ES modules into `outdir/lib`, and return the paths of the modules in them. The entries
 * share chunks, so each class exists once.
 */
export async function bundleLibrary(root: string, outdir: string): Promise<string[]> {
  const tools = [typeScriptFromLibrary, toolsFromLibrary];
  const input: InputOptions = {
    ...common,
    cwd: root,
    input: Object.fromEntries(libraryEntries(root)),
    // Bundled CommonJS libraries mention it; ssh2 only does so for a program on Windows that is not shipped.
    transform: { target: librarySyntax, define: { __dirname: "import.meta.dirname" } },
    plugins: [...common.plugins, ...tools, webCryptoOnly, bufferAlloc, awsHome, rareCurves],
  };
  const draft = await build({ ...input, write: false, output: { format: "esm", minify: false } });
  const built = await build({
    ...input,
    plugins: [libraryNodeCheck, input.plugins, minifiedThirdParties],
    output: {
      dir: path.join(outdir, "lib"),
      format: "esm",
      chunkFileNames: "chunks/[name]-[hash].js",
      codeSplitting: { groups: chunksByEntries(draft) },
      // The default would print the minified chunks in full again.
      minify: false,
      comments: { legal: true, annotation: false, jsdoc: false },
    },
  });
  await writeNodeCheck(path.join(outdir, "lib"));
  return modulesIn(built);
}

/** Write the command line's bundles into `outdir`, and return the paths of the modules in them. */
export async function bundleCommandLine(root: string, outdir: string): Promise<string[]> {
  const sources = path.join(root, "packages", "apps", "cli", "src");
  const groups = await readdir(path.join(sources, "groups"));
  const entries = new Map([["main", path.join(sources, "main.ts")]]);
  for (const file of groups) entries.set(path.basename(file, ".ts"), path.join(sources, "groups", file));
  for (const name of libraries) entries.set(name, name);
  for (const [name, folder] of Object.entries(sharedModules)) entries.set(name, path.join(root, folder, `${name}.ts`));
  const imported = new Set<string>();
  const plugins = [
    vendorBundles(imported),
    plainDefaultImports,
    uptimeClock,
    plainGroupImports(groups),
    typeScriptFromBundle,
  ];
  const modules: string[] = [];
  // Each build holds its own copy of the module graph, so running them together would take gigabytes.
  for (const [name, entry] of entries) modules.push(...modulesIn(await bundle(name, entry, plugins, { root, outdir })));
  for (const [vendor, pattern] of Object.entries(vendors)) {
    const specifiers = [...imported].filter((specifier) => pattern.test(specifier)).sort();
    modules.push(...modulesIn(await bundleVendor(vendor, specifiers, { root, outdir })));
  }
  return modules;
}

function modulesIn({ output }: RolldownOutput): string[] {
  return output.flatMap((chunk) => (chunk.type === "chunk" ? chunk.moduleIds : []));
}

const commonJs: OutputOptions = {
  format: "cjs",
  entryFileNames: "[name].cjs",
  // The launcher compiles bundles as scripts, in which `import()` has no meaning.
  dynamicImportInCjs: false,
  strict: true,
  // Reading a `var` needs no check that it has been initialized.
  topLevelVar: true,
  minify: { codegen: { asciiOnly: true } },
  comments: { legal: true, annotation: false, jsdoc: false },
};

/** `NAME.cjs` gets all that `entry` imports statically; what it imports with `import()` goes to `NAME.CHUNK.cjs`. */
function bundle(
  name: string,
  entry: string,
  plugins: readonly Plugin[],
  { root, outdir }: Folders,
): Promise<RolldownOutput> {
  return build({
    ...common,
    cwd: root,
    input: { [name]: entry },
    plugins: [...common.plugins, ...plugins, otherBundles, webCryptoOnly, bufferAlloc],
    output: {
      ...commonJs,
      dir: outdir,
      chunkFileNames: `${name}.[name].cjs`,
      codeSplitting: { groups: [{ name: "initial", tags: ["$initial"] }] },
    },
  });
}

function bundleVendor(
  vendor: string,
  specifiers: readonly string[],
  { root, outdir }: Folders,
): Promise<RolldownOutput> {
  return build({
    ...common,
    cwd: root,
    input: Object.fromEntries(specifiers.map((specifier) => [vendorBundleName(specifier), specifier])),
    // An entry that sets `module.exports` cannot also export shared code to the others.
    preserveEntrySignatures: "strict",
    // DBOS has logs and traces of its own, which we leave off.
    external: [...optionalPackages, ...(vendor === "dbos" ? [/^winston/, vendors.opentelemetry] : [])],
    plugins: [otherBundles, awsHome, rareCurves, bundledGrpc],
    // These libraries read the names of their classes, to name errors and commands.
    output: { ...commonJs, dir: outdir, chunkFileNames: `vendor.${vendor}.[name].cjs`, keepNames: true },
  });
}

function vendorBundleName(specifier: string): string {
  return `vendor.${specifier.replace("@", "").replaceAll("/", "-")}`;
}

/** Adds each vendor's specifier that the code imports to `imported`. */
function vendorBundles(imported: Set<string>): Plugin {
  return {
    name: "vendor-bundles",
    resolveId: {
      filter: { id: [...Object.values(vendors), toolPattern] },
      handler(specifier) {
        imported.add(specifier);
        return { id: `./${toolFiles.get(specifier) ?? `${vendorBundleName(specifier)}.cjs`}`, external: true };
      },
    },
  };
}

const toolPattern = new RegExp(`^(${[...toolFiles.keys()].join("|")})$`);

/** The library has its own chunks of the vendors' code, but shares the command line's copies of the tools. */
const toolsFromLibrary: Plugin = {
  name: "tools-from-library",
  resolveId: {
    filter: { id: toolPattern },
    handler: (name) => ({ id: `dist:${toolFiles.get(name)}`, external: true }),
  },
  renderChunk: (code, { fileName }) =>
    code.replaceAll('"dist:vendor.', `"${"../".repeat(fileName.split("/").length)}vendor.`),
};

/** The loader needs TypeScript in the middle of a `require`, so it cannot use `import()`. `loading` replaces its call. */
function typeScriptFrom(loading: string): Plugin {
  const call = 'createRequire(import.meta.url)("typescript")';
  return {
    name: "typescript-from-dist",
    transform: {
      filter: { id: /\.ts$/, code: call },
      handler: (code) => ({ code: code.replace(call, loading), map: null }),
    },
    resolveId: { filter: { id: /^\.\/vendor\.typescript\.cjs$/ }, handler: (id) => ({ id, external: true }) },
  };
}

const typeScriptFromBundle = typeScriptFrom(`require("./${typeScriptFile}")`);
const typeScriptFromLibrary = typeScriptFrom(`createRequire(import.meta.url)("dist:${typeScriptFile}")`);

/** Our own code in the library stays readable, for users' stack traces. */
const minifiedThirdParties: Plugin = {
  name: "minified-third-parties",
  async renderChunk(code, { fileName, modules }) {
    const theirs = Object.entries(modules).filter(([id]) => id.includes("node_modules"));
    if (theirs.reduce((sum, [, { renderedLength }]) => sum + renderedLength, 0) < code.length * 0.75) return null;
    const keepNames = { function: true, class: true };
    const result = await minify(fileName, code, {
      module: true,
      compress: false,
      mangle: { keepNames },
      codegen: { legalComments: "inline" },
    });
    if (result.errors[0] !== undefined) this.error(`${fileName}: ${result.errors[0].message}`);
    return result.code;
  },
};

/** The server has a folder `groups` too, which holds no bundles. */
const isServersGroup = (specifier: string, importer = ""): boolean =>
  specifier.includes("/groups/") && /[\\/]packages[\\/]apps[\\/]server[\\/]/.test(importer);

const otherBundles: Plugin = {
  name: "other-bundles",
  resolveId: {
    filter: {
      id: [
        /\/groups\/[a-z-]+\.js$/,
        new RegExp(`/(${Object.keys(sharedModules).join("|")})\\.js$`),
        new RegExp(`^(${libraries.join("|")})$`),
      ],
    },
    handler: (specifier, importer, { isEntry }) =>
      isEntry || isServersGroup(specifier, importer)
        ? undefined
        : { id: `./${path.basename(specifier, ".js")}.cjs`, external: true },
  },
};

const defaultImport = /^(import (?:https?|path|process|tls)(?:, \{(?: type \w+,?)+ \})? from ")node:/gm;

/** For a default import, the bundler would copy every member of Node's module at each start. Those of `http` load `fetch`. */
const plainDefaultImports: Plugin = {
  name: "plain-default-imports",
  transform: {
    filter: { id: /\.ts$/, code: /^import (https?|path|process|tls)\b/m },
    handler: (code) => ({ code: code.replace(defaultImport, "$1whole:"), map: null }),
  },
  resolveId: { filter: { id: /^whole:/ }, handler: (id) => id },
  load: { filter: { id: /^whole:/ }, handler: (id) => `export default require("${id.replace("whole:", "node:")}");` },
};

/** The first use of `performance` loads a dozen of Node's modules. Our code only compares readings of this clock. */
const uptimeClock: Plugin = {
  name: "uptime-clock",
  transform: {
    // Before scripts for browsers are inlined, which have no `process`.
    order: "pre",
    filter: { id: /\.ts$/, code: "performance.now()" },
    handler: (code) => ({ code: code.replaceAll("performance.now()", "(process.uptime() * 1000)"), map: null }),
  },
};

/** For `import()`, the bundler would copy the hundreds of exports of a group's bundle. It needs no default export. */
function plainGroupImports(groups: readonly string[]): Plugin {
  const names = groups.map((file) => path.basename(file, ".ts")).join("|");
  const wrapped = new RegExp(String.raw`(?:[\w$]+\.)?__toESM\((require\("\./(?:${names})\.cjs"\)), 1\)`, "g");
  return { name: "plain-group-imports", renderChunk: (code) => code.replace(wrapped, "$1") };
}

/** bcryptjs asks for Node's crypto where there is no Web Crypto, which every Node we run on has: we do not load both. */
const webCryptoOnly: Plugin = {
  name: "web-crypto-only",
  resolveId: {
    filter: { id: /^crypto$/ },
    handler: (_, importer) => (importer?.includes("/bcryptjs/") ? "absent:crypto" : undefined),
  },
  load: { filter: { id: /^absent:/ }, handler: () => "export default undefined;" },
};

/** seek-bzip makes its buffers in an old way, of which Node warns outside of node_modules. */
const bufferAlloc: Plugin = {
  name: "buffer-alloc",
  transform: {
    filter: { id: /\/seek-bzip\/lib\/\w+\.js$/ },
    handler: (code) => ({ code: code.replaceAll("new Buffer(", "Buffer.alloc("), map: null }),
  },
};

/** OpenPGP.js loads its helper for Brainpool and secp256k1 keys in a way that a bundler cannot follow. */
const rareCurves: Plugin = {
  name: "rare-curves",
  transform: {
    filter: { id: /[/\\]openpgp[/\\]dist[/\\]/ },
    handler(code, id) {
      const hiddenImport = "util.nodeRequire('eckey-utils')";
      if (!code.includes(hiddenImport)) this.error(`${id} no longer loads eckey-utils in the known way`);
      return {
        code: `import curveHelper from "eckey-utils";\n${code.replaceAll(hiddenImport, "curveHelper")}`,
        map: null,
      };
    },
  },
};

/** OpenTelemetry's gRPC exporter loads its client through `createRequire`, which would search `node_modules` at run time. */
const bundledGrpc: Plugin = {
  name: "bundled-grpc",
  transform: {
    filter: { id: /[/\\]otlp-grpc-exporter-base[/\\]/, code: "__require())" },
    handler: (code) => ({ code: code.replaceAll("(/* @__PURE__ */ __require())(", "require("), map: null }),
  },
};

/**
 * On Windows the AWS CLI and the SDK for Go keep single sign-on tokens below `USERPROFILE`. This SDK prefers `HOME`, and has no
 * option for it.
 */
const awsHome: Plugin = {
  name: "aws-home",
  transform: {
    filter: { id: /@smithy[/\\]/, code: "const getHomeDir =" },
    handler(code, id) {
      if (!code.includes("if (HOME)")) this.error(`${id} no longer chooses the home directory in the known way`);
      return { code: code.replace("if (HOME)", 'if (HOME && process.platform !== "win32")'), map: null };
    },
  },
};

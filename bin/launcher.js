"use strict";
// Runs the CommonJS bundles with V8's compiled code from earlier runs (docs/contributing/design/packaging.md).
// The package reads them from `dist`, and the executable from itself.
const { isAscii } = require("node:buffer");
const fs = require("node:fs");
const path = require("node:path");
const { inspect, promisify } = require("node:util");
const vm = require("node:vm");
const { gainsFromTuning, tuneV8, withDefaultFlags } = require("./v8-flags.js");

/** Modules that are slow to load and that few commands use. They load when one of their members is first read. */
const lazyModules = new Set([
  "./bcryptjs.cjs",
  "./gunzip.cjs",
  "./re2js.cjs",
  "./yaml.cjs",
  "child_process",
  "crypto",
  "dns",
  "http",
  "http2",
  "https",
  "net",
  "os",
  "readline",
  "stream",
  "stream/consumers",
  "stream/promises",
  "timers/promises",
  "tls",
  "zlib",
]);

/** The one bundle that calls `import()`, for users' packages. A script from a code cache cannot. */
const importingBundle = "vendor.jiti.cjs";

/** What makes a function of a bundle. It is joined to the bytes, because joining strings would copy the source again. */
const wrapper = { start: "(function (exports, require, module, __filename, __dirname) {", end: "\n})" };

function wrap(bytes) {
  return Buffer.concat([Buffer.from(wrapper.start), bytes, Buffer.from(wrapper.end)]);
}

/** Run the command in `process.argv`, and exit. `openCodeCache` takes the command's name. */
function runCommandLine(bundles, openCodeCache) {
  // Node's warnings, such as a library's deprecations, are nothing that a user can act on.
  process.removeAllListeners("warning");
  const command = process.argv.slice(2).find((word) => /^[a-z][a-z-]{0,19}$/.test(word)) ?? "help";
  const codeCache = openCodeCache(process.argv.includes("-all") ? `${command}-all` : command);
  const { load, scripts } = createBundleLoader(bundles, codeCache);
  if (gainsFromTuning(command, process.argv)) tuneV8();
  load("main.cjs")
    .main(process.argv, process.env)
    .then((code) => {
      if (code === 0 || code === 2) withDefaultFlags(() => codeCache.update(scripts));
      reportFailingExitListeners();
      process.exit(code);
    });
}

/** The exception of one listener would skip the others, print a bundle's source, and leave the exit code as it is. */
function reportFailingExitListeners() {
  const listeners = process.rawListeners("exit");
  let hasFailed = false;
  process.removeAllListeners("exit");
  for (const listener of listeners) {
    process.on("exit", (code) => {
      try {
        listener.call(process, code);
      } catch (error) {
        hasFailed = true;
        fs.writeSync(2, describeExitFailure(error));
      }
      if (hasFailed) process.exitCode = 1;
    });
  }
}

function describeExitFailure(error) {
  const frames = String(error?.stack ?? "").matchAll(/^ +at (?:.*\()?(.+):(\d+):\d+\)?$/gm);
  const [, file, line] = [...frames].find(([, name]) => !/^node:|\.cjs$|launcher\.js$/.test(name)) ?? [];
  const place = file === undefined ? "" : `  on ${path.relative(".", file)} line ${line}\n\n`;
  const message = error instanceof Error ? error.message : inspect(error);
  return `\nError: Exit listener failed\n\n${place}A listener for "exit" of a program, a policy or a provider threw an error: ${message}\n\nIt ran after the command had done its work, so it has prevented nothing. Move a test to the end of the file or into the hook, and catch the errors of a cleanup.\n`;
}

/** `read` gives the bytes of a bundle inside `wrapper`, and `dist` is the directory that bundles see as their own. */
function createBundleLoader({ dist, read }, codeCache) {
  const modules = new Map();
  const scripts = new Map();

  function load(name) {
    const known = modules.get(name);
    if (known !== undefined) return known.exports;
    const filename = path.join(dist, name);
    // A group gives its chunks hundreds of exports, and an object without a prototype takes them faster.
    const module = { exports: name.split(".").length === 2 ? Object.create(null) : {} };
    modules.set(name, module);
    // Vendors' code extends and calls the modules themselves, so it cannot be given lazy ones.
    const resolve = name.startsWith("vendor.") ? requireNow : requireLazily;
    compile(name, filename).runInThisContext().call(module.exports, module.exports, resolve, module, filename, dist);
    return module.exports;
  }

  function compile(name, filename) {
    const bytes = read(name);
    // Our own bundles are ASCII, which needs no decoding.
    const source = bytes.toString(isAscii(bytes) ? "latin1" : "utf8");
    if (name === importingBundle)
      return new vm.Script(source, { filename, importModuleDynamically: vm.constants.USE_MAIN_CONTEXT_DEFAULT_LOADER });
    const script = withDefaultFlags(() => new vm.Script(source, { filename, cachedData: codeCache?.read(name) }));
    scripts.set(name, script);
    return script;
  }

  /** Never searches `node_modules`, so a clone, an installed package and the executable run the same code. */
  function requireNow(id) {
    if (id.startsWith("./") && id.endsWith(".cjs")) return load(id.slice(2));
    if (id.startsWith("node:") || require("node:module").isBuiltin(id)) return requireBuiltin(id);
    throw Object.assign(new Error(`Cannot find module '${id}'`), { code: "MODULE_NOT_FOUND" });
  }

  function requireLazily(id) {
    if (id === "node:fs/promises") return filePromises;
    return lazyModules.has(id.replace("node:", "")) ? lazy(() => requireNow(id)) : requireNow(id);
  }

  return { load, scripts };
}

const builtins = new Map();

function requireBuiltin(id) {
  const builtin = builtins.get(id) ?? withDefaultFlags(() => require(id));
  builtins.set(id, builtin);
  return builtin;
}

/** `node:fs/promises` loads slowly. A small plan needs only calls that `node:fs` has too, with a callback. */
const filePromises = lazy(() => requireBuiltin("node:fs/promises"), {
  access: promisify(fs.access),
  lstat: promisify(fs.lstat),
  mkdir: promisify(fs.mkdir),
  readdir: promisify(fs.readdir),
  readFile: promisify(fs.readFile),
  realpath: promisify(fs.realpath.native),
  stat: promisify(fs.stat),
  unlink: promisify(fs.unlink),
  writeFile,
});

/** Only `node:fs/promises` writes to a file handle, or from a stream. */
function writeFile(file, content, options) {
  const isPlain = typeof file === "string" && (typeof content === "string" || ArrayBuffer.isView(content));
  return (isPlain ? promisify(fs.writeFile) : requireBuiltin("node:fs/promises").writeFile)(file, content, options);
}

/** A module that loads when one of its members is first read, other than those in `ready`. */
function lazy(load, ready = {}) {
  let loaded;
  const members = () => (loaded ??= load());
  return new Proxy(
    {},
    {
      get: (_, name) => (Object.hasOwn(ready, name) ? ready[name] : members()[name]),
      has: (_, name) => name in members(),
      ownKeys: () => Reflect.ownKeys(members()),
      getOwnPropertyDescriptor: (_, name) => ({ value: members()[name], enumerable: true, configurable: true }),
    },
  );
}

module.exports = { createBundleLoader, reportFailingExitListeners, runCommandLine, wrap, wrapper };

import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import path from "node:path";
import type { ModuleCache } from "jiti";
import { importPrefix, runtimeSpecifier, stepsSpecifier } from "../instrument/babel.js";
import type { DroppedImport, FileFacts, ImportedName } from "../instrument/imports.js";
import { builtInPrototypes } from "../isolation/shared-objects.js";
import { withWatchedResolve } from "./adapted-built-ins.js";
import { evaluationSteps, refuseLateExports, type StartedImport } from "./async-file.js";
import { BareImports } from "./bare-imports.js";
import { BuiltInModules } from "./built-in-modules.js";
import { CodeOwners } from "./code-owners.js";
import { compileScript, type Script } from "./compile-script.js";
import type { Treatment } from "./compiler.js";
import { designTypes } from "./design-types.js";
import { ErasedImports } from "./erased-imports.js";
import { type Evaluation, EvaluationOrder } from "./evaluation-order.js";
import { identify, identifyImport } from "./identify.js";
import type { ImportDoubts } from "./import-doubts.js";
import { ImportResults } from "./import-results.js";
import { ImportedNames, inCycle, removeTypes } from "./imported-names.js";
import { LoadedFiles } from "./loaded-files.js";
import type { ModuleSystemOptions } from "./module-options.js";
import { asCompiled, asRequired } from "./namespaces.js";
import { loadAddOn } from "./native-add-ons.js";
import { watchForIn } from "./old-targets.js";
import { PackageValues } from "./package-values.js";
import { conditionOfDeclarations, isEntry, packageDirectory, parseJsonFile } from "./packages.js";
import { scriptReceiver } from "./script-receiver.js";

/** Loads each file once, and shares nothing with Node's module cache or with another instance. */
export class ModuleSystem {
  readonly names = new ImportedNames();
  readonly packages = new PackageValues();
  readonly builtIns: BuiltInModules;
  readonly bareImports = new BareImports();
  readonly droppedImports: (DroppedImport & { readonly importer: string })[] = [];
  readonly erasedImports: ErasedImports;
  readonly doubts: ImportDoubts;
  /** The texts of the files that have started. */
  readonly #sources = new Map<string, string>();
  /** The files that Node has imported. */
  readonly #shared = new Set<string>();
  readonly #commonJs = new Set<string>();
  readonly #results: ImportResults;
  /** How often code has called `require` or `import`. */
  requests = 0;
  readonly #options: ModuleSystemOptions;
  readonly #loaded = new LoadedFiles();
  readonly #order = new EvaluationOrder();
  /** The files that have not ended. The last is the latest to have started or gone on. */
  readonly #loading = new Map<string, Evaluation | undefined>();
  readonly #owners = new CodeOwners();
  #entry: string | undefined;
  #watchedPath: object | undefined;

  constructor(options: ModuleSystemOptions) {
    this.#options = options;
    this.#results = new ImportResults(options.compiler);
    this.erasedImports = new ErasedImports(this.#sources, options.mainFiles);
    this.doubts = this.#results.doubts;
    this.builtIns = new BuiltInModules(options, (file) => this.#requireFor(file));
  }

  /** The exports of a file whose text is given. */
  async importSource(filename: string, source: string): Promise<Record<string, unknown>> {
    if (this.#options.mainFiles.has(filename)) this.#entry = filename;
    this.#loaded.keep(filename);
    while (this.#order.interrupted !== undefined) await this.#order.interrupted.passed.promise;
    if (this.#loaded.get(filename) === undefined) this.#compile(filename, source, this.#options.treatment, true);
    await this.#order.get(filename)?.result();
    this.names.verify(() => false);
    const exports: unknown = this.#loaded.get(filename)?.exports;
    return typeof exports === "function" ? { default: exports } : { ...Object(exports) };
  }

  /** The main file that is running. One of them may import another. */
  get mainFile(): string | undefined {
    return [...this.#loading.keys()].findLast((file) => this.#options.mainFiles.has(file)) ?? this.#entry;
  }

  /** The real paths of the files that have been compiled. */
  get sourceFiles(): Iterable<string> {
    return this.#sources.keys();
  }

  /** The real path of what `importer` would load, or the name of a module of Node or of `landform`. */
  resolve(specifier: string, importer: string): string {
    return identify(this.#options, specifier, importer, conditionOfDeclarations(importer));
  }

  /** False in doubt: of several files that are past a top-level `await`, any may be running. */
  get isLoadingPackage(): boolean {
    const started = [...this.#loading].filter(([, each]) => each?.state !== "waiting" && each?.state !== "released");
    const running = started.at(-1)?.[1]?.hasAwait ? started.filter(([, each]) => each?.hasAwait) : started.slice(-1);
    return running.length > 0 && running.every(([file]) => packageDirectory(file) !== undefined);
  }

  /** Compile and run text that needs no `await`, as strict code unless it `isScript`. */
  requireSource(filename: string, source: string, isScript = false): unknown {
    return this.#compile(filename, isScript ? source : `${source}\nexport {};`, this.#options.treatment, false);
  }

  async import(specifier: string, importer: string): Promise<object> {
    this.requests++;
    // The file must not start before the importer's next statements.
    await Promise.resolve();
    while (this.#order.interrupted !== undefined) await this.#order.interrupted.passed.promise;
    const { id, query } = identifyImport(this.#options, specifier, importer, true);
    try {
      const { evaluation, loading, exports } = this.#start(id, true, query);
      await (loading ?? evaluation?.result());
      return this.#namespace(specifier, id, importer, exports(), []);
    } catch (error) {
      return this.#failImport(id, error);
    }
  }

  #failImport(id: string, error: unknown): never {
    if (/\.[cm]?[jt]sx?$/.test(id) && this.#owners.isUsersCode(id, "")) this.#options.onFailedImport(error);
    throw error;
  }

  #start(id: string, async: boolean, query: string): Omit<StartedImport, "link"> & { exports: () => unknown } {
    const key = id + query;
    const isKnown = this.#loaded.get(key) !== undefined;
    if (async && !isKnown) this.#order.get(key)?.throwIfFailed();
    let value = this.#load(id, async, query);
    const evaluation = async ? this.#order.get(key) : undefined;
    const isLoading = async && !isKnown && evaluation === undefined && value instanceof Promise;
    const loading = isLoading ? Promise.resolve(value).then((loaded) => (value = loaded)) : undefined;
    return { evaluation, loading, exports: () => (evaluation ? this.#loaded.get(key)?.exports : value) };
  }

  #namespace(
    specifier: string,
    id: string,
    importer: string,
    exports: unknown,
    names: readonly ImportedName[],
  ): object {
    const isScript = this.#commonJs.has(id) && !this.#loading.has(id);
    return this.#results.namespace({
      importer,
      source: this.#sources.get(importer),
      specifier,
      names,
      id,
      exports: this.#exportsFor(id, importer, exports, specifier, names),
      kind: this.#shared.has(id) ? "shared" : isScript ? "commonjs" : "other",
    });
  }

  /** Whether code that is not checked may read `object` at any time: it is `process.env`, or a package exports it. */
  isSharedState(object: object): boolean {
    return object === this.#options.runtime.process.env || this.packages.isExported(object);
  }

  /** Whether any function may read the members of `object` without naming it: it is `globalThis`, or a prototype of Node's. */
  isAmbient(object: unknown): boolean {
    if (typeof object !== "object" || object === null) return false;
    return object === this.#options.global || object === globalThis || builtInPrototypes.has(object);
  }

  /** What `importer` gets for the exports of `id`. */
  #exportsFor(
    id: string,
    importer: string,
    exports: unknown,
    specifier: string,
    names: readonly ImportedName[],
  ): unknown {
    const { fileChanges } = this.#options;
    this.erasedImports.note({ importer, target: id, names, exports });
    if (this.#sources.has(id) && packageDirectory(id) === undefined)
      this.bareImports.note(id, exports, specifier, this.#sources.get(importer) ?? "");
    if (this.#owners.isUnchecked(id) && packageDirectory(importer) === undefined) this.packages.addExports(exports);
    if (id !== "node:path" || fileChanges === undefined || !this.#owners.isUnchecked(importer)) return exports;
    this.#watchedPath ??= withWatchedResolve(Object(exports), fileChanges);
    return this.#watchedPath;
  }

  /** With `async`, the result may be a promise. */
  #load(id: string, async: boolean, query = ""): unknown {
    const key = id + query;
    const known = this.#loaded.get(key);
    if (!async && this.#order.get(key)?.isPending === true)
      throw new Error(`${path.basename(id)} waits for a top-level await, so require cannot load it. Import it.`);
    if (known !== undefined) return known.exports;
    if (id.startsWith("node:")) return this.#remember(id, this.builtIns.load(id));
    if (isEntry(id)) return async ? this.#importEntry(id) : this.#options.requireEntry(id);
    this.#options.fileChanges?.note("readFile", [id]);
    if (id.endsWith(".json")) return this.#remember(key, parseJsonFile(id));
    if (id.endsWith(".node")) return this.#remember(id, loadAddOn(id, this.#options));
    if (!/\.[cm]?[jt]sx?$/.test(id) && packageDirectory(id) === undefined)
      throw new Error(`${id} is not a TypeScript, JavaScript or JSON file. Read it with readFileSync.`);
    const source = readFileSync(id, "utf8");
    const isTypeScript = /\.[cm]?tsx?$/.test(id);
    const { sharesPackages, compiler, treatment, global, replacedGlobals } = this.#options;
    if (
      sharesPackages &&
      packageDirectory(id) !== undefined &&
      !isTypeScript &&
      !this.#owners.needsOurEntries(id, source)
    ) {
      if (!async) return nativeRequire(id);
      this.#shared.add(id);
      return compiler.importShared(id, import.meta.url).then(asCompiled);
    }
    if (this.#owners.isUsersCode(id, source))
      return this.#compile(id, source, treatment, async && !/\.c[jt]s$/.test(id), key);
    const globals = { ...replacedGlobals, global, globalThis: global };
    const script = isTypeScript || id.endsWith(".mjs") ? undefined : compileScript(id, source, globals);
    return script === undefined
      ? this.#compile(id, source, "package", async, key)
      : this.#runScript(id, source, script);
  }

  /** With `async`, the file may not have ended. Its `Evaluation` has the outcome. */
  #compile(filename: string, source: string, treatment: Treatment, async: boolean, key = filename): unknown {
    const cache: ModuleCache = {};
    if (treatment !== "package") this.#options.files.add(filename);
    this.#sources.set(filename, source);
    let imported: readonly ImportedName[] = [];
    let firstExports: unknown;
    const verifyNames = (): void => this.names.verify((id) => this.#loading.has(id));
    const link = (specifier: string, target: string, exports: unknown): object => {
      const names = imported.filter((name) => name.specifier === specifier);
      const namespace = this.#namespace(specifier, target, filename, exports, names);
      if (treatment !== "package")
        for (const name of names) this.names.add({ ...name, importer: filename, target, namespace });
      verifyNames();
      const isLoading = (): boolean => this.#loading.has(target);
      if (!isLoading()) removeTypes(Object(firstExports), names, namespace);
      return treatment !== "package" && isLoading() ? inCycle(namespace, specifier, isLoading) : namespace;
    };
    const startImport = (prefixed: string): StartedImport => {
      const specifier = prefixed.slice(importPrefix.length);
      const { id, query } = identifyImport(this.#options, specifier, filename, false);
      const { exports, ...started } = this.#start(id, async, query);
      return { ...started, link: () => link(specifier, id, exports()) };
    };
    const enter = ({ names, dropped, exported, early, isScript }: FileFacts): object => {
      imported = names;
      this.droppedImports.push(...dropped.map((each) => ({ ...each, importer: filename })));
      if (isScript) this.#commonJs.add(filename);
      const require = this.#requireFor(filename, startImport);
      const main = this.#options.mainFiles.has(filename);
      const module = Object.assign(cache[filename] ?? { exports: {} }, { require });
      firstExports = module.exports;
      // Older scripts take `!module.parent` for being the main module.
      if (!main) Object.defineProperty(module, "parent", { value: { children: [] } });
      this.#loaded.set(key, module);
      const { global } = this.#options;
      return {
        ...this.#options.runtime,
        global,
        globalThis: global,
        ...this.#results.beginFile(filename, module.exports, { exported, early, names }),
        ...designTypes(filename, this.doubts),
        forIn: watchForIn(filename, this.doubts),
        main,
        receiver: scriptReceiver(global),
        require: Object.assign(require, main && { main: module }),
        import: (specifier: string) => this.import(String(specifier), filename),
      };
    };
    const onFailure = (): void => {
      this.#loading.delete(filename);
      this.#loaded.delete(key);
    };
    const evaluation = async ? this.#order.begin(key) : undefined;
    const steps =
      evaluation &&
      evaluationSteps(this.#order, evaluation, {
        startImport,
        onFailure,
        onRun: () => {
          this.#loading.delete(filename);
          this.#loading.set(filename, evaluation);
          verifyNames();
        },
        onFinish: () => {
          if (evaluation.dependents.length > 0) refuseLateExports(filename, firstExports, cache[filename]?.exports);
          this.#loading.delete(filename);
        },
      });
    const serve = (specifier: string): unknown =>
      specifier === runtimeSpecifier ? enter : specifier === stepsSpecifier ? steps : startImport(specifier).link();
    this.#loading.set(filename, evaluation);
    try {
      const result = this.#options.compiler.evaluate({ filename, source, treatment, async, cache, serve });
      // It rejects if the file cannot be compiled.
      if (steps !== undefined) Promise.resolve(result).catch(steps.fail);
      else this.#loading.delete(filename);
    } catch (error) {
      steps?.fail(error);
      onFailure();
      throw error;
    }
    return cache[filename]?.exports;
  }

  #runScript(filename: string, source: string, script: Script): unknown {
    const require = this.#requireFor(filename);
    const module = { id: filename, filename, exports: {}, require, parent: { children: [] }, children: [], paths: [] };
    this.#loaded.set(filename, module);
    this.packages.addScript(source);
    this.#commonJs.add(filename);
    this.#sources.set(filename, source);
    try {
      Reflect.apply(script, module.exports, [module.exports, require, module, filename, path.dirname(filename)]);
    } catch (error) {
      this.#loaded.delete(filename);
      throw error;
    }
    return module.exports;
  }

  #requireFor(importer: string, startImport?: (specifier: string) => StartedImport): object {
    const require = (specifier: string): unknown => {
      if (startImport !== undefined && specifier.startsWith(importPrefix)) return startImport(specifier).link();
      this.requests++;
      const id = identify(this.#options, specifier, importer);
      try {
        return this.#exportsFor(id, importer, asRequired(this.#load(id, false)), specifier, []);
      } catch (error) {
        return this.#failImport(id, error);
      }
    };
    const native = createRequire(importer);
    const resolve = (specifier: string, options?: { paths?: string[] }): string =>
      options === undefined && specifier.startsWith(".")
        ? path.normalize(identify(this.#options, specifier, importer))
        : native.resolve(specifier, options);
    return Object.assign(require, native, {
      cache: this.#loaded.requireCache,
      resolve: Object.assign(resolve, native.resolve),
    });
  }

  /** What the code gets for one of Node's modules. */
  builtIn(specifier: string): unknown {
    return this.#load(identify(this.#options, specifier, ""), false);
  }

  async #importEntry(specifier: string): Promise<unknown> {
    return this.#remember(specifier, asCompiled(await this.#options.importEntry(specifier)));
  }

  #remember(id: string, exports: unknown): unknown {
    this.#loaded.set(id, { exports });
    return exports;
  }
}

const nativeRequire = createRequire(import.meta.url);

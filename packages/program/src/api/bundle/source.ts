import { isBuiltin } from "node:module";
import path from "node:path";
import type * as t from "@babel/types";
import { isRecord } from "@landform/diagnostics";
import {
  boundBy,
  type CommonJsOutput,
  childrenOf,
  commonJsOutput,
  type FieldStyle,
  fieldStyleIn,
  keepsUnusedImports,
} from "@landform/typescript";
import type { TransformOptions } from "esbuild-wasm";
import { asCommonJs } from "./as-commonjs.js";
import type { Disk } from "./disk.js";
import { eraseTypes } from "./erase-types.js";
import { inlineEnums, type TypedModule } from "./inline-enums.js";
import { lowerFields } from "./lower-fields.js";
import { refuseForeignAssignments } from "./merged-namespaces.js";
import { repairEnums } from "./repair-enums.js";
import { installedIn, isTypeScript, resolve, typeOf } from "./resolve.js";
import { restoreParameters } from "./restore-parameters.js";
import { edited, insertion, nameOf, parse, type Syntax } from "./syntax.js";

export type Format = "module" | "commonjs" | "json" | "text" | "other";

/** A file of code, as JavaScript. */
export interface Source extends Syntax {
  readonly file: string;
  readonly format: "module" | "commonjs";
  /** Whether Node could not parse the original. */
  readonly isCompiled: boolean;
}

export function isCode(file: string): boolean {
  return /\.(?:[cm]?[jt]s|[jt]sx)$/.test(file);
}

/** Reads each file once. Call `close` at the end. */
export class Sources {
  static #compilerUsers = 0;
  readonly #disk: Disk;
  readonly #sources = new Map<string, Promise<Source>>();
  /** With their exports that are only types. */
  readonly #scripts = new Map<string, ReadonlySet<string>>();
  readonly #typed = new Map<string, Promise<Syntax | undefined>>();
  readonly #typedModules = new Map<string, TypedModule>();
  #usesCompiler = false;

  constructor(disk: Disk) {
    this.#disk = disk;
  }

  /** Throws if the file is invalid. */
  get(file: string): Promise<Source> {
    const source = this.#sources.get(file) ?? this.#load(file);
    this.#sources.set(file, source);
    return source;
  }

  /** Parses only the files whose name, package and text leave a doubt. */
  async formatOf(file: string): Promise<Format> {
    if (!isCode(file)) return file.endsWith(".json") ? "json" : file.endsWith(".txt") ? "text" : "other";
    if (!this.#sources.has(file) && file.endsWith("js")) {
      if (this.isDeclaredModule(file)) return "module";
      const mayBeModule =
        /(?:^|[;}])\s*(?:import\s*[{*"']|import\s+[\w$]+\s*(?:,|from\b)|export\s*[{*]|export\s+[a-z])/m;
      if (file.endsWith(".cjs") || !mayBeModule.test(this.#disk.text(file))) return "commonjs";
      return (await parse(this.#disk.text(file), "js", "unambiguous"))?.program.sourceType === "module"
        ? "module"
        : "commonjs";
    }
    return (await this.get(file)).format;
  }

  isDeclaredModule(file: string): boolean {
    return /\.m[jt]s$/.test(file) || (!/\.c[jt]s$/.test(file) && typeOf(file, this.#disk) === "module");
  }

  /** `undefined` unless `tsc` would compile this file of the user's to CommonJS. */
  commonJsOutput(file: string): CommonJsOutput | undefined {
    if (!isTypeScript(file) || installedIn(file) !== undefined) return undefined;
    return commonJsOutput(file, this.#disk.options(path.dirname(file)), this.isDeclaredModule(file));
  }

  /** Compile a file of TypeScript to CommonJS from now on, although it is written as an ES module. */
  makeScript(file: string, types: ReadonlySet<string>): void {
    this.#scripts.set(file, types);
    this.#sources.delete(file);
  }

  isMadeScript(file: string): boolean {
    return this.#scripts.has(file);
  }

  async close(): Promise<void> {
    if (this.#usesCompiler && --Sources.#compilerUsers === 0) await (await import("esbuild-wasm")).stop();
  }

  async #load(file: string): Promise<Source> {
    const text = this.#disk.text(file);
    const isDeclared = this.isDeclaredModule(file);
    const asJavaScript = (code: string): Promise<Syntax | undefined> =>
      parse(code, "js", isDeclared && !isTypeScript(file) ? "module" : "unambiguous");
    const plain = file.endsWith("js") ? await asJavaScript(text) : undefined;
    if (plain !== undefined && !usesExports(plain))
      return {
        ...plain,
        file,
        format: plain.program.sourceType === "module" ? "module" : "commonjs",
        isCompiled: false,
      };
    if (plain !== undefined && (isDeclared || plain.program.sourceType === "script"))
      return { ...plain, file, format: isDeclared ? "module" : "commonjs", isCompiled: false };

    // Only the compiler can remove JSX.
    const typed = file.endsWith("ts") ? await this.#withTypes(file) : undefined;
    if (typed !== undefined) refuseForeignAssignments(file, typed);
    const erased = typed && eraseTypes(typed, this.#fieldStyle(file).isAssigned);
    let syntax = plain ?? (erased === undefined ? undefined : await asJavaScript(erased));
    const revised = async (
      old: Syntax | undefined,
      revise: (old: Syntax) => string | Promise<string>,
    ): Promise<Syntax | undefined> => {
      const code = old && (await revise(old));
      return code === undefined || code === old?.text ? old : asJavaScript(code);
    };
    const compiled = async (): Promise<Syntax | undefined> => {
      const input = (await this.#withTypes(file))?.text ?? text;
      const { code, map } = await this.#compile(file, input);
      const output = await revised(await asJavaScript(code), (old) => restoreParameters(old, input, map));
      return isTypeScript(file) && /\benum\s/.test(text) ? revised(output, repairEnums) : output;
    };
    syntax ??= await compiled();
    const { isolatedModules, verbatimModuleSyntax } = this.#disk.options(path.dirname(file));
    const inlines =
      isTypeScript(file) && !installedIn(file) && isolatedModules !== true && verbatimModuleSyntax !== true;
    if (inlines)
      syntax = await revised(syntax, async (old) =>
        inlineEnums(old, this.#typedModule(file, (await this.#withTypes(file)) ?? old)),
      );
    const isScript = syntax !== undefined && (this.#scripts.has(file) || usesExports(syntax));
    if (isScript && syntax?.program.sourceType === "module") syntax = await asJavaScript(this.#converted(file, syntax));
    if (syntax === undefined) throw new Error(`${path.basename(file)} has syntax that is not supported.`);
    const isModule = isDeclared || [syntax, typed].some((each) => each?.program.sourceType === "module");
    const format = isModule && !isScript ? "module" : "commonjs";
    if (format === "commonjs" && this.#asksForStrict(file)) syntax = (await revised(syntax, strictText)) ?? syntax;
    return { ...syntax, file, format, isCompiled: true };
  }

  async #withTypes(file: string): Promise<Syntax | undefined> {
    if (!isTypeScript(file)) return undefined;
    const typed = this.#typed.get(file) ?? this.#parseTypes(file);
    this.#typed.set(file, typed);
    return typed;
  }

  async #parseTypes(file: string): Promise<Syntax | undefined> {
    const language = file.endsWith("x") ? "tsx" : "ts";
    const written = await parse(this.#disk.text(file), language, "unambiguous");
    const text = written && lowerFields(path.basename(file), written, this.#fieldStyle(file));
    return text === undefined || text === written?.text ? written : parse(text, language, "unambiguous");
  }

  #fieldStyle(file: string): FieldStyle {
    // This records the settings that `fieldStyleIn` reads.
    this.#disk.options(path.dirname(file));
    return fieldStyleIn(path.dirname(file));
  }

  #typedModule(file: string, { program }: Syntax): TypedModule {
    const imports = new Map<string, Promise<TypedModule | undefined>>();
    const load = async (specifier: string): Promise<TypedModule | undefined> => {
      const target = isBuiltin(specifier) ? undefined : this.#resolved(specifier, file);
      if (target === undefined || installedIn(target) !== undefined) return undefined;
      const typed = await this.#withTypes(target);
      return typed && this.#typedModule(target, typed);
    };
    const module = this.#typedModules.get(file) ?? {
      program,
      imported: (specifier) => imports.get(specifier) ?? imports.set(specifier, load(specifier)).get(specifier),
    };
    this.#typedModules.set(file, module);
    return module;
  }

  /** The trace reports what cannot be resolved, unless it is external. */
  #resolved(specifier: string, importer: string): string | undefined {
    try {
      return resolve(specifier, importer, "import", this.#disk)?.file;
    } catch {
      return undefined;
    }
  }

  #asksForStrict(file: string): boolean {
    const { strict, alwaysStrict = strict } = this.#disk.options(path.dirname(file));
    return alwaysStrict === true && isTypeScript(file) && installedIn(file) === undefined;
  }

  #converted(file: string, syntax: Syntax): string {
    const keepsImports = !isTypeScript(file) || keepsUnusedImports(this.#disk.options(path.dirname(file)));
    const { hasInterop = true } = this.commonJsOutput(file) ?? {};
    return asCommonJs(syntax, { hasInterop, keepsImports, types: this.#scripts.get(file) ?? new Set() });
  }

  /** For decorators, namespaces, JSX and older class fields, and for the message of a syntax error. */
  async #compile(file: string, text: string): Promise<{ code: string; map: string }> {
    const compilerOptions = this.#disk.options(path.dirname(file));
    if (!this.#usesCompiler) Sources.#compilerUsers++;
    this.#usesCompiler = true;
    const { transform } = await import("esbuild-wasm");
    const options: TransformOptions = {
      loader: file.endsWith("ts") ? "ts" : file.endsWith("tsx") ? "tsx" : file.endsWith("x") ? "jsx" : "js",
      sourcefile: path.basename(file),
      target: "node20.19",
      supported: { "import-attributes": true },
      logLevel: "silent",
      sourcemap: "external",
      tsconfigRaw: JSON.stringify({ compilerOptions: { ...compilerOptions, jsx: reactMode(compilerOptions) } }),
    };
    const { code, map } = await transform(text, options);
    if (compilerOptions.emitDecoratorMetadata === true && code.includes("__decorateClass("))
      throw new Error(
        `the decorators of ${path.basename(file)} would lack the types that "emitDecoratorMetadata" asks for. Compile it with tsc into another directory and bundle that, or turn the option off.`,
      );
    // The calls that restore names show in the text of functions, so only a file with a renamed function or class gets them.
    const declared = code.matchAll(
      /\b(?:class|function\*?) ([\w$]+)|([\w$]+\d) = (?:async|class|function|\(|[\w$]+ =>)/g,
    );
    const words = new Set(text.split(/[^\w$]+/));
    const renames = Array.from(declared, ([, a, b]) => a ?? b ?? "").some((name) => !words.has(name));
    return renames ? transform(text, { ...options, keepNames: true }) : { code, map };
  }
}

function strictText({ text, program: { directives, body } }: Syntax): string {
  const first = directives[0] ?? body[0];
  if (first === undefined || directives.some(({ value }) => value.value === "use strict")) return text;
  return edited(text, [insertion(first.start ?? 0, '"use strict"; ')]);
}

/** Node cannot run JSX that is preserved. */
function reactMode(options: unknown): unknown {
  return isRecord(options) && /^react(?:-jsx|-jsxdev)?$/i.test(String(options.jsx)) ? options.jsx : undefined;
}

/** Whether a file exports in the way of CommonJS alone. */
function usesExports(syntax: Syntax): boolean {
  const isExport = (each: t.Node): boolean => each.type.startsWith("Export") && childrenOf(each).length > 0;
  return !syntax.program.body.some(isExport) && touchesExports(syntax);
}

/** Whether a file uses `exports` or `module.exports`. */
export function touchesExports({ reads, parents, globals }: Syntax): boolean {
  const members = globals.has("module") ? reads.get("module")?.map((each) => nameOf(parents.get(each))) : [];
  return globals.has("exports") || members?.includes("exports") === true;
}

/** The names that an ES module exports by itself. */
export function exportedNames({ program }: Syntax): readonly string[] {
  return program.body.flatMap((node) => {
    if (node.type === "ExportDefaultDeclaration") return "default";
    if (node.type !== "ExportNamedDeclaration") return [];
    return [...boundBy(node.declaration), ...node.specifiers.map(({ exported }) => nameOf(exported))];
  });
}

import { createHash } from "node:crypto";
import path from "node:path";
import vm from "node:vm";
import type { createJiti } from "jiti";
import { instrumentAttempts } from "../instrument/attempts.js";
import { instrumentationVersion } from "../instrument/babel.js";
import { markCodeKind } from "../instrument/code-kind-marks.js";
import { instrumentControlFlow } from "../instrument/control-flow.js";
import { instrumentCopy } from "../instrument/function-copy.js";
import { awaitImports, instrumentImports, keepImports } from "../instrument/imports.js";
import { parseScript, parseTypeScript, transpiledMark } from "../instrument/parse.js";
import { instrumentOperations } from "../instrument/rewrite-operations.js";
import { stopClock } from "../time-limit.js";
import { emitOptionsOf, InvalidSyntaxError } from "../transpile.js";
import { isDeclaredModule, isOwnTypeScript } from "./packages.js";

const plugins = {
  checked: [
    instrumentCopy,
    instrumentImports,
    instrumentControlFlow,
    instrumentAttempts,
    instrumentOperations,
    markCodeKind("checked"),
  ],
  plain: [instrumentImports, instrumentControlFlow],
  package: [instrumentImports, markCodeKind("package")],
};

export type Treatment = keyof typeof plugins;

export interface CompiledFile {
  /** Takes the five arguments of a CommonJS module, and a function to call after the last statement. */
  readonly run: (this: unknown, ...args: unknown[]) => unknown;
  /** As JSON. Absent if each statement is on the line that it has in the source. */
  readonly sourceMap?: string | undefined;
}

/** Packages do not ship their tsconfig.json, and those with decorators in their sources expect these. */
const packageOptions = { experimentalDecorators: true, emitDecoratorMetadata: true };

const parameters = ["exports", "require", "module", "__filename", "__dirname"];
/** jiti reports a failure as code that starts with this. */
const failurePrefix = "exports.__JITI_ERROR__ = ";

/** Compiles TypeScript and ES modules to functions, with the Babel inside of jiti and with jiti's cache. */
export class Compiler {
  readonly #createJiti: typeof createJiti;
  readonly #cacheDirectory: string | undefined;

  constructor(create: typeof createJiti, cacheDirectory: string | undefined) {
    this.#createJiti = create;
    this.#cacheDirectory = cacheDirectory;
  }

  /** `async` allows top-level `await`, and `run` then returns a promise. Throws an `InvalidSyntaxError`. */
  compile(filename: string, source: string, treatment: Treatment, async: boolean): CompiledFile {
    const startClock = stopClock();
    try {
      const code = this.#transform(filename, source, treatment, async);
      const head = `(${async ? "async " : ""}function (${parameters.join(", ")}, __landformEnd) {`;
      const run = vm.runInThisContext(`${head}${code}\n;__landformEnd();})`, { filename });
      const map = code.includes(transpiledMark) ? /base64,(\S+)$/.exec(code.slice(code.lastIndexOf("//#")))?.[1] : "";
      return { run, sourceMap: map ? Buffer.from(map, "base64").toString() : undefined };
    } finally {
      startClock();
    }
  }

  #transform(filename: string, source: string, treatment: Treatment, async: boolean): string {
    const ts = /\.[cm]?tsx?$/.test(filename);
    const options: Readonly<Record<string, unknown>> = isOwnTypeScript(filename)
      ? emitOptionsOf(filename)
      : ts
        ? packageOptions
        : {};
    const mayBeScript = /\.c?js$/.test(filename) && !isDeclaredModule(filename);
    const keepsImports = options.verbatimModuleSyntax === true || options.importsNotUsedAsValues === "preserve";
    const all = [
      ...(ts ? [parseTypeScript(filename, options)] : mayBeScript ? [parseScript] : []),
      ...(keepsImports ? [keepImports] : []),
      ...plugins[treatment],
      ...(async ? [awaitImports] : []),
    ];
    // jiti rewrites an entry in place. Two processes with different texts for one path would mix their code in it.
    const digest = createHash("sha256")
      .update(JSON.stringify([source, options, mayBeScript]))
      .digest("hex")
      .slice(0, 32);
    const directory = this.#cacheDirectory;
    const jiti = this.#createJiti(filename, {
      fsCache: directory !== undefined && path.join(directory, instrumentationVersion, treatment, digest),
      interopDefault: false,
      // For debuggers, which read the map from the end of the code.
      sourceMaps: treatment !== "package",
      transformOptions: { babel: { plugins: all } },
    });
    const code = jiti.transform({ filename, source, ts, async });
    if (!code.startsWith(failurePrefix)) return code.replace(/ \/\* v\d+-\w+ \*\/\n$/, "");
    const { message, line } = JSON.parse(code.slice(failurePrefix.length));
    throw new InvalidSyntaxError(String(message).trim(), filename, line);
  }
}

/** A package's CommonJS file as it is, with these globals. `undefined` if it needs the compiler, as `import()` does. */
export function compileScript(filename: string, source: string, globals: object): CompiledFile | undefined {
  if (/\b(?:await|return) import\(|\bimport\([^)]*\)\.then/.test(source)) return undefined;
  // Unlike a parameter, an extension lets the file declare its own `process`.
  const isNeeded = new RegExp(`\\b(?:${Object.keys(globals).join("|")})\\b`).test(source);
  const contextExtensions = isNeeded ? [{ __proto__: null, ...globals }] : [];
  try {
    return {
      run: Object(vm.compileFunction(source.replace(/^#!/, "//"), parameters, { filename, contextExtensions })),
    };
  } catch {
    return undefined;
  }
}

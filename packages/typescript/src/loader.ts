import { Console } from "node:console";
import { readFileSync, realpathSync } from "node:fs";
import path from "node:path";
import process from "node:process";
import { fileProblem, type WithDiagnostics } from "@landform/diagnostics";
import type { Jiti, ModuleCache } from "jiti";
import { BackgroundWork } from "./background-work.js";
import { instrument, instrumentationVersion, runtimeSpecifier } from "./instrument.js";
import { instrumentOperands, type OperandChecks, operandRuntime } from "./instrument-operands.js";
import { type RunOptions, runUserCode } from "./run-user-code.js";
import { checkTimeLimit } from "./time-limit.js";
import { UserFiles } from "./user-files.js";

export interface LoaderOptions {
  /**
   * What specifiers such as `landform/policy` resolve to. Other entries of `landform` come from the built library of the
   * running installation, which in the command line is a second copy of the code.
   */
  readonly modules?: Readonly<Record<string, () => Promise<object>>>;
  /** Where compiled files are kept between runs. Without it, each run loads the compiler. */
  readonly cacheDirectory?: string;
  /** `load` also waits for the async functions, promises and callbacks that the file starts, and `process.exit` throws. */
  readonly awaitsBackgroundWork?: boolean;
  readonly operandChecks?: OperandChecks;
}

export interface LoadOptions extends Omit<RunOptions, "files"> {
  /** The file's content, if it is not to be read from disk. Its imports still are. */
  readonly source?: Uint8Array;
}

/** Evaluates each file once. Another loader evaluates it again, and sees changes. */
export interface Loader {
  readonly files: UserFiles;
  /** The exports of a `.ts` or `.js` file, or one error. Diagnostics name files in the way that `file` does. */
  load(file: string, options: LoadOptions): Promise<WithDiagnostics<Readonly<Record<string, unknown>> | undefined>>;
  /** Await `action` and, with `awaitsBackgroundWork`, whatever it starts. Call it under a time limit. */
  complete(action: () => unknown): Promise<void>;
}

export async function createLoader(options: LoaderOptions = {}): Promise<Loader> {
  const files = new UserFiles();
  const work = options.awaitsBackgroundWork === true ? new BackgroundWork() : undefined;
  const jiti = await createCompiler(options, files, work);
  const cache: ModuleCache = {};
  const complete = async (action: () => unknown): Promise<void> => {
    await (work === undefined ? action() : work.complete(action));
  };
  return {
    files,
    complete,
    async load(file, { source, ...run }) {
      let bytes: Uint8Array;
      try {
        bytes = source ?? readFileSync(file);
      } catch (error) {
        const detail = `${run.what} cannot be read: ${fileProblem(error, file)}.`;
        return { value: undefined, diagnostics: [{ severity: "error", summary: "Failed to read file", detail }] };
      }
      const filename = realPathOf(file);
      const { text } = files.addEntry(filename, file, bytes);
      const evaluate = async (): Promise<Record<string, unknown>> => {
        if (!(filename in cache))
          await complete(() => jiti.evalModule(text, { filename, cache, async: true, forceTranspile: true }));
        return { ...cache[filename]?.exports };
      };
      return runUserCode(evaluate, { ...run, files });
    },
  };
}

async function createCompiler(
  { modules = {}, cacheDirectory, operandChecks }: LoaderOptions,
  files: UserFiles,
  work: BackgroundWork | undefined,
): Promise<Jiti> {
  const { createJiti } = await import("jiti");
  const importEntry = (specifier: string): Promise<unknown> =>
    modules[specifier]?.() ?? createJiti(import.meta.url, { fsCache: false, interopDefault: false }).import(specifier);
  const operands = operandChecks && operandRuntime(operandChecks);
  const exit = work === undefined ? (code?: number) => process.exit(code) : refuseExit;
  const runtime = {
    enter(realPath: string) {
      files.add(realPath);
      return {
        checkTimeLimit,
        console: errorConsole,
        work,
        operands,
        exit,
        drop: (result: unknown) => work?.track(result),
      };
    },
  };
  const virtualModules = new Proxy(
    {},
    {
      has: (_, name) => name === runtimeSpecifier || /^landform($|\/)/.test(String(name)),
      get: (_, name) => (name === runtimeSpecifier ? runtime : importEntry(String(name))),
    },
  );
  return createJiti(import.meta.url, {
    fsCache:
      cacheDirectory !== undefined && path.join(cacheDirectory, instrumentationVersion, operands ? "checked" : "plain"),
    moduleCache: false,
    tryNative: false,
    virtualModules,
    transformOptions: { babel: { plugins: operands ? [instrumentOperands, instrument] : [instrument] } },
  });
}

/** With status 0, the command would seem to have succeeded. */
function refuseExit(): never {
  throw new Error("process.exit would end landform itself. Return, or throw an error.");
}

let openedConsole: Console | undefined;

/** Standard output belongs to the command, whose JSON a `console.log` would break. Opened on first use. */
const errorConsole = new Proxy(console, {
  get(_, name) {
    openedConsole ??= new Console(process.stderr);
    return Reflect.get(openedConsole, name);
  },
});

/** With forward slashes, like the paths that jiti resolves. A file that is only in memory has no real path. */
function realPathOf(file: string): string {
  let resolved = path.resolve(file);
  try {
    resolved = realpathSync(resolved);
  } catch {}
  return resolved.replaceAll(path.sep, "/");
}

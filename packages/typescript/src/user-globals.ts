// What users' code gets in place of Node's `console`, `process` and `globalThis`, which belong to landform or to its caller.
import { Console } from "node:console";
import { realpathSync } from "node:fs";
import path from "node:path";
import process from "node:process";
import type { Writable } from "node:stream";
import { format } from "node:util";
import type { BackgroundWork } from "./background-work.js";

export type Environment = Readonly<Record<string, string | undefined>>;

const exitMessage = "process.exit would end landform itself. Return, or throw an error.";

let openedConsole: Console | undefined;

/** Standard output belongs to the command, whose JSON a `console.log` would break. Opened on first use. */
export const errorConsole: Console = new Proxy(console, {
  get(_, name) {
    openedConsole ??= new Console(process.stderr);
    return Reflect.get(openedConsole, name);
  },
});

/** `base`, whose `assert` fails `work` in place of printing. */
export function assertingConsole(base: Console, work: BackgroundWork): Console {
  const assert = (condition: unknown, ...message: readonly unknown[]): void => {
    if (!condition) work.fail(new Error(`console.assert does not hold. ${format(...message)}`.trim()));
  };
  return new Proxy(base, { get: (target, name) => (name === "assert" ? assert : Reflect.get(target, name)) });
}

/**
 * `process` with its own `env` and `execPath`, and with `mainFile` as the script that was started. With `work`, exiting,
 * changing the directory or setting a failing exit code fails that. `output` replaces the standard streams,
 * and silences events.
 */
export function userProcess(
  {
    env,
    execPath = process.execPath,
    onCwd,
  }: { readonly env: Environment | undefined; readonly execPath: string | undefined; readonly onCwd: () => void },
  work: BackgroundWork | undefined,
  mainFile: () => string | undefined,
  output?: Writable,
): NodeJS.Process {
  if (work === undefined) return process;
  const refuse = (message: string): never => {
    const error = new Error(message);
    work.fail(error);
    throw error;
  };
  const argv = [execPath, ...process.argv.slice(1)];
  const own: Record<PropertyKey, unknown> = {
    env: ownEnvironment(env ?? process.env),
    execPath,
    get argv(): string[] {
      const script = mainFile();
      if (script !== undefined) argv[1] = path.normalize(script);
      return argv;
    },
    set argv(given: string[]) {
      argv.splice(0, argv.length, ...given);
    },
    cwd(): string {
      onCwd();
      return process.cwd();
    },
    chdir(directory: string): void {
      if (realpathSync(directory) !== realpathSync("."))
        refuse("process.chdir would move landform itself. Build paths from import.meta.dirname.");
    },
    ...(output && { stdout: output, stderr: output, emit: () => false, emitWarning() {} }),
    exitCode: undefined,
    exit: () => refuse(exitMessage),
  };
  return new Proxy(process, {
    get: (target, name) => Reflect.get(Object.hasOwn(own, name) ? own : target, name),
    set(target, name, value) {
      if (name === "exitCode" && isFailing(value)) work.fail(exitCodeError(value));
      return Reflect.set(Object.hasOwn(own, name) ? own : target, name, value);
    },
  });
}

/** `process`, whose `exit` throws. */
export function processWithoutExit(): NodeJS.Process {
  const exit = (): never => {
    throw new Error(exitMessage);
  };
  return new Proxy(process, {
    get: (target, name) => (name === "exit" ? exit : Reflect.get(target, name)),
    set: (target, name, value) => Reflect.set(target, name, value),
  });
}

interface ChangedGlobal {
  readonly value: unknown;
  readonly original: PropertyDescriptor | undefined;
}

/** The globals that users' code and its packages have set. Each is on the real object, where plain names find it. */
const changedGlobals = new Map<PropertyKey, ChangedGlobal>();

/** `globalThis` for a new run, without what other runs have added or will add. `replaced` are its own members. */
export function userGlobal(replaced: object): object {
  for (const [name, { value, original }] of changedGlobals) {
    if (!Object.is(Reflect.get(globalThis, name), value)) continue;
    if (original === undefined) Reflect.deleteProperty(globalThis, name);
    else Reflect.defineProperty(globalThis, name, original);
  }
  changedGlobals.clear();
  const own = new Map<PropertyKey, unknown>(Object.entries(replaced));
  const isForeign = (name: PropertyKey): boolean =>
    changedGlobals.has(name) && changedGlobals.get(name)?.original === undefined;
  const isReal = (name: PropertyKey): boolean => !own.has(name) && !isForeign(name) && name in globalThis;
  const change = (name: PropertyKey, write: () => boolean): boolean => {
    // A wrapper of a replaced member must not reach other code.
    if (Object.hasOwn(replaced, name)) return true;
    const { original } = changedGlobals.get(name) ?? { original: Object.getOwnPropertyDescriptor(globalThis, name) };
    const isWritten = write();
    const value: unknown = Reflect.get(globalThis, name);
    own.set(name, value);
    // What cannot be removed again belongs to the process.
    if (Object.getOwnPropertyDescriptor(globalThis, name)?.configurable !== false)
      changedGlobals.set(name, { value, original });
    return isWritten;
  };
  return new Proxy(globalThis, {
    get: (target, name) => (isReal(name) ? Reflect.get(target, name) : own.get(name)),
    has: (_, name) => isReal(name) || own.has(name),
    set: (target, name, value) => change(name, () => Reflect.set(target, name, value)),
    defineProperty: (target, name, member) => change(name, () => Reflect.defineProperty(target, name, member)),
    deleteProperty(target, name) {
      own.delete(name);
      return Reflect.deleteProperty(target, name);
    },
  });
}

/** Await `action`, and throw if it has set the real process's exit code, as a package can. */
export async function withoutExitCode(action: () => Promise<void>): Promise<void> {
  const before = process.exitCode;
  await action();
  const after = process.exitCode;
  if (after === before || !isFailing(after)) return;
  process.exitCode = before;
  throw exitCodeError(after);
}

function isFailing(code: unknown): boolean {
  return Number(code ?? 0) !== 0;
}

function exitCodeError(code: unknown): Error {
  return new Error(`It set process.exitCode to ${String(code)}, so its result is not used.`);
}

/** The values that variables of the process had before users' code changed them. A later run starts from these. */
const originalValues = new Map<string, string | undefined>();

/** A view of `env` that keeps the changes of one run from the next. */
function ownEnvironment(env: Environment): object {
  const ownsProcess = env === process.env;
  const changes = new Map<PropertyKey, string | undefined>();
  for (const name of new Set([...Object.keys(env), ...Object.keys(process.env)]))
    if (env[name] !== process.env[name]) changes.set(name, env[name]);
  const read = (name: PropertyKey): unknown => {
    if (changes.has(name)) return changes.get(name);
    return ownsProcess && originalValues.has(String(name))
      ? originalValues.get(String(name))
      : Reflect.get(process.env, name);
  };
  const write = (name: string, value: string | undefined): true => {
    if (name === "TZ" && !ownsProcess && value !== process.env.TZ)
      throw new Error("TZ applies to the whole process. Set it before the process starts.");
    changes.set(name, value);
    if (!ownsProcess) return true;
    // Providers inherit what a program sets in the command line, such as credentials from a .env file.
    if (!originalValues.has(name)) originalValues.set(name, process.env[name]);
    if (value === undefined) delete process.env[name];
    else process.env[name] = value;
    return true;
  };
  return new Proxy(
    {},
    {
      get: (_, name) => read(name),
      has: (_, name) => read(name) !== undefined,
      set: (_, name, value) => write(String(name), String(value)),
      deleteProperty: (_, name) => write(String(name), undefined),
      ownKeys: () =>
        [...new Set([...Object.keys(process.env), ...changes.keys()])]
          .map(String)
          .filter((name) => read(name) !== undefined),
      getOwnPropertyDescriptor: (_, name) =>
        read(name) === undefined
          ? undefined
          : { value: read(name), enumerable: true, configurable: true, writable: true },
    },
  );
}

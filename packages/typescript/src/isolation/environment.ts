// The environment of a run, and the forms of Node's functions that use it in place of the process's.
import { readFileSync } from "node:fs";
import os from "node:os";
import process from "node:process";
import { parseEnv } from "node:util";
import workerThreads, { SHARE_ENV } from "node:worker_threads";
import { type Scope, scopes } from "./scope.js";

export type Environment = Readonly<Record<string, string | undefined>>;

/** The real `process.env`, also when a run calls this. */
export function hostEnvironment(): NodeJS.ProcessEnv {
  return hosts.getter === undefined ? process.env : hosts.getter();
}

/** Set while `process.env` depends on the scope. */
export const hosts: { getter: (() => NodeJS.ProcessEnv) | undefined } = { getter: undefined };

/** The values that variables of the process had before users' code changed them. A later run starts from these. */
const originalValues = new Map<string, string | undefined>();

/** What a run has done with its environment. */
export interface Uses {
  /** The variables that it has set or removed. */
  readonly changes: Map<string, string | undefined>;
  /** The given variables that it has asked for by name. */
  readonly reads: Map<string, string | undefined>;
}

/** A view of `env` that keeps the changes of one run from the next. */
export function ownEnvironment(env: Environment, { changes, reads }: Uses, isStandalone = false): NodeJS.ProcessEnv {
  const host = hostEnvironment();
  const ownsProcess = env === host && !isStandalone;
  const given = (name: string): unknown =>
    ownsProcess && originalValues.has(name) ? originalValues.get(name) : env[name];
  const read = (name: string | symbol): unknown => {
    if (typeof name === "symbol") return undefined;
    return changes.has(name) ? changes.get(name) : given(name);
  };
  const write = (name: string, value: string | undefined): void => {
    const isNewZone = name === "TZ" && value !== host.TZ;
    // In the command line, the first provider to ask may choose the time zone.
    const reachesProcess = ownsProcess || (isNewZone && env === host && !originalValues.has(name));
    if (isNewZone && !reachesProcess)
      throw new Error("TZ applies to the whole process. Set it before the process starts.");
    if (value === given(name)) changes.delete(name);
    else changes.set(name, value);
    if (!reachesProcess) return;
    // Providers inherit what a program sets in the command line, such as credentials from a .env file.
    if (!originalValues.has(name)) originalValues.set(name, host[name]);
    if (value === undefined) delete host[name];
    else host[name] = value;
  };
  const view = environmentView(read, write, () => [...Object.keys(env), ...changes.keys()]);
  /** The rest of a listing. Code that copies all variables reads them in this order. */
  let listed: (string | symbol)[] = [];
  return new Proxy(view, {
    ownKeys() {
      listed = Reflect.ownKeys(view);
      return [...listed];
    },
    get(_, name) {
      const value = read(name);
      if (name === listed[0]) listed.shift();
      else if (typeof name === "string" && !changes.has(name))
        reads.set(name, typeof value === "string" ? value : undefined);
      return value;
    },
    set: (_, name, value) => Reflect.set(view, name, value),
  });
}

/** An object that behaves like `process.env`. `names` may have repeats, and variables that are not set. */
export function environmentView(
  read: (name: string | symbol) => unknown,
  write: (name: string, value: string | undefined) => void,
  names: () => readonly string[],
): NodeJS.ProcessEnv {
  const change = (name: PropertyKey, value: string | undefined): true => {
    write(String(name), value);
    return true;
  };
  return new Proxy(
    {},
    {
      get: (_, name) => read(name),
      has: (_, name) => read(name) !== undefined,
      set: (_, name, value) => change(name, String(value)),
      defineProperty: (_, name, { value }) => change(name, String(value)),
      deleteProperty: (_, name) => change(name, undefined),
      ownKeys: () => [...new Set(names())].filter((name) => read(name) !== undefined),
      getOwnPropertyDescriptor(_, name) {
        const value = read(name);
        return typeof value === "string" ? { value, enumerable: true, configurable: true, writable: true } : undefined;
      },
    },
  );
}

/** For each function of Node that uses the environment from native code: its form for the scope that `find` gives. */
export function scopedForms(find: () => Scope | undefined = () => scopes.getStore()): ReadonlyMap<unknown, object> {
  const calling = (original: object, apply: (scope: Scope, args: unknown[]) => unknown): [object, object] => [
    original,
    new Proxy(original, {
      apply(_, receiver, args) {
        const scope = find();
        return scope === undefined ? Reflect.apply(Object(original), receiver, args) : apply(scope, args);
      },
    }),
  ];
  const worker = new Proxy(Worker, {
    construct(_, [file, options], type) {
      const scope = find();
      return Reflect.construct(Worker, [file, scope ? workerOptions(scope, options) : options], type);
    },
  });
  return new Map([
    calling(loadEnvFile, ({ env }, [file]) => addVariables(env, file)),
    calling(homedir, ({ env }) => homeDirectory(env)),
    calling(tmpdir, ({ env }) => temporaryDirectory(env)),
    [Worker, worker],
  ]);
}

// The originals, because the members of these modules are replaced while a run is active.
const { homedir, tmpdir } = os;
const { Worker } = workerThreads;
const loadEnvFile: object = Reflect.get(process, "loadEnvFile");
const isWindows = process.platform === "win32";

/** As in Node, a variable that is set keeps its value. */
export function addVariables(env: NodeJS.ProcessEnv, file: unknown): void {
  const source = file instanceof URL || Buffer.isBuffer(file) ? file : String(file ?? ".env");
  for (const [name, value] of Object.entries(parseEnv(readFileSync(source, "utf8")))) env[name] ??= value;
}

/** For an assignment to `process.env` itself. */
export function replaceVariables(env: NodeJS.ProcessEnv, assigned: Environment): true {
  const given = { ...assigned };
  for (const name of Object.keys(env)) if (given[name] === undefined) delete env[name];
  for (const [name, value] of Object.entries(given)) if (value !== undefined && value !== env[name]) env[name] = value;
  return true;
}

function homeDirectory(env: Environment): string {
  const name = isWindows ? "USERPROFILE" : "HOME";
  return env[name] === hostEnvironment()[name] ? homedir() : (env[name] ?? os.userInfo().homedir);
}

function temporaryDirectory(env: Environment): string {
  const names = isWindows ? ["TEMP", "TMP"] : ["TMPDIR", "TMP", "TEMP"];
  if (names.every((name) => env[name] === hostEnvironment()[name])) return tmpdir();
  const directory = names.map((name) => env[name]).find(Boolean) ?? (isWindows ? tmpdir() : "/tmp");
  return directory.replace(/(?<=[^:])[/\\]$/, "");
}

function workerOptions({ env, ownsProcess, warn }: Scope, given: unknown): unknown {
  const options = Object(given);
  if (options.env === SHARE_ENV) {
    if (ownsProcess) return given;
    warn(
      "Worker cannot share the environment",
      "With SHARE_ENV, a Worker would use the environment of the whole process, so it gets a copy of this run's. Send later changes as messages.",
    );
  } else if (options.env !== undefined && options.env !== null) return given;
  return { ...options, env: { ...env } };
}

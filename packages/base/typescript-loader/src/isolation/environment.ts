// The environment variables of a run. Code that Node has loaded has the real `process`, so that follows the scope too.

import { readFileSync } from "node:fs";
import { createRequire, syncBuiltinESMExports } from "node:module";
import process from "node:process";
import { parseEnv, promisify } from "node:util";
import { SHARE_ENV } from "node:worker_threads";
import type { ProcessEnvironment } from "@landform/system";
import { childOptionsIn, withChildOptions } from "../modules/child-arguments.js";
import { type Around, wrapped } from "../modules/wrapped-functions.js";
import { scopes } from "./scope.js";

/** The real `process.env`, while that member follows the scope. */
let redirected: NodeJS.ProcessEnv | undefined;

/** The real `process.env`, also when a run calls this. */
export function hostEnvironment(): NodeJS.ProcessEnv {
  return redirected ?? process.env;
}

/** The values that variables of the process had before users' code changed them. A later run starts from these. */
const originalValues = new Map<string, string | undefined>();

/** A view of `env` that records its `changes`, and keeps them from the next run. */
export function ownEnvironment(
  env: ProcessEnvironment,
  changes: Map<string, string | undefined>,
  ownsProcess: boolean,
): NodeJS.ProcessEnv {
  const host = hostEnvironment();
  const given = (name: string): string | undefined =>
    ownsProcess && originalValues.has(name) ? originalValues.get(name) : env[name];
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
    setVariable(host, name, value);
  };
  const read = (name: string): string | undefined => (changes.has(name) ? changes.get(name) : given(name));
  return environmentView(read, write, () => [...Object.keys(env), ...changes.keys()]);
}

/** Make `process.env`, and Node's functions that bypass it, follow the scope. Returns the function that undoes that. */
export function redirectEnvironment(): () => void {
  redirected = process.env;
  Object.defineProperty(process, "env", {
    get: () => (scopes.getStore()?.ownsProcess === false ? currentEnvironment : redirected),
    set(given: NodeJS.ProcessEnv) {
      if (given === currentEnvironment) return;
      if (scopes.getStore()?.ownsProcess === false) replaceVariables(current(), given);
      else redirected = given;
    },
  });
  for (const { owner, name, original, form } of scopedForms) if (owner[name] === original) owner[name] = form;
  // Otherwise a module of the application that has imported one by name would keep the original.
  syncBuiltinESMExports();
  return () => {
    Object.defineProperty(process, "env", { value: redirected, writable: true });
    redirected = undefined;
    for (const { owner, name, original, form } of scopedForms) if (owner[name] === form) owner[name] = original;
    syncBuiltinESMExports();
  };
}

/** For a function of Node that reads the environment from native code, its form that follows the scope. */
export function scopedFormOf<T extends object>(callee: T): T | undefined {
  return formsByFunction.has(callee) ? Object(formsByFunction.get(callee)) : undefined;
}

/** As in Node, a variable that is set keeps its value. */
export function addVariables(env: NodeJS.ProcessEnv, file: unknown): void {
  const source = file instanceof URL || Buffer.isBuffer(file) ? file : String(file ?? ".env");
  for (const [name, value] of Object.entries(parseEnv(readFileSync(source, "utf8")))) env[name] ??= value;
}

/** For an assignment to `process.env` itself. */
export function replaceVariables(env: NodeJS.ProcessEnv, assigned: ProcessEnvironment): true {
  const given = { ...assigned };
  for (const name of Object.keys({ ...env, ...given }))
    if (given[name] !== env[name]) setVariable(env, name, given[name]);
  return true;
}

function setVariable(env: NodeJS.ProcessEnv, name: string, value: string | undefined): void {
  if (value === undefined) delete env[name];
  else env[name] = value;
}

/** An object that behaves like `process.env`. `names` may have repeats, and variables that are not set. */
function environmentView(
  read: (name: string) => string | undefined,
  write: (name: string, value: string | undefined) => void,
  names: () => readonly string[],
): NodeJS.ProcessEnv {
  const get = (_: object, name: PropertyKey): unknown => (typeof name === "string" ? read(name) : undefined);
  const change = (name: PropertyKey, value: string | undefined): true => {
    write(String(name), value);
    return true;
  };
  const traps: ProxyHandler<NodeJS.ProcessEnv> = {
    get,
    has: (target, name) => get(target, name) !== undefined,
    set: (_, name, value) => change(name, String(value)),
    defineProperty: (_, name, { value }) => change(name, String(value)),
    deleteProperty: (_, name) => change(name, undefined),
    ownKeys: () => [...new Set(names())].filter((name) => read(name) !== undefined),
    getOwnPropertyDescriptor(target, name) {
      const value = get(target, name);
      return typeof value === "string" ? { value, enumerable: true, configurable: true, writable: true } : undefined;
    },
  };
  return new Proxy({}, traps);
}

function current(): NodeJS.ProcessEnv {
  return scopes.getStore()?.env ?? hostEnvironment();
}

/** One object for all runs, because a module may keep it. */
const currentEnvironment = environmentView(
  (name) => current()[name],
  (name, value) => setVariable(current(), name, value),
  () => Object.keys(current()),
);

/** The scope's value of the first of these variables that it has, unless the process has the same. */
function ownValue(...names: readonly string[]): string | undefined {
  const name = names.find((each) => current()[each]) ?? "";
  return current()[name] === hostEnvironment()[name] ? undefined : current()[name];
}

function scopedForm(id: string, name: string, around: Around) {
  // In a bundle, an import may give a copy of the module.
  const owner: Record<string, unknown> = createRequire(import.meta.url)(id);
  const original = owner[name];
  const form = wrapped(Object(original), (call, args) => (scopes.getStore() ? around(call, args) : call(args)));
  return { owner, name, original, form };
}

/** Node hands a child the variables of the process without reading `process.env`. */
const passingEnvironment: Around = (call, args) => {
  const options = childOptionsIn(args);
  if (options.env || scopes.getStore()?.ownsProcess) return call(args);
  return call(withChildOptions(args, { ...options, env: { ...current() } }));
};

const childFunctions = ["exec", "execFile", "execFileSync", "execSync", "fork", "spawn", "spawnSync"];
const isWindows = process.platform === "win32";
const temporaryNames = isWindows ? ["TEMP", "TMP"] : ["TMPDIR", "TMP", "TEMP"];
const scopedForms = [
  scopedForm("node:process", "loadEnvFile", (_, [file]) => addVariables(current(), file)),
  scopedForm("node:os", "homedir", (call) => ownValue(isWindows ? "USERPROFILE" : "HOME") ?? call([])),
  scopedForm("node:os", "tmpdir", (call) => ownValue(...temporaryNames)?.replace(/(?<=[^:])[/\\]$/, "") ?? call([])),
  scopedForm("node:worker_threads", "Worker", (call, [file, options]) => {
    const { env } = Object(options);
    const isGiven = env === SHARE_ENV ? scopes.getStore()?.ownsProcess : Boolean(env);
    return call([file, isGiven ? options : { ...Object(options), env: { ...current() } }]);
  }),
  ...childFunctions.map((name) => scopedForm("node:child_process", name, passingEnvironment)),
];

/** Code has the original or the form, by when it has read the function, and perhaps what `promisify` makes of either. */
const formsByFunction = new Map<unknown, object>();
for (const { original, form } of scopedForms) {
  formsByFunction.set(original, form).set(form, form);
  const promisified: object | undefined = Reflect.get(form, promisify.custom);
  if (promisified) formsByFunction.set(Object(original)[promisify.custom], promisified).set(promisified, promisified);
}

import { createHash } from "node:crypto";
import { types } from "node:util";
import { type ComponentOptions, openComponent, rememberResult } from "./component-scope.js";
import { encodeConstant } from "./encode.js";
import { checkName } from "./meta-arguments.js";
import { checkArity, currentScope, shared } from "./shared.js";

/**
 * Run `build`, and start the name of everything that it declares with `key`. Components can be nested, and `key` can be
 * any text, such as a file's path.
 */
export function component<Result>(key: string, build: () => Result): Result;
export function component<Result>(key: string, options: ComponentOptions, build: () => Result): Result;
export function component(key: unknown, ...rest: readonly unknown[]): unknown {
  const [options = {}, build, ...extra] = typeof rest[0] === "function" ? [{}, ...rest] : rest;
  checkArity("component", extra, "Its options come before the function.");
  if ((typeof key !== "string" && typeof key !== "number") || typeof build !== "function") {
    encodeConstant(key, "The key of a component");
    throw new Error('component takes a key and a function: component("api", () => { ... }).');
  }
  const { collector, handOver } = currentScope();
  const prefix = prefixOfComponent(key);
  const opened = openComponent(prefix, options);
  collector.components.calls.push({ prefix, members: opened.members });
  const result = shared.scopes.run({ collector, handOver, component: opened, prefix }, () =>
    collector.call(Object(build), []),
  );
  if (types.isGeneratorObject(result))
    throw new Error("A generator runs after component has returned, and so outside of it. Return a list instead.");
  const remember = (value: unknown): unknown => rememberResult(value, prefix, opened, collector);
  return types.isPromise(result) ? result.then(remember) : remember(result);
}

/** What starts the names in the component `key` inside of the current one. */
export function prefixOfComponent(key: unknown): string {
  const { prefix } = currentScope();
  return `${prefix}${nameFor(String(encodeConstant(key, "The key of a component")), prefix === "")}_`;
}

/** `name` as it is declared in the current component. */
export function scopedName(name: unknown): string {
  return currentScope().prefix + checkName(name);
}

const blockTypes: Readonly<Record<string, string>> = { var: "variable", local: "locals", module: "module" };

/** The block type and labels, joined by dots, that `address` would have if the current component had declared it. */
export function pathInComponent(address: string): string | undefined {
  const { prefix } = currentScope();
  const [, mode, type = "", name] = /^(?:(data|ephemeral)\.)?([^.[]+)\.([^.[]+)/.exec(address) ?? [];
  if (prefix === "" || name === undefined) return undefined;
  return `${blockTypes[type] ?? `${mode ?? "resource"}.${type}`}.${prefix}${name}`;
}

/** The address that a resource or module would have if the current component had declared it. */
export function addressInComponent(address: string): string {
  return address.replace(".", `.${currentScope().prefix}`);
}

/** Part of addresses in users' states: never change it. The hash keeps `a/b` and `a.b` apart. */
function nameFor(key: string, isFirst: boolean): string {
  if ((isFirst ? /^[A-Za-z_][\w-]*$/ : /^[\w-]+$/).test(key)) return key;
  const readable = key.replaceAll(/[^\w-]+/g, "-").replace(/^(?![A-Za-z_])/, "_");
  return `${readable}-${createHash("sha256").update(key).digest("hex").slice(0, 8)}`;
}

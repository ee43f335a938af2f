import { existsSync, readFileSync } from "node:fs";
import path from "node:path";
import type * as t from "@babel/types";
import { childrenOf, parseSource } from "@landform/typescript";
import type { OnLoadResult, Plugin } from "esbuild-wasm";
import { isStrictScript } from "./bundled-scripts.js";

type PlainFunction = t.FunctionDeclaration | t.FunctionExpression | t.ObjectMethod;

const name = "__sloppyThis";

/** Applies `withSloppyThis` to each script, once for all builds that share the result. */
export function keepSloppyThis(): Plugin {
  const loaded = new Map<string, Promise<OnLoadResult | undefined>>();
  return {
    name: "keep-sloppy-this",
    setup(build): void {
      build.onLoad({ filter: /\.c?js$/, namespace: "file" }, ({ path: file }) => {
        if (!loaded.has(file)) loaded.set(file, loadScript(file));
        return loaded.get(file);
      });
    },
  };
}

/**
 * `script`, changed so that as strict code its non-strict functions keep their `this`: the global object in a plain call,
 * and an object in place of a primitive. Lines keep their numbers, and an ES module stays as it is.
 */
export async function withSloppyThis(script: string): Promise<string> {
  if (isStrictScript(script) || !/\bthis\b/.test(script)) return script;
  const program = await parseSource("script.js", script, "script");
  if (program === undefined) return script;
  // A script may declare its own `Object` or `globalThis`, as a polyfill does.
  const global = script.includes("globalThis") ? '(0,eval)("this")' : "globalThis";
  const value = `({}).valueOf.call(this??${global})`;
  const edits = [...usesOfThis(program)].flatMap(([{ body }, uses]) => {
    const first = body.body[0]?.start ?? 0;
    const spans = uses.map(({ start, end }) => ({ start: start ?? 0, end: end ?? 0 }));
    // A parameter's default value cannot see the variables of the body.
    const replaced = spans.map((span) => ({ ...span, text: span.start < (body.start ?? 0) ? `(${value})` : name }));
    const isInBody = replaced.some(({ text }) => text === name);
    return isInBody ? [{ start: first, end: first, text: `var ${name}=${value};` }, ...replaced] : replaced;
  });
  edits.sort((a, b) => a.start - b.start || a.end - b.end);
  const pieces = edits.map(({ start, text }, index) => script.slice(edits[index - 1]?.end ?? 0, start) + text);
  return pieces.join("") + script.slice(edits.at(-1)?.end ?? 0);
}

async function loadScript(file: string): Promise<OnLoadResult | undefined> {
  if (file.endsWith(".js") && hasTypeModule(path.dirname(file))) return undefined;
  const script = readFileSync(file, "utf8");
  const contents = await withSloppyThis(script);
  return contents === script ? undefined : { contents };
}

/** Whether the nearest `package.json` makes `.js` files ES modules. */
function hasTypeModule(directory: string): boolean {
  const manifest = path.join(directory, "package.json");
  if (!existsSync(manifest)) return path.dirname(directory) !== directory && hasTypeModule(path.dirname(directory));
  try {
    return JSON.parse(readFileSync(manifest, "utf8").trim()).type === "module";
  } catch {
    return false;
  }
}

/** Each `this` of a non-strict function, by that function. */
function usesOfThis(program: t.Program): ReadonlyMap<PlainFunction, readonly t.Node[]> {
  const uses = new Map<PlainFunction, t.Node[]>();
  // Not recursive, because generated code can nest deeply.
  const pending: { node: t.Node; owner?: PlainFunction | undefined; isStrict: boolean }[] = [
    { node: program, isStrict: false },
  ];
  for (const { node, owner, isStrict: isInStrictCode } of pending) {
    if (node.type === "ClassBody") continue;
    if (node.type === "ThisExpression" && owner !== undefined) uses.set(owner, [...(uses.get(owner) ?? []), node]);
    const isStrict = isInStrictCode || ("directives" in node && node.directives.some(isUseStrict));
    for (const child of childrenOf(node)) {
      const isOuter = !isPlainFunction(node) || (node.type === "ObjectMethod" && child === node.key);
      if (isOuter) pending.push({ node: child, owner, isStrict });
      else if (!isStrict && !node.body.directives.some(isUseStrict))
        pending.push({ node: child, owner: node, isStrict });
    }
  }
  return uses;
}

function isPlainFunction(node: t.Node): node is PlainFunction {
  return node.type === "FunctionDeclaration" || node.type === "FunctionExpression" || node.type === "ObjectMethod";
}

function isUseStrict({ value }: t.Directive): boolean {
  return value.value === "use strict";
}

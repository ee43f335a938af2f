import { readFileSync } from "node:fs";
import type * as t from "@babel/types";
import { childrenOf, isDeclaredModule, parseSource } from "@landform/typescript";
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
 * and an object in place of a primitive. Their `arguments` still follow their parameters. Lines keep their numbers, and an ES module stays as it is.
 */
export async function withSloppyThis(script: string): Promise<string> {
  if (isStrictScript(script) || !/\b(?:this|arguments)\b/.test(script)) return script;
  const program = await parseSource("script.js", script, "script");
  if (program === undefined) return script;
  // A script may declare its own `Object` or `globalThis`, as a polyfill does.
  const global = script.includes("globalThis") ? '(0,eval)("this")' : "globalThis";
  const value = `({}).valueOf.call(this??${global})`;
  const edits = [...sloppyFunctions(program)].flatMap(([owner, nodes]) => {
    const { body } = owner;
    const first = body.body[0]?.start ?? 0;
    const spans = nodes
      .filter(({ type }) => type === "ThisExpression")
      .map(({ start, end }) => ({ start: start ?? 0, end: end ?? 0 }));
    // A parameter's default value cannot see the variables of the body.
    const replaced = spans.map((span) => ({ ...span, text: span.start < (body.start ?? 0) ? `(${value})` : name }));
    const isInBody = replaced.some(({ text }) => text === name);
    const text = (isInBody ? `var ${name}=${value};` : "") + argumentLinks(owner, nodes);
    return text === "" ? replaced : [{ start: first, end: first, text }, ...replaced];
  });
  edits.sort((a, b) => a.start - b.start || a.end - b.end);
  const pieces = edits.map(({ start, text }, index) => script.slice(edits[index - 1]?.end ?? 0, start) + text);
  return pieces.join("") + script.slice(edits.at(-1)?.end ?? 0);
}

async function loadScript(file: string): Promise<OnLoadResult | undefined> {
  if (isDeclaredModule(file)) return undefined;
  const script = readFileSync(file, "utf8");
  const contents = await withSloppyThis(script);
  return contents === script ? undefined : { contents };
}

/** Statements that tie `arguments` to the parameters, if the function changes one and may read it through the other. */
function argumentLinks(owner: PlainFunction, nodes: readonly t.Node[]): string {
  const names = owner.params.flatMap((each) => (each.type === "Identifier" ? each.name : []));
  const isArguments = (node: t.Node | undefined): boolean => node?.type === "Identifier" && node.name === "arguments";
  const isMember = (node: t.Node): node is t.MemberExpression =>
    node.type === "MemberExpression" && isArguments(node.object);
  const lengths = nodes.filter((node) => isMember(node) && !node.computed);
  if (names.length < owner.params.length || nodes.filter(isArguments).length === lengths.length) return "";
  const targets = allNodes(owner.body).flatMap(assignedBy);
  const isShifted = (node: t.Node): boolean =>
    node.type === "CallExpression" &&
    isArguments(node.arguments[0]) &&
    allNodes(node.callee).some(
      (part) => part.type === "Identifier" && /^(?:(?:un)?shift|splice|reverse|sort)$/.test(part.name),
    );
  const changesAll = targets.some(isMember) || nodes.some(isShifted);
  const links = names.map((each, index) =>
    changesAll || targets.some((target) => target.type === "Identifier" && target.name === each)
      ? `if(arguments.length>${index})({}).constructor.defineProperty(arguments,${index},{get:()=>${each},set:__value=>{${each}=__value}});`
      : "",
  );
  return links.join("");
}

function assignedBy(node: t.Node): readonly t.Node[] {
  if (node.type === "UpdateExpression") return [node.argument];
  if (node.type === "VariableDeclarator") return node.init ? allNodes(node.id) : [];
  if (node.type !== "AssignmentExpression" && node.type !== "ForInStatement" && node.type !== "ForOfStatement")
    return [];
  return node.left.type === "MemberExpression" ? [node.left] : allNodes(node.left);
}

function allNodes(root: t.Node): readonly t.Node[] {
  const nodes = [root];
  for (const node of nodes) for (const child of childrenOf(node)) nodes.push(child);
  return nodes;
}

/** The nodes of each non-strict function, without those that have another `this`. */
function sloppyFunctions(program: t.Program): ReadonlyMap<PlainFunction, readonly t.Node[]> {
  const uses = new Map<PlainFunction, t.Node[]>();
  // Not recursive, because generated code can nest deeply.
  const pending: { node: t.Node; owner?: PlainFunction | undefined; isStrict: boolean }[] = [
    { node: program, isStrict: false },
  ];
  for (const { node, owner, isStrict: isInStrictCode } of pending) {
    if (node.type === "ClassBody") continue;
    if (owner !== undefined) (uses.get(owner) ?? uses.set(owner, []).get(owner))?.push(node);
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

// The bundler turns a top-level `const`, `let` or `class` into a `var`, which is undefined where Node would throw.
import type * as t from "@babel/types";
import type { Metafile } from "esbuild-wasm";
import { ownFiles, textOf } from "./import-differences.js";
import { type MappedCode, operandsOf } from "./mapped-code.js";

/** Whether some of the user's own files import each other. */
export function hasImportCycle(inputs: Metafile["inputs"]): boolean {
  const unvisited = new Set(ownFiles(inputs));
  const leadsBack = (file: string, importers: readonly string[]): boolean =>
    importers.includes(file) ||
    (unvisited.delete(file) &&
      (inputs[file]?.imports ?? []).some(
        ({ path, kind }) => kind === "import-statement" && leadsBack(path, [...importers, file]),
      ));
  return [...unvisited].some((file) => leadsBack(file, []));
}

/** A warning for each variable that `code` reads while it loads, before the variable's declaration has run. */
export function earlyUses(code: MappedCode, directory: string): readonly string[] {
  return readsBeforeAssignment(code).flatMap(([use, declared]) => {
    const [at, from] = [code.sourceOf(use), code.sourceOf(declared)];
    if (at === undefined || from === undefined) return [];
    const name = from.name ?? declared.name;
    const word = String.raw`(?<![\w$])${name.replaceAll("$", "\\$")}(?![\w$])`;
    const startsUndefined = String.raw`\b(?:var(?:\s[^;\n]*,)?|enum|namespace)\s+${word}|\blet\s+${word}(?![^;\n]*=)`;
    if (new RegExp(startsUndefined).test(textOf(from.file, directory))) return [];
    return `${at.file}:${at.line}: "${name}" is used before ${from.file}:${from.line} has set it, because files import each other. Node throws there, but the bundle gets undefined. Move it to a file outside of the cycle.`;
  });
}

const callsAtOnce = /^(?:map|flatMap|forEach|filter|reduce|find|some|every|from)$/;

/** Follows the statements in order, and into the functions and constructors that they call by name. */
function readsBeforeAssignment({ statements, text }: MappedCode): readonly [t.Identifier, t.Identifier][] {
  const values = new Map<string, t.Node>();
  const unset = new Map<string, t.Identifier>();
  const declare = (node: t.Node): void => {
    if (node.type === "FunctionDeclaration" && node.id) values.set(node.id.name, node);
    const [target, value] = assignmentOf(node) ?? [];
    if (target === undefined || value === undefined) {
      if (/^(?:VariableDeclaration|ExpressionStatement|SequenceExpression)$/.test(node.type))
        operandsOf(node).forEach(declare);
      return;
    }
    const lazy = lazyModuleOf(value);
    if (target.type === "Identifier" && !values.has(target.name)) values.set(target.name, lazy ?? value);
    if (lazy !== undefined) lazy.body.forEach(declare);
    else for (const each of variablesOf(target)) if (!unset.has(each.name)) unset.set(each.name, each);
  };
  statements.forEach(declare);

  const found: [t.Identifier, t.Identifier][] = [];
  const called = new Set<t.Node>();
  const call = (callee: t.Node): void => {
    const target = callee.type === "Identifier" ? values.get(callee.name) : callee;
    if (target === undefined || called.has(target)) return;
    called.add(target);
    if (target.type === "BlockStatement") run(target);
    else if (target.type === "ClassExpression") target.body.body.filter(isForInstance).flatMap(operandsOf).forEach(run);
    else if ("params" in target && "body" in target && !target.async && !target.generator) run(target.body);
  };
  const run = (node: t.Node): void => {
    if ("params" in node || isForInstance(node) || /^(?:Export|Import)/.test(node.type)) return;
    const [target, value] = assignmentOf(node) ?? [];
    (value === undefined ? operandsOf(node) : [value]).forEach(run);
    const declared = node.type === "Identifier" ? unset.get(node.name) : undefined;
    if (node.type === "Identifier" && declared !== undefined) found.push([node, declared]);
    for (const each of variablesOf(target ?? declared)) unset.delete(each.name);
    if (node.type !== "CallExpression" && node.type !== "NewExpression") return;
    call(node.callee);
    const method = node.callee.type === "MemberExpression" ? node.callee.property : undefined;
    if (method?.type === "Identifier" && callsAtOnce.test(method.name)) node.arguments.forEach(call);
  };
  // A declaration without a value reads nothing.
  statements
    .flatMap((each): readonly t.Node[] =>
      each.type === "VariableDeclaration" ? each.declarations.filter(({ init }) => init) : [each],
    )
    .forEach(run);
  for (const [, name = ""] of text.matchAll(/\.then\(\(\)=>\(?(init_[\w$]+)\(\)/g)) call({ type: "Identifier", name });
  return found;
}

function assignmentOf(node: t.Node): readonly [t.Node, t.Node] | undefined {
  if (node.type === "VariableDeclarator" && node.init) return [node.id, node.init];
  const isPlain =
    node.type === "AssignmentExpression" && node.operator === "=" && node.left.type !== "MemberExpression";
  return isPlain ? [node.left, node.right] : undefined;
}

function variablesOf(pattern: t.Node | undefined): readonly t.Identifier[] {
  if (pattern === undefined) return [];
  if (pattern.type === "Identifier") return [pattern];
  return (pattern.type === "AssignmentPattern" ? [pattern.left] : operandsOf(pattern)).flatMap(variablesOf);
}

/** The statements of a file that `import()` or `require` loads: `__esm({ "a.js"() { ... } })`. */
function lazyModuleOf(node: t.Node): t.BlockStatement | undefined {
  if (node.type !== "CallExpression" || node.callee.type !== "Identifier" || node.callee.name !== "__esm")
    return undefined;
  const [method] = node.arguments.flatMap(operandsOf);
  return method?.type === "ObjectMethod" ? method.body : undefined;
}

function isForInstance(node: t.Node): boolean {
  if (node.type === "ClassMethod") return node.kind === "constructor";
  return (node.type === "ClassProperty" || node.type === "ClassPrivateProperty") && !node.static;
}

// The bundler renames parameters and puts calls of its helper `__name` into bodies. Both show in the text of a function.
// Only the bundles that read such text are repaired, because other bytes would redeploy every function.
import type * as t from "@babel/types";
import type { Metafile } from "esbuild-wasm";
import { ownFiles, textOf } from "./import-differences.js";
import { type MappedCode, operandsOf } from "./mapped-code.js";

/** Packages that run a function's text elsewhere, or parse its parameters. */
const textPackages =
  /^(?:puppeteer|playwright|@playwright\/|(?:serialize-javascript|workerpool|get-parameter-names|fn-args|function-arguments)$)/;
const textIdioms = [
  /\bFunction(?:\.prototype)?\.toString\b|\.autoInject\(/,
  // A search for the parenthesis before the parameters.
  /(?:\.toString\(\)|\bString\([\w$]+\))[\s\S]{0,200}?(?:\.(?:indexOf|split)\(["'`]\(["'`]|\.match\(\/[^/\n]*\\\()/,
  /\.(?:evaluate\w*|\$\$?eval|waitForFunction|addInitScript|execute(?:Async)?Script)\((?:["'][^\n]*?["'],)?\s*(?:async\b|function\b|\(|[\w$]+\s*=>)/,
  /\b(?:fn|func)\.toString\(\)|\$\{\s*(?:function\b|\([^()]*\)\s*=>)/,
];
const declaredFunction =
  /\b(?:function\b[\s*]*|class\s+)([\w$]+)|\b(?:const|let|var)\s+([\w$]+)\s*=\s*(?:async\b\s*)?(?:function\b|(?:\([^()]*\)(?::[^=;\n]+)?|[\w$]+)\s*=>)/g;
const convertedName =
  /\$\{\s*([\w$]+)\s*\}|(?<![\w$.])([\w$]+)\.toString\(\)|\bString\(([\w$]+)\)|["'`]\s*\+\s*([\w$]+)(?=\s*[-+;,)\n])/g;

/** Whether the user's own code visibly reads the text of a function, or has a package do so. */
export function readsFunctionText(inputs: Metafile["inputs"], directory: string): boolean {
  const namesIn = (text: string, pattern: RegExp): readonly string[] =>
    Array.from(text.matchAll(pattern), (match) => match.slice(1).join(""));
  const sources = new Map(ownFiles(inputs).map((file) => [file, textOf(file, directory)]));
  const functions = new Map(Array.from(sources, ([file, text]) => [file, namesIn(text, declaredFunction)]));
  return [...sources].some(([file, text]) => {
    const imports = inputs[file]?.imports ?? [];
    const specifiers = imports.map(({ path, original = path }) => original);
    const clauses = text.match(/\bimport\b[^;"'(]*\bfrom\b|\{[^{}]*\}\s*=\s*require\(/g) ?? [];
    const imported = new Set(clauses.join(" ").split(/[^\w$]+/));
    const isFunction = (name: string): boolean =>
      functions.get(file)?.includes(name) === true ||
      (imported.has(name) && imports.some(({ path }) => functions.get(path)?.includes(name)));
    return (
      specifiers.some((name) => textPackages.test(name)) ||
      (specifiers.includes("awilix") && /\bCLASSIC\b|\.classic\(/.test(text)) ||
      textIdioms.some((idiom) => idiom.test(text)) ||
      namesIn(text, convertedName).some(isFunction)
    );
  });
}

const setName = '((f,value)=>Object.defineProperty(f,"name",{value,configurable:true}))';

/** `code` with the parameters' own names, and with bodies that need no helper. A parameter that cannot get its name back is a doubt. */
export function withFunctionText(code: MappedCode): { readonly text: string; readonly doubts: readonly string[] } {
  const edits = new Map<t.Node, string>();
  const doubts = new Set<string>();
  const nodes = nodesBelow(code.statements);
  const shorthands = new Set<t.Node>(
    nodes.flatMap((node) => ("shorthand" in node && node.shorthand ? node.value : [])),
  );
  for (const node of nodes) {
    if (node.type === "CallExpression" && isNamed(node.callee, "__name")) edits.set(node.callee, setName);
    const needless = needlessNaming(node, code.text);
    if (needless !== undefined) edits.set(needless, "");
    for (const { parameter, scope } of parametersOf(node)) {
      const { file = "", line, name = parameter.name } = code.sourceOf(parameter) ?? {};
      if (name === parameter.name) continue;
      const inner = nodesBelow(scope);
      if (!inner.some((each) => isNamed(each, name))) {
        for (const use of inner.filter((each) => isNamed(each, parameter.name)))
          edits.set(use, shorthands.has(use) ? `${parameter.name}:${name}` : name);
      } else if (!file.includes("node_modules/"))
        doubts.add(
          `${file}:${line}: In the function's text, the parameter "${name}" becomes "${parameter.name}", because the function uses another "${name}" under an alias. Rename that one where it is declared.`,
        );
    }
  }
  let [text, end] = ["", 0];
  for (const [node, replacement] of [...edits].sort(([a], [b]) => (a.start ?? 0) - (b.start ?? 0))) {
    if ((node.start ?? 0) < end) continue;
    text += code.text.slice(end, node.start ?? 0) + replacement;
    end = node.end ?? 0;
  }
  return { text: text + code.text.slice(end), doubts: [...doubts] };
}

/** The block that gives a class the name it already has. Its parentheses would come before the constructor's. */
function needlessNaming(node: t.Node, text: string): t.Node | undefined {
  const [id, value] = node.type === "VariableDeclarator" ? [node.id, node.init] : [undefined, node];
  if (value?.type !== "ClassExpression" && value?.type !== "ClassDeclaration") return undefined;
  const name = value.id ?? id;
  if (name?.type !== "Identifier") return undefined;
  return value.body.body.find(
    ({ start, end }) => text.slice(start ?? 0, end ?? 0) === `static{__name(this,"${name.name}")}`,
  );
}

function parametersOf(node: t.Node): readonly { parameter: t.Identifier; scope: readonly t.Node[] }[] {
  if (!("params" in node && "body" in node)) return [];
  const scope = [...node.params, node.body];
  return node.params.flatMap((each) => {
    const parameter =
      each.type === "AssignmentPattern" ? each.left : each.type === "RestElement" ? each.argument : each;
    return parameter.type === "Identifier" ? { parameter, scope } : [];
  });
}

function nodesBelow(roots: readonly t.Node[]): readonly t.Node[] {
  const nodes = [...roots];
  for (const node of nodes) for (const child of operandsOf(node)) nodes.push(child);
  return nodes;
}

function isNamed(node: t.Node, name: string): boolean {
  return node.type === "Identifier" && node.name === name;
}

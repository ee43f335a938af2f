// While a file waits at a top-level `await`, Node runs the later imports that do not depend on it. The loader and the
// bundler run them afterwards. That shows only if the two files share state.
import type * as t from "@babel/types";
import { childrenOf, parseSource } from "../parse-source.js";

export interface SourceModule {
  readonly source: string;
  /** The files of its import declarations and, in the user's files, of its calls of `require`, in order. */
  readonly imports: readonly string[];
}

export interface HeldUpImport {
  /** The file and line of the `await`. */
  readonly file: string;
  readonly line: number;
  readonly detail: string;
}

type Modules = ReadonlyMap<string, SourceModule>;

/** At most one for each file that waits. `modules` has the entries first. It loads the compiler only for files whose texts suggest shared state. */
export async function heldUpImports(modules: Modules, nameOf: (file: string) => string): Promise<HeldUpImport[]> {
  const imported = new Set([...modules.values()].flatMap(({ imports }) => imports));
  const textOf = (file: string): string => modules.get(file)?.source ?? "";
  const mayWait = (file: string): boolean => imported.has(file) && mayAwaitAtTop(file, textOf(file));
  const found: HeldUpImport[] = [];
  const loaded = new Set<string>();
  for (const root of modules.keys()) {
    const order = loadOrder(root, modules, loaded);
    for (const file of order.filter(mayWait)) {
      const pair = overtaking(file, order, modules);
      const program = pair && (await parseSource(file, textOf(file), "module"));
      const line = program && topLevelAwait(program)?.loc?.start.line;
      if (pair === undefined || line === undefined) continue;
      const [delayed, later] = pair.map(nameOf);
      const advice = pair.some(isInPackage) ? `Load ${later} with await import(...)` : `Import ${delayed} in ${later}`;
      const detail = `${later} runs after this top-level await, but Node would run it during the wait, and it shares state with ${delayed}. ${advice}, so that it waits in both.`;
      found.push({ file, line, detail });
    }
  }
  return found;
}

/** A file that waits for `waiting`, or is it, and a later one that does not wait but shares state with it. */
function overtaking(waiting: string, order: readonly string[], modules: Modules): [string, string] | undefined {
  const delayed = new Set([waiting]);
  for (const file of order.slice(order.indexOf(waiting) + 1)) {
    if (modules.get(file)?.imports.some((each) => delayed.has(each))) {
      delayed.add(file);
      continue;
    }
    const other = [...delayed].find((each) => shareState(each, file, modules));
    if (other !== undefined) return [other, file];
  }
  return undefined;
}

function loadOrder(file: string, modules: Modules, seen = new Set<string>()): readonly string[] {
  const module = modules.get(file);
  if (module === undefined || seen.has(file)) return [];
  seen.add(file);
  return [...module.imports.flatMap((each) => loadOrder(each, modules, seen)), file];
}

function isInPackage(file: string): boolean {
  return /(?:^|\/)node_modules\//.test(file);
}

/** False if each `await` is indented, in a statement that has `async` before it. In a package, false for any that is indented. */
function mayAwaitAtTop(file: string, source: string): boolean {
  if (!source.includes("await")) return false;
  if (isInPackage(file)) return /^(?![\s/*])(?:(?!\basync\b).){0,200}\bawait\b/m.test(source);
  return source.split(/\n(?=[^\s})\]])/).some((text) => {
    const first = text.search(/\bawait\b/);
    return first !== -1 && (!/\basync\b/.test(text.slice(0, first)) || /^\S.*\bawait\b/m.test(text));
  });
}

function topLevelAwait(node: t.Node): t.Node | undefined {
  if (node.type === "AwaitExpression" || (node.type === "ForOfStatement" && node.await)) return node;
  if (/Function|Method/.test(node.type)) return undefined;
  return childrenOf(node).map(topLevelAwait).find(Boolean);
}

const assigned = String.raw`\s*(?:(?:\?\?|\|\||[-+])?=(?![=>])|\+\+|--)`;
const mutated = String.raw`(?:\.[\w$]+|\[[^\]\n]*\])*(?:\.(?:push|unshift|splice|pop|shift|set|add|delete|clear)\(|(?:\.[\w$]+|\])${assigned})`;
const ambientWrite = new RegExp(
  String.raw`\b(?:process\.env|globalThis|global)(?:\.|\[["'])([\w$]+)(?:["']\])?${assigned}`,
  "g",
);
const anyEnvironmentWrite = new RegExp(
  String.raw`process\.env\[[^\]"'\n]+\]${assigned}|Object\.assign\(\s*process\.env\b|loadEnvFile\(|dotenv\w*\.config\(`,
);

/** Whether one of two files may change what the other uses: the environment, a global, or a file that both import. */
function shareState(first: string, second: string, modules: Modules): boolean {
  const textOf = (file: string): string => modules.get(file)?.source ?? "";
  if (isInPackage(first) || isInPackage(second))
    return setsNameFor(first, second, modules) || setsNameFor(second, first, modules);
  const [ofFirst = [], ofSecond = []] = [first, second].map((file) =>
    loadOrder(file, modules).filter((each) => !isInPackage(each)),
  );
  const common = ofFirst.filter((file) => ofSecond.includes(file));
  // What only one of them imports stands for the functions that it calls.
  const [a = "", b = ""] = [ofFirst, ofSecond].map((files) =>
    files
      .filter((file) => !common.includes(file))
      .map(textOf)
      .join("\n"),
  );
  const both = `${a}\n${b}`;
  const isChanged = (name: string, text: string): boolean =>
    new RegExp(`(?<![\\w$.])${name.replaceAll("$", "\\$")}${mutated}`).test(text);
  const holdsState = (text: string): boolean =>
    /^(?:export )?let /m.test(text) ||
    [...text.matchAll(/(?:^|; ?)(?:export )?(?:const|var) ([\w$]+)/gm)].some(([, name = ""]) =>
      isChanged(name, `${text}\n${both}`),
    );
  return (
    writesFor(a, b) ||
    writesFor(b, a) ||
    common.some((file) => holdsState(textOf(file))) ||
    changesGlobal(a, b) ||
    changesGlobal(b, a)
  );
}

const namesSet = new WeakMap<SourceModule, readonly string[]>();

/** Packages have much code that does not run while they load, so only their statements without indentation count. */
function setsNameFor(writer: string, reader: string, modules: Modules): boolean {
  const [module, text = ""] = [modules.get(writer), modules.get(reader)?.source];
  if (module === undefined) return false;
  const statements = (): string =>
    isInPackage(writer)
      ? (module.source.match(/^\(?(?:process\.env|global).{0,200}/gm) ?? []).join("\n")
      : module.source;
  const names = namesSet.get(module) ?? Array.from(statements().matchAll(ambientWrite), ([, name = ""]) => name);
  namesSet.set(module, names);
  return names.some((name) => text.includes(name) && mentions(text, name));
}

function writesFor(writer: string, reader: string): boolean {
  if (anyEnvironmentWrite.test(writer) && /\bprocess\.env\b/.test(reader)) return true;
  return [...writer.matchAll(ambientWrite)].some(([, name = ""]) => mentions(reader, name));
}

/** Whether `writer` changes an object that it neither declares nor imports, and `reader` names it. */
function changesGlobal(writer: string, reader: string): boolean {
  return [...writer.matchAll(new RegExp(String.raw`(?:^|; ?|globalThis\.)([\w$]+)${mutated}`, "gm"))].some(
    ([, name = ""]) =>
      !/^(?:process|global|globalThis|module|exports)$/.test(name) &&
      !new RegExp(
        String.raw`\b(?:const|let|var|class|function|import)\b[^=;]*?\b${name.replaceAll("$", "\\$")}\b`,
      ).test(writer) &&
      mentions(reader, name),
  );
}

function mentions(text: string, name: string): boolean {
  return text.split(/[^\w$]+/).includes(name);
}

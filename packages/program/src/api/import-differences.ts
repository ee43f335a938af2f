// Where the bundler links modules in another way than Node does.
import { existsSync, readFileSync } from "node:fs";
import path from "node:path";
import type * as t from "@babel/types";
import { childrenOf, heldUpImports, isDeclaredModule, parseSource } from "@landform/typescript";
import type { Metafile } from "esbuild-wasm";

type Inputs = Metafile["inputs"];

/** Whether the user's own code allows the bundler to drop a call. */
export function hasOwnAnnotations(inputs: Inputs, directory: string): boolean {
  return ownFiles(inputs).some((name) => /[@#]__(?:PURE|NO_SIDE_EFFECTS)__/.test(textOf(name, directory)));
}

/** A warning for each import of the user's own files whose order or value may differ from Node's. */
export async function importDifferences({ inputs, outputs }: Metafile, directory: string): Promise<readonly string[]> {
  const entry = Object.values(outputs)[0]?.entryPoint ?? "";
  const loadedLater = Object.values(inputs).flatMap(({ imports }) =>
    imports.filter(({ kind, external }) => kind === "dynamic-import" && external !== true).map((each) => each.path),
  );
  const modules = new Map(
    [entry, ...loadedLater, ...Object.keys(inputs)].map((name) => {
      const declarations = inputs[name]?.imports.filter(({ kind }) => kind !== "dynamic-import") ?? [];
      return [name, { source: textOf(name, directory), imports: declarations.map((each) => each.path) }];
    }),
  );
  const heldUp = await heldUpImports(modules, (name) => name);
  const warnings = heldUp.map(({ file, line, detail }) => `${file}:${line}: ${detail}`);
  // The bundler links these as compilers do.
  for (const importer of ownFiles(inputs).filter((name) => !isLinkedAsInNode(path.resolve(directory, name)))) {
    const source = textOf(importer, directory);
    for (const { path: target, kind, original = target } of inputs[importer]?.imports ?? []) {
      if (kind === "require-call" || inputs[target]?.format !== "cjs") continue;
      const script = textOf(target, directory);
      const taken = takenNames(source, original);
      for (const name of await changingExports(script, taken))
        warnings.push(
          `${importer} imports "${name}", which a function of ${target} changes. The bundle gets the new value, but in Node an import from CommonJS keeps the first. Export a function that returns the value.`,
        );
      if (importer.endsWith(".js") && taken.has("default") && hasOwnDefault(script))
        warnings.push(
          `In ${importer}, the default import of "${original}" is its exports.default, but in Node all of module.exports. Name the file *.mjs to get Node's, and write .default where you mean that.`,
        );
    }
  }
  return [...new Set([...warnings, ...lostReceivers(inputs, directory)])];
}

/** The bundler calls a member of a namespace as a plain function. */
function lostReceivers(inputs: Inputs, directory: string): readonly string[] {
  const own = ownFiles(inputs);
  return own.flatMap((importer) =>
    (inputs[importer]?.imports ?? []).flatMap(({ path: target, original = target }) => {
      const source = textOf(importer, directory);
      if (!own.includes(target) || !source.includes("* as ")) return [];
      // In formatted code, a function ends before the next line that is not indented.
      const functions = textOf(target, directory).matchAll(
        /\bexport (?:async )?function ([\w$]+)(.*(?:\n[ \t].*|\n$)*)/gm,
      );
      const taken = takenNames(source, original);
      return [...functions]
        .filter(
          ([, name = "", body = ""]) => /\bthis\b\??\./.test(body) && taken.has(name) && source.includes(`.${name}(`),
        )
        .map(
          ([, name]) =>
            `${importer} calls "${name}" on the namespace of ${target}, but in the bundle it gets no "this". Name the other exports directly in that function.`,
        );
    }),
  );
}

/** The code files outside of packages. */
export function ownFiles(inputs: Inputs): readonly string[] {
  return Object.keys(inputs).filter((name) => /^(?!.*node_modules\/).*\.[cm]?[jt]sx?$/.test(name));
}

/** Empty for an input that is not a file. */
export function textOf(name: string, directory: string): string {
  const file = path.resolve(directory, name);
  return existsSync(file) ? readFileSync(file, "utf8") : "";
}

function isLinkedAsInNode(file: string): boolean {
  return isDeclaredModule(file.replace(/ts$/, "js"));
}

function hasOwnDefault(script: string): boolean {
  return script.includes("__esModule") && /\bexports\.default\s*=|\bdefault:\s*\(\)/.test(script);
}

/** What `source` takes from `specifier` by name or through a namespace. Without a default that it calls, which Node could not run. */
function takenNames(source: string, specifier: string): ReadonlySet<string> {
  const clauses = [...source.matchAll(/\b(?:import|export)\b([^;"'(=]*?)\bfrom\s*["']([^"']+)/g)];
  const isUsed = (name: string, pattern: string): RegExpMatchArray | null =>
    source.match(
      new RegExp(
        pattern.replaceAll("NAME", () => name.replaceAll("$", "\\$")),
        "g",
      ),
    );
  const names = clauses.flatMap(([, clause = "", from]) => {
    if (from !== specifier) return [];
    const local = /^\s*([\w$]+)/.exec(clause)?.[1];
    const namespace = /\* as ([\w$]+)/.exec(clause)?.[1];
    return [
      ...(/\{([^}]*)\}/.exec(clause)?.[1]?.split(/[^\w$]+/) ?? []),
      ...((namespace && isUsed(namespace, String.raw`(?<=\bNAME\.)[\w$]+`)) || []),
      ...(local && local !== "type" && !isUsed(local, String.raw`\bNAME\(|\b(?:new|extends) NAME\b`)
        ? ["default"]
        : []),
    ];
  });
  return new Set(names);
}

/** Those of `names` that `script` changes after it has loaded. */
async function changingExports(script: string, names: ReadonlySet<string>): Promise<readonly string[]> {
  // Nearly every file ends here, without the compiler: an assignment that starts a line is not in a function.
  const inner = script.replaceAll(/^(?:(?:module\.)?exports\.[\w$]+ = )+/gm, "");
  const changes = inner.matchAll(
    /\bexports\.([\w$]+)\s*(?:[-+*|?&]*=(?!=)|\+\+|--)|(?:\+\+|--)[\w.]*exports\.([\w$]+)/g,
  );
  const getters = script.matchAll(/\bexports, ["']([\w$]+)["'], \{[^}]*\bget\b[^}]*\breturn [\w$]+;?\s*\}/g);
  const computed = [...getters].flatMap(([text, name = ""]) => {
    const variable = /([\w$]+);?\s*\}$/.exec(text)?.[1]?.replaceAll("$", "\\$");
    const change = new RegExp(
      String.raw`(?<!^|[\w$.]|(?:var|let|const) )${variable}\s*(?:[-+]?=(?![=>])|\+\+|--)`,
      "m",
    );
    return names.has(name) && change.test(script) ? name : [];
  });
  if (![...changes].some(([, a, b]) => names.has(a ?? b ?? ""))) return computed;
  const program = await parseSource("script.js", script, "script");
  return [...computed, ...(program ? assignedLater(program, false) : [])].filter((name) => names.has(name));
}

function assignedLater(node: t.Node, isLater: boolean): readonly string[] {
  // A wrapper that is called where it is written, or is handed `exports`, runs while the file loads.
  if (node.type === "CallExpression" && "body" in node.callee)
    return [node.callee.body, ...node.arguments].flatMap((child) => assignedLater(child, isLater));
  const defers = "params" in node && !node.params.some((each) => each.type === "Identifier" && each.name === "exports");
  const target = node.type === "AssignmentExpression" ? node.left : node.type === "UpdateExpression" && node.argument;
  const name = isLater && target ? exportedName(target) : undefined;
  const inner = childrenOf(node).flatMap((child) => assignedLater(child, isLater || defers));
  return name === undefined ? inner : [name, ...inner];
}

function exportedName(node: t.Node): string | undefined {
  if (node.type !== "MemberExpression" || node.computed || node.property.type !== "Identifier") return undefined;
  const owner = node.object.type === "MemberExpression" ? node.object.property : node.object;
  return owner.type === "Identifier" && owner.name === "exports" ? node.property.name : undefined;
}

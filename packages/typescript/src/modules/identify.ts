// From a specifier to the ID of a module: a real path, or the name of a module of Node or of `landform`.
import { readFileSync } from "node:fs";
import { isBuiltin } from "node:module";
import path from "node:path";
import type { ModuleSystemOptions } from "./module-options.js";
import { type Condition, conditionOfDeclarations, isEntry } from "./packages.js";

type Resolver = Pick<ModuleSystemOptions, "compiler" | "fileChanges">;

export function identify(
  resolver: Resolver,
  specifier: string,
  importer: string,
  condition: Condition = "require",
): string {
  if (isBuiltin(specifier)) return `node:${specifier.replace(/^node:/, "")}`;
  // An optional file that is missing has been looked for all the same.
  if (path.isAbsolute(specifier)) resolver.fileChanges?.note("exists", [specifier]);
  return isEntry(specifier) ? specifier : resolver.compiler.resolve(specifier, importer, condition);
}

/** As in Node, each query in `./file.js?query` gives another instance of an ES module or a JSON file. */
export function identifyImport(
  resolver: Resolver,
  specifier: string,
  importer: string,
  isDynamic: boolean,
): { readonly id: string; readonly query: string } {
  const [, name = specifier, query = ""] = /^((?:[./]|file:).*?)(\?.*)$/.exec(specifier) ?? [];
  try {
    const id = identify(resolver, name, importer, isDynamic ? "import" : conditionOfDeclarations(importer));
    const text = query === "" ? "" : readFileSync(id, "utf8");
    if (/\bimport\.meta\.url\b/.test(text) && /\.search(?:Params)?\b/.test(text))
      throw new Error(
        `import.meta.url does not have the query of "${specifier}". Export a function, and pass it the value.`,
      );
    return { id, query: id.endsWith(".json") || /\b(?:export|import)\s/.test(text) ? query : "" };
  } catch (error) {
    if (Object(error).code === "MODULE_NOT_FOUND") Object(error).code = "ERR_MODULE_NOT_FOUND";
    throw error;
  }
}

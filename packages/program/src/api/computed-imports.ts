// The bundler turns `import("./texts/" + name)` into a table of the files that match `./texts/**/*`.
import { existsSync, readdirSync } from "node:fs";
import path from "node:path";
import { isOwnTypeScript } from "@landform/typescript";
import type { Metafile } from "esbuild-wasm";

/** Takes a table, after `true` for that of an `import()`. It fails as Node does, so that a fallback can catch that. */
const lookUp = `(...args)=>path=>{
  const files=args.at(-1),isImport=args.length>1;
  const endings=["",".js",".json",".ts",".tsx","/index.js","/index.json","/index.ts","/index.tsx"];
  const sources=["ts","tsx"].map(ending=>path.replace(/(?<=\\.[cm]?)js$/,ending));
  const found=[...endings.map(ending=>path+ending),...sources].find(name=>files[name]);
  if(found)return files[found]();
  const error=new Error("Cannot find module '"+path+"' in the bundle");
  error.code=isImport?"ERR_MODULE_NOT_FOUND":"MODULE_NOT_FOUND";
  if(isImport)return(async()=>{throw error})();
  throw error
}`.replaceAll(/\n */g, "");

/** The bundler's own function finds a file in a table only by its whole name. */
export function withFileLookUp(bundled: string): string {
  const own = /\bvar (__glob\d*)=[^;]*;[^;]*;throw new Error\("Module not found in bundle: "\+\w+\)\}/.exec(bundled);
  if (own === null) return bundled;
  const [text, name] = own;
  return bundled
    .replace(text, () => `var ${name}=${lookUp}`)
    .replaceAll(new RegExp(`\\bglobImport[\\w$]*=${name}\\(`, "g"), "$&true,");
}

/** A warning for each computed import of `./a.js` that misses an `a.ts`, which a constant import would get. */
export function missedSources(inputs: Metafile["inputs"], directory: string): readonly string[] {
  return Object.entries(inputs).flatMap(([input, { imports }]) => {
    const importer = path.resolve(directory, input);
    if (!isOwnTypeScript(importer.replaceAll(path.sep, "/"))) return [];
    return imports.flatMap(({ path: pattern }) => {
      const missed = /^\..*\*/.test(pattern) ? sourceMissedBy(pattern, importer) : undefined;
      if (missed === undefined) return [];
      return `${input} imports a computed path that could name ${missed}, but gets only the JavaScript files that match ${pattern}. Write the extension ".ts" in the path, or import each file by its name.`;
    });
  });
}

function sourceMissedBy(pattern: string, importer: string): string | undefined {
  const start = pattern.slice(0, pattern.lastIndexOf("/", pattern.indexOf("*")) + 1);
  const base = path.resolve(path.dirname(importer), start);
  const wildcards: Readonly<Record<string, string>> = { "**/": "(?:.*/)?", "*": "[^/]*" };
  const matcher = new RegExp(`^${pattern.replaceAll(/\*\*\/|[^\w/]/g, (part) => wildcards[part] ?? `\\${part}`)}$`);
  const isMissed = (name: string): boolean => {
    const compiled = name.replace(/tsx?$/, "js");
    if (path.join(base, name) === importer || !matcher.test(start + compiled)) return false;
    return !matcher.test(start + name) || existsSync(path.join(base, compiled));
  };
  const missed = existsSync(base) ? sourcesBelow(base).find(isMissed) : undefined;
  return missed && start + missed;
}

/** Sorted, with forward slashes, and without the files that no function would import. */
function sourcesBelow(directory: string): readonly string[] {
  return readdirSync(directory, { withFileTypes: true })
    .flatMap((entry) => {
      const { name } = entry;
      if (/^\.|^node_modules$|\.(?:d|spec|test|tf)\.[cm]?tsx?$/.test(name)) return [];
      if (entry.isDirectory()) return sourcesBelow(path.join(directory, name)).map((inner) => `${name}/${inner}`);
      return /\.[cm]?tsx?$/.test(name) ? name : [];
    })
    .sort();
}

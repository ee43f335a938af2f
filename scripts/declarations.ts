// Writes the type declarations of the installed package. It has none of the `@landform/*` packages, so imports of them
// become relative paths.
import { execFileSync } from "node:child_process";
import { mkdir, readFile, rm, writeFile } from "node:fs/promises";
import path from "node:path";
import { exportedSources, libraryEntries } from "./workspace.ts";

const importPattern = /(?<=\bfrom "|\bimport\("|^import ")[^"\n]+(?=")/gm;
const everything = "*";

/** Write `outdir/lib/ENTRY.d.ts` for each entry, and the declarations that these reach into `outdir/types`. */
export async function writeDeclarations(root: string, outdir: string): Promise<void> {
  const compiled = path.join(outdir, "all-types");
  const tsc = path.join(root, "node_modules", "typescript", "bin", "tsc");
  const options = ["-p", "tsconfig.declarations.json", "--emitDeclarationOnly", "--noCheck", "--outDir", compiled];
  // Each further checker would take its own copy of the types.
  execFileSync(process.execPath, [tsc, ...options, "--checkers", "1"], {
    cwd: root,
    stdio: ["ignore", "inherit", "inherit"],
  });

  const exported = exportedSources(root);
  /** By source: the names that others take from it. */
  const wanted = new Map<string, Set<string>>();
  const pending = new Set<string>();
  const want = (source: string, names: readonly string[]): void => {
    const known = wanted.get(source);
    if (known !== undefined && names.every((name) => known.has(name))) return;
    wanted.set(source, new Set([...(known ?? []), ...names]));
    pending.add(source);
  };
  for (const [name, source] of libraryEntries(root)) {
    want(source, [everything]);
    const entry = path.join(outdir, "lib", `${name}.d.ts`);
    const types = path.relative(path.dirname(entry), path.join(outdir, "types")).replaceAll(path.sep, "/");
    await write(entry, `export * from "${types}/${flatName(source)}.js";\n`);
  }
  const declarations = new Map<string, string>();
  // A set's iterator also visits what is added during the loop.
  for (const source of pending) {
    pending.delete(source);
    const declaration = source.replace(/\.ts$/, ".d.ts");
    const text = withReExports(
      await readFile(path.join(compiled, declaration), "utf8"),
      wanted.get(source) ?? new Set(),
    );
    const rewritten = text.replace(importPattern, (specifier, offset: number) => {
      const imported = /^\.\.?\/.*\.js$/.test(specifier)
        ? path.join(path.dirname(source), specifier.replace(/\.js$/, ".ts"))
        : exported.get(specifier);
      if (imported === undefined) return specifier;
      want(imported, namesTaken(text.slice(0, offset), text.slice(offset + specifier.length)));
      return `./${flatName(imported)}.js`;
    });
    declarations.set(`${flatName(source)}.d.ts`, rewritten);
  }
  for (const [file, text] of declarations) await write(path.join(outdir, "types", file), withoutLibraries(text));
  await rm(compiled, { recursive: true });
}

/** `text`, re-exporting only `names`. Otherwise the index of each package would bring all of its files along. */
function withReExports(text: string, names: ReadonlySet<string>): string {
  if (names.has(everything)) return text;
  return text.replace(
    /^(export (?:type )?)\{([^}]*)\}( from "[^"]+";\n)/gm,
    (_, start: string, list: string, end: string) => {
      const kept = list.split(",").filter((item) => names.has(item.trim().split(" ").at(-1) ?? ""));
      return kept.length === 0 ? "" : `${start}{${kept.join(",").trimEnd()} }${end}`;
    },
  );
}

/** The names that an import or a re-export takes, given the text before and after its specifier. */
function namesTaken(before: string, after: string): string[] {
  if (before.endsWith('import("')) return [/^"\)\.([\w$]+)/.exec(after)?.[1] ?? everything];
  const statement = before.slice(before.lastIndexOf("\n") + 1);
  const list = /^(?:import|export) (?:type )?\{([^}]*)\} from "$/.exec(statement)?.[1];
  return list?.split(",").map((item) => item.trim().replace(/^type | as .*/g, "")) ?? [everything];
}

/** The package has no dependencies. Only internal declarations name a library's types, and these become `unknown`. */
function withoutLibraries(text: string): string {
  const libraryImport = /^import (?:type )?(?:\{([^}]*)\}|\* as (\w+)) from "(?!\.|node:)[^"]+";/gm;
  let result = text;
  for (const [statement, list = "", namespace] of text.matchAll(libraryImport)) {
    const names = namespace === undefined ? (list.match(/\w+(?=\s*(,|$))/g) ?? []) : [namespace];
    const standIns = names.map((name) => `type ${name} = unknown;\ndeclare const ${name}: unknown;`);
    result = result.replace(statement, standIns.join("\n"));
    if (namespace !== undefined) result = result.replace(new RegExp(`\\b${namespace}\\.\\w+`, "g"), "unknown");
  }
  return result;
}

/** All declarations lie in one folder, because the source's folders would take most of a megabyte on a disk. */
function flatName(source: string): string {
  return source.replace(/\.ts$/, "").replace(/[\\/]/g, "_");
}

async function write(file: string, text: string): Promise<void> {
  await mkdir(path.dirname(file), { recursive: true });
  await writeFile(file, text);
}

// Decides which modules are CommonJS in the archive.
import path from "node:path";
import { isCode } from "./resolve.js";
import { parse } from "./syntax.js";
import type { Module, Trace } from "./trace.js";

/**
 * Returns whether a file runs as an ES module. TypeScript is CommonJS if its `tsconfig.json` asks for that or `require`
 * loads it, unless it needs an ES module: not every runtime can `require` one.
 */
export function decideFormats({ disk, modules, required }: Trace): (file: string) => boolean {
  const isDeclared = (file: string): boolean =>
    /\.m[jt]s$/.test(file) ||
    (isCode(file) && !/\.c[jt]s$/.test(file) && disk.manifest(disk.scopeOf(file)).type === "module");
  const isWritten = (file: string): boolean => {
    const module = modules.get(file);
    if (module?.isCompiled && module.isScript) return false;
    if (module !== undefined || !file.endsWith(".js")) return isDeclared(file) || module?.isModule === true;
    return (
      isDeclared(file) ||
      (/^(?:import|export)\s/m.test(String(disk.read(file))) && parse(String(disk.read(file))).isModule)
    );
  };
  const importsOf = ({ file, targets }: Module) =>
    [...targets].flatMap(([{ kind, specifier }, target]) =>
      kind !== "declaration"
        ? []
        : [modules.has(target) ? target : disk.ask("resolveSource", specifier, file, "require")],
    );
  const compiled = [...modules.values()].filter(({ isCompiled }) => isCompiled);
  const stays = new Set(compiled.filter((each) => each.needsModule).map(({ file }) => file));
  const blocks = (file: string | undefined): boolean =>
    file === undefined || (modules.get(file)?.isCompiled ? stays.has(file) : isWritten(file));
  for (let size = -1; size !== stays.size;) {
    size = stays.size;
    for (const each of compiled) if (!each.isScript && importsOf(each).some(blocks)) stays.add(each.file);
  }
  const asks = (file: string): boolean =>
    !isDeclared(file) &&
    (file.endsWith(".cts") ||
      /^commonjs|^node/i.test(String(disk.ask("compilerOptionsIn", path.dirname(file)).module)));
  const scripts = new Set(
    compiled.filter(({ file, isScript }) => !stays.has(file) && (isScript || required.has(file) || asks(file))),
  );
  for (const each of scripts)
    for (const module of importsOf(each).map((file) => modules.get(file ?? "")))
      if (module?.isCompiled && !stays.has(module.file)) scripts.add(module);
  const files = new Set(Array.from(scripts, ({ file }) => file));
  return (file) => !files.has(file) && isWritten(file);
}

// An archive has no symbolic links. A module that has to be in a second place is forwarded, so that it still runs once.
import path from "node:path";
import type { Way } from "./resolve.js";
import { exportedNames, type Sources } from "./source.js";

/** The specifier, as a literal, by which the archive's file `from` gets `to`. */
export function specifierFor(to: string, from: string, way: Way, suffix = ""): string {
  const relative = path.posix.relative(`/${path.posix.dirname(from)}`, `/${to}`);
  const escaped = way === "import" ? relative.replaceAll(/[%#?]/g, encodeURIComponent) : relative;
  return JSON.stringify((escaped.startsWith("../") ? "" : "./") + escaped + suffix);
}

/** The code for `from` that has the exports of `file`, which is at `to`. */
export async function forwarder(file: string, to: string, from: string, sources: Sources): Promise<string> {
  if ((await sources.formatOf(file)) !== "module") {
    const load = `require(${specifierFor(to, from, "require")})`;
    // Node finds the names for `import` by the first line. In a cycle, the exports may be replaced after it.
    return `module.exports = ${load};\nObject.defineProperty(module, "exports", { get: () => ${load} });\n`;
  }
  const specifier = specifierFor(to, from, "import");
  const source = await sources.get(file).catch(() => undefined);
  const hasDefault = source !== undefined && exportedNames(source).includes("default");
  return `export * from ${specifier};\n${hasDefault ? `export { default } from ${specifier};\n` : ""}`;
}

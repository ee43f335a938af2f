import { existsSync, readFileSync } from "node:fs";
import path from "node:path";

/** Each captures the constant start of a path that is relative to the file. */
const besideFile = [
  /(?:\b__dirname|\bimport\.meta\.dirname)\s*(?:[,+]\s*["'`]|\})([^"'`$\n]+)/g,
  /\bnew URL\(\s*["'`]([^"'`$\n]+)[^,\n]*,\s*import\.meta\.url/g,
];
const relativeRequire = /\brequire\(\s*["'`](\.\.?\/[^"'`$\n]+)/g;

/** A path beside `source` that its code opens when it runs. `bundled` shows what is code, and not a comment or unused. */
export function unbundledFile(source: string, bundled: string): string | undefined {
  const text = readFileSync(source, "utf8");
  const exists = (name: string): boolean => /\w/.test(name) && existsSync(path.join(path.dirname(source), name));
  const namesOf = (pattern: RegExp): readonly string[] => Array.from(text.matchAll(pattern), ([, name = ""]) => name);
  // The bundler follows only the global `require`, and leaves no call with the path for those.
  const required = /\brequire\s*=\s*(?:\w+\.)?createRequire\(/.test(text) ? namesOf(relativeRequire) : [];
  return (
    besideFile.flatMap(namesOf).find((name) => exists(name) && bundled.includes(name)) ??
    required.find((name) => bundled.includes(`("${name}")`))
  );
}

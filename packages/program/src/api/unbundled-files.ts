import { existsSync, readFileSync } from "node:fs";
import { isBuiltin } from "node:module";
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

/** What lets code find a file when it runs: its own place, or a module whose name is not a constant. */
const usesOwnPlace =
  /\b__(?:dir|file)name\b|\bimport\.meta\.(?:dirname|filename|resolve)\b|(?<!createRequire\d*\()\bimport\.meta\.url\b(?!\s*[!=]=)|(?<![\w$.])(?:__)?require\d*\.resolve\(|(?<![\w$.])(?:(?:__)?require\d*|import)\((?!\s*(?:"[^"\n]*"|'[^'\n]*')\s*[,)])/;
/** A runtime starts the function in the directory of its archive. */
const usesWorkingDirectory =
  /\bprocess\.cwd\(\)|\bLAMBDA_TASK_ROOT\b|\b(?:Worker|fork)\d*\)?\(\s*["'`]\.\.?\/|\b(?:(?:readFile|readdir|opendir|createReadStream)(?:Sync)?|(?:exists|l?stat|access|open)Sync|(?:l?stat|access|open)(?=\d*\)?\(["'`][\w./-]*\.\w+["'`]))\d*\)?\(\s*(?:[\w.]+\.(?:join|resolve)\(\s*)?["'`](?![/$])|\bloadEnvFile\d*\)?\((?!["'`]\/)/;
/** Many packages only have the working directory as a default. One that names a file there, as dotenv does, looks for it. */
const namesWorkingFile = /\b(?:join|resolve)\d*\)?\(process\.cwd\(\),\s*["'`]\.?\w/;

/** The bundler does not follow a `require` that code has made itself. The banner's has another name. */
const makesRequire = /\bcreateRequire\d*\)?\(/;
const namesRequire = /([\w$]+) = (?:\(0, )?(?:[\w$]+\.)?createRequire\d*\)?\(/;
const callsWithName = /(?:(?<![\w$.])([\w$]+)|\bcreateRequire\d*\([^()]*\))\("([^"\n]+)"\)/g;

/** Whether `line` loads a module through `createRequire`, or through one of its results, which have the `names`. */
function loadsUnbundled(line: string, names: ReadonlySet<string>, external: readonly string[]): boolean {
  const isExternal = (module: string): boolean =>
    external.some((pattern) => {
      const [start = "", end] = pattern.split("*");
      return end === undefined
        ? `${module}/`.startsWith(`${start}/`)
        : module.startsWith(start) && module.endsWith(end);
    });
  return Array.from(line.matchAll(callsWithName)).some(
    ([, name, module = ""]) => (name === undefined || names.has(name)) && !isBuiltin(module) && !isExternal(module),
  );
}

/** The package that one of the bundler's inputs belongs to. */
export function packageOf(input: string): string | undefined {
  return /.*node_modules\/((?:@[^/]+\/)?[^/]+)/.exec(input)?.[1];
}

/** A quick test of a whole bundle, which spares most the build that `fileSeekers` needs. */
export function maySeekFiles(bundled: string): boolean {
  return usesOwnPlace.test(bundled) || usesWorkingDirectory.test(bundled) || makesRequire.test(bundled);
}

/** The packages and own files whose code may look for files. In `bundled`, a comment names one of `inputs` before its code. */
export function fileSeekers(
  bundled: string,
  inputs: ReadonlySet<string>,
  external: readonly string[],
): readonly string[] {
  const requires = new Set(Array.from(bundled.matchAll(new RegExp(namesRequire, "g")), ([, name = ""]) => name));
  const found = new Set<string>();
  let input: string | undefined;
  for (const line of bundled.split("\n")) {
    if (line.startsWith("// ") && inputs.has(line.slice(3))) input = line.slice(3);
    if (input === undefined || /^\s*(?:\/[/*]|\*)/.test(line)) continue;
    const packageName = packageOf(input);
    if (
      usesOwnPlace.test(line) ||
      loadsUnbundled(line, requires, external) ||
      (packageName === undefined ? usesWorkingDirectory : namesWorkingFile).test(line)
    )
      found.add(packageName ?? input);
  }
  return [...found];
}

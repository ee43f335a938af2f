import { Dir, Dirent } from "node:fs";
import path from "node:path";
import { type Around, withMembers, wrapped } from "./wrapped-functions.js";

export interface Directory {
  readonly path: string;
  /** What to put before a relative path. Empty if nothing is needed. */
  readonly prefix: string;
}

const takesPath =
  /^(?:access|appendFile|l?ch(?:mod|own)|copyFile|cp|(?:create|File)?(?:Read|Write)Stream|exists|glob|(?:sym|un|read)?link|mkdir|mkdtemp(?:Disposable)?|open(?:AsBlob|dir)?|promises|readdir|readFile|realpath|rename|rm|rmdir|l?stat|statfs|truncate|l?utimes|watch|(?:un)?watchFile|writeFile)(?:Sync)?$/;

/** `node:fs` or `node:fs/promises`, with relative paths that start in `directory`. */
export function fileFunctionsIn(directory: Directory, exports: object): object {
  return withMembers(exports, takesPath, (original, name) =>
    name === "promises"
      ? fileFunctionsIn(directory, original)
      : wrapped(original, startingIn(directory, name.replace(/Sync$/, ""))),
  );
}

function startingIn(directory: Directory, name: string): Around {
  // The target of a symbolic link is relative to the link.
  const positions = name === "symlink" ? [1] : /^(?:copyFile|cp|link|rename)$/.test(name) ? [0, 1] : [0];
  return (call, args) => {
    const { prefix } = directory;
    if (prefix === "") return call(args);
    if (name === "glob") return call(globArguments(directory, args));
    const moved = args.map((each, index) => (positions.includes(index) ? prefixed(prefix, each) : each));
    if (name === "cp") return call(moved.map((each, index) => (index === 2 ? copyOptions(prefix, each, args) : each)));
    if (moved[0] === args[0] || !/^(?:mkdtemp|opendir|readdir)$/.test(name)) return call(moved);
    return callRestoring(call, moved, (result) => restored(prefix, result, name === "mkdtemp"));
  };
}

/** Not `path.resolve`, which would drop a final separator and the links before a `..`. */
function prefixed(prefix: string, file: unknown): unknown {
  if (typeof file !== "string" && !(file instanceof Uint8Array)) return file;
  const text = typeof file === "string" ? file : Buffer.from(file).toString();
  if (text === "" || path.isAbsolute(text)) return file;
  return typeof file === "string" ? prefix + file : Buffer.concat([Buffer.from(prefix), file]);
}

function globArguments(directory: Directory, [pattern, ...rest]: readonly unknown[]): readonly unknown[] {
  const options = Object(rest.find((each) => typeof each === "object"));
  const cwd = prefixed(directory.prefix, options.cwd || directory.path);
  return [pattern, { ...options, cwd }, ...rest.filter((each) => typeof each === "function")];
}

/** The filter gets paths in the form in which the caller `gave` them. */
function copyOptions(prefix: string, options: unknown, gave: readonly unknown[]): unknown {
  const { filter } = Object(options);
  if (typeof filter !== "function") return options;
  const asGiven = (file: string, index: number): unknown =>
    prefixed(prefix, gave[index]) === gave[index] ? file : restored(prefix, file, true);
  return { ...Object(options), filter: (...files: readonly string[]) => filter(...files.map(asGiven)) };
}

/** Apply `restore` to the result, whether that is returned, promised or passed to a callback. */
function callRestoring(
  call: (args: readonly unknown[]) => unknown,
  args: readonly unknown[],
  restore: (result: unknown) => unknown,
): unknown {
  const callback = args.at(-1);
  if (typeof callback === "function")
    return call([...args.slice(0, -1), (error: unknown, result: unknown) => callback(error, restore(result))]);
  const result = call(args);
  return result instanceof Promise ? result.then(restore) : restore(result);
}

/** `result` without `prefix` in its paths, which a provider may store. */
function restored(prefix: string, result: unknown, isPath = false): unknown {
  if (isPath && typeof result === "string")
    return `${result}${path.sep}`.startsWith(prefix) ? result.slice(prefix.length) || "." : result;
  if (Array.isArray(result)) return result.map((each) => restored(prefix, each));
  if (result instanceof Dir) return restoringEntries(prefix, result);
  if (!(result instanceof Dirent)) return result;
  for (const key of ["parentPath", "path"])
    if (Object.hasOwn(result, key)) Reflect.set(result, key, restored(prefix, Reflect.get(result, key), true));
  return result;
}

function restoringEntries(prefix: string, directory: Dir): Dir {
  const restore = (entry: unknown): unknown => restored(prefix, entry);
  const around: Around = (call, args) => callRestoring(call, args, restore);
  const entries = directory[Symbol.asyncIterator].bind(directory);
  return Object.defineProperties(directory, {
    path: { value: restored(prefix, directory.path, true) },
    read: { value: wrapped(directory.read, around) },
    readSync: { value: wrapped(directory.readSync, around) },
    [Symbol.asyncIterator]: {
      async *value() {
        for await (const entry of entries()) yield restore(entry);
      },
    },
  });
}

// A program's operations pass through landform. Code that finds its caller in a stack trace must not get those frames.
import { fileURLToPath } from "node:url";
import { scopes } from "./scope.js";
import { acceptMembers } from "./watched-objects.js";

type Format = (error: Error, frames: NodeJS.CallSite[]) => unknown;

/** Room for landform's frames, which count against the limit before they are removed. */
const extraFrames = 40;
let showsAllFrames = false;
/** Code puts back the function that it has read. */
const unfiltered = new WeakMap<Format, Format>();

/** Until the result is called, traces lack the frames that the running scope hides, and each scope has its own `prepareStackTrace`. */
export function hideOwnFrames(): () => void {
  // V8 gives no call sites while it formats another trace.
  ownDirectory();
  const limit = Error.stackTraceLimit;
  const initial: unknown = Reflect.get(Error, "prepareStackTrace");
  const host = {};
  const formats = new WeakMap<object, unknown>([[host, initial]]);
  const filters = new WeakMap<Format, Format>();
  const filtering = (format: Format): Format => {
    const filter = filters.get(format) ?? ((error, frames) => format(error, visible(frames)));
    filters.set(format, filter);
    unfiltered.set(filter, format);
    return filter;
  };
  Object.defineProperty(Error, "prepareStackTrace", {
    configurable: true,
    get(): unknown {
      const scope = scopes.getStore();
      const format = formats.get(scope && formats.has(scope) ? scope : host) ?? initial;
      return isFormat(format) ? filtering(format) : format;
    },
    set(format: unknown) {
      formats.set(scopes.getStore() ?? host, (isFormat(format) && unfiltered.get(format)) || format);
    },
  });
  Error.stackTraceLimit = limit + extraFrames;
  acceptMembers(Error);
  return () => {
    Object.defineProperty(Error, "prepareStackTrace", { value: formats.get(host), writable: true });
    Error.stackTraceLimit = limit;
    acceptMembers(Error);
  };
}

export function isTraceSetting(object: unknown, key: unknown): boolean {
  return object === Error && (key === "prepareStackTrace" || key === "stackTraceLimit");
}

const asFrames: Format = (_, frames) => frames;

/** The frames from the caller of `below` on, landform's included. This spares formatting the trace. */
export function runningFrames(limit: number, below: (...args: never) => unknown): readonly NodeJS.CallSite[] {
  const { prepareStackTrace, stackTraceLimit } = Error;
  const holder: { stack?: readonly NodeJS.CallSite[] } = {};
  try {
    showsAllFrames = true;
    Error.prepareStackTrace = asFrames;
    Error.stackTraceLimit = limit;
    Error.captureStackTrace(holder, below);
    return holder.stack ?? [];
  } finally {
    showsAllFrames = false;
    Object.assign(Error, { prepareStackTrace, stackTraceLimit });
  }
}

export function runningFiles(limit: number): readonly string[] {
  return runningFrames(limit, runningFiles).flatMap((frame) => (frame.isAsync() ? [] : (fileOf(frame) ?? [])));
}

/** The file of the innermost running code that is not landform's. Empty for generated code, such as that of `new Function`. */
export function callingFile(): string | undefined {
  const files = runningFrames(20, callingFile).map((frame) => (frame.isEval() ? "" : fileOf(frame)));
  return files.find((file) => file !== undefined && !isOwnFile(file));
}

let directory: string | undefined;

/** landform runs from its packages, or from one directory of bundles. */
export function ownDirectory(): string {
  directory ??= (runningFiles(1)[0] ?? "").replace(/(?:typescript[/\\](?:src|lib)[/\\]isolation[/\\])?[^/\\]*$/, "");
  return directory;
}

/** Whether a file is landform's, or only lies between the frames of users' code because of landform. */
export function isOwnFile(file: string): boolean {
  if (/^node:(?:async_hooks|internal\/async_local_storage)|node_modules[/\\]jiti[/\\]/.test(file)) return true;
  const own = ownDirectory();
  return own !== "" && file.startsWith(own) && !file.includes("node_modules", own.length);
}

function visible(frames: NodeJS.CallSite[]): NodeJS.CallSite[] {
  const isHidden = showsAllFrames ? undefined : scopes.getStore()?.isHiddenFile;
  return isHidden === undefined ? frames : frames.filter((frame) => !isHidden(fileOf(frame) ?? ""));
}

function fileOf(frame: NodeJS.CallSite): string | undefined {
  const name = frame.getFileName() ?? undefined;
  return name?.startsWith("file:") ? fileURLToPath(name) : name;
}

function isFormat(value: unknown): value is Format {
  return typeof value === "function";
}

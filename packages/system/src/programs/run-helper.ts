import process from "node:process";
import { startDetached } from "./start-detached.js";

export interface HelperOptions {
  readonly env: Readonly<Record<string, string>>;
  /** Descriptors of ours, which the helper has as 3, 4 and so on. It has no input, and its output is discarded. */
  readonly files: readonly number[];
}

/**
 * Run a helper of our own that answers with its exit code, out of reach of the terminal's signals. Undefined if it
 * cannot be started or is killed.
 */
export function runHelper(file: string, args: readonly string[], options: HelperOptions): Promise<number | undefined> {
  const handle = createProcessHandle();
  if (handle !== undefined) return runWithHandle(handle, file, args, options);
  return new Promise((resolve) => {
    startDetached(file, args, { env: options.env, stdio: ["ignore", "ignore", "ignore", ...options.files] })
      .once("error", () => resolve(undefined))
      .once("exit", (code) => resolve(code ?? undefined));
  });
}

/** What a `ChildProcess` wraps in Node 20. */
interface ProcessHandle {
  onexit: (code: number, signal: string) => void;
  /** Zero, or a negative error number. */
  spawn(options: object): number;
  close(): void;
}

/**
 * On Node 20, `node:child_process` loads streams, `net` and `dgram`, which adds a twentieth to a small plan. Its binding
 * is private, so it is used only in that release line, where it no longer changes.
 */
function createProcessHandle(): ProcessHandle | undefined {
  if (!process.version.startsWith("v20.") || process.platform !== "linux") return undefined;
  try {
    const binding: (name: string) => { Process: new () => ProcessHandle } = Reflect.get(process, "binding");
    return new (binding("process_wrap").Process)();
  } catch {
    // Node's permission model denies bindings.
    return undefined;
  }
}

function runWithHandle(
  handle: ProcessHandle,
  file: string,
  args: readonly string[],
  { env, files }: HelperOptions,
): Promise<number | undefined> {
  return new Promise((resolve) => {
    const finish = (code: number | undefined): void => {
      handle.close();
      resolve(code);
    };
    handle.onexit = (code, signal) => finish(signal === "" ? code : undefined);
    const failure = handle.spawn({
      file,
      args: [file, ...args],
      envPairs: Object.entries(env).map(([name, value]) => `${name}=${value}`),
      stdio: [{ type: "ignore" }, { type: "ignore" }, { type: "ignore" }, ...files.map((fd) => ({ type: "fd", fd }))],
      detached: true,
    });
    if (failure !== 0) finish(undefined);
  });
}

import { closeSync, constants, openSync } from "node:fs";
import process from "node:process";

/** There is one terminal for the whole process, so there is one queue. */
let queue: Promise<unknown> = Promise.resolve();

const watchers = new Set<(isTaken: boolean) => void>();

/** Call `watcher` before and after each turn at the terminal, until the returned function is called. */
export function watchTerminalTurns(watcher: (isTaken: boolean) => void): () => void {
  watchers.add(watcher);
  return () => void watchers.delete(watcher);
}

/** Run `work` once no other caller is using the terminal. Without a terminal nothing can prompt, and nothing waits. */
export function withTerminal<T>(work: () => Promise<T>): Promise<T> {
  if (!hasTerminal()) return work();
  const result = queue.then(() => takeTurn(work));
  queue = result.then(
    () => undefined,
    () => undefined,
  );
  return result;
}

async function takeTurn<T>(work: () => Promise<T>): Promise<T> {
  for (const watcher of watchers) watcher(true);
  try {
    return await work();
  } finally {
    for (const watcher of watchers) watcher(false);
  }
}

/** Programs prompt on the controlling terminal, wherever the standard streams lead. */
function hasTerminal(): boolean {
  if (process.platform === "win32") return true;
  try {
    closeSync(openSync("/dev/tty", constants.O_RDONLY | constants.O_NONBLOCK));
    return true;
  } catch {
    return false;
  }
}

import { AsyncLocalStorage, createHook } from "node:async_hooks";
import process from "node:process";

/** The kinds of async resource that can still call back, and whose end async hooks report. */
const requestTypes = [
  "Timeout",
  "Immediate",
  "FSREQCALLBACK",
  "FSREQPROMISE",
  "PROCESSWRAP",
  "HTTPCLIENTREQUEST",
  "GETADDRINFOREQWRAP",
  "WORKER",
];
const connectionTypes = ["TCPWRAP", "PIPEWRAP", "UDPWRAP", "MESSAGEPORT"];

const contexts = new Set<AsyncLocalStorage<boolean>>();

/** Call `action`, whose timers and processes count for no function, because several share them. */
export function untracked<T>(action: () => T): T {
  return [...contexts].reduce((inner, context) => () => context.run(false, inner), action)();
}

/** Tracks the timers, file operations, processes, workers and HTTP requests that a function starts, directly or not. */
export class PendingCallbacks {
  readonly #types: ReadonlySet<string>;
  readonly #context = new AsyncLocalStorage<boolean>();
  readonly #resources = new Map<number, object>();
  readonly #hook = createHook({
    init: (id, type, _, resource) => {
      if (this.#types.has(type) && this.#context.getStore()) this.#resources.set(id, resource);
    },
    destroy: (id) => this.#resources.delete(id),
  });

  constructor(awaitsConnections: boolean) {
    this.#types = new Set([...requestTypes, ...(awaitsConnections ? connectionTypes : [])]);
    // Node opens these on first use, and never closes them.
    void [process.stdout, process.stderr];
  }

  watch<T>(action: () => T): T {
    this.#hook.enable();
    contexts.add(this.#context);
    return this.#context.run(true, action);
  }

  /** Whether the function has started the code that is running. */
  get isCurrent(): boolean {
    return this.#context.getStore() === true;
  }

  /** As for the end of a Node.js process, what has been `unref`ed does not count. */
  get isEmpty(): boolean {
    return [...this.#resources.values()].every(
      (resource) =>
        isUnreadInput(resource) ||
        ("hasRef" in resource && typeof resource.hasRef === "function" && resource.hasRef() === false),
    );
  }

  /** The hook slows down every promise of the process. */
  close(): void {
    this.#hook.disable();
    this.#context.disable();
    contexts.delete(this.#context);
  }
}

/** Packages such as execa open standard input by naming it. Node waits for it only while something reads it. */
function isUnreadInput(resource: object): boolean {
  if (!("fd" in resource) || resource.fd !== 0) return false;
  return process.stdin.readableFlowing !== true && process.stdin.listenerCount("readable") === 0;
}

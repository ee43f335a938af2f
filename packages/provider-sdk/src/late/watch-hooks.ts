// A hook may leave work behind, which may use the hook's context. Neither is dropped in silence.
import { isRecord } from "@landform/diagnostics";
import type { Provider, ProviderDiagnostic } from "@landform/provider-protocol";
import { HookWork } from "./hook-work.js";
import { currentCall, type WatchedCall } from "./watched-call.js";
import type { OwnCallerTest, Scope } from "./work.js";

export interface WatchOptions {
  /** How long a hook's work is awaited: 3 seconds by default. */
  readonly limitMs?: number;
  /** Without an engine: gets each late diagnostic at once, because there may be no next response. */
  readonly logLate?: (diagnostic: ProviderDiagnostic) => void;
  /** An engine in this process. Without one, responses are the only way to report, so each waits for its hook's work. */
  readonly engine?: {
    readonly report: (diagnostic: ProviderDiagnostic) => void;
    /** Call `finish` when the operation ends, and warn if it gives false. False if there is no operation. */
    readonly finishLater: (finish: () => Promise<boolean>) => boolean;
    /** A packed provider has none, because its packages are in the same file. */
    readonly isOwnCaller: OwnCallerTest;
  };
}

export const unfinishedWork = {
  severity: "warning",
  summary: "Provider left work unfinished",
  detail:
    'A provider has started a promise, a timer, a process, a Worker, a connection or a request that no hook awaits, and that is still pending, or listens for "beforeExit". That ends with this process, and its failure cannot be reported. Await it, or cancel it before the hook returns. Call unref() on a timer, a connection, a process or a Worker that is meant to live on. If a package keeps it, open and close that package in the hook that uses it.',
} as const;

/** What the calls of one provider instance share. */
interface Watch extends WatchOptions {
  readonly limitMs: number;
  readonly open: Set<Call>;
  /** Without an engine: the late diagnostics, for the next response. */
  readonly late: ProviderDiagnostic[];
  /** How long the hooks that change nothing may still wait before their responses, all together. */
  spareMs: number;
}

/** `provider`, which the SDK has opened, with the work and the late calls of its hooks watched. */
export function watchHooks(provider: Provider, options: WatchOptions = {}): Provider {
  const { limitMs = 3000 } = options;
  const watch: Watch = { ...options, limitMs, open: new Set(), late: [], spareMs: limitMs };
  return new Proxy(provider, {
    get(_, name) {
      const member: unknown = Reflect.get(provider, name);
      if (typeof member !== "function" || typeof name !== "string") return member;
      return (...args: readonly unknown[]) => {
        const method = (): unknown => Reflect.apply(member, provider, args);
        if (["schemas", "callFunction", "stop", "close"].includes(name)) return method();
        const isStream = name === "listResources" || name === "invokeAction";
        return (isStream ? watchStream : watchCall)(method, kindOf(name, args[0]), watch);
      };
    },
  });
}

/** The result of `load`, which evaluates a provider's files, and a warning if they have left a timer. */
export async function watchLoading<T>(
  load: () => Promise<T>,
  isOwnCaller: OwnCallerTest,
): Promise<readonly [T, ...(typeof unfinishedWork)[]]> {
  const work = new HookWork("timeouts", 0, isOwnCaller);
  try {
    work.noteStart();
    const result = await work.run(load);
    work.noteReturn();
    return (await work.hasTimer()) ? [result, unfinishedWork] : [result];
  } finally {
    work.close();
  }
}

type Kind = "change" | "configure" | "delete" | "invoke" | "other";

const scopes: Readonly<Record<Kind, Scope>> = {
  change: "all",
  delete: "all",
  invoke: "all",
  configure: "timeouts",
  other: "finite",
};

function kindOf(method: string, request: unknown): Kind {
  if (method === "applyResourceChange") return Object(request).plannedState.kind === "null" ? "delete" : "change";
  if (method === "invokeAction" || method === "closeEphemeral") return "invoke";
  return method === "configure" ? method : "other";
}

async function watchCall(method: () => unknown, kind: Kind, watch: Watch): Promise<unknown> {
  const call = new Call(kind, watch);
  try {
    return withLate(await call.run(method), watch);
  } finally {
    call.close();
  }
}

async function* watchStream(method: () => unknown, kind: Kind, watch: Watch): AsyncIterable<unknown> {
  const call = new Call(kind, watch);
  let items: AsyncIterator<unknown> | undefined;
  try {
    const opened: AsyncIterator<unknown> = call.run(() => Object(method())[Symbol.asyncIterator]());
    items = opened;
    for (;;) {
      const { done, value } = await call.run(() => opened.next());
      if (done === true) return;
      if (Object(value).kind === "completed") call.close();
      yield withLate(value, watch);
    }
  } finally {
    await call.run(async () => items?.return?.()).finally(() => call.close());
  }
}

function withLate(response: unknown, { late }: Watch): unknown {
  if (late.length === 0 || !isRecord(response) || !Array.isArray(response.diagnostics)) return response;
  return { ...response, diagnostics: [...response.diagnostics, ...late.splice(0)] };
}

class Call implements WatchedCall {
  diagnostics: ProviderDiagnostic[] | undefined;
  readonly #kind: Kind;
  readonly #watch: Watch;
  readonly #work: HookWork;
  readonly #isFinishedLater: boolean;

  constructor(kind: Kind, watch: Watch) {
    this.#kind = kind;
    this.#watch = watch;
    const work = new HookWork(scopes[kind], watch.limitMs, watch.engine?.isOwnCaller);
    this.#work = work;
    // To wait before the response would hold up the dependents of each object for a debounced function.
    const mayRespond = kind !== "delete" && kind !== "invoke";
    const finish = (): Promise<boolean> => work.finish().finally(() => work.close());
    this.#isFinishedLater = mayRespond && watch.engine?.finishLater(finish) === true;
    watch.open.add(this);
  }

  get isOpen(): boolean {
    return this.#watch.open.has(this);
  }

  run<T>(action: () => T): T {
    return currentCall.run(this, () => this.#work.run(action));
  }

  async complete<T>(hook: () => T | Promise<T>): Promise<T> {
    this.#work.noteStart();
    try {
      return await hook();
    } finally {
      this.#work.noteReturn();
      if (!this.#isFinishedLater && !(await this.#finish()) && !this.diagnostics?.includes(unfinishedWork))
        this.diagnostics?.push(unfinishedWork);
    }
  }

  reportLate({ path: _, ...diagnostic }: ProviderDiagnostic): void {
    const { open, engine, late, logLate } = this.#watch;
    // A client that has kept the context of `configure` speaks for the hook that uses it. If that is unknown, no delete may pass.
    const running = [...open].filter((call) => call === currentCall.getStore());
    const deleting = [...open].filter((call) => call.#kind === "delete" && this.#kind === "configure");
    const lists = (running.length > 0 ? running : deleting).flatMap(({ diagnostics }) =>
      diagnostics === undefined ? [] : [diagnostics],
    );
    for (const list of lists) list.push(diagnostic);
    if (lists.length > 0) return;
    const detail = `${diagnostic.detail}\n\nThe provider reported this after its hook had returned, so the hook's result was used. The hook must await its work.`;
    (engine?.report ?? logLate)?.({ ...diagnostic, detail });
    if (engine === undefined) late.push({ ...diagnostic, detail });
  }

  close(): void {
    this.#watch.open.delete(this);
    if (!this.#isFinishedLater) this.#work.close();
  }

  async #finish(): Promise<boolean> {
    if (scopes[this.#kind] === "all") return this.#work.finish();
    const start = performance.now();
    const hasEnded = await this.#work.finish(this.#watch.spareMs);
    const waitedMs = performance.now() - start;
    if (waitedMs > idleMs) this.#watch.spareMs -= waitedMs;
    return hasEnded;
  }
}

/** A hook that leaves no work is done within this time. */
const idleMs = 5;

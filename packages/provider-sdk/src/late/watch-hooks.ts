// A hook may leave work behind, which may use the hook's context. Neither is dropped in silence.
import { isRecord } from "@landform/diagnostics";
import type { Provider, ProviderDiagnostic } from "@landform/provider-protocol";
import { HookWork } from "./hook-work.js";
import { currentCall, type WatchedCall } from "./watched-call.js";

export interface WatchOptions {
  /** How long a hook's work is awaited. */
  readonly limitMs: number;
  /** An engine in this process. Without one, responses are the only way to report, so each waits for its hook's work. */
  readonly engine?: {
    readonly report: (diagnostic: ProviderDiagnostic) => void;
    /** Call `finish` when the operation ends, and warn if it gives false. False if there is no operation. */
    readonly finishLater: (finish: () => Promise<boolean>) => boolean;
  };
}

export const unfinishedWork = {
  severity: "warning",
  summary: "Provider left work unfinished",
  detail:
    'A provider has started a promise, a timer, a process, a Worker or a request that no hook awaits, and that is still pending, or listens for "beforeExit". That ends with this process, and its failure cannot be reported. Await it, or cancel it before the hook returns. Call unref() on a timer, a connection, a process or a Worker that is meant to live on.',
} as const;

/** What the calls of one provider instance share. */
interface Watch extends WatchOptions {
  readonly open: Set<Call>;
  /** Without an engine: the late diagnostics, for the next response. */
  readonly late: ProviderDiagnostic[];
  /** How long the hooks that change nothing may still wait, all together. */
  spareMs: number;
}

/** `provider`, which the SDK has opened, with the work and the late calls of its hooks watched. */
export function watchHooks(provider: Provider, options: WatchOptions = { limitMs: 3000 }): Provider {
  const spareMs = options.engine === undefined ? options.limitMs : 0;
  const watch: Watch = { ...options, open: new Set(), late: [], spareMs };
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

type Kind = "change" | "configure" | "delete" | "invoke" | "other";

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
  readonly #work: HookWork | undefined;
  #isFinishedLater = false;

  constructor(kind: Kind, watch: Watch) {
    this.#kind = kind;
    this.#watch = watch;
    // The work of `configure` is not awaited, but later hooks use its connections.
    this.#work = kind === "other" && watch.spareMs <= 0 ? undefined : new HookWork();
    watch.open.add(this);
  }

  get isOpen(): boolean {
    return this.#watch.open.has(this);
  }

  run<T>(action: () => T): T {
    return currentCall.run(this, () => (this.#work === undefined ? action() : this.#work.run(action)));
  }

  async complete<T>(hook: () => T | Promise<T>): Promise<T> {
    const work = this.#work;
    if (work === undefined || this.#kind === "configure") return hook();
    work.noteStart();
    try {
      return await hook();
    } finally {
      work.noteReturn();
      await this.#finish(work);
    }
  }

  reportLate({ path: _, ...diagnostic }: ProviderDiagnostic): void {
    const { open, engine, late } = this.#watch;
    // A client that has kept the context of `configure` speaks for the hook that uses it. If that is unknown, no delete may pass.
    const running = [...open].filter((call) => call === currentCall.getStore());
    const deleting = [...open].filter((call) => call.#kind === "delete" && this.#kind === "configure");
    const lists = (running.length > 0 ? running : deleting).flatMap(({ diagnostics }) =>
      diagnostics === undefined ? [] : [diagnostics],
    );
    for (const list of lists) list.push(diagnostic);
    if (lists.length > 0) return;
    const detail = `${diagnostic.detail}\n\nThe provider reported this after its hook had returned, so the hook's result was used. The hook must await its work.`;
    if (engine === undefined) late.push({ ...diagnostic, detail });
    else engine.report({ ...diagnostic, detail });
  }

  close(): void {
    this.#watch.open.delete(this);
    if (!this.#isFinishedLater) this.#work?.close();
  }

  async #finish(work: HookWork): Promise<void> {
    const watch = this.#watch;
    if (this.#kind === "other") {
      const start = performance.now();
      await work.finish(watch.spareMs);
      const waitedMs = performance.now() - start;
      if (waitedMs > idleMs) watch.spareMs -= waitedMs;
      return;
    }
    // To wait here would hold up the dependents of each object for a debounced function.
    const finish = (): Promise<boolean> => work.finish(watch.limitMs).finally(() => work.close());
    this.#isFinishedLater = this.#kind === "change" && watch.engine?.finishLater(finish) === true;
    if (!this.#isFinishedLater && !(await work.finish(watch.limitMs))) this.diagnostics?.push(unfinishedWork);
  }
}

/** A hook that leaves no work is done within this time. */
const idleMs = 5;

// Finds what would keep a Node.js process alive, and whose it is.
import { createHook } from "node:async_hooks";
import process from "node:process";
import type { Timer } from "./guard-timers.js";
import { observeConnections } from "./observe-connections.js";
import { wrap } from "./observe-method.js";
import { currentWork, type WorkList } from "./work.js";

let observers = 0;
let undo: readonly (() => void)[] = [];

/** Add work to the current list, until the result is called. */
export function observeWork(): () => void {
  if (observers++ === 0) undo = install();
  return () => {
    if (--observers > 0) return;
    for (const each of undo) each();
    owners.clear();
  };
}

function install(): readonly (() => void)[] {
  starts.enable();
  process.on("newListener", onListener);
  return [
    ...[globalThis, process.getBuiltinModule("node:timers")].flatMap((timers) => [
      wrap(timers, "setTimeout", (start, [callback, delay]) => startTimer(start, callback, delay, false)),
      wrap(timers, "setInterval", (start, [callback, delay]) => startTimer(start, callback, delay, true)),
    ]),
    wrap(process.getBuiltinModule("node:timers/promises"), "setTimeout", (start, [delay]) =>
      startTimer(start, undefined, delay, false),
    ),
    ...observeConnections(),
    () => {
      starts.disable();
      ends.disable();
      process.off("newListener", onListener);
    },
  ];
}

/** Async hooks give neither the delay of a timer, nor whether it repeats. */
let starting: { readonly timer: Timer; readonly list: WorkList } | undefined;

function startTimer(start: () => unknown, callback: unknown, delay: unknown, isInterval: boolean): unknown {
  const list = currentWork.getStore();
  if (list === undefined) return start();
  const delayMs = Number(delay) || 0;
  const times = { callback, delayMs, dueAt: performance.now() + delayMs };
  const isUpkeep = isInterval ? list.scope !== "all" : list.scope === "timeouts" && isRepeated(times, list);
  const isOwn = list.isOwnCaller?.() === true;
  const isFree = isUpkeep && list.isOwnCaller === undefined;
  if (!isFree) starting = { timer: { ...times, isInterval, isUpkeep, isOwn }, list };
  try {
    // What upkeep starts is free, apart from the next round of a timeout that counts.
    return isFree || (isUpkeep && isInterval) ? currentWork.run(undefined, start) : start();
  } finally {
    starting = undefined;
  }
}

/** Node's timers may fire this much before their time on the clock of `performance.now`. */
const earlyMs = 5;

/** Whether the timeout is set again after it has fired, as a heartbeat is. */
function isRepeated(
  { callback, delayMs, dueAt }: Pick<Timer, "callback" | "delayMs" | "dueAt">,
  { dueTimes, hasReturned }: WorkList,
): boolean {
  const key = `${delayMs} ${String(callback)}`;
  const earlier = dueTimes.get(key);
  if (hasReturned && earlier !== undefined && earlier < performance.now() + earlyMs) return true;
  dueTimes.set(key, dueAt);
  return false;
}

const requestTypes = new Set([
  "FSREQCALLBACK",
  "FSREQPROMISE",
  "GETADDRINFOREQWRAP",
  "Immediate",
  "PROCESSWRAP",
  "WORKER",
]);
const owners = new Map<number, WorkList>();
const starts = createHook({
  init(id, type, _, resource) {
    const timer = type === "Timeout" ? starting?.timer : undefined;
    const list = timer !== undefined ? starting?.list : requestTypes.has(type) ? currentWork.getStore() : undefined;
    if (list === undefined) return;
    list.items.set(id, { timer, isBusy: () => Object(resource).hasRef?.() !== false });
    owners.set(id, list);
    ends.enable();
  },
});

/** Enabled with the first work, because it slows down every promise of the process. */
const ends = createHook({
  destroy(id) {
    owners.get(id)?.items.delete(id);
    owners.delete(id);
  },
});

function onListener(event: unknown, listener: unknown): void {
  const list = currentWork.getStore();
  if (event !== "beforeExit" || list?.scope !== "all") return;
  const isBusy = (): boolean => process.listeners(event).some((each) => each === listener);
  list.items.set(listener, { isBusy, isEndless: true });
}

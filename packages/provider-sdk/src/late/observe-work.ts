// Finds what would keep a Node.js process alive, and whose it is. Idle connections and intervals are left out.
import { AsyncLocalStorage, createHook } from "node:async_hooks";
import { subscribe, unsubscribe } from "node:diagnostics_channel";
import type { Socket } from "node:net";
import process from "node:process";
import type { Timer } from "./guard-timers.js";

export interface Work {
  readonly isBusy: () => boolean;
  readonly timer?: Timer | undefined;
  /** Waiting would not end it. */
  readonly isEndless?: boolean;
}

/** The work of one call, by any key that is unique to it. */
export type WorkList = Map<unknown, Work>;

export const currentWork = new AsyncLocalStorage<WorkList | undefined>();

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
  const sockets = process.getBuiltinModule("node:net").Socket.prototype;
  hook.enable();
  process.on("newListener", onListener);
  for (const [name, listener] of channels) subscribe(name, listener);
  const onTimeout: Observer = (_, [callback, delay]) => startTimer(callback, delay);
  return [
    observe(globalThis, "setTimeout", onTimeout),
    observe(process.getBuiltinModule("node:timers"), "setTimeout", onTimeout),
    observe(process.getBuiltinModule("node:timers/promises"), "setTimeout", (_, [delay]) =>
      startTimer(undefined, delay),
    ),
    observe(sockets, "connect", (socket) => onConnect(Object(socket))),
    observe(sockets, "write", (socket) => onWrite(Object(socket))),
    observe(sockets, "unref", (socket) => unreferenced.add(Object(socket))),
    observe(sockets, "ref", (socket) => unreferenced.delete(Object(socket))),
    () => {
      hook.disable();
      process.off("newListener", onListener);
      for (const [name, listener] of channels) unsubscribe(name, listener);
    },
  ];
}

type Observer = (receiver: unknown, args: readonly unknown[]) => unknown;

const forms = new WeakSet<object>();

function observe(owner: object, name: string, observer: Observer): () => void {
  const original = Reflect.get(owner, name);
  if (forms.has(original)) return () => {};
  const isOwn = Object.hasOwn(owner, name);
  const form = new Proxy(original, {
    apply(_, receiver, args) {
      observer(receiver, args);
      try {
        return Reflect.apply(original, receiver, args);
      } finally {
        startingTimer = undefined;
      }
    },
  });
  forms.add(form);
  Reflect.set(owner, name, form);
  return () => {
    if (Reflect.get(owner, name) !== form) return;
    if (isOwn) Reflect.set(owner, name, original);
    else Reflect.deleteProperty(owner, name);
  };
}

/** Async hooks give neither the delay of a timer, nor whether it repeats. */
let startingTimer: Timer | undefined;

function startTimer(callback: unknown, delay: unknown): void {
  const delayMs = Number(delay) || 0;
  startingTimer = { callback, delayMs, dueAt: performance.now() + delayMs };
}

const requestTypes = new Set(["FSREQCALLBACK", "FSREQPROMISE", "GETADDRINFOREQWRAP", "PROCESSWRAP", "WORKER"]);
const owners = new Map<number, WorkList>();
const hook = createHook({
  init(id, type, _, resource) {
    const timer = type === "Timeout" ? startingTimer : undefined;
    const list = timer !== undefined || requestTypes.has(type) ? currentWork.getStore() : undefined;
    if (list === undefined) return;
    owners.set(id, list.set(id, { timer, isBusy: () => Object(resource).hasRef?.() !== false }));
  },
  destroy(id) {
    owners.get(id)?.delete(id);
    owners.delete(id);
  },
});

function onListener(event: unknown, listener: unknown): void {
  if (event !== "beforeExit") return;
  const isBusy = (): boolean => process.listeners(event).some((each) => each === listener);
  currentWork.getStore()?.set(listener, { isBusy, isEndless: true });
}

const clients = new WeakSet<Socket>();
const unreferenced = new WeakSet<Socket>();

function onConnect(socket: Socket): void {
  clients.add(socket);
  currentWork.getStore()?.set(socket, { isBusy: () => socket.connecting && isAlive(socket) });
}

/** A connection is busy until the last thing that it has sent is answered. */
function onWrite(socket: Socket): void {
  if (!clients.has(socket)) return;
  const { bytesRead } = socket;
  const isRead = (): boolean => socket.listenerCount("data") + socket.listenerCount("readable") > 0;
  const isWaiting = (): boolean => socket.writableLength > 0 || (socket.bytesRead === bytesRead && isRead());
  currentWork.getStore()?.set(socket, { isBusy: () => isAlive(socket) && isWaiting() });
}

function isAlive(socket: Socket): boolean {
  return !socket.destroyed && !unreferenced.has(socket);
}

const requests = new WeakMap<object, WorkList | undefined>();

/** Start or replace the work of the request that `message` announces. */
function setRequest(message: unknown, isBusy: () => boolean): void {
  const { request } = Object(message);
  if (!requests.has(request)) requests.set(request, currentWork.getStore());
  requests.get(request)?.set(request, { isBusy });
}

const channels = Object.entries<(message: unknown) => void>({
  "http.client.response.finish"(message) {
    const { response } = Object(message);
    setRequest(message, () => response.readableFlowing === true && !response.readableEnded && !response.destroyed);
  },
  "undici:request:create": (message) => setRequest(message, () => true),
  "undici:client:sendHeaders"(message) {
    const { socket } = Object(message);
    // A body that nothing reads stays in the socket.
    setRequest(message, () => isAlive(socket) && socket.readableLength === 0);
  },
  "undici:request:trailers": (message) => setRequest(message, () => false),
  "undici:request:error": (message) => setRequest(message, () => false),
});

// Finds the sockets, HTTP/2 streams and requests that may still call a hook's code. Idle connections of a pool are left out.
import type { Socket as UdpSocket } from "node:dgram";
import { subscribe, unsubscribe } from "node:diagnostics_channel";
import type { EventEmitter } from "node:events";
import type { Socket } from "node:net";
import process from "node:process";
import type { Duplex } from "node:stream";
import { observe } from "./observe-method.js";
import { currentWork, inNextTask, type WorkList } from "./work.js";

/** Add connections to the current list, until the results are called. */
export function observeConnections(): readonly (() => void)[] {
  const tcp = process.getBuiltinModule("node:net").Socket.prototype;
  const udp = process.getBuiltinModule("node:dgram").Socket.prototype;
  for (const [name, listener] of channels) subscribe(name, listener);
  return [
    observe(tcp, "connect", onConnect),
    observe(tcp, "write", onWrite),
    observe(udp, "send", onSend),
    observe(udp, "emit", onDatagramEvent),
    // Node exports no class for HTTP/2 streams.
    observe(process.getBuiltinModule("node:stream").Duplex.prototype, "on", onStreamListener),
    ...[tcp, udp].flatMap((sockets) => [
      observe(sockets, "unref", (socket) => unreferenced.add(socket)),
      observe(sockets, "ref", (socket) => unreferenced.delete(socket)),
    ]),
    () => {
      for (const [name, listener] of channels) unsubscribe(name, listener);
    },
  ];
}

interface Connection {
  /** The call that opened it, while no other has used it. */
  owner: WorkList | undefined;
  /** The hook returned in the task that opened it, and so has awaited nothing of it. */
  isDropped: boolean;
}

const connections = new WeakMap<EventEmitter, Connection>();
const unreferenced = new WeakSet<EventEmitter>();

function open(socket: EventEmitter): void {
  const connection = { owner: currentWork.getStore(), isDropped: false };
  connections.set(socket, connection);
  inNextTask(() => (connection.isDropped = connection.owner?.hasReturned === true));
}

/** Note that the current call uses `socket`. The result tells whether more may come on it than one answer for each message. */
function use(socket: EventEmitter, isKept: () => boolean): () => boolean {
  const connection = connections.get(socket);
  if (connection !== undefined && connection.owner !== currentWork.getStore()) connection.owner = undefined;
  return () => connection?.owner?.scope === "all" && (connection.isDropped || !isKept());
}

const closeListenersOfNode = new WeakMap<Socket, number>();

function onConnect(socket: Socket): void {
  open(socket);
  closeListenersOfNode.set(socket, "encrypted" in socket ? socket.listenerCount("close") : 0);
  watchSocket(socket, () => false);
}

/** A connection is busy until the last thing that it has sent is answered. */
function onWrite(socket: Socket): void {
  if (!connections.has(socket)) return;
  const { bytesRead } = socket;
  watchSocket(socket, () => socket.writableLength > 0 || (socket.bytesRead === bytesRead && isRead(socket)));
}

function watchSocket(socket: Socket, isWaiting: () => boolean): void {
  // Whatever keeps a connection for later has to learn of its end.
  const isKept = (): boolean => socket.listenerCount("close") > (closeListenersOfNode.get(socket) ?? 0);
  const isPooled = (): boolean => isAlive(socket) && isKept() && connections.get(socket)?.isDropped !== true;
  const mayGetMore = use(socket, isKept);
  const isBusy = (): boolean =>
    isAlive(socket) && (socket.connecting || isWaiting() || (mayGetMore() && isRead(socket)));
  currentWork.getStore()?.items.set(socket, { isBusy, isPooled });
}

function isAlive(socket: Socket): boolean {
  return !socket.destroyed && !unreferenced.has(socket);
}

function isRead(stream: Duplex): boolean {
  return stream.listenerCount("data") + stream.listenerCount("readable") > 0;
}

const unanswered = new WeakSet<UdpSocket>();
const closed = new WeakSet<UdpSocket>();

function onSend(socket: UdpSocket): void {
  if (!connections.has(socket)) open(socket);
  unanswered.add(socket);
  const mayGetMore = use(socket, () => true);
  const isListening = (): boolean =>
    !closed.has(socket) && !unreferenced.has(socket) && socket.listenerCount("message") > 0;
  currentWork
    .getStore()
    ?.items.set(socket, { isBusy: () => isListening() && (unanswered.has(socket) || mayGetMore()) });
}

function onDatagramEvent(socket: UdpSocket, [event]: readonly unknown[]): void {
  if (event === "message") unanswered.delete(socket);
  if (event === "close") closed.add(socket);
}

const answered = new WeakSet<Duplex>();

/** An HTTP/2 request is busy until its response has begun, and while that is being read. */
function onStreamListener(stream: Duplex, [event]: readonly unknown[]): void {
  if (!("rstCode" in stream) || "respond" in stream) return;
  if (event === "response") stream.prependOnceListener(event, () => answered.add(stream));
  const isBusy = (): boolean => !stream.destroyed && !stream.readableEnded && (!answered.has(stream) || isRead(stream));
  setRequest({ request: stream }, isBusy);
}

const requests = new WeakMap<object, WorkList | undefined>();

/** Start or replace the work of the request that `message` announces. */
function setRequest(message: unknown, isBusy: () => boolean): void {
  const { request } = Object(message);
  if (!requests.has(request)) requests.set(request, currentWork.getStore());
  requests.get(request)?.items.set(request, { isBusy });
}

const channels = Object.entries<(message: unknown) => void>({
  "http.client.request.start"(message) {
    const { request } = Object(message);
    // An answer that has come before the request's end has its own entry.
    if (!requests.has(request)) setRequest(message, () => !request.destroyed && !unreferenced.has(request.socket));
  },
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

// Every module and package reaches a socket through the same few methods, so those follow the scope.
import { subscribe, unsubscribe } from "node:diagnostics_channel";
import { createRequire } from "node:module";
import path from "node:path";
import process from "node:process";
import { setImmediate } from "node:timers/promises";
import { type Scope, scopes } from "./scope.js";

/**
 * Make the sockets of standalone code start in its directory, and count as its work until they are connected or have
 * their response. Returns the function that undoes that.
 */
export function redirectSockets(): () => void {
  const require = createRequire(import.meta.url);
  const { Server, Socket } = require("node:net");
  const replaced = [
    replace(Server.prototype, "listen", (_, [target, ...rest], { directory }) => [moved(directory, target), ...rest]),
    replace(Socket.prototype, "connect", (socket, [target, ...rest], { directory, work }) => {
      // `net.connect` passes all of its arguments as one.
      if (Array.isArray(target)) target[0] = moved(directory, target[0]);
      work.untilEvent(Object(socket), ["connect", "close"]);
      return [Array.isArray(target) ? target : moved(directory, target), ...rest];
    }),
    // An agent keeps its connections by this name, and two directories must not share one.
    replace(require("node:http").Agent.prototype, "getName", (_, args, { directory, work }) => {
      // Node announces the request only in its next task.
      work.track(setImmediate());
      const options = Object(args[0]);
      if (isRelative(options.socketPath)) options.socketPath = directory.prefix + options.socketPath;
      return args;
    }),
  ];
  for (const [name, listener] of listeners) subscribe(name, listener);
  return () => {
    for (const restore of replaced) restore();
    for (const [name, listener] of listeners) unsubscribe(name, listener);
  };
}

/** A listener for "response" would keep Node from discarding a body that nothing reads. */
const requests = new WeakMap<object, (() => void) | undefined>();
const listeners = Object.entries({
  "http.client.request.start"(message: unknown): void {
    const { request } = Object(message);
    if (!request.res) requests.set(request, scopes.getStore()?.standalone?.work.untilEvent(request, ["close"]));
  },
  "http.client.response.finish": (message: unknown): void => requests.get(Object(message).request)?.(),
});

type Standalone = NonNullable<Scope["standalone"]>;

function replace(
  owner: object,
  name: string,
  adapt: (receiver: unknown, args: readonly unknown[], standalone: Standalone) => readonly unknown[],
): () => void {
  const original = Reflect.get(owner, name);
  const form = new Proxy(original, {
    apply(_, receiver, args) {
      const standalone = scopes.getStore()?.standalone;
      return Reflect.apply(original, receiver, standalone ? adapt(receiver, args, standalone) : args);
    },
  });
  Reflect.set(owner, name, form);
  return () => void (Reflect.get(owner, name) === form && Reflect.set(owner, name, original));
}

/** Node cuts a longer path short, or refuses it. */
const maxBytes = process.platform === "linux" ? 107 : 103;

/** `target` is a port, a path, or options that may have a path. */
function moved(directory: Standalone["directory"], target: unknown): unknown {
  if (directory.prefix === "") return target;
  const options = Object(target);
  if (isRelative(options.path)) return { ...options, path: moved(directory, `./${options.path}`) };
  if (!isRelative(target) || Number(target) >= 0) return target;
  const file = [directory.path, path.relative(".", directory.path)]
    .map((start) => `${start}/${target.replace(/^(?:\.\/)+/, "")}`)
    .find((each) => Buffer.byteLength(each) <= maxBytes);
  if (file !== undefined) return file;
  throw new Error(
    `The path of the socket ${target} in ${directory.path} is longer than ${maxBytes} bytes. Put it in a directory with a shorter path, or run landform in that one.`,
  );
}

/** A name that starts with a null byte is in no directory. */
function isRelative(file: unknown): file is string {
  return typeof file === "string" && /^[^\0]/.test(file) && !path.isAbsolute(file) && process.platform !== "win32";
}

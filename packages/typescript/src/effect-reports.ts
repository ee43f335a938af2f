// What a run does outside of the process. Node announces requests and processes, whichever module starts them.
import { subscribe, unsubscribe } from "node:diagnostics_channel";
import { adapted } from "./modules/adapted-built-ins.js";

/** Receives a phrase such as "a POST request". It has no argument of the call, which could be a secret. */
export type ReportEffect = (effect: string) => void;

const fileEffects =
  /^(?:l?(?:chmod|chown|utimes)|appendFile|copyFile|cp|createWriteStream|link|mkdir|mkdtemp|rename|rm|rmdir|symlink|truncate|unlink|writeFile)(?:Sync)?$/;
const processes = /^(?:exec\w*|spawn)Sync$/;
const connections = /^(?:connect|createConnection|createSocket|Socket)$/;
const modules = /^node:(?:child_process|dgram|fs|fs\/promises|http2|net|tls)$/;

export function isReadingMethod(method: string): boolean {
  return /^(?:GET|HEAD|OPTIONS)$/i.test(method);
}

/** The effect of a call of the function of that name, unless Node announces it. */
export function effectOfCall(name: string, [, flags]: readonly unknown[], receiver?: unknown): string | undefined {
  if (/^(?:write|end)$/.test(name) && Object(receiver).remotePort !== undefined) return "a write to a connection";
  if (processes.test(name)) return "a child process";
  if (connections.test(name)) return "a connection";
  const opensToWrite = /^open(?:Sync)?$/.test(name) && typeof flags !== "function" && /[aw+]|^[1-9]/.test(`${flags}`);
  return opensToWrite || fileEffects.test(name) ? `a call of ${name}` : undefined;
}

/** The exports of one of Node's modules, whose functions report their effects. */
export function withEffectReports(id: string, exports: object, report: ReportEffect): object {
  if (!modules.test(id)) return exports;
  const names = new RegExp(
    [fileEffects, processes, connections, /^open(?:Sync)?$/].map(({ source }) => source).join("|"),
  );
  return adapted(exports, names, (original, name) => {
    const noted = (args: unknown[]): unknown[] => {
      const effect = effectOfCall(name, args);
      if (effect !== undefined) report(effect);
      return args;
    };
    return new Proxy(original, {
      apply: (_, receiver, args) => Reflect.apply(original, receiver, noted(args)),
      construct: (_, args, type) => Reflect.construct(original, noted(args), type),
    });
  });
}

/** Await `action`. Meanwhile, `report` is called in the async context of whatever starts a process or a changing request. */
export async function withAnnouncedEffects<T>(report: ReportEffect, action: () => Promise<T>): Promise<T> {
  const onRequest = (message: unknown): void => {
    const method = String(Object(message).request.method);
    if (!isReadingMethod(method)) report(`a ${method} request`);
  };
  const listeners = Object.entries({
    child_process: () => report("a child process"),
    worker_threads: () => report("a worker thread"),
    "http.client.request.start": onRequest,
    "undici:request:create": onRequest,
  });
  for (const [channel, listener] of listeners) subscribe(channel, listener);
  try {
    return await action();
  } finally {
    for (const [channel, listener] of listeners) unsubscribe(channel, listener);
  }
}

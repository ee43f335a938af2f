// Code that runs a second time only for its result must not print, write or send anything again. This is no sandbox.
import { Console } from "node:console";
import { Writable } from "node:stream";
import { connectingGlobals } from "./instrument/connections.js";
import { adapted } from "./modules/adapted-built-ins.js";

/** Called in place of an effect whose result the code could need. */
export type BlockEffect = () => never;

const fileEffects =
  /^(?:[fl]?(?:chmod|chown|truncate|utimes)|copyFile|cp|createWriteStream|link|mkdir|mkdtemp|rename|rm|rmdir|symlink|unlink|writeFile|writev?)(?:Sync)?$/;
const networkEffects = /^(?:connect|create(?:Connection|(?:Secure)?Server|Socket)|get|request|ClientRequest|Socket)$/;

/** By module, the names of the functions and classes that have an effect. */
const effects = new Map<string, RegExp>([
  ["node:child_process", /^(?:exec|fork|spawn)/],
  ["node:worker_threads", /^Worker$/],
  ["node:fs", fileEffects],
  ["node:fs/promises", fileEffects],
  ...["dgram", "http", "http2", "https", "net", "tls"].map((name) => [`node:${name}`, networkEffects] as const),
]);

/** Stand for the standard streams and the console, and discard what they get. */
export function noOutput(): { readonly stream: Writable; readonly console: Console } {
  const stream = new Writable({ write: (_, __, done) => done() });
  return { stream, console: new Console(stream) };
}

/** What the code of a dry run gets in place of Node's modules and globals. */
export class DryRun {
  readonly #block: BlockEffect;
  readonly globals: object;

  constructor(block: BlockEffect) {
    this.#block = block;
    const present = connectingGlobals.filter((name) => name in globalThis);
    this.globals = Object.fromEntries(present.map((name) => [name, this.blocked(Reflect.get(globalThis, name))]));
  }

  /** What stands for a function or a class that has an effect. */
  blocked(original: unknown): object {
    return new Proxy(Object(original), { apply: this.#block, construct: this.#block });
  }

  builtIn(id: string, exports: object): object {
    const names = effects.get(id);
    if (names === undefined) return exports;
    const block = this.#block;
    const blocked = adapted(exports, names, (original) => this.blocked(original));
    if (!id.startsWith("node:fs")) return blocked;
    const opening = adapted(blocked, /^open(?:Sync)?$/, (original) => (...args: unknown[]) => {
      const isReading = typeof args[1] === "function" || /^(?:rs?|0)$/.test(String(args[1] ?? "r"));
      return isReading ? original(...args) : block();
    });
    const logging = adapted(opening, /^appendFile/, ({ name }) => (name.endsWith("Sync") ? () => {} : skipAppend));
    if (id !== "node:fs") return logging;
    const promises = this.builtIn("node:fs/promises", Reflect.get(exports, "promises"));
    return Object.defineProperty(logging, "promises", { value: promises });
  }
}

/** A log is written and not read, so the code can go on without it. */
async function skipAppend(...args: readonly unknown[]): Promise<void> {
  const callback = args.at(-1);
  if (typeof callback === "function") setImmediate(() => callback(null));
}

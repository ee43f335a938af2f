// A program that runs again only to confirm a result should not rebuild or rewrite what an apply may be reading.
import { randomUUID } from "node:crypto";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { promisify } from "node:util";
import { isReadingMethod, type ReportEffect, withEffectReports } from "./effect-reports.js";
import { adapted } from "./modules/adapted-built-ins.js";

const fileEffects = "appendFile|chmod|copyFile|cp|link|mkdir|mkdtemp|rename|rm|rmdir|symlink|truncate|unlink|writeFile";

/** By module, the functions whose result is all that their caller learns of them. */
const effects = new Map([
  ["node:child_process", /^(?:exec|execFile|spawn)Sync$/],
  ["node:fs", new RegExp(`^(?:${fileEffects})Sync$`)],
  ["node:fs/promises", new RegExp(`^(?:${fileEffects})$`)],
]);

const withCallback = new RegExp(`^(?:${fileEffects})$`);

type Original = (...args: unknown[]) => unknown;

/** The results of the processes, file operations and changing requests of one run. */
export class EffectLog {
  /** By the function, and the path or command. */
  readonly #results = new Map<string, unknown[]>();
  readonly #fetches = new Map<unknown, object>();
  readonly #earlier: ReadonlyMap<string, readonly unknown[]> | undefined;
  readonly #report: ReportEffect | undefined;
  #scratchDirectory: string | undefined;
  #hasEnded = false;

  /** A call that `earlier` has recorded gets that result, and has no effect. `report` learns of the others. */
  constructor(earlier?: EffectLog, report?: ReportEffect) {
    this.#report = report;
    this.#earlier = earlier === undefined ? undefined : earlier.#results;
  }

  /** The program has ended. */
  end(): void {
    this.#hasEnded = true;
    if (this.#scratchDirectory !== undefined) rmSync(this.#scratchDirectory, { recursive: true, force: true });
  }

  builtIn(id: string, exports: object): object {
    const reporting = this.#report ? withEffectReports(id, exports, this.#report) : exports;
    const names = effects.get(id);
    if (names === undefined) return reporting;
    const muted = this.#earlier
      ? adapted(reporting, /^(?:createWriteStream|open|openSync)$/, (original, name) =>
          this.#discarding(original, Reflect.get(exports, name), name),
        )
      : reporting;
    const logged = adapted(muted, names, (original, name) => this.#logged(original, name));
    if (id === "node:fs") {
      const withCallbacks = adapted(logged, withCallback, (original, name) => this.#callingBack(original, name));
      const promises = this.builtIn("node:fs/promises", Reflect.get(exports, "promises"));
      return Object.defineProperty(withCallbacks, "promises", { value: promises });
    }
    return adapted(logged, /^exec(?:File)?$/, (original, name) =>
      Object.assign((...args: unknown[]) => original(...args), {
        [promisify.custom]: this.#logged(Reflect.get(original, promisify.custom), name),
      }),
    );
  }

  /** What to call in place of a global. Requests that only read are repeated, so that their answers need not be kept. */
  global<Callee>(callee: Callee): Callee;
  global(callee: unknown): unknown {
    if (callee !== fetch) return callee;
    const apply = (original: typeof fetch, _: unknown, [target, init]: Parameters<typeof fetch>): Promise<Response> => {
      const request = target instanceof Request ? target : undefined;
      const method = String(init?.method ?? request?.method ?? "GET");
      if (isReadingMethod(method)) return original(target, init);
      const key = [method, request?.url ?? String(target), String(init?.body)];
      const response: Promise<Response> = Object(this.#once(key, () => original(target, init)));
      return response.then((kept) => kept.clone());
    };
    const logged = this.#fetches.get(callee) ?? new Proxy(fetch, { apply });
    this.#fetches.set(callee, logged);
    return logged;
  }

  #logged(original: Original, name: string): Original {
    return (...args) =>
      this.#once([name, String(args[0]), args.find(Array.isArray)?.map(String)], () => original(...args));
  }

  #callingBack(original: Original, name: string): Original {
    return (...args) => {
      const callback = args.at(-1);
      if (typeof callback !== "function") return original(...args);
      const call = (): Promise<unknown[]> => {
        let finish = (..._: unknown[]): void => {};
        const results = new Promise<unknown[]>((resolve) => (finish = (...given) => resolve(given)));
        original(...args.slice(0, -1), finish);
        return results;
      };
      const results: Promise<unknown[]> = Object(this.#once([name, "callback", String(args[0])], call));
      void results.then((given) => setImmediate(() => callback(...given)));
      return undefined;
    };
  }

  /** A descriptor or a stream cannot be used twice, so the later run writes to a scratch file. */
  #discarding(reporting: Original, original: Original, name: string): Original {
    return (file, ...rest) => {
      const isWriting = name === "createWriteStream" || (typeof rest[0] === "string" && /^[aw]/.test(rest[0]));
      if (!isWriting || this.#hasEnded) return reporting(file, ...rest);
      this.#scratchDirectory ??= mkdtempSync(path.join(tmpdir(), "landform-replay-"));
      return original(path.join(this.#scratchDirectory, randomUUID()), ...rest);
    };
  }

  #once(call: readonly unknown[], perform: () => unknown): unknown {
    // What the engine's calls get must not confirm itself in a replay.
    if (this.#hasEnded) return perform();
    const key = JSON.stringify(call);
    const results = this.#results.get(key) ?? [];
    const recorded = this.#earlier?.get(key) ?? [];
    const result = results.length < recorded.length ? recorded[results.length] : perform();
    this.#results.set(key, results);
    results.push(result);
    return result;
  }
}

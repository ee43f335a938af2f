import path from "node:path";
import { cleanPath } from "@landform/addrs";
import { DiagnosticList, type DiagnosticSink, formatCount, limits } from "@landform/diagnostics";
import type { DecodeContext } from "../decode/decode-context.js";
import { decodeString } from "../decode/literal.js";
import type { ModuleCall } from "../module.js";
import type { ConfigFiles } from "./config-files.js";
import { loadModuleFiles } from "./load-module-files.js";

/** A configuration with fewer calls is loaded without looking ahead, which reads its directories a second time. */
const manyCalls = 1000;

/**
 * Keeps a configuration within the limit for module calls. Calls multiply: 25 modules that each call the next twice make
 * millions. So those with a literal local source are counted ahead, once for each directory, and others as they come.
 */
export class CallLimit {
  readonly #files: ConfigFiles;
  readonly #context: DecodeContext;
  readonly #callsByPackage = new Map<string, Promise<number>>();
  /** Of those that were counted ahead, the directories with many calls below them. */
  readonly #largeModules = new Set<string>();
  #admitted = 0;
  #isExceeded = false;

  constructor(files: ConfigFiles, context: DecodeContext) {
    this.#files = files;
    this.#context = context;
  }

  /** Whether the call may be loaded. Only the first refusal is reported. `top` is the directory of the root or download that it is in. */
  async admits(call: ModuleCall, top: string, diags: DiagnosticSink): Promise<boolean> {
    const ahead = ++this.#admitted > manyCalls && !this.#isExceeded ? await this.#callsInPackage(top) : 0;
    if (this.#isExceeded) return false;
    if (Math.max(this.#admitted, ahead) <= limits.moduleCalls) return true;
    this.#isExceeded = true;
    const detail = `The configuration has more than the limit of ${formatCount(limits.moduleCalls)} module calls. A call counts once for each call of the module that it is in. Call nested modules less often, or split the configuration.`;
    const extra = { kind: "tooManyCalls", largeModules: [...this.#largeModules] } as const;
    diags.add({ severity: "error", summary: "Too many module calls", detail, subject: call.range, extra });
    return false;
  }

  #callsInPackage(top: string): Promise<number> {
    const calls = this.#callsByPackage.get(top) ?? this.#callsBelow(top, new Map());
    this.#callsByPackage.set(top, calls);
    return calls;
  }

  async #callsBelow(directory: string, counted: Map<string, number>): Promise<number> {
    const identity = (await this.#files.realPath?.(directory)) ?? cleanPath(directory);
    const known = counted.get(identity);
    if (known !== undefined) return known;
    // A module that calls itself is the loader's to report.
    counted.set(identity, 0);
    const loaded = await loadModuleFiles(directory, this.#files, { ...this.#context, isRoot: false }, new Map());
    let calls = 0;
    for (const block of loaded?.draft.moduleCalls.values() ?? []) {
      const source = decodeString(block.source, this.#context, new DiagnosticList()) ?? "";
      calls += 1 + (/^\.\.?\//.test(source) ? await this.#callsBelow(path.posix.join(directory, source), counted) : 0);
    }
    counted.set(identity, calls);
    if (calls > manyCalls) this.#largeModules.add(identity);
    return calls;
  }
}

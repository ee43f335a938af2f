import path from "node:path";
import { inlineProgramName } from "@landform/config";
import { type Diagnostic, invariant, messageOf, type WithDiagnostics } from "@landform/diagnostics";
import type { ProcessEnvironment } from "@landform/system";
import {
  type FunctionCopies,
  type Loader,
  type LoaderOptions,
  type Operations,
  realPathOf,
  runUserCode,
  watchStrayFailures,
} from "@landform/typescript-loader";
import { shared } from "../api/shared.js";
import { createGuard } from "../guard/guard.js";
import { DeclarationCollector, type FindKnown } from "./declaration-collector.js";
import { type InlineProgram, runInline } from "./inline-run.js";
import { refuseMisplacedReads } from "./misplaced-reads.js";
import type { Program, ProgramWarning } from "./program.js";

export interface RunRequest {
  readonly directory: string;
  /** That of the root module, which is the working directory when the command line runs that root alone. */
  readonly rootDirectory?: string | undefined;
  /** The content of each `*.tf.ts` file by its path, in the order in which they run. */
  readonly entries: ReadonlyMap<string, Uint8Array>;
  /** Runs in place of the entry that has the name `inlineProgramName`. */
  readonly inline?: InlineProgram | undefined;
  readonly env: ProcessEnvironment;
  /** Makes a new loader, so that no file counts as evaluated already. */
  readonly openLoader: (options: LoaderOptions) => Promise<Loader>;
  readonly findKnown: FindKnown;
  /** Called with the paths of assets, and of the sources of bundles. */
  readonly onRead?: ((file: string) => void) | undefined;
  readonly timeoutMs: number;
}

export interface ProgramRun extends WithDiagnostics<Program> {
  /** Unlike `diagnostics`, these leave the result whole. */
  readonly warnings: readonly ProgramWarning[];
  readonly loader: Loader;
  /** The variables that it has set or removed for providers, provisioners and backends. */
  readonly environment: Readonly<Record<string, string | undefined>>;
}

/** Run the files of one module. With an error the result is partial, and would plan to destroy the rest. */
export async function runProgram(request: RunRequest): Promise<ProgramRun> {
  return new Run(request).start();
}

class Run {
  readonly #request: RunRequest;
  #collector: DeclarationCollector | undefined;
  /** Set once an inline program runs. */
  #copies: FunctionCopies | undefined;

  constructor(request: RunRequest) {
    this.#request = request;
  }

  async start(): Promise<ProgramRun> {
    const { directory, findKnown, entries, onRead } = this.#request;
    const { loader, operations } = await this.#openLoader();
    const collector = new DeclarationCollector({ directory, loader, operations, findKnown, onRead });
    this.#collector = collector;
    collector.entry = [...entries.keys()][0] ?? "";
    const stopWatching = watchStrayFailures({
      isCurrent: () => shared.scopes.getStore()?.collector === collector,
      fail: (error) => loader.fail(error),
    });
    const diagnostics = await shared.scopes
      .run({ collector, prefix: "" }, () => loader.isolation.run(() => this.#runEntries(loader, collector)))
      .finally(stopWatching);
    const environment = passedEnvironment(loader.isolation.changes, collector);
    return { value: collector.result(), diagnostics, warnings: collector.warnings, loader, environment };
  }

  async #openLoader(): Promise<{ readonly loader: Loader; readonly operations: Operations }> {
    const { rootDirectory = ".", env, entries, inline, openLoader } = this.#request;
    const isElsewhere = inline === undefined && realPathOf(rootDirectory) !== realPathOf(".");
    let operations: Operations | undefined;
    const loader: Loader = await openLoader({
      env,
      onRead: isElsewhere ? refuseMisplacedReads(rootDirectory) : undefined,
      onFailedImport: (error) =>
        this.#collector?.warnOfOmission(
          "The program may be incomplete",
          `A file of the program failed to load, so the plan lacks what it declares. The error: ${messageOf(error)}`,
        ),
      awaitsBackgroundWork: true,
      awaitsConnections: true,
      mainFiles: [...entries.keys()],
      preload: ["landform/config"],
      operations: (modules) =>
        (operations = createGuard({
          codeKindOf: (callee) =>
            this.#copies?.codeKindOf(callee) === "package" ? "package" : modules.packages.codeKindOf(callee),
          isSharedState: (object) => modules.isSharedState(object),
          // An inline program has imported Node's modules before, so the loader has not adapted them.
          checkedCopy: (callee) =>
            this.#copies && (modules.builtIns.adapt(callee) ?? this.#copies.copyOf(callee) ?? callee),
        })),
    });
    invariant(operations !== undefined, "the loader asks for its operations");
    return { loader, operations };
  }

  async #runEntries(loader: Loader, collector: DeclarationCollector): Promise<readonly Diagnostic[]> {
    const { entries, inline, env, timeoutMs, directory } = this.#request;
    let exportsFunction = false;
    for (const [file, source] of entries) {
      collector.entry = file;
      const what = path.basename(file);
      if (inline !== undefined && what === inlineProgramName) {
        const copies = await loader.functionCopies(file);
        this.#copies = copies;
        const run = (): Promise<void> => runInline(inline, { copies, loader, collector, env });
        const { diagnostics } = await runUserCode(run, { what: "The inline program", timeoutMs, files: loader.files });
        if (diagnostics.length > 0) return diagnostics;
        continue;
      }
      const { value, diagnostics } = await loader.load(file, { what, timeoutMs, source });
      if (value === undefined) return diagnostics;
      exportsFunction ||= typeof value.default === "function";
    }
    if (exportsFunction && collector.size === 0)
      collector.warnOfOmission(
        "The program declares nothing",
        "landform runs each *.tf.ts file from top to bottom, and does not call its default export. Call the function.",
      );
    const problem = collector.finish();
    if (problem === undefined) return [];
    const subject = loader.files.add(realPathOf(path.join(directory, problem.file))).rangeOfLine(problem.line);
    return [{ severity: "error", summary: "TypeScript code failed", detail: problem.detail, subject }];
  }
}

/** landform has used these before it runs a program. */
const readEarly = /^(?:LANDFORM_|TF_(?:CLI_|DATA_DIR$|PLUGIN_CACHE_DIR$|WORKSPACE$))/;

/** The variables among a program's `changes` that can still have an effect. The others get a warning. */
function passedEnvironment(
  changes: ReadonlyMap<string, string | undefined>,
  collector: DeclarationCollector,
): ProgramRun["environment"] {
  for (const [name, value] of changes)
    if (readEarly.test(name) && value !== undefined)
      collector.warn(
        "Environment is set too late",
        `The program sets ${name}, which landform reads before it runs a program. Set it before the command starts.`,
      );
  return Object.fromEntries([...changes].filter(([name]) => !readEarly.test(name)));
}

import path from "node:path";
import {
  consolidate,
  type Diagnostic,
  DiagnosticList,
  describeLostObjects,
  type FunctionCallContext,
  gatherLostObjects,
  hasErrors,
  lostObjectsOf,
  messageOf,
  plain,
  renameInputFiles,
  renderDiagnostic,
  type SourceLookup,
  type SourceRange,
  shownDetail,
  sortDiagnostics,
  type WithDiagnostics,
  withoutRepeats,
} from "@landform/diagnostics";
import type { Dialect } from "@landform/dialect";
import type { ApplyStanding, Timings } from "@landform/engine";
import { createSecretMasker, maskDiagnostic, type SecretMasker } from "@landform/plan";
import { createJsonLog, guardListener, type JsonLog, operationCanceled, variablesFile } from "@landform/project";
import { joinablePath } from "@landform/system";
import { optionProblems } from "./check-options.js";
import { errorDiagnostic, LandformError } from "./error.js";
import type { ProjectEvent } from "./events.js";
import { failedPlans } from "./failed-plan.js";
import { maskedDiagnosticLine } from "./json-lines.js";
import type { CallOptions, OpenOptions } from "./options.js";
import type { PlanContent } from "./plan.js";

/** The lines of a rendered diagnostic that quote a file. */
const sourceLines = /^ *\d+: .*$/gm;

/** Unwinds a call whose errors have been recorded. */
class CallFailed extends Error {}

/** The project that a call belongs to. */
interface CallOwner extends Pick<OpenOptions, "onEvent" | "onOutput" | "secrets"> {
  readonly directory: string;
  /** Set if the output is a JSON log. */
  readonly jsonDialect?: Dialect | undefined;
}

/** One call of the public API. It collects diagnostics, sends events, and ends with a value or a `LandformError`. */
export class Call {
  /** The texts of the files that diagnostics point into. */
  sources: SourceLookup | undefined;
  /** The plan that has been made, if its policies have found errors. */
  deniedPlan: PlanContent | undefined;
  /** These two are set when an apply stops. */
  standing: ApplyStanding | undefined;
  standingOfRoots: Readonly<Record<string, ApplyStanding>> | undefined;
  /** Undefined if nobody reads the output as text, which then need not be formatted. */
  readonly print: ((text: string) => void) | undefined;
  /** Takes the place of `print` if the output is JSON. */
  readonly jsonLog: JsonLog | undefined;
  /** Masked in the values and messages that are printed, reported or thrown. */
  readonly secrets: readonly string[];
  readonly #directory: string;
  readonly #listeners: readonly ((event: ProjectEvent) => void)[];
  readonly #controller = new AbortController();
  readonly #diagnostics: Diagnostic[] = [];
  readonly #listenerErrors = new DiagnosticList();
  readonly #masker: SecretMasker | undefined;
  readonly #timings: Timings[] = [];
  #printedDiagnostics = 0;
  #unsavedState: string | undefined;

  private constructor({ directory, onEvent, onOutput, jsonDialect, secrets = [] }: CallOwner, options: CallOptions) {
    const listeners = [onEvent, options.onEvent];
    const write = onOutput && guardListener(onOutput, this.#listenerErrors);
    this.print = jsonDialect ? undefined : write;
    this.jsonLog = write && jsonDialect && createJsonLog(write, jsonDialect);
    this.secrets = secrets;
    this.#masker = secrets.length === 0 ? undefined : createSecretMasker(secrets);
    this.#directory = directory;
    this.#listeners = listeners.flatMap((each) => (each ? [guardListener(each, this.#listenerErrors)] : []));
  }

  /** Check `options`, of which `keys` are allowed, and run `work`. */
  static async run<T>(
    owner: CallOwner,
    options: CallOptions,
    keys: readonly string[],
    work: (call: Call) => Promise<T>,
  ): Promise<T> {
    const problems = optionProblems(options, keys);
    if (problems.length > 0) throw new LandformError(problems);
    const { signal } = options;
    const call = new Call(owner, options);
    // The operation listens to a signal of its own, so that a long-lived one does not retain it.
    const abort = (): void => call.#controller.abort();
    signal?.addEventListener("abort", abort);
    if (signal?.aborted === true) abort();
    try {
      const result = await work(call);
      call.check(call.#listenerErrors.items);
      return result;
    } catch (error) {
      throw call.#failure(error);
    } finally {
      call.printDiagnostics();
      signal?.removeEventListener("abort", abort);
      await call.#printTimings();
    }
  }

  get signal(): AbortSignal {
    return this.#controller.signal;
  }

  get warnings(): readonly Diagnostic[] {
    return withoutRepeats(this.#diagnostics.filter(({ severity }) => severity === "warning"));
  }

  readonly emit = (event: ProjectEvent): void => {
    for (const listener of this.#listeners) listener(event);
  };

  /** The event is sent at once, and the report ends the output. */
  recordTimings(timings: Timings): void {
    this.#timings.push(timings);
    this.emit({ kind: "timings", timings });
  }

  async #printTimings(): Promise<void> {
    for (const timings of this.#timings) {
      const { timingsLine, timingsText } = await import("@landform/project/timings-view");
      this.print?.(timingsText(timings));
      this.jsonLog?.line(timingsLine(timings));
    }
  }

  /** Record diagnostics and continue. After an error, the next `check` or the end of the call throws. */
  record(diagnostics: readonly Diagnostic[]): void {
    const masker = this.#masker;
    this.recordMasked(masker ? diagnostics.map((each) => maskDiagnostic(each, masker)) : diagnostics);
  }

  /** As `record`, for the diagnostics of `runPlan`, which has masked the secrets. */
  recordMasked(diagnostics: readonly Diagnostic[]): void {
    for (const diagnostic of diagnostics.map((each) => publicDiagnostic(each, this.#directory, this.sources))) {
      this.#diagnostics.push(diagnostic);
      if (diagnostic.severity === "warning") this.emit({ kind: "warning", diagnostic });
    }
  }

  /** Print the diagnostics that have not been printed yet. */
  printDiagnostics(): void {
    if (this.print === undefined && this.jsonLog === undefined) return;
    const sources = fromDirectory(this.sources ?? { source: () => undefined }, this.#directory);
    const fresh = sortDiagnostics(this.#diagnostics.slice(this.#printedDiagnostics).map(asPrinted));
    this.#printedDiagnostics = this.#diagnostics.length;
    for (const diagnostic of withoutRepeats(fresh))
      this.jsonLog?.line(maskedDiagnosticLine(diagnostic, sources, this.#masker));
    const lost = lostObjectsOf(fresh);
    if (lost.length > 0)
      this.jsonLog?.line({ level: "info", message: this.#masked(describeLostObjects(lost)), fields: { type: "log" } });
    if (this.print === undefined) return;
    const { diagnostics, list } = gatherLostObjects(withoutRepeats(consolidate(fresh, ["warning"])), 78);
    for (const diagnostic of diagnostics) {
      const text = renderDiagnostic(diagnostic, { sources, style: plain, width: 78 });
      this.print(this.#masker ? text.replace(sourceLines, this.#masker.maskMessage) : text);
    }
    if (list !== "") this.print(this.#masked(list));
  }

  #masked(text: string): string {
    return this.#masker?.maskMessage(text) ?? text;
  }

  /** Record diagnostics, and end the call if there has been an error. */
  check(diagnostics: readonly Diagnostic[]): void {
    this.record(diagnostics);
    if (hasErrors(this.#diagnostics)) throw new CallFailed();
  }

  keepUnsaved(stateJson: string | undefined): void {
    this.#unsavedState ??= stateJson;
  }

  /** For arguments of callers without type checking. `subject` starts a sentence. */
  checkString(subject: string, value: unknown): void {
    if (typeof value !== "string") this.fail("Invalid argument", `${subject} must be a string, not ${typeof value}.`);
  }

  checkSignal(): void {
    if (this.signal.aborted) this.check([operationCanceled]);
  }

  /** The value of a step that has succeeded. */
  take<T>({ value, diagnostics }: WithDiagnostics<T | undefined>): T {
    this.check(diagnostics);
    return value ?? this.fail("Operation failed", "A step returned neither a result nor an error.");
  }

  fail(summary: string, detail: string): never {
    this.record([errorDiagnostic(summary, detail)]);
    throw new CallFailed();
  }

  #failure(error: unknown): LandformError {
    const isExpected = error instanceof CallFailed;
    if (!isExpected) this.record([errorDiagnostic("Unexpected error", messageOf(error))]);
    const failure = new LandformError(withoutRepeats(this.#diagnostics), {
      sources: this.sources && fromDirectory(this.sources, this.#directory),
      unsavedState: this.#unsavedState,
      standing: this.standing,
      standingOfRoots: this.standingOfRoots,
      cause: isExpected ? undefined : error,
    });
    if (this.deniedPlan) failedPlans.set(failure, { content: this.deniedPlan, secrets: this.secrets });
    return failure;
  }
}

/** A drain rejects the call, but the caller has asked for it, so the log shows no error. */
function asPrinted(diagnostic: Diagnostic): Diagnostic {
  return diagnostic.extra?.kind === "drained" ? { ...diagnostic, severity: "warning" } : diagnostic;
}

/** Name files as the command line does, and drop internal values, which may be sensitive. */
function publicDiagnostic(diagnostic: Diagnostic, directory: string, sources: SourceLookup | undefined): Diagnostic {
  const shownName = (file: string): string => (path.isAbsolute(file) ? path.relative(directory, file) : file);
  const { subject, context, compared: _, functionCall, ...rest } = renameInputFiles(diagnostic, shownName);
  const relative = ({ filename, start, end }: SourceRange): SourceRange => ({
    filename: shownName(filename),
    start,
    end,
  });
  const hasPlace = subject !== undefined && subject.filename !== variablesFile;
  return {
    ...rest,
    detail: (sources === undefined ? rest.detail : shownDetail(diagnostic, sources)) ?? "",
    ...(hasPlace && { subject: relative(subject), ...(context && { context: relative(context) }) }),
    ...(functionCall && { functionCall: withoutCallee(functionCall) }),
  };
}

function withoutCallee({ callee: _, ...call }: FunctionCallContext): FunctionCallContext {
  return call;
}

function fromDirectory(sources: SourceLookup, directory: string): SourceLookup {
  const stored = (file: string): string => {
    const whole = path.resolve(directory, file);
    return sources.source(whole) === undefined ? joinablePath(whole) : whole;
  };
  return {
    source: (file) => sources.source(stored(file)),
    hasSecret: (file, first, last) => sources.hasSecret?.(stored(file), first, last) === true,
    blockContext: (file, byte) => sources.blockContext?.(stored(file), byte),
  };
}

import type { Provider } from "@landform/addrs";
import type { TestFile, TestRun } from "@landform/config";
import { hasErrors, type SourceLookup, wrapParagraphs } from "@landform/diagnostics";
import { type Dialect, hasFeature } from "@landform/dialect";
import type {
  CleanupResult,
  TestEvent,
  TestFileResult,
  TestRunResult,
  TestStatus,
  TestSuiteResult,
} from "@landform/engine";
import {
  type LogLine,
  planDocument,
  stateDocument,
  statusWord,
  type TestCounts,
  type TestPlace,
  testAbstractLine,
  testCleanupLine,
  testDiagnosticLine,
  testPlanDocumentLine,
  testStateDocumentLine,
  testStatusLine,
  testSummaryEnd,
  testSummaryLine,
  testSummaryStart,
} from "@landform/json-output";
import type { JsonLog } from "@landform/project";
import {
  leftoverStateFile,
  type Project,
  type SchemaCatalog,
  secretInPlan,
  secretInState,
  shownState,
} from "@landform/project";
import type { ProviderSchemas } from "@landform/provider-protocol";
import { followTests, showAbandoned } from "./abandoned-tests.js";
import { loggable } from "./json-log.js";
import { listOfObjects, objectsIn } from "./leftover-objects.js";
import { both, showsText } from "./output-mode.js";
import { secretRefusal } from "./refuse-secret.js";
import { report } from "./report.js";
import { planText, printWithoutKeys } from "./show-plan.js";
import { stateText } from "./show-state.js";
import type { ViewContext } from "./view-context.js";

/** Shows the progress and the results of tests. */
export interface TestView {
  start(files: ReadonlyMap<string, TestFile>): void;
  readonly onEvent: (event: TestEvent) => void;
  conclude(result: TestSuiteResult): void;
  /** Report the objects that may remain because the tests ended without their cleanup. */
  abandon(): void;
}

/** The context for rendering the plans and states of runs. */
export interface VerboseTests {
  readonly schemas: SchemaCatalog;
  /** All providers that the configuration uses. */
  readonly providers: readonly Provider[];
  /** The project that the run has planned, with the root module of that run. */
  readonly projectOf: (run: TestRun) => Project;
  /** Called if read-only mode has refused to log a plan or a state. */
  readonly onRefusal: () => void;
}

/** With `verbose`, plans and states of runs are shown too. */
export function showTests(context: ViewContext, sources: SourceLookup, verbose?: VerboseTests): TestView {
  const view = progressView(context, sources, verbose);
  const open = followTests();
  return {
    ...view,
    onEvent: (event) => {
      open.onEvent(event);
      view.onEvent(event);
    },
    abandon() {
      const file = open.file();
      if (file !== undefined) showAbandoned(context, file);
    },
  };
}

type Progress = Omit<TestView, "abandon">;

function progressView(context: ViewContext, sources: SourceLookup, verbose: VerboseTests | undefined): Progress {
  // The JSON view logs diagnostics itself, with their file and run.
  const { jsonLog, ...textContext } = context;
  const text = textView(textContext, sources, verbose);
  if (jsonLog === undefined) return text;
  const json = jsonView(context, jsonLog, sources, verbose);
  if (!showsText(context)) return json;
  return { start: json.start, onEvent: both(text.onEvent, json.onEvent), conclude: both(text.conclude, json.conclude) };
}

/** Terraform reports each run when it ends. OpenTofu reports all runs of a file when the last one has ended. */
function textView(context: ViewContext, sources: SourceLookup, verbose: VerboseTests | undefined): Progress {
  const { terminal, dialect } = context;
  const { style } = terminal;
  const isStreamed = hasFeature(dialect, "streamedTestProgress");
  const colored = (status: TestStatus) => {
    const word = statusWord(status);
    if (status === "pass") return style.green(word);
    return status === "fail" || status === "error" ? style.red(word) : style.gray(word);
  };
  const fileLine = (file: string, words: string) => terminal.out(`${file}... ${words}\n`);
  const showRun = (result: TestRunResult) => {
    terminal.out(`  run ${JSON.stringify(result.run.name)}... ${colored(result.status)}\n`);
    if (verbose !== undefined)
      printWithoutKeys(context, verboseText(result, verbose, context), verbose.projectOf(result.run));
    report(context, result.diagnostics, { sources });
    if (isStreamed && result.diagnostics.some(({ severity }) => severity === "warning")) terminal.out("\n");
  };
  const onEvent = (event: TestEvent): void => {
    switch (event.kind) {
      case "fileStart":
        if (isStreamed) fileLine(event.file, style.gray("in progress"));
        break;
      case "runDone":
        if (isStreamed) showRun(event.result);
        break;
      case "cleanupStart":
        if (isStreamed) fileLine(event.result.name, style.gray("tearing down"));
        else {
          fileLine(event.result.name, colored(event.result.status));
          event.result.runs.forEach(showRun);
        }
        break;
      case "cleanupDone":
        showCleanup(context, event.file, event.result, sources);
        break;
      case "fileDone":
        if (isStreamed) fileLine(event.result.name, colored(event.result.status));
        report(context, event.result.diagnostics, { sources });
        break;
    }
  };
  return {
    start: () => {},
    onEvent,
    conclude({ status, files }) {
      const start = testSummaryStart(status);
      const shown = status === "pass" ? style.green(start) : style.red(start);
      terminal.out(`\n${shown}${testSummaryEnd(countRuns(files))}\n`);
    },
  };
}

function verboseText(
  { run, plan, state }: TestRunResult,
  { schemas, projectOf }: VerboseTests,
  context: ViewContext,
): string {
  const isTerraform = context.dialect.name === "terraform";
  if (run.command === "plan") {
    if (plan === undefined) return "";
    const text = planText({ plan, project: projectOf(run) }, schemas, context);
    return isTerraform ? `${text}\n` : text;
  }
  if (state === undefined) return "";
  const { value } = stateDocument(shownState(state, projectOf(run), schemas), schemas, context.dialect);
  const text = stateText(value, schemas, context);
  return isTerraform ? `\n${text}\n` : text;
}

function showCleanup(
  context: ViewContext,
  file: string,
  { run, diagnostics, state }: CleanupResult,
  sources: SourceLookup,
): void {
  const { terminal, dialect } = context;
  const place = `${file}/${run.name}`;
  const printError = (text: string) => terminal.err(wrapParagraphs(text, terminal.width));
  if (hasErrors(diagnostics)) {
    printError(`The cleanup after ${place} failed.\n`);
  }
  report(context, diagnostics, { sources });
  const left = objectsIn(state);
  if (left.length === 0) return;
  printError(`\n${leftText(dialect, place)}\n`);
  terminal.err(listOfObjects(left));
  if (hasFeature(dialect, "savesTestLeftovers")) terminal.err(`\n${writingState}\n`);
}

const writingState = `Writing state to file: ${leftoverStateFile}`;

function leftText({ name }: Dialect, place: string): string {
  const record = name === "tofu" ? ` (their state is in ${leftoverStateFile})` : "";
  return `Objects created by ${place} still exist and must be deleted by hand${record}:`;
}

/** The plan or state of a run, depending on its command. There is none if the run failed earlier. */
function verboseLine(
  place: TestPlace,
  { run, plan, state }: TestRunResult,
  { schemas, providers, projectOf }: VerboseTests,
  dialect: ViewContext["dialect"],
): LogLine | undefined {
  const known = providers.flatMap((provider): readonly (readonly [Provider, ProviderSchemas])[] => {
    const found = schemas.get(provider);
    return found === undefined ? [] : [[provider, found]];
  });
  const shown = { providers: known, dialect };
  if (run.command === "plan") {
    return plan && testPlanDocumentLine(place, planDocument(plan, projectOf(run).root, schemas, dialect).value, shown);
  }
  return state && testStateDocumentLine(place, stateDocument(state, schemas, dialect).value, shown);
}

function secretInRun({ run, plan, state }: TestRunResult, { schemas, projectOf }: VerboseTests): string | undefined {
  const project = projectOf(run);
  if (run.command === "plan") return plan && secretInPlan(plan, project, schemas);
  return state && secretInState(state, project, schemas);
}

function jsonView(
  { dialect, env }: ViewContext,
  log: JsonLog,
  sources: SourceLookup,
  verbose: VerboseTests | undefined,
): Progress {
  const isStreamed = hasFeature(dialect, "streamedTestProgress");
  const done = isStreamed ? ("complete" as const) : undefined;
  const logDiagnostics = (place: TestPlace, diagnostics: TestRunResult["diagnostics"]) => {
    for (const each of diagnostics) log.line(testDiagnosticLine(place, loggable(each, dialect, env), sources));
  };
  const logVerbose = (place: TestPlace, result: TestRunResult, shown: VerboseTests) => {
    const refusal = secretRefusal({ env }, () => secretInRun(result, shown));
    if (refusal !== undefined) {
      logDiagnostics(place, [refusal]);
      return shown.onRefusal();
    }
    const line = verboseLine(place, result, shown, dialect);
    if (line !== undefined) log.line(line);
  };
  const showRun = (file: string, result: TestRunResult) => {
    const { run, status, diagnostics } = result;
    const place = { file, run: run.name };
    log.line(testStatusLine(place, status, done));
    if (verbose !== undefined) logVerbose(place, result, verbose);
    logDiagnostics(place, diagnostics);
  };
  const onEvent = (event: TestEvent): void => {
    switch (event.kind) {
      case "fileStart":
        if (isStreamed) log.line(testStatusLine({ file: event.file }, undefined, "starting"));
        break;
      case "runStart":
        if (isStreamed) log.line(testStatusLine({ file: event.file, run: event.run.name }, undefined, "starting"));
        break;
      case "runDone":
        if (isStreamed) showRun(event.file, event.result);
        break;
      case "cleanupStart": {
        const { name, status, runs } = event.result;
        log.line(testStatusLine({ file: name }, isStreamed ? undefined : status, isStreamed ? "teardown" : undefined));
        if (!isStreamed) for (const run of runs) showRun(name, run);
        break;
      }
      case "runCleanupStart":
        if (isStreamed) log.line(testStatusLine({ file: event.file, run: event.run.name }, undefined, "teardown"));
        break;
      case "cleanupDone": {
        const { run, diagnostics, state } = event.result;
        const place = { file: event.file, run: run.name };
        const left = objectsIn(state);
        if (left.length > 0) {
          log.line(testCleanupLine(place, leftText(dialect, `${event.file}/${run.name}`), left));
        }
        logDiagnostics(place, diagnostics);
        break;
      }
      case "fileDone":
        if (isStreamed) log.line(testStatusLine({ file: event.result.name }, event.result.status, done));
        logDiagnostics({ file: event.result.name }, event.result.diagnostics);
        break;
    }
  };
  return {
    start(files) {
      const runs = Array.from(files, ([name, file]) => [name, file.runs.map((run) => run.name)] as const);
      log.line(testAbstractLine(new Map(runs)));
    },
    onEvent,
    conclude: ({ status, files }) => log.line(testSummaryLine(status, countRuns(files))),
  };
}

function countRuns(files: readonly TestFileResult[]): TestCounts {
  const statuses = files.flatMap(({ runs }) => runs.map(({ status }) => status));
  const count = (wanted: TestStatus) => statuses.filter((status) => status === wanted).length;
  return { passed: count("pass"), failed: count("fail"), errored: count("error"), skipped: count("skip") };
}

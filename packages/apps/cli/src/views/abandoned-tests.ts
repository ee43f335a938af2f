import { formatAbsResourceInstance, formatModuleSource } from "@landform/addrs";
import type { TestRun } from "@landform/config";
import { wrapParagraphs } from "@landform/diagnostics";
import { type Dialect, ownNameOf } from "@landform/dialect";
import type { TestEvent, TestedState } from "@landform/engine";
import { type LogLine, type TestObject, testInterruptLine } from "@landform/json-output";
import { isReplace, type Plan } from "@landform/plan";
import { listOfObjects, objectsIn } from "./leftover-objects.js";
import { showsText } from "./output-mode.js";
import type { ViewContext } from "./view-context.js";

/** A test file whose runs have not finished. */
export interface OpenTestFile {
  readonly name: string;
  /** The objects that exist, by module. */
  readonly made: readonly TestedState[];
  /** The runs in progress, each with the plan that it is applying. */
  readonly running: ReadonlyMap<TestRun, Plan | undefined>;
}

/** Tracks the objects that tests have created and not yet destroyed. */
export interface TestFollower {
  readonly onEvent: (event: TestEvent) => void;
  /** The file that is running. */
  file(): OpenTestFile | undefined;
}

export function followTests(): TestFollower {
  let open: OpenTestFile | undefined;
  const running = new Map<TestRun, Plan | undefined>();
  return {
    onEvent(event) {
      if (event.kind === "fileStart") open = { name: event.file, made: [], running };
      else if (event.kind === "fileDone") open = undefined;
      else if (event.kind === "runStart") running.set(event.run, undefined);
      else if (event.kind === "runPlanned") running.set(event.run, event.plan);
      else if (event.kind === "runDone") running.delete(event.result.run);
      if ("made" in event && open !== undefined) open = { ...open, made: event.made };
    },
    file: () => open,
  };
}

/** Report the objects that may remain after the tests of `file` were abandoned. */
export function showAbandoned(context: ViewContext, file: OpenTestFile): void {
  const { terminal, jsonLog, dialect } = context;
  if (showsText(context)) terminal.err(wrapParagraphs(abandonedText(file, dialect), terminal.width));
  jsonLog?.line(abandonedLine(file));
}

function abandonedText({ name, made, running }: OpenTestFile, dialect: Dialect): string {
  const lists = made.map(({ run: by, state }) => {
    const where = by.module === undefined ? moduleOf(by) : `for ${JSON.stringify(by.name)} ${moduleOf(by)}`;
    return listed(`${ownNameOf(dialect)} has already created the following resources ${where}:`, objectsIn(state));
  });
  for (const [run, applied] of running) {
    if (applied === undefined) continue;
    const where = `for ${JSON.stringify(run.name)} ${moduleOf(run)}`;
    const text = `These objects were being created ${where}, and may still exist:`;
    lists.push(listed(text, created(applied)));
  }
  return `\nThe tests in ${name} were interrupted before their cleanup.\n${lists.join("")}`;
}

function listed(text: string, objects: readonly TestObject[]): string {
  return objects.length === 0 ? "" : `\n${text}\n${listOfObjects(objects)}`;
}

function moduleOf({ module }: TestRun): string {
  return `from ${module === undefined ? "the module under test" : JSON.stringify(formatModuleSource(module.source))}`;
}

function abandonedLine({ name, made, running }: OpenTestFile): LogLine {
  const ofOthers = made.filter((one) => one.run.module !== undefined);
  const remains = {
    made: made.filter((one) => one.run.module === undefined).flatMap(({ state }) => objectsIn(state)),
    madeByRuns: new Map(ofOthers.map((one) => [one.run.name, objectsIn(one.state)])),
    planned: [...running.values()]
      .flatMap((applied) => (applied ? created(applied) : []))
      .map(({ instance }) => instance),
  };
  const [run] = running.keys();
  return testInterruptLine({ file: name, ...(run && { run: run.name }) }, remains);
}

function created({ changes }: Plan): readonly TestObject[] {
  return changes
    .filter(({ change: { action } }) => action === "create" || isReplace(action))
    .map(({ address }) => ({ instance: formatAbsResourceInstance(address) }));
}

import { isDeepStrictEqual } from "node:util";
import { isObject } from "../stacks/comparable.js";
import type { Outcome } from "../tools.js";

/** What `test -json -verbose` reports about one run. */
export interface RunLog {
  status?: string;
  /** Severity, summary and address of each diagnostic, sorted and without repeats. */
  problems: string[];
  /** By address: the objects of the state, or the changes of the plan. */
  objects: Record<string, unknown>;
}

type ActionsOf = (change) => readonly string[];

/** Begins the message of an assertion that fails in order to print an object: `ADDRESS JSON` follows. */
export const dumpPrefix = "dump ";

/** The runs by `FILE/RUN`, with generated strings masked. A string that occurs in `sources` counts as not generated. */
export function readTestLog(
  { stdout }: Outcome,
  sources: string,
  actionsOf: ActionsOf = ({ actions }) => actions,
): Record<string, RunLog> {
  const written = new Set(sources.match(/\w+/g));
  const runs: Record<string, RunLog> = {};
  for (const line of stdout.split("\n").filter((each) => each.startsWith("{"))) {
    const {
      diagnostic,
      test_run,
      test_state,
      test_plan,
      "@testfile": file = "",
      "@testrun": name = "",
    } = JSON.parse(line);
    if (!(diagnostic ?? test_run ?? test_state ?? test_plan)) continue;
    runs[`${file}/${name}`] ??= { problems: [], objects: {} };
    const run = runs[`${file}/${name}`];
    if (test_run?.status) run.status = test_run.status;
    if (diagnostic?.detail?.startsWith(dumpPrefix)) {
      const [, address, json] = /^(\S+) (.*)$/s.exec(diagnostic.detail.slice(dumpPrefix.length));
      run.objects[address] = masked(JSON.parse(json), written);
    } else if (diagnostic) {
      const problem = `${diagnostic.severity}: ${diagnostic.summary} ${diagnostic.address ?? ""}`.trim();
      run.problems = [...new Set([...run.problems, problem])].sort();
    }
    for (const { address, values } of resourcesIn((test_state?.values ?? test_state)?.root_module))
      run.objects[address] = masked(values, written);
    for (const { address, change } of test_plan?.resource_changes ?? [])
      run.objects[address] = {
        actions: actionsOf(change),
        after: masked(withUnknowns(change.after, change.after_unknown), written),
      };
  }
  return runs;
}

/**
 * Terraform's mocks plan an update that changes nothing for an object that has no block of some type, if that type has a
 * nested attribute with an optional or computed member. landform plans no change.
 */
export const withoutEmptyUpdate: ActionsOf = ({
  actions,
  before,
  after,
  after_unknown,
  before_sensitive,
  after_sensitive,
}) =>
  isDeepStrictEqual(
    [actions, before, before_sensitive],
    [["update"], withUnknowns(after, after_unknown), after_sensitive],
  )
    ? ["no-op"]
    : actions;

function resourcesIn(module) {
  return [...(module?.resources ?? []), ...(module?.child_modules ?? []).flatMap(resourcesIn)];
}

function withUnknowns(value, unknown) {
  if (unknown === true) return "(unknown)";
  if (Array.isArray(value)) return value.map((each, index) => withUnknowns(each, unknown?.[index]));
  if (!isObject(value)) return value;
  const names = Object.keys({ ...value, ...unknown });
  return Object.fromEntries(names.map((name) => [name, withUnknowns(value[name], unknown?.[name])]));
}

/** Generated strings decide the order in a set, so an array that contains one is sorted. */
function masked(value: unknown, written: ReadonlySet<string>): unknown {
  if (typeof value === "string")
    return /^(?:[a-z\d]{4,15}|[\da-f-]{36})$/i.test(value) && !written.has(value) ? "(generated)" : value;
  if (isObject(value))
    return Object.fromEntries(
      Object.keys(value)
        .sort()
        .map((name) => [name, masked(value[name], written)]),
    );
  if (!Array.isArray(value)) return value;
  const elements = value.map((each) => JSON.stringify(masked(each, written)));
  if (elements.some((each) => each.includes("(generated)"))) elements.sort();
  return elements.map((each) => JSON.parse(each));
}

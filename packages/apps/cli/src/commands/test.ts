import { formatProvider, type Provider } from "@landform/addrs";
import type { TestRun } from "@landform/config";
import { type Diagnostic, fileProblem, hasErrors, quoted } from "@landform/diagnostics";
import { hasFeature } from "@landform/dialect";
import { replaceFile } from "@landform/installer";
import {
  defaultTestDirectory,
  loadTests,
  type Project,
  type ProjectTests,
  SchemaCatalog,
  testProject,
} from "@landform/project";
import { flag, type OrderedFlag, parseFlags, withSlashes } from "@landform/system";
import { variableOptions } from "../arguments/variable-options.js";
import type { Command, CommandContext } from "../command.js";
import { watchInterrupts } from "../interrupts.js";
import type { TestCoverage } from "../operations/measure-tests.js";
import { loadProject } from "../session.js";
import { junitReport } from "../views/junit-report.js";
import { report } from "../views/report.js";
import { showTests, type VerboseTests } from "../views/show-tests.js";
import { usageError } from "../views/usage-error.js";
import { withDifferences } from "../with-differences.js";
import { withJsonLog } from "../with-json-log.js";

const flags = {
  coverage: flag.bool(),
  "coverage-report": flag.string(),
  filter: flag.list(),
  json: flag.bool(),
  "junit-xml": flag.string(),
  policies: flag.list(),
  "test-directory": flag.string(defaultTestDirectory),
  var: flag.list(),
  "var-file": flag.list(),
  "run-parallelism": flag.integer(0),
  verbose: flag.bool(),
  watch: flag.bool(),
  parallelism: flag.integer(10),
};

export const test: Command = withDifferences({
  usage: {
    synopsis: "test [options]",
    summary: "Execute integration tests for modules",
    description: [
      "Runs the *.tftest.hcl files in the current directory and the test directory. Each run block plans or applies the configuration and checks its assertions. Everything that the tests create is destroyed afterwards.",
    ],
    options: [
      { flag: "-coverage", text: "Show how much of each directory the runs reached, and what they missed." },
      {
        flag: "-coverage-report=FILE",
        text: "Also write the coverage to this file: as Cobertura if the name ends in .xml, otherwise as LCOV.",
      },
      { flag: "-filter=FILE", text: "Run only this test file. Can be repeated." },
      { flag: "-json", text: "Print machine-readable output, one JSON object per line." },
      { flag: "-junit-xml=FILE", text: "Also write the results to this file as JUnit XML." },
      { flag: "-no-color", text: "Disable coloured output." },
      { flag: "-parallelism=n", text: "Limit the concurrent operations within a run. Defaults to 10." },
      { flag: "-policies=DIR", text: "Run the *.policytest.hcl files below this directory instead. Can be repeated." },
      {
        flag: "-run-parallelism=n",
        text: "Limit the concurrent parallel runs (Terraform 1.12, or the feature parallel_tests). Defaults to 10.",
      },
      { flag: "-test-directory=path", text: 'The additional directory to search for test files. Defaults to "tests".' },
      { flag: "-var 'NAME=VALUE'", text: "Set a variable of the root module. Can be repeated." },
      { flag: "-var-file=FILE", text: "Read variable values from a file. Can be repeated." },
      { flag: "-verbose", text: "Show the plan or the state of each run." },
      { flag: "-watch", text: "Run the tests again whenever a file that they read changes." },
    ],
  },
  async run(given, argv) {
    const context = await withJsonLog(given, argv);
    const ordered: OrderedFlag[] = [];
    const parsed = parseFlags(argv, flags, (one) => ordered.push(one));
    if (parsed.error !== undefined) return usageError(context, test.usage, parsed.error);
    if (ordered.some(({ name }) => name === "run-parallelism") && !hasFeature(context.dialect, "parallelTests")) {
      return usageError(context, test.usage, "flag provided but not defined: -run-parallelism");
    }
    if (parsed.flags.policies.length > 0) {
      const { testPolicies } = await import("../policies/test-policies.js");
      const given = ordered.map(({ name }) => name);
      return testPolicies(context, parsed.flags, given);
    }
    const variables = variableOptions(ordered, context);
    if (report(context, variables.diagnostics)) return 1;
    if (!parsed.flags.watch) return runTests(context, parsed.flags, variables.options);
    const { refusesWatch, watchCommand } = await import("../operations/watch-command.js");
    if (refusesWatch(context, parsed.used)) return 1;
    return watchCommand(context, async (disk) => {
      await disk.watchRoot(".", context.env, variables.options);
      await disk.watchVariables(parsed.flags["test-directory"]);
      const forProjects = { ...context.forProjects, ...disk.projectOptions({ mayWrite: true }) };
      return runTests({ ...context, forProjects }, parsed.flags, variables.options);
    });
  },
});

type Flags = ReturnType<typeof parseFlags<typeof flags>>["flags"];

async function runTests(
  context: CommandContext,
  values: Flags,
  variables: ReturnType<typeof variableOptions>["options"],
): Promise<number> {
  const project = await loadProject({ ...context, variables });
  const tests = project && (await loadTests(project, values["test-directory"]));
  if (project === undefined || tests === undefined) return 1;
  const { lookup, ...loaded } = tests.value;
  if (report(context, tests.diagnostics, { sources: lookup })) return 1;
  const chosen = [...loaded.files].filter(
    ([name]) => values.filter.length === 0 || values.filter.map(withSlashes).includes(name),
  );
  const files = new Map(chosen);
  if (hasFeature(context.dialect, "emptyFilterWarning") && values.filter.length > 0 && files.size === 0)
    report(context, [nothingFiltered]);
  if (hasFeature(context.dialect, "unknownFilterWarning"))
    report(context, values.filter.filter((name) => !loaded.files.has(withSlashes(name))).map(unknownTestFile));
  const coverage = await startCoverage(context, project, { ...loaded, files }, values);
  if (coverage === "refused") return 1;
  const interrupts = watchInterrupts(context);
  const projectOf = (run: TestRun) => ({ ...project, root: loaded.modules.get(run) ?? project.root });
  let isRefused = false;
  const onRefusal = (): void => {
    isRefused = true;
  };
  const view = showTests(
    context,
    lookup,
    values.verbose ? { ...(await allSchemas(project)), projectOf, onRefusal } : undefined,
  );
  const junit = junitReport(lookup);
  view.start(files);
  try {
    const testing = testProject(
      project,
      { ...loaded, files },
      {
        env: context.env,
        variables,
        ...(values.parallelism > 0 && { parallelism: values.parallelism }),
        ...(values["run-parallelism"] > 0 && { runParallelism: values["run-parallelism"] }),
        verbose: values.verbose,
        recorder: coverage?.recorder,
        originalDirectory: context.originalDirectory,
        stop: interrupts.graceful,
        signal: interrupts.forced,
        onEvent: (event) => {
          junit.onEvent(event);
          view.onEvent(event);
        },
      },
    );
    const tested = await interrupts.unlessForced(testing);
    if (tested === "abandoned") {
      view.abandon();
      report(context, [testInterrupted]);
      return 1;
    }
    const { value: result, diagnostics } = tested;
    report(context, diagnostics, { sources: lookup });
    if (result === undefined || hasErrors(diagnostics)) return 1;
    view.conclude(result);
    const hasFailures = result.status === "fail" || result.status === "error";
    const isCoverageLost = (await coverage?.conclude(hasFailures)) === false;
    if (values["junit-xml"] !== "") {
      const stop = { isInterrupted: interrupts.graceful.aborted, productName: context.dialect.productName };
      const problem = await saveReport(values["junit-xml"], junit.text(result.files, stop));
      if (problem !== undefined && report(context, [problem])) return 1;
    }
    if (isCoverageLost) return 1;
    return hasFailures || interrupts.graceful.aborted || isRefused ? 1 : 0;
  } finally {
    interrupts.dispose();
  }
}

async function startCoverage(
  context: CommandContext,
  project: Project,
  tests: Omit<ProjectTests, "lookup">,
  values: Flags,
): Promise<TestCoverage | "refused" | undefined> {
  const reportFile = values["coverage-report"] === "" ? undefined : values["coverage-report"];
  if (!values.coverage && reportFile === undefined) return undefined;
  const { measureTests } = await import("../operations/measure-tests.js");
  const junitFile = values["junit-xml"] === "" ? undefined : values["junit-xml"];
  return measureTests(context, project, tests, { reportFile, junitFile });
}

function unknownTestFile(name: string): Diagnostic {
  const detail = `There is no test file "${name}". Give its path from the working directory, as in -filter=tests/main.tftest.hcl.`;
  return { severity: "warning", summary: "Unknown test file", detail };
}

const nothingFiltered: Diagnostic = {
  severity: "warning",
  summary: "No tests were found",
  detail:
    "No test file matches -filter. Give its path from the working directory, as in -filter=tests/main.tftest.hcl.",
};

const testInterrupted: Diagnostic = {
  severity: "error",
  summary: "Test interrupted",
  detail:
    "The tests were stopped before they finished. Objects that they created may still exist: check the other messages.",
};

async function saveReport(file: string, text: string): Promise<Diagnostic | undefined> {
  try {
    await replaceFile(file, text);
    return undefined;
  } catch (error) {
    const detail = fileProblem(error, file);
    return { severity: "error", summary: `error saving JUnit XML to file ${quoted(file)}`, detail };
  }
}

/** The schemas of all providers that the configuration has to do with. */
async function allSchemas(project: Project): Promise<Pick<VerboseTests, "schemas" | "providers">> {
  const providers = new Map<string, Provider>();
  const visit = ({ module, children }: Project["root"]): void => {
    for (const resources of [module.managedResources, module.dataResources, module.actions]) {
      for (const { provider } of resources.values()) providers.set(formatProvider(provider), provider);
    }
    for (const child of children.values()) visit(child);
  };
  visit(project.root);
  const schemas = await SchemaCatalog.load(project, providers.values());
  return { schemas, providers: [...providers.values()] };
}

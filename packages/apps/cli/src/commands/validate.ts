import { type Diagnostic, hasErrors, type SourceLookup, wrapParagraphs } from "@landform/diagnostics";
import { hasFeature } from "@landform/dialect";
import { forJsonOf, formatValidation } from "@landform/json-output";
import { devOverrideWarnings, givenValueProblems, loadTests, openProject, validateProject } from "@landform/project";
import { flag, parseFlags } from "@landform/system";
import type { Command, CommandContext } from "../command.js";
import { projectOptions } from "../project-options.js";
import { report } from "../views/report.js";
import { usageDiagnostic, usageError } from "../views/usage-error.js";

const flags = {
  json: flag.bool(),
  query: flag.bool(),
  "no-tests": flag.bool(),
  "test-directory": flag.string("tests"),
};

export const validate: Command = {
  usage: {
    synopsis: "validate [options] [directory]",
    summary: "Check whether the configuration is valid",
    description: [
      "Checks a configuration for consistency and against its providers' schemas, without reading state or remote objects.",
      "The exit code is 1 when there are errors.",
    ],
    options: [
      { flag: "-json", text: "Print the result as a JSON object." },
      { flag: "-no-color", text: "Disable coloured output." },
      { flag: "-no-tests", text: "Do not validate test files." },
      { flag: "-query", text: "Check .tfquery.hcl files too." },
      { flag: "-test-directory=path", text: 'The additional directory to search for test files. Defaults to "tests".' },
    ],
  },
  async run(context, argv) {
    const parsed = parseFlags(argv, flags);
    const asksJson = parsed.flags.json && hasFeature(context.dialect, "validateUsageAsJson");
    if (parsed.error !== undefined && asksJson) {
      return showAsJson(context, {
        severity: "error",
        summary: "Failed to parse command-line flags",
        detail: parsed.error,
      });
    }
    if (parsed.error !== undefined) return usageError(context, validate.usage, parsed.error);
    if (parsed.args.length > 1) {
      return asksJson
        ? showAsJson(context, tooManyArguments)
        : usageDiagnostic(context, validate.usage, tooManyArguments);
    }
    const { value: project, diagnostics } = await openProject({
      ...(await projectOptions(context)),
      directory: parsed.args[0] || ".",
      queryFiles: parsed.flags.query,
    });
    const tests = parsed.flags["no-tests"] ? undefined : await loadTests(project, parsed.flags["test-directory"]);
    const found = [...diagnostics, ...(tests?.diagnostics ?? [])];
    if (!hasErrors(found)) found.push(...(await givenValueProblems(project, context.variables)));
    if (!hasErrors(found)) {
      found.push(...(await validateProject(project, { originalDirectory: context.originalDirectory })).diagnostics);
      const runs = [...(tests?.value.files.values() ?? [])].flatMap((file) => file.runs);
      found.push(...runs.flatMap(({ problems = [] }) => problems));
    }
    if (context.lint && !hasErrors(diagnostics)) found.push(...(await context.lint(project)));
    found.push(...devOverrideWarnings(project.cliConfig, project.dialect));
    const { lookup } = tests?.value ?? project;
    const writeJson = parsed.flags.json ? context.terminal.out : context.jsonInto;
    writeJson?.(
      formatValidation(
        found.map((each) => forJsonOf(context.dialect, each)),
        lookup,
      ),
    );
    if (parsed.flags.json) return hasErrors(found) ? 1 : 0;
    return showText(context, lookup, found);
  },
};

const tooManyArguments: Diagnostic = {
  severity: "error",
  summary: "Too many command line arguments",
  detail: "Expected at most one positional argument.",
};

function showAsJson({ terminal }: CommandContext, misuse: Diagnostic): number {
  terminal.out(formatValidation([misuse], { source: () => undefined }));
  return 1;
}

function showText(context: CommandContext, sources: SourceLookup, diagnostics: readonly Diagnostic[]): number {
  if (report(context, diagnostics, { sources })) return 1;
  const { terminal, dialect } = context;
  const verdict =
    diagnostics.length === 0
      ? "The configuration is valid."
      : "The configuration is valid, but see the warnings above.";
  const success = terminal.style.bold(terminal.style.green("Success!"));
  const gap = dialect.name === "terraform" ? "\n" : "";
  terminal.out(`${wrapParagraphs(`${success} ${verdict}`, terminal.width)}\n${gap}`);
  return 0;
}

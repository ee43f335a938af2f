import { glob, stat } from "node:fs/promises";
import path from "node:path";
import { type Diagnostic, escapeLine, fileProblem, hasErrors, limits, quoted } from "@landform/diagnostics";
import { sourceLookup } from "@landform/hcl";
import { inputsFromEnvironment, type NamedText, type PolicyTestCase, runPolicyTests } from "@landform/policy/hcl";
import { decodeText, encodingProblem, readWithin, withSlashes } from "@landform/system";
import type { CommandContext } from "../command.js";
import { report, reportError } from "../views/report.js";

interface PolicyTestFlags {
  readonly policies: readonly string[];
  readonly filter: readonly string[];
}

/** Run the `*.policytest.hcl` files below the directories of `-policies`. `given` names the options of the command line. */
export async function testPolicies(
  context: CommandContext,
  { policies: directories, filter }: PolicyTestFlags,
  given: readonly string[],
): Promise<number> {
  const other = given.find((name) => name !== "policies" && name !== "filter");
  if (other !== undefined)
    return reportError(
      context,
      `Unsupported option -${other}`,
      '"test -policies" takes only -filter. Remove the option.',
    );
  const files: NamedText[] = [];
  for (const directory of directories) {
    const found = await readPolicyFiles(directory);
    if (typeof found === "string") return reportError(context, "Failed to read policies", found);
    files.push(...found.filter(({ filename }) => !files.some((each) => each.filename === filename)));
  }
  const all = files.filter(isTest);
  const chosen = filter.map((name) => withSlashes(path.normalize(name)));
  const missing = chosen.find((name) => !all.some(({ filename }) => filename === name));
  if (missing !== undefined) {
    const detail = `The policies have no test file ${quoted(missing)}. Give its path from the working directory.`;
    return reportError(context, "Unknown test file", detail);
  }
  const tests = all.filter(({ filename }) => chosen.length === 0 || chosen.includes(filename));
  if (tests.length === 0)
    return reportError(
      context,
      "No tests were found",
      "Write a .policytest.hcl file in the directory of the policies.",
    );
  const sources = sourceLookup(new Map(files.map(({ filename, text }) => [filename, text])));
  const policies = files.filter((file) => !isTest(file));
  let [passed, failed] = [0, 0];
  for (const { filename, diagnostics, cases } of runPolicyTests(policies, tests, inputsFromEnvironment(context.env))) {
    const failures = cases.filter((each) => !each.passed);
    const problems = [...diagnostics, ...failures.flatMap(problemsOf)];
    context.terminal.out(`${escapeLine(filename)}... ${hasErrors(problems) ? "fail" : "pass"}\n`);
    report(context, problems, { sources });
    passed += cases.length - failures.length;
    failed += failures.length + (hasErrors(diagnostics) ? 1 : 0);
  }
  context.terminal.out(`\n${failed > 0 ? "Failure" : "Success"}! ${passed} passed, ${failed} failed.\n`);
  return failed > 0 ? 1 : 0;
}

const isTest = ({ filename }: NamedText): boolean => filename.endsWith(".policytest.hcl");

/** A string says why they cannot be read. */
async function readPolicyFiles(directory: string): Promise<readonly NamedText[] | string> {
  const files: NamedText[] = [];
  let filename = directory;
  try {
    if (!(await stat(directory)).isDirectory()) return `${quoted(directory)} is a file. Name its directory.`;
    const names = glob("**/*.{policy,policytest}.hcl", { cwd: directory, exclude: ["**/node_modules", "**/_*"] });
    for (const name of (await Array.fromAsync(names)).sort()) {
      filename = withSlashes(path.join(directory, name));
      const bytes = await readWithin(filename, limits.sourceFileBytes);
      const problem = encodingProblem(bytes);
      if (problem !== undefined) return `${quoted(filename)} cannot be read: ${problem}.`;
      files.push({ filename, text: decodeText(bytes) });
    }
    return files;
  } catch (error) {
    return `${quoted(filename)} cannot be read: ${fileProblem(error, filename)}.`;
  }
}

function problemsOf({ address, range, expectsFailure, verdicts }: PolicyTestCase): readonly Diagnostic[] {
  const reasons = verdicts
    .filter(({ outcome }) => outcome !== "pass")
    .map(({ policy, outcome, messages }) =>
      outcome === "fail"
        ? `${policy}: ${messages.map(({ text }) => text).join(" ")}`
        : `${policy} ${outcome === "error" ? "has an error" : "depends on an unknown value"}.`,
    );
  const fallback = verdicts.length === 0 ? "No policy applies to it." : "It passes every policy.";
  const detail = `${address} is expected to ${expectsFailure ? "fail" : "pass"}.\n\n${reasons.join("\n") || fallback}`;
  return [
    { severity: "error", summary: "Policy test failed", detail, subject: range },
    ...verdicts.flatMap(({ diagnostics }) => diagnostics),
  ];
}

import { mkdir } from "node:fs/promises";
import path from "node:path";
import { isProgramFile } from "@landform/config";
import { type Diagnostic, fileProblem, quoted } from "@landform/diagnostics";
import type { Project, ProjectTests } from "@landform/project";
import {
  type Coverage,
  CoverageRecorder,
  coberturaReport,
  lcovReport,
  measureCoverage,
} from "@landform/project/test-coverage";
import { checkWritable, findGitTop, isStream, isWithin, replaceFile, withSlashes } from "@landform/system";
import type { CommandContext } from "../command.js";
import { report } from "../views/report.js";
import { showCoverage } from "../views/show-coverage.js";

export interface TestCoverage {
  readonly recorder: CoverageRecorder;
  /** Show the coverage and write the report. False if that could not be written, which was reported. */
  conclude(hasFailures: boolean): Promise<boolean>;
}

export interface ReportFiles {
  readonly reportFile: string | undefined;
  readonly junitFile: string | undefined;
}

/** Start to measure one pass over the tests. A report that cannot be written is refused before they create anything. */
export async function measureTests(
  context: CommandContext,
  project: Project,
  tests: Omit<ProjectTests, "lookup">,
  { reportFile, junitFile }: ReportFiles,
): Promise<TestCoverage | "refused"> {
  if (reportFile !== undefined && !(await mayWrite(context, reportFile, junitFile))) return "refused";
  const recorder = new CoverageRecorder();
  const conclude = async (hasFailures: boolean): Promise<boolean> => {
    const coverage = measureCoverage(project, tests, recorder);
    showCoverage(context, coverage, hasFailures);
    if (reportFile === undefined) return true;
    const text = reportText(coverage, reportFile, context);
    return tryReport(context, reportFile, async (file) => {
      await mkdir(path.dirname(file), { recursive: true });
      await replaceFile(file, text);
    });
  };
  return { recorder, conclude };
}

/** In `-coverage-report tests/a.tftest.hcl`, the flag takes a test file as its value. */
const codeOrState = /\.(?:hcl|tfstate(?:\.backup)?|(?:tf|tofu|tfvars|tftest|tofutest)(?:\.json)?)$/i;

async function mayWrite(context: CommandContext, file: string, junitFile: string | undefined): Promise<boolean> {
  const clash = await clashOf(file, junitFile);
  if (clash === undefined) return tryReport(context, file, checkWritable);
  report(context, [cannotWrite(file, `${clash}. Give -coverage-report a file of its own, such as lcov.info.`)]);
  return false;
}

/** Why `file` is meant for something else. */
async function clashOf(file: string, junitFile: string | undefined): Promise<string | undefined> {
  if (codeOrState.test(file) || isProgramFile(file)) return "Files with such a name hold code, variables or a state";
  const isShared = junitFile !== undefined && path.resolve(junitFile) === path.resolve(file);
  return isShared && !(await isStream(file)) ? "-junit-xml names the same file" : undefined;
}

/** CI services match the paths to the repository. Outside a checkout, they start where the user has called the command. */
function reportText(coverage: Coverage, file: string, { originalDirectory }: CommandContext): string {
  const tested = path.resolve();
  const source = findGitTop(tested) ?? (isWithin(tested, originalDirectory) ? originalDirectory : tested);
  const nameOf = (name: string): string => withSlashes(path.relative(source, path.resolve(tested, name))) || ".";
  return /\.xml$/i.test(file)
    ? coberturaReport(coverage, { source, nameOf, time: new Date() })
    : lcovReport(coverage, nameOf);
}

async function tryReport(
  context: CommandContext,
  file: string,
  use: (file: string) => Promise<void>,
): Promise<boolean> {
  try {
    await use(file);
    return true;
  } catch (error) {
    const detail = `${fileProblem(error, file)}. Give -coverage-report a file that can be written.`;
    report(context, [cannotWrite(file, detail)]);
    return false;
  }
}

function cannotWrite(file: string, detail: string): Diagnostic {
  return { severity: "error", summary: `Cannot write the coverage report ${quoted(file)}`, detail };
}

import { mkdir } from "node:fs/promises";
import path from "node:path";
import { fileProblem, quoted } from "@landform/diagnostics";
import type { Project, ProjectTests } from "@landform/project";
import {
  type Coverage,
  CoverageRecorder,
  coberturaReport,
  lcovReport,
  measureCoverage,
} from "@landform/project/test-coverage";
import { checkWritable, findGitTop, isWithin, replaceFile, withSlashes } from "@landform/system";
import type { CommandContext } from "../command.js";
import { report } from "../views/report.js";
import { showCoverage } from "../views/show-coverage.js";

export interface TestCoverage {
  readonly recorder: CoverageRecorder;
  /** Show the coverage and write the report. False if that could not be written, which was reported. */
  conclude(): Promise<boolean>;
}

/** Start to measure one pass over the tests. A report that cannot be written is refused before they create anything. */
export async function measureTests(
  context: CommandContext,
  project: Project,
  tests: Omit<ProjectTests, "lookup">,
  reportFile: string | undefined,
): Promise<TestCoverage | "refused"> {
  if (reportFile !== undefined && !(await tryReport(context, reportFile, checkWritable))) return "refused";
  const recorder = new CoverageRecorder();
  const conclude = async (): Promise<boolean> => {
    const coverage = measureCoverage(project, tests, recorder);
    showCoverage(context, coverage);
    if (reportFile === undefined) return true;
    const text = reportText(coverage, reportFile, context);
    return tryReport(context, reportFile, async (file) => {
      await mkdir(path.dirname(file), { recursive: true });
      await replaceFile(file, text);
    });
  };
  return { recorder, conclude };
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
    report(context, [{ severity: "error", summary: `Cannot write the coverage report ${quoted(file)}`, detail }]);
    return false;
  }
}

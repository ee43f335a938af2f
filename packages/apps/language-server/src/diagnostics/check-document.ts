import { posix } from "node:path";
import type { AnalyzedModule } from "@landform/analysis";
import { checkTestProviders, decodeLandformFile, loadTestFiles } from "@landform/config";
import { type Diagnostic, DiagnosticList, hasErrors, type SourceRange } from "@landform/diagnostics";
import { dialectNamed, hasFeature, languageOf } from "@landform/dialect";
import { checkVariablesFile } from "@landform/lint";
import { unknownDialect } from "@landform/project";
import { type Document, isCopy } from "../workspace/document.js";
import { moduleOfUnit, ownerOf } from "../workspace/owners.js";
import { isInstalled } from "../workspace/paths.js";
import type { Workspace } from "../workspace/workspace.js";
import { checkModule, firstSyntaxError } from "./check-module.js";
import { missingModules } from "./missing-modules.js";

export type Problem = Diagnostic & {
  readonly subject: SourceRange;
  /** Nothing is wrong with the text, so the editor shows it as information. */
  readonly isInformation?: boolean;
};

/** The problems of a document, and of the files beside it that belong to the same module. */
export async function checkDocument(document: Document, workspace: Workspace): Promise<readonly Problem[]> {
  const { file, kind, directory } = document;
  // Editors send other tools' HCL too, and nobody edits a downloaded module.
  if (kind === "other" || isCopy(file.path) || isInstalled(file.path, workspace)) return [];
  const syntax = firstSyntaxError(file);
  const found = syntax.length > 0 ? syntax : await checkByKind(document, workspace);
  const problems = found.flatMap((problem) => {
    const subject = problem.subject ?? problem.related?.[0];
    return subject && posix.dirname(subject.filename) === directory ? [{ ...problem, subject }] : [];
  });
  const byLine = Map.groupBy(problems, ({ subject }) => `${subject.filename}:${subject.start.line}`);
  return [...byLine.values()].flatMap((line) =>
    line.filter((problem, index) => !line.slice(0, index).some((earlier) => repeats(problem, earlier))),
  );
}

/** Whether `later` says the same as `earlier`, or is a lint finding or another kind of error about the same text. */
function repeats(later: Problem, earlier: Problem): boolean {
  const a = later.subject;
  const b = earlier.subject;
  if (later.summary === earlier.summary) return later.detail === earlier.detail && a.start.byte === b.start.byte;
  if (later.code !== undefined)
    return earlier.code === undefined && a.start.byte === b.start.byte && a.end.byte === b.end.byte;
  const areErrors = later.severity === "error" && earlier.severity === "error";
  return areErrors && a.start.byte < b.end.byte && b.start.byte < a.end.byte;
}

async function checkByKind(document: Document, workspace: Workspace): Promise<readonly Diagnostic[]> {
  const { file, directory } = document;
  switch (document.kind) {
    case "configuration":
      return checkDirectory(directory, workspace);
    case "variables":
      return checkVariables(document, workspace);
    case "test":
      return checkTests(directory, await moduleAround(document, workspace), workspace);
    case "landform": {
      const { value, diagnostics } = decodeLandformFile(file.source, file.path);
      const { dialect } = value;
      const unknown =
        dialect && !dialectNamed(dialect.name) ? [{ ...unknownDialect(dialect.name), subject: dialect.range }] : [];
      return [...diagnostics, ...unknown, ...(await checkDirectory(directory, workspace))];
    }
    case "roots": {
      const diags = new DiagnosticList();
      (await import("@landform/multi-root")).parseRootsFile(file.source, file.path, diags);
      return diags.items;
    }
    case "terragrunt": {
      const problems = await workspace.environments.checkTerragruntFile(file.path);
      // Lint reports a wrong input where the unit sets it.
      const module = await moduleOfUnit(directory, workspace);
      return [...problems, ...(module === undefined ? [] : await checkDirectory(module, workspace))];
    }
    case "query":
    case "other":
      return [];
  }
}

async function checkDirectory(directory: string, workspace: Workspace): Promise<readonly Diagnostic[]> {
  const module = await workspace.module(directory);
  return [...(await checkModule(module, workspace)), ...(await missingModules(module, workspace))];
}

/** A file that no environment reads, such as one for the backend, gets no warnings. */
async function checkVariables(document: Document, workspace: Workspace): Promise<readonly Diagnostic[]> {
  const { file } = document;
  const readers = await workspace.environments.readersOf(file.path);
  const roots = [...new Map(readers.map((each) => [each.moduleDirectory, each])).values()];
  if (roots.length === 0)
    return checkVariablesFile(file, await moduleAround(document, workspace)).filter(
      ({ severity }) => severity === "error",
    );
  const byRoot: (readonly Diagnostic[])[] = [];
  for (const root of roots) {
    const module = await workspace.moduleIn(root);
    byRoot.push(checkVariablesFile(file, module, { onlyTypos: root.mayHaveOtherFiles }));
  }
  // A value that one root ignores is no mistake if another root uses it.
  const place = ({ summary, subject }: Diagnostic): string => `${summary} ${subject?.start.byte}`;
  const reports = Map.groupBy(byRoot.flat(), place);
  const own = [...reports.values()].flatMap((alike) =>
    alike.length >= roots.length || hasErrors(alike) ? alike.slice(0, 1) : [],
  );
  const owner = await ownerOf(document, workspace);
  return [...own, ...(owner === undefined ? [] : await checkDirectory(owner, workspace))];
}

async function moduleAround(document: Document, workspace: Workspace): Promise<AnalyzedModule | undefined> {
  const found = await ownerOf(document, workspace);
  return found === undefined ? undefined : workspace.module(found);
}

async function checkTests(
  directory: string,
  module: AnalyzedModule | undefined,
  { files }: Workspace,
): Promise<readonly Diagnostic[]> {
  if (module === undefined) return [];
  const { dialect, functions } = module.surroundings;
  const testDirectory = posix.relative(module.directory, directory) || "tests";
  const mockScope = hasFeature(dialect, "mockFunctions")
    ? { dialect: languageOf(dialect), ...(functions && { functions }) }
    : undefined;
  const { value, diagnostics } = await loadTestFiles(module.directory, { dialect, files, testDirectory, mockScope });
  const diags = new DiagnosticList();
  checkTestProviders(value.files, module.root.module, dialect, diags);
  const runs = [...value.files.values()].flatMap((each) => each.runs);
  return [...diagnostics, ...diags.items, ...runs.flatMap(({ problems = [] }) => problems)];
}

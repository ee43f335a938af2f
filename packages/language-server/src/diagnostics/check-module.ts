import { resolve } from "node:path";
import type { AnalyzedModule, SourceFile } from "@landform/analysis";
import type { ConfigFiles } from "@landform/config";
import { type Diagnostic, hasErrors } from "@landform/diagnostics";
import { lintModule, readLintSettings } from "@landform/lint";
import { withSlashes } from "@landform/system";
import type { Workspace } from "../workspace/workspace.js";
import { type ProviderAnswers, repeating, savedAnswers } from "./provider-checks.js";
import { validate } from "./validate.js";

/** The result for a module, and the answers of providers that it includes. */
const checked = new WeakMap<AnalyzedModule, { answers: ProviderAnswers | undefined; result: Promise<Problems> }>();
type Problems = readonly Diagnostic[];

/** What `validate` and `lint` report for a module. While it has syntax errors, there is one error for each such file. */
export function checkModule(module: AnalyzedModule, workspace: Workspace): Promise<Problems> {
  const answers = savedAnswers(workspace).get(module.directory);
  const known = checked.get(module);
  const result = known && known.answers === answers ? known.result : check(module, workspace, answers);
  checked.set(module, { answers, result });
  return result;
}

/** The parser's later errors mostly follow from the first. */
export function firstSyntaxError({ syntaxProblems }: SourceFile): readonly Diagnostic[] {
  return syntaxProblems.filter(({ severity }) => severity === "error").slice(0, 1);
}

async function check(module: AnalyzedModule, workspace: Workspace, answers?: ProviderAnswers): Promise<Problems> {
  const syntax = module.files.flatMap(firstSyntaxError);
  if (syntax.length > 0) return syntax;
  const read = (path: string): string => {
    workspace.dependsOn(module, withSlashes(resolve(path)));
    return path;
  };
  const files: ConfigFiles = {
    // A directory such as the home directory changes too often to depend on all of it.
    list(directory) {
      read(`${directory}/.tflint.hcl`);
      return workspace.files.list(directory);
    },
    read: (path) => workspace.files.read(read(path)),
  };
  const isOwn = ({ subject }: Diagnostic): boolean => module.files.some(({ path }) => path === subject?.filename);
  const loading = module.diagnostics.filter((problem) => !needsInput(problem, module));
  const isGenerated = module.hasPrograms || (await files.list(module.directory))?.includes("terragrunt.hcl") === true;
  const isIncomplete = isGenerated || hasErrors(loading.filter(isOwn));
  const validator = answers && repeating(answers);
  const found = [...loading, ...(await validate(module, workspace, { read, validator }))];
  // The declaration may be in a program, in a generated file, or in a block that failed to load.
  const problems = isIncomplete ? found.filter(({ extra }) => extra?.kind !== "undeclared") : found;
  const settings = await readLintSettings(module.directory, files);
  return [...problems, ...settings.diagnostics, ...lintModule(module, settings.value)];
}

/** The values of variables are not given here, not even those that the source of a module needs. */
function needsInput({ extra }: Diagnostic, { root }: AnalyzedModule): boolean {
  if (extra?.kind === "unknownModuleSource")
    return [...root.module.variables.values()].some((each) => each.constant === true && each.default === undefined);
  return extra?.kind === "missingInput" || (extra?.kind === "expression" && extra.causedByUnknown === true);
}

import { type AnalyzedModule, analyzeModule, type Environment, variablesIn } from "@landform/analysis";
import type { ConfigFiles } from "@landform/config";
import { type Diagnostic, DiagnosticList } from "@landform/diagnostics";
import { type Dialect, dialects, languageOf } from "@landform/dialect";
import { evaluate } from "@landform/hcl";
import { functionTable } from "@landform/lang";
import type { LintContext } from "../context/lint-context.js";
import { runWithoutValues } from "../context/runs.js";
import { lintModule } from "../lint-module.js";
import type { Rule } from "../rule.js";
import { rules } from "../rules/index.js";
import { readLintSettings } from "../settings/read-lint-settings.js";

/** The text of `main.tf`, or of several files by their paths. */
export type Texts = Rule["example"];

export function filesOf(texts: Texts): ConfigFiles {
  const entries = Object.entries(typeof texts === "string" ? { "main.tf": texts } : texts);
  const contents = new Map(entries.map(([path, text]) => [path, new TextEncoder().encode(text)]));
  return {
    read: async (path) => contents.get(path),
    async list(directory) {
      const prefix = directory === "." ? "" : `${directory}/`;
      const below = [...contents.keys()].flatMap((path) => (path.startsWith(prefix) ? [path.slice(prefix.length)] : []));
      return below.length > 0 ? below.filter((name) => !name.includes("/")) : undefined;
    },
  };
}

export function analyzeText(texts: Texts, dialect: Dialect = dialectOf(texts), files = filesOf(texts)): Promise<AnalyzedModule> {
  const functions = functionTable({ dialect: languageOf(dialect), baseDirectory: ".", pureOnly: true });
  const surroundings = { dialect, workspace: "default", rootDirectory: ".", workingDirectory: "/work", functions };
  return analyzeModule({ files, surroundings });
}

function dialectOf(texts: Texts): Dialect {
  return Object.keys(texts).some((path) => path.endsWith(".tofu")) ? dialects.tofu : dialects.terraform;
}

/** The findings of one rule, whether or not it is on by default. */
export async function findingsOf(rule: Rule, texts: Texts, dialect?: Dialect): Promise<readonly Diagnostic[]> {
  const settings = await readLintSettings(".", filesOf(texts));
  const enabled = new Map(rules.map(({ id }) => [id, id === rule.id]));
  const module = await analyzeText(texts, dialect);
  return lintModule(module, { ...settings.value, enabled }, contextOf(module, Object.keys(texts).includes("landform.roots.hcl") ? "rootsFile" : "variableFile"));
}

/** One environment for each variable file beside the module. `tests/e2e/cli/lint-environments.test.ts` has real ones. */
export function contextOf(module: AnalyzedModule, definedBy: Environment["definedBy"] = "variableFile"): LintContext {
  const { environment: plain } = runWithoutValues(module);
  const environments = module.variableFiles.map((file): Environment => {
    const values = [...variablesIn(file)].map(([name, { expression, nameRange }]) => {
      const value = evaluate(expression, undefined, new DiagnosticList());
      return [name, [{ value, nameRange, range: expression.range }]] as const;
    });
    return { ...plain, definedBy, variableFiles: [file], values: new Map(values) };
  });
  return { environments };
}

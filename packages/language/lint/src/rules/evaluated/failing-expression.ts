import {
  type AnalyzedModule,
  callsFileFunction,
  type Environment,
  environmentValues,
  type ModuleValues,
  textAt,
} from "@landform/analysis";
import { dynamic, dynamicUnknown } from "@landform/cty";
import { type Diagnostic, memoize, type SourceRange } from "@landform/diagnostics";
import { type Expression, type FunctionTable, traversalsIn, walkExpressions } from "@landform/hcl";
import { extraFileAt } from "../../context/extra-files.js";
import { type Run, runsOf, runWithoutValues, usingWords } from "../../context/runs.js";
import type { Rule } from "../../rule.js";
import { compareRanges } from "../../syntax.js";
import { plannedExpressions } from "./planned-expressions.js";

export const failingExpression: Rule = {
  id: "landform_failing_expression",
  summary: "Expression fails in an environment",
  description:
    "An expression of a root module fails with the values of one environment, as when a map lacks a key. Only what a plan surely evaluates counts, and the defaults of variables are not tried. A variable file is not tried alone if it leaves a required variable to another file of the root: list files that you pass together in `var_files` of `landform.roots.hcl`.",
  isDefault: true,
  example: {
    "main.tf": `variable "sizes" {\n  type = map(number)\n}\n\noutput "web_size" {\n  value = var.sizes["web"]\n}\n`,
    "prod.tfvars": "sizes = { db = 3 }\n",
  },
  *check(module, context) {
    const runs = runsOf(module, context);
    const isLayer = layerTest(runs);
    const hasValues = ({ environment }: Run): boolean =>
      environment.values.size > 0 || environment.workspace !== undefined;
    const failures = runs
      .filter((run) => hasValues(run) && !run.environment.mayHaveOtherFiles && !isLayer(run))
      .flatMap((run) => [...failuresIn(run)])
      .sort((a, b) => compareRanges(a.range, b.range));
    // The same text fails for the same reason wherever it is repeated.
    for (const [first, ...rest] of Map.groupBy(failures, ({ text }) => text).values()) {
      if (first === undefined) continue;
      const others = new Set(rest.map(({ run }) => run).filter((run) => run !== first.run)).size;
      const more = others === 0 ? "" : `, and in ${others} more environment${others === 1 ? "" : "s"}`;
      const where = usingWords(first.run) || " with the module's variable files";
      yield { range: first.range, detail: `This fails${where}${more}. ${first.error.summary}: ${first.error.detail}` };
    }
  },
};

/**
 * Whether an inferred environment is only a part of a real one, in which another file may replace its values. That holds
 * for a file that leaves a required variable to another, and for `terraform.tfvars` where there are files to add to it.
 */
function layerTest(runs: readonly Run[]): (run: Run) => boolean {
  const inferred = runs.filter(({ environment }) => environment.definedBy === "variableFile");
  const setByFiles = new Set(inferred.flatMap(({ environment }) => [...environment.values.keys()]));
  return ({ environment: { definedBy, values }, module }) => {
    if (definedBy !== "variableFile") return definedBy !== "unit" && inferred.length > 0;
    const required = [...module.root.module.variables.values()].filter((variable) => variable.default === undefined);
    return required.some(({ name }) => !values.has(name) && setByFiles.has(name));
  };
}

interface Failure {
  readonly run: Run;
  readonly error: Diagnostic;
  /** The part of the expression that fails, such as `var.sizes["web"]`. */
  readonly range: SourceRange;
  readonly text: string;
}

/** The errors that come from a value. The others, such as an unknown function, are for `validate` to report. */
const valueErrors = new Set([
  "Invalid index",
  "Missing map element",
  "Unsupported attribute",
  "Attempt to index null value",
  "Attempt to get attribute from null value",
  "Invalid function argument",
  "Error in function call",
  "Invalid operand",
  "Invalid template interpolation value",
]);

function* failuresIn(run: Run): Generator<Failure> {
  const { module, environment } = run;
  const values = certainValues(module, environment);
  const withoutValues = certainValues(module, runWithoutValues(module).environment);
  const reported = new Set<Expression>();
  for (const [expression, names] of plannedExpressions(values)) {
    if (!mayFail(expression) || reported.has(expression) || extraFileAt(expression.range.filename, environment))
      continue;
    for (const error of values.errorsOf(expression, names)) {
      const range =
        error.subject && valueErrors.has(error.summary) ? failingPart(expression, error.subject) : undefined;
      const file = range && module.files.find(({ path }) => path === range.filename);
      if (range === undefined || file === undefined) continue;
      reported.add(expression);
      const isSame = ({ subject }: Diagnostic): boolean => subject?.start.byte === error.subject?.start.byte;
      if (!withoutValues.errorsOf(expression).some(isSame)) yield { run, error, range, text: textAt(file, range) };
    }
  }
}

/** A default may be replaced from anywhere, and a pipeline may write a file before the plan. So both are unknown. */
function certainValues({ root, surroundings }: AnalyzedModule, environment: Environment): ModuleValues {
  const functions = surroundings.functions && withoutFiles(surroundings.functions);
  const module = { root, surroundings: { ...surroundings, ...(functions && { functions }) } };
  return environmentValues(module, { ...environment, maySetAnyVariable: true });
}

function withoutFiles(table: FunctionTable): FunctionTable {
  return {
    names: () => table.names(),
    get(name, dialect) {
      const found = table.get(name, dialect);
      const readsFiles = found !== undefined && callsFileFunction(`${name}(`);
      return readsFiles ? { ...found, returnType: () => dynamic, call: () => dynamicUnknown } : found;
    },
  };
}

/** Undefined inside `&&` or `||`, where the other operand may decide the result and hide the error. */
function failingPart(expression: Expression, subject: SourceRange): SourceRange | undefined {
  const around: Expression[] = [];
  walkExpressions(expression, (inner) => {
    if (inner.range.start.byte <= subject.start.byte && subject.end.byte <= inner.range.end.byte) around.push(inner);
  });
  const isLogical = (each: Expression): boolean => each.kind === "binary" && ["&&", "||"].includes(each.operator);
  if (around.some(isLogical)) return undefined;
  return { filename: subject.filename, start: (around.at(-1) ?? expression).range.start, end: subject.end };
}

/** Most arguments are constants or plain references, which need not be evaluated for each environment. */
const mayFail = memoize((expression: Expression): boolean =>
  expression.kind === "traversal" ? expression.traversal.steps.length > 1 : traversalsIn(expression).length > 0,
);

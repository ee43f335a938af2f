import {
  type InputValue,
  markInput,
  parseInput,
  prepareInputValue,
  type RawInput,
  type TestFile,
  type TestRun,
  type VariableConfig,
} from "@landform/config";
import { objectValue, stringValue, type Value } from "@landform/cty";
import { DiagnosticList, type DiagnosticSink, hasErrors, type SourceRange } from "@landform/diagnostics";
import { type Dialect, hasFeature, languageOf } from "@landform/dialect";
import { evaluate, type FunctionTable, parseExpression, type Scope } from "@landform/hcl";
import { errorAt } from "../diagnostics.js";
import { orUndefined } from "../evaluate/evaluate-value.js";
import { type RunOutputs, resolveRun } from "./resolve-run.js";
import { isAvailable, prefersGiven, variableGroups, warnOfUndeclared } from "./variable-references.js";

export interface TestVariablesInput {
  readonly file: TestFile;
  readonly run: TestRun;
  /** Given from outside the test file. */
  readonly given: ReadonlyMap<string, RawInput>;
  /** Of the module that the run is about. */
  readonly declared: ReadonlyMap<string, VariableConfig>;
  readonly outputs: RunOutputs;
  readonly functions: FunctionTable;
  readonly dialect: Dialect;
}

export interface TestVariables {
  /** For the module. */
  readonly inputs: ReadonlyMap<string, InputValue>;
  /** What `var` and `run` stand for in expressions of the test file. */
  readonly scope: Scope;
  /** Of all variables, those that the module does not declare included. */
  readonly values: ReadonlyMap<string, Value>;
}

/** The values for a run, each from the nearest place that says something: the run, its file, outside, the default. */
export function testVariables(input: TestVariablesInput, diags: DiagnosticSink, ofFile = diags): TestVariables {
  const { file, run, given, declared, dialect } = input;
  const inputs = new Map<string, InputValue>();
  const values = new Map<string, Value>();
  for (const [name, { default: value }] of declared) if (value !== undefined) values.set(name, value);
  /** Without defaults. */
  const set = new Map<string, Value>();
  const assign = (name: string, value: Value, range: SourceRange): void => {
    values.set(name, value);
    set.set(name, value);
    if (declared.has(name)) inputs.set(name, { value, source: "call", range });
  };
  for (const [name, raw] of given) {
    const variable = declared.get(name);
    const value = variable === undefined ? undeclaredInput(raw, dialect) : parseInput(raw, variable, diags);
    if (value === undefined) continue;
    if (variable !== undefined) inputs.set(name, value);
    values.set(name, value.value);
    set.set(name, value.value);
  }
  const preferredInFile = [...set].filter(([name]) => prefersGiven(input, name));
  for (const [name, variable] of file.declaredVariables) {
    if (file.variables.has(name)) continue;
    const raw = given.get(name);
    const context = { address: `var.${name}`, dialect };
    const value = markInput(
      variable,
      prepareInputValue(variable, raw && parseInput(raw, variable, ofFile), context, ofFile),
    );
    assign(name, value, variable.range);
  }
  const isStrict = hasFeature(dialect, "strictTestVariables");
  const scope = testScope(values, input);
  for (const { place, variables, isOptional } of variableGroups(input)) {
    const reported = place === "file" ? ofFile : diags;
    const problems = isOptional ? new DiagnosticList() : reported;
    const visible = place === "file" ? [...set, ...preferredInFile] : set;
    const inPlace = isStrict ? testScope(new Map(visible), input) : scope;
    const evaluated = Array.from(variables, ([name, expression]) => {
      if (isStrict && !isAvailable(expression, { place, run, file, set, outputs: input.outputs, dialect }, problems)) {
        return undefined;
      }
      const value = orUndefined(problems, (found) => evaluate(expression, inPlace, found));
      return value && { name, value, range: expression.range };
    });
    for (const each of evaluated) if (each !== undefined) assign(each.name, each.value, each.range);
  }
  if (isStrict) warnOfUndeclared(input, diags);
  for (const variable of declared.values()) {
    const { name } = variable;
    const isGiven = inputs.has(name) || file.variables.has(name) || run.variables.has(name);
    if (variable.default === undefined && !isGiven) diags.add(missingValue(variable, run));
  }
  return { inputs, scope, values };
}

/** What is given for a variable that only tests know. Terraform reads a text as an expression. */
function undeclaredInput(raw: RawInput, dialect: Dialect): InputValue | undefined {
  if (raw.kind === "text")
    return {
      value: (hasFeature(dialect, "parsedUndeclaredTestInputs") && constantIn(raw.text)) || stringValue(raw.text),
      source: raw.source,
    };
  const problems = new DiagnosticList();
  const value = evaluate(raw.expression, undefined, problems);
  return problems.hasErrors ? undefined : { value, source: raw.source, range: raw.expression.range };
}

function constantIn(text: string): Value | undefined {
  const { value, diagnostics } = parseExpression(text, "");
  return hasErrors(diagnostics)
    ? undefined
    : orUndefined(new DiagnosticList(), (found) => evaluate(value, undefined, found));
}

/** `values` may grow while the scope is in use. */
function testScope(
  values: ReadonlyMap<string, Value>,
  { outputs, functions, dialect }: Pick<TestVariablesInput, "outputs" | "functions" | "dialect">,
): Scope {
  return {
    resolve(reference, diags) {
      if (reference.root === "run") return resolveRun(reference, outputs, diags);
      return reference.root === "var" ? { value: objectValue(values), stepsTaken: 0 } : undefined;
    },
    functions,
    dialect: languageOf(dialect),
  };
}

function missingValue({ name, range }: VariableConfig, run: TestRun) {
  const detail = `The run block "${run.name}" gives no value for the required variable "${name}". Set it in a variables block, or with -var or -var-file.`;
  return errorAt(range, "No value for required variable", detail);
}

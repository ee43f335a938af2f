import { formatReference, type Reference } from "@landform/addrs";
import type { TestFile, TestRun } from "@landform/config";
import { asMap, asString, isWhollyKnown, type Value } from "@landform/cty";
import { DiagnosticList, type DiagnosticSink } from "@landform/diagnostics";
import { type Dialect, hasFeature, hasOwnFeature } from "@landform/dialect";
import type { Expression } from "@landform/hcl";
import { referencesIn } from "@landform/lang";
import { errorAt, warningAt } from "../diagnostics.js";
import { providerExpressions } from "./provider-expressions.js";
import { explainUnknownRun, type RunOutputs } from "./resolve-run.js";

// Terraform says what values of variables in test files may refer to; OpenTofu only sees what it can find.

interface VariablePlace {
  readonly place: "file" | "run";
  readonly run: TestRun;
  readonly file: TestFile;
  /** What `var` has there. */
  readonly set: ReadonlyMap<string, Value>;
  readonly outputs: RunOutputs;
  readonly dialect: Dialect;
}

/** Is all there that `expression`, the value of a variable, refers to? If not, `diags` says what isn't. */
export function isAvailable(expression: Expression, where: VariablePlace, diags: DiagnosticSink): boolean {
  const problems = new DiagnosticList();
  for (const reference of referencesIn(expression, problems, { dialect: where.dialect, inTest: true })) {
    const problem = unavailable(reference, where);
    if (problem !== undefined) problems.add(errorAt(reference.range, problem.summary, problem.detail));
  }
  problems.addTo(diags);
  return !problems.hasErrors;
}

function unavailable(reference: Reference, { place, file, set, outputs, dialect }: VariablePlace) {
  const { subject } = reference;
  if (subject.kind === "providerFunction") return undefined;
  if (subject.kind === "variable") {
    if (set.has(subject.name)) return undefined;
    if (hasFeature(dialect, "testFileVariables")) {
      const why = file.variables.has(subject.name)
        ? "has errors or depends on itself"
        : "does not exist within this test file";
      return { summary: "Reference to unavailable variable", detail: `The input variable "${subject.name}" ${why}.` };
    }
    const detail =
      place === "file"
        ? `var.${subject.name} has no value here. A file's variables block can use only values from -var, variable files and the environment.`
        : `var.${subject.name} has no value here. Set it in the file's variables block, or with -var or -var-file.`;
    return { summary: "Reference to unavailable variable", detail };
  }
  if (subject.kind === "run") {
    if (place === "file" && !hasFeature(dialect, "testFileVariables")) {
      return {
        summary: invalid,
        detail: "A file's variables block is evaluated before any run. Move this variable into a later run block.",
      };
    }
    const value = outputs.get(subject.name);
    if (value !== undefined) {
      const part = namedPart(value, reference);
      return part === undefined || isWhollyKnown(part) ? undefined : onlyPlanned(reference);
    }
    if (!file.runs.some(({ name }) => name === subject.name)) return explainUnknownRun(subject.name);
    const detail = `The run block "${subject.name}" comes later and has no results yet. Move it before this one.`;
    return { summary: "Reference to unavailable run block", detail };
  }
  if (hasFeature(dialect, "testFileVariables")) {
    return {
      summary: invalid,
      detail: "Outside assertions, a test file can refer only to var.NAME and run.NAME.",
    };
  }
  return {
    summary: invalid,
    detail:
      place === "file"
        ? "A file's variables block can refer only to var.NAME."
        : "A run block's variables can refer only to var.NAME and to the outputs of earlier run blocks.",
  };
}

/** The output that the reference is about, or all of them; `undefined` where there is none of that name. */
function namedPart(outputs: Value, { remaining: [step] }: Reference): Value | undefined {
  if (step === undefined) return outputs;
  const name = step.kind === "attribute" ? step.name : step.kind === "index" ? step.key : undefined;
  const key = typeof name === "object" && name.kind === "known" && name.type.kind === "string" ? asString(name) : name;
  return typeof key === "string" ? asMap(outputs).get(key) : undefined;
}

/** What is known after apply only is no value for another run. */
function onlyPlanned(reference: Reference) {
  const name = reference.subject.kind === "run" ? reference.subject.name : "";
  const detail = `${formatReference(reference)} is not known, because the run block "${name}" only plans. Use command = apply there.`;
  return { summary: "Reference to unknown value", detail };
}

const invalid = "Invalid reference";

interface VariablesOfRun {
  readonly file: TestFile;
  readonly run: TestRun;
  /** The variables that have a value from outside the test file. */
  readonly given: { has(name: string): boolean };
  readonly declared: { has(name: string): boolean; keys(): Iterable<string> };
  readonly dialect: Dialect;
}

/** Variables that are evaluated together; they see those of earlier groups. */
interface VariableGroup {
  readonly place: VariablePlace["place"];
  readonly variables: Iterable<readonly [string, Expression]>;
  /** This run may not need them, so one that cannot be evaluated is left out. */
  readonly isOptional?: boolean;
}

/** The variables of the file and of the run, in the order of their evaluation. */
export function variableGroups(input: VariablesOfRun): readonly VariableGroup[] {
  const { file, run, dialect } = input;
  const last: VariableGroup = { place: "run", variables: run.variables };
  if (!hasFeature(dialect, "lazyTestVariables")) {
    const isInput = ([name]: readonly [string, Expression]) => input.declared.has(name) && !run.variables.has(name);
    return [
      { place: "file", variables: [...file.variables].filter(isInput) },
      { place: "file", variables: [...file.variables].filter((each) => !isInput(each)), isOptional: true },
      last,
    ];
  }
  if (hasFeature(dialect, "testFileVariables")) return [...inDependencyOrder(input), last];
  const needed = namesNeeded(input);
  const ofProviders = new Set(variableNamesIn(providerExpressions(file), dialect).filter((name) => !needed.has(name)));
  const among = (names: ReadonlySet<string>) => [...file.variables].filter(([name]) => names.has(name));
  return [
    { place: "file", variables: among(needed) },
    { place: "file", variables: among(ofProviders), isOptional: true },
    last,
  ];
}

/**
 * Whether `var.NAME` in a file's `variables` is the value from outside, even if that block sets NAME too. It is in releases
 * whose file variables cannot see each other. A file with `variable` blocks is written for a later one.
 */
export function prefersGiven({ file, given, dialect }: VariablesOfRun, name: string): boolean {
  return given.has(name) && file.declaredVariables.size === 0 && !hasOwnFeature(dialect, "testFileVariables");
}

/** In a cycle, one variable comes before another that it refers to, which is then reported as unavailable. */
function inDependencyOrder(input: VariablesOfRun): readonly VariableGroup[] {
  const { file, run, dialect } = input;
  const groups: VariableGroup[] = [];
  const seen = new Set<string>();
  const visit = (name: string): void => {
    const expression = file.variables.get(name);
    if (expression === undefined || seen.has(name)) return;
    seen.add(name);
    for (const other of variableNamesIn([expression], dialect)) if (!prefersGiven(input, other)) visit(other);
    groups.push({ place: "file", variables: [[name, expression]] });
  };
  variableNamesIn([...run.variables.values()], dialect).forEach(visit);
  for (const name of namesNeeded(input)) if (!run.variables.has(name)) visit(name);
  const required = groups.splice(0);
  variableNamesIn(providerExpressions(file), dialect).forEach(visit);
  return [...required, ...groups.map((group) => ({ ...group, isOptional: true }))];
}

/** The variables of the file that a run has a use for: the others are not even evaluated. */
function namesNeeded({ run, declared, dialect }: VariablesOfRun): ReadonlySet<string> {
  const expressions = [...run.variables.values(), ...assertedExpressions(run)];
  return new Set([...declared.keys(), ...variableNamesIn(expressions, dialect)]);
}

/** Warn of the variables of a run that nothing uses. */
export function warnOfUndeclared({ run, declared, dialect }: VariablesOfRun, diags: DiagnosticSink): void {
  const asserted = new Set(variableNamesIn(assertedExpressions(run), dialect));
  for (const [name, expression] of run.variables) {
    if (declared.has(name) || asserted.has(name)) continue;
    const detail = `The run block "${run.name}" sets "${name}", but the module has no such variable. Correct the name, or remove it.`;
    diags.add(warningAt(expression.range, "Value for undeclared variable", detail));
  }
}

export function assertedExpressions({ asserts }: TestRun): readonly Expression[] {
  return asserts.flatMap(({ condition, errorMessage }) => [condition, errorMessage]);
}

function variableNamesIn(expressions: readonly Expression[], dialect: Dialect): readonly string[] {
  const unreported = new DiagnosticList();
  return expressions
    .flatMap((expression) => referencesIn(expression, unreported, { dialect, inTest: true }))
    .flatMap(({ subject }) => (subject.kind === "variable" ? [subject.name] : []));
}

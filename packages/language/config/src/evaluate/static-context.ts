import { formatModule, formatReference, type Reference } from "@landform/addrs";
import { conversionErrorMessage, isConversionError, type Value, withMark } from "@landform/cty";
import {
  type Diagnostic,
  DiagnosticList,
  type DiagnosticSink,
  formatRange,
  nowhere,
  type SourceRange,
} from "@landform/diagnostics";
import { type Feature, hasFeature } from "@landform/dialect";
import {
  type Attribute,
  type Body,
  didYouMean,
  type Expression,
  evaluate,
  expressionError,
  justAttributes,
  missingItemRange,
  refuseDamaged,
} from "@landform/hcl";
import { referencesIn } from "@landform/lang";
import { withStaticValueNotes } from "../decode/unsupported-features.js";
import type { LocalConfig } from "../module.js";
import type { VariableConfig } from "../variable.js";
import { convertToConstraint } from "./convert-to-constraint.js";
import { forEachProblemsInTofu } from "./for-each-problems.js";
import { ModuleEvaluator } from "./module-evaluator.js";
import type { CallEvaluator, StaticModule, StaticSurroundings } from "./static-module.js";

/** What is being evaluated, for messages, and the one inside which that became necessary. */
interface Frame {
  readonly subject: string;
  readonly range: SourceRange;
  readonly outer?: Frame;
  /** What can be referred to in this one, besides what a module has. */
  readonly names?: ReadonlyMap<string, Value>;
}

/**
 * The rules and messages for expressions that are needed before planning. In OpenTofu they may use inputs and locals (its
 * "static context"); in Terraform they are constants.
 */
export class StaticContext implements CallEvaluator {
  readonly #module: StaticModule;
  readonly #surroundings: StaticSurroundings;
  readonly #evaluator: ModuleEvaluator;
  readonly #variables = new Map<string, Value>();
  /** The innermost expression that is being evaluated. */
  #frame: Frame = { subject: "", range: nowhere };

  constructor(module: StaticModule, surroundings: StaticSurroundings) {
    this.#module = module;
    this.#surroundings = surroundings;
    this.#evaluator = new ModuleEvaluator(module, surroundings, {
      variable: (name, range, diags) => this.#variable(name, this.#frame, range, diags),
      local: (local, diags) => this.#local(local, diags),
      localProblem: (name, range, pending) => this.#localProblem(name, range, pending),
      missingAttribute,
    });
  }

  /**
   * `subject` is what the value is for, such as `backend.s3`. `undefined` when it failed, which was reported; in
   * Terraform an unknown value stands for it.
   */
  evaluate(expression: Expression, subject: string, range: SourceRange, diags: DiagnosticSink): Value | undefined {
    return this.#evaluateIf("backendVariables", expression, subject, range, diags);
  }

  callArgument(callName: string, { name, expression, range }: Attribute, diags: DiagnosticSink): Value | undefined {
    const place = name === "source" ? expression.range : range;
    return this.#evaluateIf("moduleSourceVariables", expression, `module.${callName}.${name}`, place, diags);
  }

  /** Without `feature`, the expression cannot refer to anything. */
  #evaluateIf(
    feature: Feature,
    expression: Expression,
    subject: string,
    range: SourceRange,
    diags: DiagnosticSink,
  ): Value | undefined {
    const { dialect } = this.#surroundings;
    if (!hasFeature(dialect, feature))
      return evaluate(expression, undefined, withStaticValueNotes(feature, dialect, diags));
    return this.#evaluateSetting(expression, { subject: this.inModule(subject), range }, diags);
  }

  /** As `evaluate`, in both languages as in OpenTofu, with more names to refer to. `undefined` when it failed. */
  evaluateWith(
    names: ReadonlyMap<string, Value>,
    expression: Expression,
    subject: string,
    range: SourceRange,
    diags: DiagnosticSink,
  ): Value | undefined {
    return this.#evaluateSetting(expression, { subject: this.inModule(subject), range, names }, diags);
  }

  #evaluateSetting(expression: Expression, frame: Frame, diags: DiagnosticSink): Value | undefined {
    const value = this.#evaluate(expression, frame, diags);
    return value && refuseDamaged(value, expression.range, diags) ? undefined : value;
  }

  /** OpenTofu: report what is wrong with the `for_each` of a provider configuration. */
  checkForEach(forEach: Expression, subject: string, diags: DiagnosticSink): void {
    const frame: Frame = { subject: this.inModule(subject), range: forEach.range };
    const value = this.#evaluate(forEach, frame, diags);
    const unknown = () =>
      "The keys of this for_each are not known before planning. Build them from variables and local values.";
    for (const { detail, extra } of value === undefined ? [] : forEachProblemsInTofu(value, { unknown })) {
      const summary = "Invalid for_each argument";
      const problem = { summary, detail, subject: forEach.range, ...(extra && { extra }) };
      diags.add(expressionError(problem, forEach, this.#evaluator.scope));
    }
  }

  /** Report variables that are declared to be constants and are not; `range` of the call of the module, if it has one. */
  checkConstants(range: SourceRange | undefined, diags: DiagnosticSink): void {
    for (const { name, constant, range: declared } of this.#module.variables.values()) {
      if (constant !== true) continue;
      const frame: Frame = { subject: this.inModule(""), range: range ?? nowhere };
      this.#variable(name, frame, declared, diags);
    }
  }

  inModule(subject: string): string {
    const { path } = this.#module;
    return path.length === 0 ? subject : `${formatModule(path)}:${subject}`;
  }

  inputsFromCall(callName: string, body: Body): StaticModule["inputs"] {
    const attributes = justAttributes(body, new DiagnosticList());
    return (variable, diags) => {
      const attribute = attributes.get(variable.name);
      if (attribute !== undefined) {
        const subject = `${formatModule([...this.#module.path, callName])}:var.${variable.name}`;
        return this.#evaluate(attribute.expression, { subject, range: attribute.range }, diags);
      }
      if (variable.default !== undefined) return variable.default;
      const detail = "";
      const summary = "Missing required variable in module call";
      diags.add({ severity: "error", summary, detail, subject: missingItemRange(body) });
      return undefined;
    };
  }

  #evaluate(expression: Expression, frame: Frame, diags: DiagnosticSink): Value | undefined {
    const problems = new DiagnosticList();
    const { dialect } = this.#surroundings;
    const { names } = frame;
    const references = referencesIn(expression, problems, { dialect, ...(names && { except: names }) });
    for (const reference of references) checkAvailable(reference, frame, problems);
    const outer = this.#frame;
    this.#frame = frame;
    const value = problems.hasErrors ? undefined : this.#evaluator.evaluate(expression, problems, names);
    this.#frame = outer;
    problems.addTo(diags);
    return value;
  }

  /** A value is worked out once. A failure is reported to each reader. */
  #variable(name: string, frame: Frame, range: SourceRange, diags: DiagnosticSink): Value | undefined {
    if (this.#variables.has(name)) return this.#variables.get(name);
    const variable = this.#module.variables.get(name);
    if (variable === undefined) {
      const detail = `Undefined variable var.${name}`;
      diags.add({ severity: "error", summary: "Undefined variable", detail, subject: range });
      return undefined;
    }
    if (variable.constant === false) {
      const detail = `This value is needed before planning, but var.${name} has const = false. Remove that argument, or use another variable.`;
      diags.add({ severity: "error", summary: "Unable to use variable in static context", detail, subject: range });
      return undefined;
    }
    const problems = new DiagnosticList();
    const given = this.#module.inputs(variable, problems);
    const value = given && this.#prepare(variable, given, problems);
    this.#explain(`var.${name}`, frame, problems, diags);
    if (value !== undefined && !problems.hasErrors) this.#variables.set(name, value);
    return value;
  }

  #prepare(variable: VariableConfig, given: Value, diags: DiagnosticSink): Value | undefined {
    const converted = convertToConstraint(given, variable);
    if (isConversionError(converted)) {
      const reason = conversionErrorMessage({ ...converted, path: [] });
      const detail = `The value of var.${variable.name} does not fit the type declared at ${formatRange(variable.range)}: ${reason}.`;
      diags.add({ severity: "error", summary: "Invalid value for input variable", detail });
      return undefined;
    }
    if (converted.kind === "null" && !variable.nullable && variable.default !== undefined) return variable.default;
    if (converted.kind === "null" && !variable.nullable) {
      const detail = `var.${variable.name} is null, but it has nullable = false and no default. Give it a value.`;
      diags.add({ severity: "error", summary: "Required variable not set", detail, subject: variable.range });
      return undefined;
    }
    const sensitive = variable.sensitive ? withMark(converted, "sensitive") : converted;
    return variable.ephemeral ? withMark(sensitive, "ephemeral") : sensitive;
  }

  #localProblem(name: string, range: SourceRange, pending: readonly string[]): Diagnostic | undefined {
    const local = this.#module.locals.get(name);
    if (local === undefined)
      return { severity: "error", summary: "Undefined local", detail: `Undefined local local.${name}`, subject: range };
    if (!pending.includes(name)) return undefined;
    const detail = `${this.inModule(`local.${name}`)} is self referential`;
    return { severity: "error", summary: "Circular reference", detail, subject: local.range };
  }

  #local({ name, range, expression }: LocalConfig, diags: DiagnosticSink): Value | undefined {
    const outer = this.#frame;
    const problems = new DiagnosticList();
    const value = this.#evaluate(expression, { subject: this.inModule(`local.${name}`), range, outer }, problems);
    this.#explain(`local.${name}`, outer, problems, diags);
    return value;
  }

  /** Pass on what went wrong with `name`, and say for what it was needed. */
  #explain(name: string, frame: Frame, problems: DiagnosticList, diags: DiagnosticSink): void {
    problems.addTo(diags);
    if (!problems.hasErrors || (problems.items.length > longestChain && frame.outer !== undefined)) return;
    const detail = `${frame.subject} needs ${this.inModule(name)}, which has no value. Fix the error about that first.`;
    diags.add({ severity: "error", summary: "Unable to compute static value", detail, subject: frame.range });
  }
}

function missingAttribute(root: string, name: string, subject: SourceRange): Diagnostic {
  const error = (summary: string, detail: string): Diagnostic => ({ severity: "error", summary, detail, subject });
  if (root === "path") {
    const suggestion = didYouMean(name, ["cwd", "module", "root"]) || " Use path.module, path.root or path.cwd.";
    return error('Invalid "path" attribute', `There is no path.${name}.${suggestion}`);
  }
  return name === "applying"
    ? error(
        "Invalid attribute in static context",
        "This value is needed before planning, when terraform.applying has no value yet. Remove the reference.",
      )
    : error(
        'Invalid "terraform" attribute',
        `There is no terraform.${name}. For the name of the workspace, use terraform.workspace.`,
      );
}

/** Of a longer chain of references, only the end and the outermost link are reported. */
const longestChain = 10;

/** Report what a static context can't refer to. */
function checkAvailable(reference: Reference, frame: Frame, diags: DiagnosticSink): void {
  const { kind } = reference.subject;
  if (kind === "local" || kind === "variable" || kind === "path" || kind === "terraform") return;
  const summaries: Partial<Record<typeof kind, string>> = {
    moduleCallOutput: "Module output not supported in static context",
    providerFunction: "Provider function in static context",
  };
  diags.add({
    severity: "error",
    summary: summaries[kind] ?? "Dynamic value in static context",
    detail: `${frame.subject} is needed before planning, when ${formatReference({ ...reference, remaining: [] })} has no value yet. Use variables and local values.`,
    subject: reference.range,
  });
}

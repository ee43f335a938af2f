import { formatModule } from "@landform/addrs";
import { asMap, dynamicUnknown, objectValue, string, stringValue, unknownValue, type Value } from "@landform/cty";
import { type Diagnostic, DiagnosticList, type DiagnosticSink, type SourceRange } from "@landform/diagnostics";
import { languageOf } from "@landform/dialect";
import { type Expression, evaluate, type ResolvedReference, type Scope, type ScopeReference } from "@landform/hcl";
import { directoryFromRoot } from "../load/directory-from-root.js";
import type { LocalConfig } from "../module.js";
import type { StaticModule, StaticSurroundings } from "./static-module.js";
import { undeclaredLocal, undeclaredVariable } from "./undeclared-value.js";

/**
 * The values that come from outside of a module, where undefined stands for an unknown one, and the caller's own
 * messages. Without those, the messages are Terraform's.
 */
export interface EvaluatorRules {
  /** A variable that the module does not declare is an error. It is reported for a caller that reports none. */
  readonly variable: (name: string, range: SourceRange, diags: DiagnosticSink) => Value | undefined;
  /** The value of `module.NAME`, for a reference that continues with `steps`. */
  readonly call?: (name: string, steps: ScopeReference["steps"]) => Value | undefined;
  /** The value of the `resource` or `data` block at `address`, for a reference that continues with `steps`. */
  readonly resource?: (address: string, steps: ScopeReference["steps"]) => Value | undefined;
  /** A local value with an error is only unknown, and does not fail the expression that refers to it. */
  readonly ignoresLocalErrors?: boolean;
  /** Evaluates a local value. If the result is undefined, this is called again for the next reference. */
  readonly local?: (local: LocalConfig, diags: DiagnosticSink) => Value | undefined;
  /** Why a local value cannot be evaluated inside those that are `pending`, if there is a reason. */
  readonly localProblem?: (name: string, range: SourceRange, pending: readonly string[]) => Diagnostic | undefined;
  /** The value of `terraform.applying`. Without it, there is no such attribute. */
  readonly applying?: Value;
  /** The error for an attribute that `path` or `terraform` lacks. */
  readonly missingAttribute?: (root: string, name: string, range: SourceRange) => Diagnostic;
}

/**
 * Evaluates the expressions of one module without a state or a provider. Local values are computed on demand, and
 * whatever needs a resource is unknown.
 */
export class ModuleEvaluator {
  readonly scope: Scope;
  readonly #module: Omit<StaticModule, "inputs">;
  readonly #rules: EvaluatorRules;
  /** `path`, `terraform` and `tofu`. */
  readonly #builtIns: ReadonlyMap<string, Value>;
  readonly #locals = new Map<string, Value>();
  /** The local values that are being evaluated, outermost first. */
  readonly #pending: string[] = [];

  constructor(module: Omit<StaticModule, "inputs">, surroundings: StaticSurroundings, rules: EvaluatorRules) {
    const { dialect, functions, rootDirectory, workingDirectory, workspace } = surroundings;
    const path = objectValue({
      module: stringValue(directoryFromRoot(rootDirectory, module.directory)),
      root: stringValue("."),
      cwd: stringOrUnknown(workingDirectory),
    });
    const { applying } = rules;
    const program = objectValue({ workspace: stringOrUnknown(workspace), ...(applying && { applying }) });
    this.#module = module;
    this.#rules = rules;
    this.#builtIns = new Map(Object.entries({ path, terraform: program, [dialect.name]: program }));
    this.scope = {
      resolve: (reference, diags) => this.#resolve(reference, diags),
      dialect: languageOf(dialect),
      ...(functions && { functions }),
    };
  }

  /** Undefined after an error. `names` are further roots of references, such as `each`. */
  evaluate(expression: Expression, diags: DiagnosticSink, names?: ReadonlyMap<string, Value>): Value | undefined {
    const problems = new DiagnosticList();
    const value = evaluate(expression, names ? { variables: names, parent: this.scope } : this.scope, problems);
    problems.addTo(diags);
    return problems.hasErrors ? undefined : value;
  }

  /** The value that a reference to `local` gets. */
  localValue({ name, range }: LocalConfig, diags: DiagnosticSink): Value | undefined {
    return this.#local(name, range, diags);
  }

  /** `subject` as Terraform's messages have it. */
  inModule(subject: string): string {
    const { path } = this.#module;
    return path.length === 0 ? subject : `${formatModule(path)}.${subject}`;
  }

  #resolve({ root, steps, traversal: { range } }: ScopeReference, diags: DiagnosticSink): ResolvedReference {
    const [step, ...rest] = steps;
    const found = (value: Value | undefined): ResolvedReference => ({ value: value ?? dynamicUnknown, stepsTaken: 1 });
    const builtIn = this.#builtIns.get(root);
    if (builtIn !== undefined) {
      const isMissing = step?.kind === "attribute" && !asMap(builtIn).has(step.name);
      const problem = isMissing ? this.#rules.missingAttribute?.(root, step.name, range) : undefined;
      if (problem === undefined) return { value: builtIn, stepsTaken: 0 };
      diags.add(problem);
    } else if (step?.kind === "attribute") {
      if (root === "var") return found(this.#variable(step.name, range, diags));
      if (root === "local") return found(this.#local(step.name, range, diags));
      if (root === "module") return found(this.#rules.call?.(step.name, rest));
      if (root !== "data") return found(this.#rules.resource?.(`${root}.${step.name}`, rest));
      const [name, ...after] = rest;
      if (name?.kind === "attribute")
        return { ...found(this.#rules.resource?.(`data.${step.name}.${name.name}`, after)), stepsTaken: 2 };
    }
    return { value: dynamicUnknown, stepsTaken: steps.length };
  }

  #variable(name: string, range: SourceRange, diags: DiagnosticSink): Value | undefined {
    if (this.#module.variables.has(name)) return this.#rules.variable(name, range, diags);
    const own = new DiagnosticList();
    const value = this.#rules.variable(name, range, own);
    if (own.hasErrors) own.addTo(diags);
    else diags.add(undeclaredVariable(this.#module, name, range));
    return value;
  }

  /** Each is evaluated once; after an error it is unknown. */
  #local(name: string, range: SourceRange, caller: DiagnosticSink): Value | undefined {
    const { ignoresLocalErrors, localProblem, local: evaluateLocal } = this.#rules;
    const diags = ignoresLocalErrors ? new DiagnosticList() : caller;
    const local = this.#module.locals.get(name);
    const problem = localProblem ? localProblem(name, range, this.#pending) : this.#localProblem(name, range);
    if (problem !== undefined) diags.add(problem);
    else if (local !== undefined && !this.#locals.has(name)) {
      this.#pending.push(name);
      const value = evaluateLocal
        ? evaluateLocal(local, diags)
        : (this.evaluate(local.expression, diags) ?? dynamicUnknown);
      this.#pending.pop();
      if (value !== undefined) this.#locals.set(name, value);
    }
    return this.#locals.get(name);
  }

  #localProblem(name: string, range: SourceRange): Diagnostic | undefined {
    if (!this.#module.locals.has(name)) return undeclaredLocal(this.#module, name, range);
    if (this.#pending.includes(name)) return this.#cycleFrom(name);
    return this.#pending.length >= maxDepth ? tooDeep(range) : undefined;
  }

  #cycleFrom(name: string): Diagnostic {
    const locals = this.#pending.slice(this.#pending.indexOf(name));
    const members = locals.map((each) => this.inModule(`local.${each} (expand)`));
    const related = locals.flatMap((each) => this.#module.locals.get(each)?.range ?? []);
    const detail = "These local values need each other, so none can be evaluated. Remove a reference between them.";
    return { severity: "error", summary: `Cycle: ${members.join(", ")}`, detail, related };
  }
}

function stringOrUnknown(text: string | undefined): Value {
  return text === undefined ? unknownValue(string) : stringValue(text);
}

/** Keeps the recursion well inside the stack. */
const maxDepth = 200;

function tooDeep(subject: SourceRange): Diagnostic {
  const detail = `A constant value depends on a chain of more than ${maxDepth} local values.`;
  return { severity: "error", summary: "Local values nested too deeply", detail, subject };
}

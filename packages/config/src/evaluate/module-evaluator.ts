import { formatModule } from "@landform/addrs";
import { dynamicUnknown, objectValue, stringValue, type Value } from "@landform/cty";
import { type Diagnostic, DiagnosticList, type DiagnosticSink, type SourceRange } from "@landform/diagnostics";
import { languageOf } from "@landform/dialect";
import { type Expression, evaluate, type ResolvedReference, type Scope, type ScopeReference } from "@landform/hcl";
import { directoryFromRoot } from "../load/directory-from-root.js";
import { type StaticModule, type StaticSurroundings, workspaceValue } from "./static-evaluator.js";
import { undeclaredLocal, undeclaredVariable } from "./undeclared-value.js";

/** The values that come from outside of a module. Undefined stands for an unknown one. */
export interface OuterValues {
  readonly variable: (name: string) => Value | undefined;
  /** The value of `module.NAME`, for a reference that continues with `steps`. */
  readonly call?: (name: string, steps: ScopeReference["steps"]) => Value | undefined;
  /** The value of the `resource` or `data` block at `address`, for a reference that continues with `steps`. */
  readonly resource?: (address: string, steps: ScopeReference["steps"]) => Value | undefined;
  /** A local value with an error is only unknown, and does not fail the expression that refers to it. */
  readonly ignoresLocalErrors?: boolean;
}

/**
 * Evaluates the expressions of one module without a state or a provider. Local values are computed on demand, and
 * whatever needs a resource is unknown.
 */
export class ModuleEvaluator {
  readonly scope: Scope;
  readonly #module: Omit<StaticModule, "inputs">;
  readonly #outer: OuterValues;
  readonly #locals = new Map<string, Value>();
  /** The local values that are being evaluated, outermost first. */
  readonly #pending: string[] = [];

  constructor(module: Omit<StaticModule, "inputs">, surroundings: StaticSurroundings, outer: OuterValues) {
    const { dialect, functions, rootDirectory, workingDirectory } = surroundings;
    const path = objectValue({
      module: stringValue(directoryFromRoot(rootDirectory, module.directory)),
      root: stringValue("."),
      cwd: stringValue(workingDirectory),
    });
    const program = objectValue({ workspace: workspaceValue(surroundings) });
    this.#module = module;
    this.#outer = outer;
    this.scope = {
      variables: new Map(Object.entries({ path, terraform: program, [dialect.name]: program })),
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

  /** `subject` as Terraform's messages have it. */
  inModule(subject: string): string {
    const { path } = this.#module;
    return path.length === 0 ? subject : `${formatModule(path)}.${subject}`;
  }

  #resolve({ root, steps, traversal: { range } }: ScopeReference, diags: DiagnosticSink): ResolvedReference {
    const [step, ...rest] = steps;
    const found = (value: Value | undefined): ResolvedReference => ({ value: value ?? dynamicUnknown, stepsTaken: 1 });
    if (step?.kind === "attribute") {
      if (root === "var") return found(this.#variable(step.name, range, diags));
      if (root === "local") return found(this.#local(step.name, range, diags));
      if (root === "module") return found(this.#outer.call?.(step.name, rest));
      if (root !== "data") return found(this.#outer.resource?.(`${root}.${step.name}`, rest));
      const [name, ...after] = rest;
      if (name?.kind === "attribute")
        return { ...found(this.#outer.resource?.(`data.${step.name}.${name.name}`, after)), stepsTaken: 2 };
    }
    return { value: dynamicUnknown, stepsTaken: steps.length };
  }

  #variable(name: string, range: SourceRange, diags: DiagnosticSink): Value | undefined {
    if (!this.#module.variables.has(name)) diags.add(undeclaredVariable(this.#module, name, range));
    return this.#outer.variable(name);
  }

  /** Each is evaluated once; after an error it is unknown. */
  #local(name: string, range: SourceRange, caller: DiagnosticSink): Value | undefined {
    const diags = this.#outer.ignoresLocalErrors ? new DiagnosticList() : caller;
    const local = this.#module.locals.get(name);
    if (local === undefined) diags.add(undeclaredLocal(this.#module, name, range));
    else if (this.#pending.includes(name)) diags.add(this.#cycleFrom(name));
    else if (this.#pending.length >= maxDepth) diags.add(tooDeep(range));
    else if (!this.#locals.has(name)) {
      this.#pending.push(name);
      this.#locals.set(name, this.evaluate(local.expression, diags) ?? dynamicUnknown);
      this.#pending.pop();
    }
    return this.#locals.get(name);
  }

  #cycleFrom(name: string): Diagnostic {
    const locals = this.#pending.slice(this.#pending.indexOf(name));
    const members = locals.map((each) => this.inModule(`local.${each} (expand)`));
    const related = locals.flatMap((each) => this.#module.locals.get(each)?.range ?? []);
    const detail = "These local values need each other, so none can be evaluated. Remove a reference between them.";
    return { severity: "error", summary: `Cycle: ${members.join(", ")}`, detail, related };
  }
}

/** Keeps the recursion well inside the stack. */
const maxDepth = 200;

function tooDeep(subject: SourceRange): Diagnostic {
  const detail = `A constant value depends on a chain of more than ${maxDepth} local values.`;
  return { severity: "error", summary: "Local values nested too deeply", detail, subject };
}

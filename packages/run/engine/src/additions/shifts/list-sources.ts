import { formatReferenceable, type ModuleInstance, moduleOf, type Reference } from "@landform/addrs";
import type { ModuleNode } from "@landform/config";
import { DiagnosticList } from "@landform/diagnostics";
import { type Expression, formatSteps, justAttributes } from "@landform/hcl";
import { referencesIn } from "@landform/lang";
import { moduleAt } from "../../config-tree.js";
import { addressIn } from "./counted-lists.js";

/** Follows expressions through locals, inputs and outputs to where their values come from. */
export class ListSources {
  readonly #config: ModuleNode;
  readonly #known = new Map<string, readonly string[]>();

  constructor(config: ModuleNode) {
    this.#config = config;
  }

  /** The addresses of the variables, constants and blocks. A condition, as in `var.create ? … : 0`, is no source. */
  of(expression: Expression, module: ModuleInstance): readonly string[] {
    if (expression.kind === "parentheses") return this.of(expression.inner, module);
    const sources =
      expression.kind === "conditional"
        ? [expression.whenTrue, expression.whenFalse].flatMap((branch) => this.of(branch, module))
        : referencesOf(expression).flatMap((reference) => this.#ofReference(reference, module));
    return [...new Set(sources)];
  }

  #ofReference({ subject, remaining }: Reference, module: ModuleInstance): readonly string[] {
    if (subject.kind === "count" || subject.kind === "each") return [];
    const address = addressIn(module, formatReferenceable(subject));
    let sources = this.#known.get(address);
    if (sources === undefined) {
      // An invalid configuration may have a cycle.
      this.#known.set(address, []);
      const deeper = this.#behind(subject, module);
      sources = deeper.length > 0 ? deeper : [address];
      this.#known.set(address, sources);
    }
    // Two lists in one variable are different sources.
    return sources.map((source) => source + formatSteps(remaining));
  }

  #behind(subject: Reference["subject"], module: ModuleInstance): readonly string[] {
    const node = moduleAt(this.#config, moduleOf(module));
    if (subject.kind === "local") {
      const local = node?.module.locals.get(subject.name);
      return local === undefined ? [] : this.of(local.expression, module);
    }
    if (subject.kind === "moduleCallOutput") {
      const output = node?.children.get(subject.name)?.module.outputs.get(subject.output)?.expression;
      return output === undefined ? [] : this.of(output, [...module, { name: subject.name, key: subject.key }]);
    }
    if (subject.kind !== "variable" || node?.call === undefined) return [];
    const input = justAttributes(node.call.body, new DiagnosticList()).get(subject.name)?.expression;
    // Each instance of the call then has a list of its own.
    const isPerInstance = input !== undefined && (refersTo("count", input) || refersTo("each", input));
    return input === undefined || isPerInstance ? [] : this.of(input, module.slice(0, -1));
  }
}

export function refersTo(kind: "count" | "each", expression: Expression): boolean {
  return referencesOf(expression).some(({ subject }) => subject.kind === kind);
}

function referencesOf(expression: Expression): readonly Reference[] {
  return referencesIn(expression, new DiagnosticList());
}

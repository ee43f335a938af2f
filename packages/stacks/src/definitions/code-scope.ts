import type { InstanceKey } from "@landform/addrs";
import type { ModuleCall, ModuleNode, ResourceConfig } from "@landform/config";
import { asString, attributeOf, dynamicUnknown, isWhollyKnown, type Value, withoutMarksDeep } from "@landform/cty";
import { DiagnosticList } from "@landform/diagnostics";
import { type Expression, formatValue, partialContentOf, type Traversal } from "@landform/hcl";
import { childrenOf, ModuleTexts } from "../changes/possible-texts.js";
import { EarlyModule, type InstanceNames } from "../early-module.js";
import { hash } from "./committed-files.js";
import type { RootCode } from "./root-code.js";

type Repeated = ResourceConfig | ModuleCall;

/** One instance of a block. */
export interface Instance {
  readonly names: InstanceNames;
  readonly forEach?: Expression | undefined;
}

export const noInstance: Instance = { names: new Map() };

interface Caller {
  readonly scope: CodeScope;
  readonly call: ModuleCall;
  readonly instance: Instance;
}

/** Digests the expressions of one module instance: by value where the commit decides that, and otherwise by their code. */
export class CodeScope {
  readonly node: ModuleNode;
  readonly #code: RootCode;
  readonly #caller: Caller | undefined;
  readonly #early: EarlyModule;
  readonly #texts: ModuleTexts;
  readonly #named = new Map<string, string>();
  readonly #children = new Map<string, CodeScope>();
  readonly #instances = new Map<Repeated, ReadonlyMap<InstanceKey, InstanceNames>>();

  constructor(code: RootCode, node: ModuleNode = code.project.root, caller?: Caller) {
    this.node = node;
    this.#code = code;
    this.#caller = caller;
    const locals = new Map([...node.module.locals].filter(([, { range }]) => code.isCommitted(range)));
    this.#early = new EarlyModule(code.project, { ...node, module: { ...node.module, locals } }, (name) =>
      this.#input(name),
    );
    this.#texts = new ModuleTexts(this.#early);
  }

  child(name: string, key: InstanceKey): CodeScope | undefined {
    const node = this.node.children.get(name);
    if (node?.call === undefined) return undefined;
    const id = JSON.stringify([name, key]);
    const child =
      this.#children.get(id) ??
      new CodeScope(this.#code, node, { scope: this, call: node.call, instance: this.instance(node.call, key) });
    this.#children.set(id, child);
    return child;
  }

  /** Without names if the commit does not decide the keys. */
  instance(block: Repeated, key: InstanceKey): Instance {
    const byKey =
      this.#instances.get(block) ??
      new Map(this.#early.instancesOf(block).map((names, index) => [keyOf(names) ?? index, names]));
    this.#instances.set(block, byKey);
    return { names: byKey.get(key) ?? noInstance.names, forEach: block.forEach };
  }

  /** The texts that an expression can give, with holes. */
  textsOf(expression: Expression, { names }: Instance): readonly string[] {
    return this.#texts.textsOf(expression, { values: names, open: new Map() });
  }

  digestOf(expression: Expression, instance: Instance): string {
    const code = this.#code;
    if (!code.isCommitted(expression.range)) return code.textAt(expression.range);
    const value = this.#early.evaluate(expression, instance.names);
    if (isWhollyKnown(value)) return hash([code.portable(formatValue(withoutMarksDeep(value).value))]);
    const parts =
      expression.kind === "traversal"
        ? [this.#referenced(expression.traversal, instance)]
        : childrenOf(expression).map((child) => this.digestOf(child, instance));
    return hash([code.portable(code.textAt(expression.range)), ...parts]);
  }

  #referenced({ root, steps }: Traversal, { forEach }: Instance): string {
    const [name = "", output] = steps.flatMap((step) => (step.kind === "attribute" ? step.name : []));
    if (root === "each") return name === "key" || forEach === undefined ? "" : this.#once("each", forEach);
    const key = `${root}.${name}`;
    if (root === "local") return this.#once(key, this.node.module.locals.get(name)?.expression);
    if (root === "module" && output !== undefined) {
      const child = this.child(name, undefined);
      return child ? child.#once(`output.${output}`, child.node.module.outputs.get(output)?.expression) : "";
    }
    const caller = root === "var" ? this.#caller : undefined;
    const given = caller && argumentOf(caller.call, name);
    return given ? caller.scope.digestOf(given, caller.instance) : "";
  }

  #once(name: string, expression: Expression | undefined): string {
    if (expression === undefined) return "";
    const key = `${name} ${expression.range.filename} ${expression.range.start.byte}`;
    if (!this.#named.has(key)) {
      // A value that refers to itself finds this.
      this.#named.set(key, "");
      this.#named.set(key, this.digestOf(expression, noInstance));
    }
    return this.#named.get(key) ?? "";
  }

  /** Undefined stands for the default. */
  #input(name: string): Value | undefined {
    const code = this.#code;
    const declared = this.node.module.variables.get(name);
    const byDefault = declared && code.isCommitted(declared.range) ? undefined : dynamicUnknown;
    if (this.#caller === undefined) {
      const given = code.input(name);
      return given === "default" ? byDefault : (given ?? dynamicUnknown);
    }
    const { scope, call, instance } = this.#caller;
    const given = argumentOf(call, name);
    if (given === undefined) return byDefault;
    return code.isCommitted(given.range) ? scope.#early.evaluate(given, instance.names) : dynamicUnknown;
  }
}

function argumentOf({ body }: ModuleCall, name: string): Expression | undefined {
  const { content } = partialContentOf(body, { attributes: [{ name }], blocks: [] }, new DiagnosticList());
  return content.attributes.get(name)?.expression;
}

function keyOf(names: InstanceNames): string | undefined {
  const each = names.get("each");
  const key = each && attributeOf(each, "key");
  return key?.kind === "known" && key.type.kind === "string" ? asString(key) : undefined;
}

import { asString, withoutMarks } from "@landform/cty";
import { DiagnosticList } from "@landform/diagnostics";
import { evaluate, type FunctionCallExpression } from "@landform/hcl";
import type { DependencySyntax, UnitBlockSyntax, UnitFileSyntax } from "@landform/terragrunt";
import type { BlockReads } from "./block-reads.js";
import { type FlowScope, flowOf } from "./expression-flow.js";
import { computeOnce, either, type Flow, record, recordOf, unrelated } from "./flow.js";
import { merged } from "./function-flow.js";

/** The outputs of the unit with this configuration file, or of an unknown one. With `hasMocks`, any may be missing. */
export type UnitOutputs = (file: string | undefined, label: string, hasMocks: boolean) => Flow;

/** The flows of the values in a Terragrunt configuration, and in the files that it includes or reads. */
export class UnitFlows {
  readonly #unit: UnitFileSyntax;
  readonly #outputsOf: UnitOutputs;
  readonly #values = new Map<string, Flow>();

  constructor(unit: UnitFileSyntax, outputsOf: UnitOutputs) {
    this.#unit = unit;
    this.#outputsOf = outputsOf;
  }

  /** The `inputs` of all merged files. */
  inputs(file = this.#unit): Flow {
    return this.#once(file, "inputs", () => {
      const written = file.merged().flatMap((each) => {
        const inputs = each.top.attributes.get("inputs");
        return inputs ? flowOf(inputs.expression, this.#scopeOf(each)) : [];
      });
      return file.isMergedDeeply ? either(written) : merged(written);
    });
  }

  /** All that takes a value, apart from `inputs` and `locals`: such as `generate` blocks and hooks. */
  *blockReads(): Iterable<BlockReads> {
    for (const file of this.#unit.merged()) {
      const scope = this.#scopeOf(file);
      const flowsIn = ({ attributes, blocks }: UnitBlockSyntax): readonly Flow[] => [
        ...Array.from(attributes.values(), ({ expression }) => flowOf(expression, scope)),
        ...blocks.flatMap(flowsIn),
      ];
      for (const { name, expression } of file.top.attributes.values())
        if (name !== "inputs") yield { address: name, flows: [flowOf(expression, scope)] };
      for (const block of file.top.blocks)
        yield { address: [block.type, block.label].filter(Boolean).join("."), flows: flowsIn(block) };
    }
  }

  #scopeOf(file: UnitFileSyntax): FlowScope {
    const named = (root: string): Flow => {
      if (root === "local") return this.#locals(file);
      if (root === "dependency") return this.#dependencies(file);
      return root === "include" ? this.#includes(file) : unrelated;
    };
    return { resolve: ({ root }) => ({ flow: named(root), stepsTaken: 0 }), call: (call) => this.#read(file, call) };
  }

  #locals(file: UnitFileSyntax): Flow {
    return record(file.locals.keys(), (name) =>
      this.#once(file, `local.${name}`, () => flowOf(file.locals.get(name)?.expression, this.#scopeOf(file))),
    );
  }

  #dependencies(file: UnitFileSyntax): Flow {
    return this.#once(file, "dependency", () => {
      const blocks = file.dependencies();
      return record(blocks.keys(), (label) => this.#dependency(label, blocks.get(label) ?? []));
    });
  }

  /** A block has one instance without a key, unless it is expanded. */
  #dependency(label: string, instances: readonly DependencySyntax[]): Flow {
    const outputs = ({ units, hasMocks }: DependencySyntax): Flow => {
      if (units === undefined) return this.#outputsOf(undefined, label, hasMocks);
      return nested(units.map(({ path, file }) => [path, this.#outputsOf(file, label, hasMocks)]));
    };
    return nested(
      instances.map((each) => [each.key === undefined ? [] : [each.key], recordOf({ outputs: outputs(each) })]),
    );
  }

  #includes(file: UnitFileSyntax): Flow {
    const labels = file.top.blocks.filter(({ type }) => type === "include").map(({ label }) => label);
    const included = (label: string): Flow => this.#configuration(file.included(label));
    return labels.length === 1 && labels[0] === "" ? included("") : record(labels, included);
  }

  #read(file: UnitFileSyntax, { name, args: [given] }: FunctionCallExpression): Flow | undefined {
    if (name !== "read_terragrunt_config" || given === undefined) return undefined;
    const { value } = withoutMarks(evaluate(given, file.scope, new DiagnosticList()));
    const isText = value.kind === "known" && value.type.kind === "string";
    return this.#configuration(isText ? file.read(asString(value)) : undefined);
  }

  /** A file as an exposed `include` and `read_terragrunt_config` show it. */
  #configuration(file: UnitFileSyntax | undefined): Flow {
    if (file === undefined) return unrelated;
    return record(["locals", "inputs", "dependency"], (name) => {
      if (name === "locals") return this.#locals(file);
      return name === "inputs" ? this.inputs(file) : this.#dependencies(file);
    });
  }

  #once(file: UnitFileSyntax, name: string, compute: () => Flow): Flow {
    return computeOnce(this.#values, `${name} ${file.path}`, unrelated, compute);
  }
}

/** An object that has each flow at its path. */
function nested(members: readonly (readonly [readonly string[], Flow])[]): Flow {
  if (members.every(([path]) => path.length === 0)) return either(members.map(([, flow]) => flow));
  const byName = Map.groupBy(members, ([[name = ""]]) => name);
  return record(byName.keys(), (name) => nested((byName.get(name) ?? []).map(([path, flow]) => [path.slice(1), flow])));
}

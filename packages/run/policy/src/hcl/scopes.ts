import { dynamicUnknown, type Value } from "@landform/cty";
import { DiagnosticList, type DiagnosticSink } from "@landform/diagnostics";
import { evaluate, type FunctionTable, type Scope } from "@landform/hcl";
import { dialect, policyFunctions } from "./functions.js";
import { getResources } from "./get-resources.js";
import { inputsNamed, localsNamed, nameIn } from "./names.js";
import type { Local, Place, PolicyBlock, PolicySet } from "./policy-set.js";
import type { ResourceSubject } from "./subjects.js";

type Computed = Map<Local, { readonly value: Value; readonly diags: DiagnosticList }>;

const unknownSubject = new Map(["attrs", "prior_attrs", "meta"].map((name) => [name, dynamicUnknown]));

/** The scopes of a set for one picture of the resources. A local is computed when it is first read. */
export class Scopes {
  readonly #set: PolicySet;
  readonly #functions: FunctionTable;
  readonly #shared: Computed = new Map();

  constructor(set: PolicySet, resources: Iterable<ResourceSubject> | undefined) {
    this.#set = set;
    this.#functions = policyFunctions(getResources(resources));
  }

  /** Without `values`, all about the subject is unknown. */
  ofPolicy(policy: PolicyBlock, values: ReadonlyMap<string, Value> | undefined): Scope {
    return this.#scope({ file: policy.file, policy }, values ?? unknownSubject);
  }

  #scope(place: Place, variables: ReadonlyMap<string, Value>): Scope {
    const own: Computed = new Map();
    const scope: Scope = {
      variables,
      dialect,
      functions: this.#functions,
      resolve: ({ root, steps }, diags) => {
        const name = nameIn(steps[0]) ?? "";
        const [input] = root === "input" ? inputsNamed(name, place, this.#set) : [];
        const [local] = root === "local" ? localsNamed(name, place, this.#set) : [];
        const value =
          local === undefined ? input && this.#set.inputValues.get(input) : this.#local(local, scope, own, diags);
        return value === undefined ? undefined : { value, stepsTaken: 1 };
      },
    };
    return scope;
  }

  #local(local: Local, reader: Scope, own: Computed, sink: DiagnosticSink): Value {
    const isOwn = this.#set.localsOfSubject.has(local);
    const computed = isOwn ? own : this.#shared;
    let result = computed.get(local);
    if (result === undefined) {
      const diags = new DiagnosticList();
      const value = evaluate(local.expression, isOwn ? reader : this.#scope(local.place, unknownSubject), diags);
      // Each reader gets the errors again, so without this they would double with each link of a chain.
      result = { value, diags: new DiagnosticList() };
      result.diags.addAll(new Set(diags.items));
      computed.set(local, result);
    }
    result.diags.addTo(sink);
    return result.value;
  }
}

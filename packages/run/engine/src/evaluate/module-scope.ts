import type { Resource } from "@landform/addrs";
import type { Value } from "@landform/cty";
import { languageOf } from "@landform/dialect";
import type { FunctionTable, Recorder, Scope } from "@landform/hcl";
import type { ProviderFunctions } from "../providers/provider-functions.js";
import type { Schemas } from "../providers/schemas.js";
import { type ChecksFirst, checksFirst } from "./check-first.js";
import { isRemote } from "./deprecation.js";
import type { LiveModule } from "./live-module.js";
import { type InstanceData, noInstanceData } from "./repetition.js";
import { resolveInstanceName } from "./resolve-instance-name.js";
import { type NameContext, resolveName } from "./resolve-name.js";

/** What an expression in a module sees. */
export interface ModuleScope extends Scope {
  /** There while validating. */
  readonly checks?: ChecksFirst;
  /** For the trace of an error. A scope without one of these has that of its parent. */
  readonly site?: { readonly module: LiveModule; readonly scopes: Scopes };
  readonly data?: InstanceData;
}

/** Makes the scopes in which a walk evaluates expressions. One for each walk. */
export interface Scopes {
  /** What an expression in a module sees: its names, and `count`, `each` and `self` as far as given. */
  in(module: LiveModule, data?: InstanceData, place?: ReferenceContext): ModuleScope;
}

/** Where an expression stands, as far as it decides what may be referred to. */
export interface ReferenceContext {
  /** What `self` stands for. */
  readonly self?: { readonly resource: Resource; readonly value: Value };
  /** What `caller` stands for. */
  readonly caller?: Value;
  /** The `check` block around it. */
  readonly checkName?: string;
}

const nowhereSpecial: ReferenceContext = {};

/** With `schemas`, references are checked before evaluation. That is for validation, which has no recorder. */
export function createScopes(
  context: NameContext,
  functions: FunctionTable,
  providerFunctions: ProviderFunctions,
  recorderIn: (module: LiveModule) => Recorder | undefined,
  schemas?: Schemas,
): Scopes {
  const moduleScopes = new WeakMap<LiveModule, ModuleScope>();
  const functionScope: Scope = { functions, dialect: languageOf(context.dialect) };
  const completed = (scope: Scope, module: LiveModule, { self, checkName }: ReferenceContext): ModuleScope => {
    const recorder = recorderIn(module);
    if (recorder !== undefined) return { ...scope, recorder };
    if (schemas === undefined) return scope;
    const { dialect } = context;
    const check = {
      module: module.node,
      schemas,
      dialect,
      self: self?.resource,
      checkName,
      isRemote: isRemote(module),
    };
    return Object.assign(scope, { checks: checksFirst(scope, check) });
  };
  const scopeOf = (module: LiveModule): ModuleScope => {
    const known = moduleScopes.get(module);
    if (known !== undefined) return known;
    const functions = providerFunctions.tableFor(module.node);
    // The site is beside the functions, because those are all that the scopes of `checksFirst` keep.
    const site = { module, scopes };
    const parent: ModuleScope =
      functions === undefined ? { ...functionScope, site } : { functions, site, parent: functionScope };
    const scope: Scope = {
      resolve: (reference, diags) => resolveName(context, module, reference, diags),
      parent,
    };
    const checked = completed(scope, module, nowhereSpecial);
    moduleScopes.set(module, checked);
    return checked;
  };
  const scopes: Scopes = {
    in(module, data = noInstanceData, place = nowhereSpecial) {
      const parent = scopeOf(module);
      if (data === noInstanceData && place === nowhereSpecial) return parent;
      const { self, caller } = place;
      const scope: ModuleScope = {
        data,
        resolve: (reference, diags) =>
          caller !== undefined && reference.root === "caller"
            ? { value: caller, stepsTaken: 0 }
            : resolveInstanceName(data, self?.value, reference, diags),
        parent,
      };
      return completed(scope, module, place);
    },
  };
  return scopes;
}

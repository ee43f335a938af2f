import {
  childModuleInstance,
  formatAbsResource,
  formatAbsResourceInstance,
  type InstanceKey,
  type ModuleInstance,
} from "@landform/addrs";
import { argumentOf, collectInstances, type Instance, ModuleValues, type Names } from "@landform/analysis";
import type { ModuleCall, ResourceConfig, VariableConfig } from "@landform/config";
import { dynamicUnknown, type Value, withoutMarksDeep } from "@landform/cty";
import { memoize, type SourceRange } from "@landform/diagnostics";
import type { Expression } from "@landform/hcl";
import type { Plan } from "@landform/plan";
import type { Project, SchemaCatalog } from "@landform/project";
import { markSensitive } from "@landform/schema";
import { decodeObject } from "@landform/state";
import { surroundingsOf } from "../../proof/surroundings.js";
import { membersOf, partAt, type Step } from "../values/parts.js";
import { under, type Wish, within } from "../values/wish.js";
import { followArgument } from "./follow-body.js";
import { followResult } from "./follow-by-value.js";
import { binding, evaluated, type Frame, type Site, siteIn, stop, type Ways } from "./site.js";

/** What the frames of one plan share. */
export interface PlannedTree {
  readonly project: Project;
  readonly plan: Plan;
  readonly schemas: SchemaCatalog;
  /** Follows a wish for a variable of the root module, which has the value `current`. */
  readonly rootVariable: (variable: VariableConfig, wish: Wish, current: Value, from: Site) => Ways;
}

/** One instance of a module, with the values that the plan gave it. */
export class ModuleFrame implements Frame {
  readonly directory: string;
  readonly values: ModuleValues;
  readonly #tree: PlannedTree;
  readonly #address: ModuleInstance;
  readonly #caller: ModuleFrame | undefined;
  readonly #children = new Map<ModuleValues, ModuleFrame>();

  private constructor(tree: PlannedTree, values: ModuleValues, address: ModuleInstance, caller?: ModuleFrame) {
    this.directory = tree.project.directory;
    this.values = values;
    this.#tree = tree;
    this.#address = address;
    this.#caller = caller;
  }

  static root(tree: PlannedTree): ModuleFrame {
    const { project, plan } = tree;
    const objectAt = plannedObjects(tree);
    const input = (name: string): Value | undefined =>
      plan.ephemeralVariables.includes(name) ? dynamicUnknown : plan.variables.get(name);
    const values = new ModuleValues(project.root, surroundingsOf(project), input, (owner, block) => {
      const frame = root.#frameOf(owner);
      const valueFor = ({ key }: Instance): Value => objectAt(frame ? frame.#address : [], block, keyOf(block, key));
      return frame && collectInstances(block, owner.instancesOf(block), valueFor);
    });
    const root: ModuleFrame = new ModuleFrame(tree, values, []);
    return root;
  }

  /** The frame of a module instance below this one. */
  at([step, ...rest]: ModuleInstance): ModuleFrame | undefined {
    if (step === undefined) return this;
    const frames = this.#childrenAt(step.name);
    return frames.find((frame) => frame.#address.at(-1)?.key === step.key)?.at(rest);
  }

  /** The site of the arguments of one instance of a block in this module. */
  siteOf(block: ResourceConfig | ModuleCall, key: InstanceKey, from: Site): Site {
    const instance = this.values.instancesOf(block).find((each) => keyOf(block, each.key) === key);
    const outside = siteIn(this, from);
    const site = siteIn(this, from, instance?.names);
    const [{ forEach }, each] = [block, instance?.names.get("each")];
    if (forEach === undefined || each === undefined) return site;
    return binding(site, "each", each, (wish) =>
      wish.path[0] === "value" && membersOf(evaluated(forEach, outside))
        ? from.follow(forEach, under([String(key)], within(wish)), outside)
        : stop("computed", forEach.range),
    );
  }

  evaluate(expression: Expression, names: Names): Value | undefined {
    const value = this.values.evaluate(expression, names);
    return value.kind === "unknown" && this.values.errorsOf(expression, names).length > 0 ? undefined : value;
  }

  reference(root: string, wish: Wish, from: Site, range: SourceRange): Ways {
    const { variables, locals, dataResources } = this.values.node.module;
    const [name, second] = wish.path;
    if (typeof name !== "string") return stop("computed", range);
    const [variable, local] = [variables.get(name), locals.get(name)];
    if (root === "var" && variable) return this.#followVariable(variable, within(wish), from);
    if (root === "local" && local) return from.follow(local.expression, within(wish), siteIn(this, from));
    if (root === "module") return this.#followOutput(name, within(wish), from, range);
    const data =
      root === "data" && typeof second === "string" ? dataResources.get(`data.${name}.${second}`) : undefined;
    if (data) return this.#followData(data, within(wish, 2), from, range);
    return stop("reference", range, `${root}.${name}`);
  }

  #followVariable(variable: VariableConfig, wish: Wish, from: Site): Ways {
    const { call } = this.values.node;
    if (variable.sensitive || variable.ephemeral) return stop("secret", variable.range);
    const current = withoutMarksDeep(this.values.variable(variable.name)).value;
    if (!this.#caller || !call) return this.#tree.rootVariable(variable, wish, current, from);
    const site = this.#caller.siteOf(call, this.#address.at(-1)?.key, from);
    return followArgument(call.body, variable.name, wish, site, current);
  }

  #followOutput(name: string, wish: Wish, from: Site, range: SourceRange): Ways {
    const call = this.values.node.children.get(name)?.call;
    const { key, inner } = splitKey(call, wish);
    const frame = this.at([{ name, key }]);
    const [first] = inner.path;
    const output = typeof first === "string" ? frame?.values.node.module.outputs.get(first) : undefined;
    if (!frame || !output) return stop("computed", range);
    return output.sensitive
      ? stop("secret", range)
      : from.follow(output.expression, within(inner), siteIn(frame, from));
  }

  #followData(block: ResourceConfig, wish: Wish, from: Site, range: SourceRange): Ways {
    const { key, inner } = splitKey(block, wish);
    const [name] = inner.path;
    const schema = this.#tree.schemas.blockOf(block.provider, block);
    const referred = stop("reference", range, `data.${block.type}.${block.name}`);
    if (!schema || typeof name !== "string" || argumentOf(block.body, name)) return referred;
    const object = withoutMarksDeep(plannedObjects(this.#tree)(this.#address, block, key)).value;
    const current = partAt(object, inner.path);
    const ways = followResult(block.body, schema, { ...inner, path: [] }, current, this.siteOf(block, key, from));
    return [...referred, ...ways];
  }

  #childrenAt(name: string): readonly ModuleFrame[] {
    const node = this.values.node.children.get(name);
    return (node ? this.values.childrenAt(node) : []).map((instance) => {
      const address = childModuleInstance(this.#address, name, keyOf(node?.call, instance.key));
      const frame = this.#children.get(instance.values) ?? new ModuleFrame(this.#tree, instance.values, address, this);
      this.#children.set(instance.values, frame);
      return frame;
    });
  }

  #frameOf(values: ModuleValues): ModuleFrame | undefined {
    if (values === this.values) return this;
    const name = values.node.path[this.#address.length];
    for (const child of name === undefined ? [] : this.#childrenAt(name)) {
      const found = child.#frameOf(values);
      if (found) return found;
    }
    return undefined;
  }
}

type Repeatable = Pick<ResourceConfig, "count" | "forEach"> | undefined;

function keyOf(block: Repeatable, key: string | undefined): InstanceKey {
  return block?.count && key !== undefined ? Number(key) : key;
}

function splitKey(block: Repeatable, wish: Wish): { readonly key: InstanceKey; readonly inner: Wish } {
  const first: Step | undefined = wish.path[0];
  if (!block?.count && !block?.forEach) return { key: undefined, inner: wish };
  return { key: typeof first === "string" ? first : first?.index, inner: within(wish) };
}

/** A data source that was read while planning is only in the prior state. */
const plannedObjects = memoize(({ plan, schemas }: PlannedTree) => {
  const current = plan.changes.filter(({ deposedKey }) => deposedKey === undefined);
  const planned = new Map(current.map(({ address, change }) => [formatAbsResourceInstance(address), change.after]));
  return (module: ModuleInstance, block: ResourceConfig, key: InstanceKey): Value => {
    const { mode, type, name } = block;
    const resource = { mode, type, name };
    const after = planned.get(formatAbsResourceInstance({ module, resource, key }));
    if (after !== undefined) return after;
    const stored = plan.priorState.resources.get(formatAbsResource({ module, resource }))?.instances.get(key)?.current;
    const schema = schemas.schemaOf(block.provider, block);
    const decoded = stored && schema && decodeObject(stored, { schema });
    return decoded && schema && !("kind" in decoded) ? markSensitive(decoded.value, schema.block) : dynamicUnknown;
  };
});

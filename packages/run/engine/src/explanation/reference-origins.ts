import { childModuleInstance, type ModuleInstance, type Referenceable } from "@landform/addrs";
import type { ModuleValues } from "@landform/analysis";
import { definitionsOf, type VariableConfig } from "@landform/config";
import { dynamicUnknown, type Type, type Value } from "@landform/cty";
import type { Expression } from "@landform/hcl";
import type { Action, Origin } from "@landform/plan";
import { partAt } from "../evaluate/part-at.js";
import { anyKey, existence, matches, type Selector, selectorId } from "../evaluate/selector.js";
import { sourceOfPart } from "../evaluate/variable-sources.js";
import type { ExpressionContext } from "../walk/relevance/reference-sources.js";
import { follow } from "./find-origins.js";
import { splitKey, withKey } from "./instance-keys.js";
import { addsNothing, hasNewValue, lacksRemovedEntry, replacesValue, selected, showsAsNew } from "./origin-roles.js";
import { asUncertain, isConstant, isFirst, originName, type Trace } from "./origin-trace.js";
import { resourceOrigins } from "./resource-origins.js";
import { isPartial, type ReferenceUse } from "./use.js";

/** A longer chain of references is cut off: it would be unreadable, and could overflow the stack. */
const maxDepth = 100;

/** The origins of one reference. Variables, locals, `each.value` and outputs are followed to their definitions. */
export function subjectOrigins(
  { reference: { subject }, selector }: ReferenceUse,
  place: ExpressionContext,
  outer: Trace,
): readonly Origin[] {
  const name = originName(place, subject, selector);
  if (outer.depth === maxDepth) return [{ name, changes: [], from: [] }];
  const trace = { ...outer, depth: outer.depth + 1 };
  const owner = subject.kind === "each" ? `${(place.call ?? place.block)?.name} ${place.key}` : "";
  if (!isFirst(`${name} ${owner} ${selectorId(selector)}`, trace)) return [];
  const { node, module } = place;
  const judged = (root: "var" | "local" | "each", key: string, origins: readonly Origin[]): readonly Origin[] => {
    if (origins.length === 0) return origins;
    const value = namedValue(root, key, place, trace.values.at(module));
    if (root === "var") trace.data?.variables.set(name, selected(value, selector));
    if (addsNothing(value, selector, trace.compared)) return origins.map((origin) => ({ ...origin, role: "none" }));
    // Every operand of `merge` lacks a removed entry. Only a module's caller is a likelier place than the expression itself.
    const mayHaveLostEntry = trace.isReference === true || (root === "var" && module.length > 0);
    return hasNewValue(value, selector, trace.compared) ||
      (mayHaveLostEntry && lacksRemovedEntry(value, selector, trace.compared))
      ? origins.map((origin) => ({ hasNewValue: true, ...origin }))
      : origins;
  };
  switch (subject.kind) {
    case "resource":
      return resourceOrigins(subject.resource, selector, place, trace);
    case "resourceInstance":
      return resourceOrigins(subject.resource, withKey(subject.key, selector), place, trace);
    case "moduleCall":
      return outputOrigins(subject.name, selector, place, trace);
    case "moduleCallInstance":
      return outputOrigins(subject.name, withKey(subject.key, selector), place, trace);
    case "moduleCallOutput":
      return outputOrigins(subject.name, withKey(subject.key, [subject.output, ...selector]), place, trace);
    case "variable":
      return judged("var", subject.name, variableOrigins(subject.name, selector, place, trace));
    case "local": {
      const [local] = definitionsOf(subject, place, trace.values.node);
      const origins = local ? definedBy(name, local.expression, selector, local.place, trace) : [];
      return judged("local", subject.name, origins);
    }
    case "each": {
      // The key of an instance never changes.
      const forEach = subject.attribute === "value" ? (place.call ?? place.block)?.forEach : undefined;
      const origins = definedBy(name, forEach, [place.key ?? anyKey, ...selector], { node, module }, trace);
      return judged("each", "value", origins);
    }
    default:
      return [];
  }
}

/** The value of `ROOT.NAME`, such as `var.size`. */
function namedValue(
  root: "var" | "local" | "each",
  name: string,
  place: ExpressionContext,
  module: ModuleValues,
): Value {
  if (root === "var") return module.variable(name);
  if (root === "each")
    return selected(module.namesAt(place.call ?? place.block, place.key).get("each"), [name]) ?? dynamicUnknown;
  const local = module.node.module.locals.get(name);
  return local ? module.local(local) : dynamicUnknown;
}

function definedBy(
  name: string,
  expression: Expression | undefined,
  selector: Selector,
  place: ExpressionContext,
  trace: Trace,
): readonly Origin[] {
  if (expression === undefined) return [];
  const part = partAt(expression, selector);
  const { origins, ...source } = follow(part, place, trace);
  const isReference = part.expression.kind === "traversal" && origins.length > 0;
  return [
    {
      name,
      ...source,
      ...(isConstant(part.expression) && constantTraits(part.expression)),
      ...(isReference && { role: "none" }),
      changes: [],
      from: origins,
    },
  ];
}

/**
 * A constant can be a password that reaches this attribute only as a digest, and a write-only argument as it is.
 * A literal `true` or `false` cannot, so its line is quoted.
 */
function constantTraits(constant: Expression): Pick<Origin, "isBoolLiteral" | "mayBeSecret"> {
  const isBool = constant.kind === "literal" && constant.value.type.kind === "bool";
  return isBool ? { isBoolLiteral: true } : { mayBeSecret: true };
}

function variableOrigins(name: string, selector: Selector, place: ExpressionContext, trace: Trace): readonly Origin[] {
  const variable = place.node.module.variables.get(name);
  if (variable === undefined) return [];
  const subject: Referenceable = { kind: "variable", name };
  const fullName = originName(place, subject, selector);
  const [input] = definitionsOf(subject, place, trace.values.node);
  const declaration = { name: fullName, range: variable.range, changes: [], from: [] };
  if (input === undefined) return [{ ...declaration, ...settingOf(variable, selector, place, trace) }];
  const kept = upToSet(selector, variable.type);
  const inner = isPartial(selector.slice(kept.length)) ? { ...trace, isUncertain: true } : trace;
  const given = hiddenIfSecret(variable, definedBy(fullName, input.expression, kept, input.place, inner));
  const mayBeDefault = variable.typeDefaults !== undefined && partAt(input.expression, selector).selector.length > 0;
  return mayBeDefault ? [...given, asUncertain(declaration)] : given;
}

/** Where the value of a variable comes from, if no module call gives it. */
function settingOf(
  { name }: VariableConfig,
  selector: Selector,
  place: ExpressionContext,
  { plan, values, compared }: Trace,
): Pick<Origin, "setBy" | "role" | "isFallback"> {
  const isRoot = place.module.length === 0;
  if (isRoot && (plan.variables.has(name) || plan.ephemeralVariables.includes(name))) {
    const source = plan.variableSources?.get(name);
    const isFallback = source?.kind === "file" && source.isFallback === true && replacesValue(compared);
    return {
      role: "input",
      ...(isFallback && { isFallback }),
      ...(source && { setBy: sourceOfPart(source, selector) }),
    };
  }
  const isNew = showsAsNew(values.at(place.module).variable(name), selector, compared);
  const role = isNew ? "input" : isRoot ? "default" : "moduleDefault";
  return { role, setBy: { kind: "default" }, ...(replacesValue(compared) && { isFallback: true }) };
}

/** The elements of a set do not have the keys that they had before their conversion. */
function upToSet(selector: Selector, type: Type | undefined): Selector {
  const [step, ...rest] = selector;
  if (step === undefined || type === undefined) return selector;
  if (type.kind === "set") return [];
  if (type.kind === "object")
    return typeof step === "string" ? [step, ...upToSet(rest, type.attributes.get(step))] : [step];
  return type.kind === "list" || type.kind === "map" ? [step, ...upToSet(rest, type.element)] : selector;
}

function outputOrigins(name: string, selector: Selector, place: ExpressionContext, trace: Trace): readonly Origin[] {
  const node = place.node.children.get(name);
  if (node?.call === undefined) return [];
  const { key, inner } = splitKey(node.call, selector);
  const [wanted = anyKey, ...rest] = inner;
  const called = { node, module: childModuleInstance(place.module, name, key) };
  const outputs = [...node.module.outputs.values()].filter((output) => matches(wanted, output.name));
  const values = outputs.flatMap((output) => {
    const fullName = originName(place, { kind: "moduleCallOutput", name, key, output: output.name }, rest);
    if (!isFirst(`output ${fullName} ${selectorId(rest)}`, trace)) return [];
    const origins = hiddenIfSecret(output, definedBy(fullName, output.expression, rest, called, trace));
    return [selector[0], wanted].some((step) => typeof step === "object") ? origins.map(asUncertain) : origins;
  });
  if (key !== undefined && wanted !== existence && !comesOrGoes(called.module, trace)) return values;
  const callName = originName(place, { kind: "moduleCall", name });
  if (!isFirst(`call ${callName}`, trace)) return values;
  const { count, forEach, enabled } = node.call;
  const repetition = definedBy(callName, count ?? forEach, [anyKey, existence], place, trace);
  return [...values, ...repetition, ...definedBy(callName, enabled, [], place, trace)];
}

function comesOrGoes(module: ModuleInstance, { changes }: Trace): boolean {
  const actions = changes.actionsIn(module);
  const hasOnly = (...wanted: readonly Action[]) => actions.every((action) => wanted.includes(action));
  return actions.length > 0 && (hasOnly("create", "read") || hasOnly("delete", "forget"));
}

function hiddenIfSecret(
  { sensitive, ephemeral }: { readonly sensitive: boolean; readonly ephemeral: boolean },
  origins: readonly Origin[],
): readonly Origin[] {
  return sensitive || ephemeral ? origins.map((origin) => ({ ...origin, mayBeSecret: true })) : origins;
}

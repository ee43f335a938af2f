import { formatAction, formatConfigResource, formatResource, type Reference } from "@landform/addrs";
import { argumentOf, blocksOf, contentOf, iteratorOf, nestedType } from "@landform/analysis";
import { allResources, type CheckRule, type Module, type ModuleCall, type ResourceConfig } from "@landform/config";
import {
  type Attribute,
  type Block,
  type Body,
  type Expression,
  type JsonNode,
  jsonBody,
  walkExpressions,
} from "@landform/hcl";
import { type FlowScope, flowOf, guardedBy, withName } from "./expression-flow.js";
import { entryOf, everyKey, type Flow, noted, recordOf, unrelated } from "./flow.js";
import { sizeOf } from "./function-flow.js";
import type { ModuleFlows } from "./module-flows.js";

/** A block, and the values that it takes. */
export interface BlockReads {
  readonly address: string;
  readonly flows: readonly Flow[];
}

/** The blocks at which values end, in a module and in those that it calls. Locals, inputs and outputs only pass them on. */
export function* blockReadsIn(flows: ModuleFlows): Iterable<BlockReads> {
  const { node, scope } = flows;
  const { module } = node;
  const block = (name: string, ...taken: (readonly Flow[])[]): BlockReads => ({
    address: flows.addressOf(name),
    flows: taken.flat(),
  });
  for (const resource of allResources(module)) yield block(formatResource(resource), resourceReads(resource, flows));
  for (const [name, provider] of module.providerConfigs)
    yield block(
      `provider.${name}`,
      repetitionReads(provider, flows),
      bodyReads(provider.body, flows.scopeIn(provider)),
    );
  for (const action of module.actions.values())
    yield block(formatAction(action), repetitionReads(action, flows), bodyReads(action.body, flows.scopeIn(action)));
  for (const { name, asserts } of module.checks.values()) yield block(`check.${name}`, ruleReads(asserts, scope));
  for (const { name, validations } of module.variables.values())
    yield block(`var.${name}`, ruleReads(validations, withoutVariable(name, scope)));
  for (const { name, expression, preconditions, dependsOn } of module.outputs.values()) {
    const value = node.call ? [] : [flowOf(expression, scope)];
    yield block(`output.${name}`, value, ruleReads(preconditions, scope), awaitedBy(dependsOn, flows));
  }
  for (const each of module.imports) {
    const taken = flowsOf([each.id, each.identity, ...computedKeysIn(each.to)], flows.scopeIn(each));
    yield block(`import.${formatConfigResource(each.target)}`, repetitionReads(each, flows), taken);
  }
  yield block("terraform", settingsReads(module, scope));
  for (const call of module.moduleCalls.values()) {
    const inputs = node.children.has(call.name) ? [] : bodyReads(call.body, flows.scopeIn(call));
    yield block(`module.${call.name}`, callReads(call, flows), inputs);
  }
  for (const child of flows.children()) yield* blockReadsIn(child);
}

function settingsReads(module: Module, scope: FlowScope): readonly Flow[] {
  const { backend, cloud, providerMetas, encryption, requiredProviders } = module;
  const blocks = [
    backend,
    cloud,
    ...providerMetas.values(),
    ...(encryption?.keyProviders ?? []),
    ...(encryption?.methods ?? []),
  ];
  const computed = [...requiredProviders.values()].flatMap((each) => [each.computed?.source, each.computed?.version]);
  return [...blocks.flatMap((each) => bodyReads(each?.body, scope)), ...flowsOf(computed, scope)];
}

function resourceReads(resource: ResourceConfig, flows: ModuleFlows): readonly Flow[] {
  const { body, lifecycle, provisioners, connection, preconditions, postconditions, providerRef, list } = resource;
  const scope = guardedBy(lifecycle.enabled, flows.scopeIn(resource));
  const bodies = [body, connection?.body, ...provisioners.flatMap((each) => [each.body, each.connection?.body])];
  const expressions = [
    ...lifecycle.replaceTriggeredBy,
    ...(lifecycle.actionTriggers ?? []).map(({ condition }) => condition),
    typeof lifecycle.preventDestroy === "boolean" ? undefined : lifecycle.preventDestroy,
    lifecycle.enabled,
    providerRef?.key,
    list?.limit,
    list?.includeResource,
  ];
  return [
    ...repetitionReads(resource, flows),
    ...bodies.flatMap((each) => bodyReads(each, scope)),
    ...flowsOf(expressions, scope),
    ...ruleReads([...preconditions, ...postconditions], scope),
    ...awaitedBy(resource.dependsOn, flows),
  ];
}

function callReads(call: ModuleCall, flows: ModuleFlows): readonly Flow[] {
  const expressions = [...call.sourceExpressions, call.enabled, ...call.providers.map(({ inParent }) => inParent.key)];
  return [
    ...repetitionReads(call, flows),
    ...flowsOf(expressions, flows.scopeIn(call)),
    ...awaitedBy(call.dependsOn, flows),
  ];
}

/** `for_each` itself takes only the keys. The values are taken where `each.value` stands. */
function repetitionReads({ count, forEach }: Pick<ResourceConfig, "count" | "forEach">, flows: ModuleFlows) {
  return [flowOf(count, flows.scope), forEach ? sizeOf(flows.instancesOf(forEach)) : unrelated];
}

function awaitedBy(references: readonly Reference[], flows: ModuleFlows): readonly Flow[] {
  return references.map(({ subject, range }) => {
    const key = "key" in subject && subject.key !== undefined ? String(subject.key) : everyKey;
    if ("resource" in subject) return noted(flows.awaited(formatResource(subject.resource), key), { range });
    if (subject.kind === "variable") return noted(flows.value(`var.${subject.name}`), { range });
    if (subject.kind === "local") return noted(flows.value(`local.${subject.name}`), { range });
    return "name" in subject ? noted(flows.awaited(`module.${subject.name}`, key), { range }) : unrelated;
  });
}

function ruleReads(rules: readonly CheckRule[], scope: FlowScope): readonly Flow[] {
  return rules.flatMap(({ condition, errorMessage }) => flowsOf([condition, errorMessage], scope));
}

function flowsOf(expressions: readonly (Expression | undefined)[], scope: FlowScope): readonly Flow[] {
  return expressions.map((each) => flowOf(each, scope));
}

/** A variable's validation of its own value is part of its declaration. */
function withoutVariable(name: string, scope: FlowScope): FlowScope {
  const resolve: FlowScope["resolve"] = (traversal) => {
    const [step] = traversal.steps;
    const isOwn = traversal.root === "var" && step?.kind === "attribute" && step.name === name;
    return isOwn ? { flow: unrelated, stepsTaken: 1 } : scope.resolve(traversal);
  };
  return { ...scope, resolve };
}

function computedKeysIn(address: Expression): readonly Expression[] {
  const keys: Expression[] = [];
  walkExpressions(address, (inner) => {
    if (inner.kind === "index") keys.push(inner.key);
  });
  return keys;
}

function bodyReads(body: Body | undefined, scope: FlowScope): readonly Flow[] {
  if (body === undefined) return [];
  const { attributes, blocks } = effectiveContent(body);
  return [
    ...attributes.flatMap(({ name, expression }) => {
      if (expression.kind !== "json") return flowOf(expression, scope);
      if (name === "dynamic") return blocksOf(body, name, 1).flatMap((block) => dynamicReads(block, scope));
      return jsonReads(expression.json, scope);
    }),
    ...blocks.flatMap((block) =>
      block.type === "dynamic" ? dynamicReads(block, scope) : bodyReads(block.body, scope),
    ),
  ];
}

function dynamicReads(block: Block, outer: FlowScope): readonly Flow[] {
  const forEach = argumentOf(block.body, "for_each");
  const elements = flowOf(forEach, outer);
  const scope = withName(guardedBy(forEach, outer), iteratorOf(block), recordOf({ ...entryOf(elements, everyKey) }));
  return [
    sizeOf(elements),
    flowOf(argumentOf(block.body, "labels"), scope),
    ...blocksOf(block.body, "content").flatMap((content) => bodyReads(content.body, scope)),
  ];
}

/**
 * Without a schema, a nested block in JSON syntax looks like an object, and several look like an array. Only a `dynamic`
 * block in them makes a difference.
 */
function jsonReads(json: JsonNode, scope: FlowScope): readonly Flow[] {
  if (!hasDynamicBlock(json)) return [flowOf({ kind: "json", json, range: json.range }, scope)];
  if (json.kind === "array") return json.elements.flatMap((element) => jsonReads(element, scope));
  return bodyReads(jsonBody(json), scope);
}

function hasDynamicBlock(node: JsonNode): boolean {
  if (node.kind === "array") return node.elements.some(hasDynamicBlock);
  return node.kind === "object" && node.members.some(({ name, value }) => name === "dynamic" || hasDynamicBlock(value));
}

/** The content of a body, without what an override file replaces. */
function effectiveContent(body: Body): {
  readonly attributes: readonly Attribute[];
  readonly blocks: readonly Block[];
} {
  if (body.kind !== "overridden") return contentOf(body);
  const [base, override] = [effectiveContent(body.base), effectiveContent(body.override)];
  const replaced = new Set([...override.attributes.map(({ name }) => name), ...override.blocks.map(nestedType)]);
  return {
    attributes: [...base.attributes.filter(({ name }) => !replaced.has(name)), ...override.attributes],
    blocks: [...base.blocks.filter((block) => !replaced.has(nestedType(block))), ...override.blocks],
  };
}

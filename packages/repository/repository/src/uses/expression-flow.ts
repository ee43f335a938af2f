import { childrenOf, keyName } from "@landform/analysis";
import { asString, convert, isConversionError, string, type Value } from "@landform/cty";
import { type SourceRange, unreachable } from "@landform/diagnostics";
import {
  type Expression,
  type ForExpression,
  type FunctionCallExpression,
  functionCallsIn,
  type JsonNode,
  type ObjectItem,
  type SplatEach,
  type Traversal,
  type TraversalStep,
} from "@landform/hcl";
import {
  afterMove,
  atUnknownPlace,
  computedKey,
  type Entry,
  either,
  entryOf,
  everyKey,
  type Flow,
  forCollections,
  type Key,
  madeFrom,
  memberOf,
  noted,
  ownTraces,
  record,
  reshaped,
  soleCollection,
  tuple,
  unrelated,
  whole,
} from "./flow.js";
import { anyElementOf, functionFlow, merged, unknownResult } from "./function-flow.js";

/** Gives the names in an expression their flows. */
export interface FlowScope {
  /** The flow of what the start of a traversal names, and how many of its steps that name has. */
  readonly resolve: (traversal: Traversal) => { readonly flow: Flow; readonly stepsTaken: number };
  /** The result of a function that only this scope has. */
  readonly call?: (call: FunctionCallExpression) => Flow | undefined;
  /** The names that blocks and loops define. */
  readonly names?: ReadonlyMap<string, Flow>;
  /** Whether the code expects that a member may be missing, as inside `try`. */
  readonly isGuarded?: boolean;
}

export function withName(scope: FlowScope, name: string | undefined, flow: Flow): FlowScope {
  return name === undefined ? scope : { ...scope, names: new Map(scope.names).set(name, flow) };
}

/** The scope of code that runs only if `condition` holds. */
export function guardedBy(condition: Expression | undefined, scope: FlowScope): FlowScope {
  const tests = condition ? functionCallsIn(condition) : [];
  return tests.some(({ name }) => /^(?:can|try|contains|lookup|keys)$/.test(name))
    ? { ...scope, isGuarded: true }
    : scope;
}

/** Which parts of an expression's value come from the subject. Both sides of a condition count. */
export function flowOf(expression: Expression | undefined, scope: FlowScope): Flow {
  if (expression === undefined) return unrelated;
  const of = (inner: Expression): Flow => flowOf(inner, scope);
  switch (expression.kind) {
    case "literal":
    case "invalid":
      return unrelated;
    case "traversal":
      return traversalFlow(expression.traversal, scope);
    case "relativeTraversal":
      return afterSteps(of(expression.source), expression.steps, expression.range, scope);
    case "index":
      return indexed(of(expression.collection), expression.key, expression.range, scope);
    case "splat":
      return splatFlow(of(expression.source), expression.each, scope);
    case "call":
      return scope.call?.(expression) ?? callFlow(expression, scope);
    case "conditional": {
      const { condition, whenTrue, whenFalse } = expression;
      const branches = [whenTrue, whenFalse].map((each) => flowOf(each, guardedBy(condition, scope)));
      return either([madeFrom(of(condition)), ...branches]);
    }
    case "binary": {
      const { left, right } = expression;
      if (isNull(left) || isNull(right)) return whole([left, right].map(of).flatMap(ownTraces));
      return madeFrom(of(left), flowOf(right, guardedBy(left, scope)));
    }
    case "unary":
      return madeFrom(of(expression.operand));
    case "parentheses":
    case "templateWrap":
    case "scoped":
      return of(expression.inner);
    case "template":
      return unknownResult("a template", [tuple(expression.parts.map(of))]);
    case "templateFor":
      return of(expression.body);
    case "tuple":
      return tuple(expression.elements.map(of));
    case "object":
      return objectFlow(expression.items, scope);
    case "for":
      return loopFlow(expression, scope);
    case "json":
      return jsonFlow(expression.json, scope);
    default:
      return unreachable(expression);
  }
}

/** The key that a step selects by. */
export function keyOfStep(step: TraversalStep): Key {
  if (step.kind === "splat") return everyKey;
  return step.kind === "attribute" ? step.name : keyOfValue(step.key);
}

function keyOfValue(value: Value): Key {
  const text = convert(value, string);
  return isConversionError(text) || text.kind !== "known" ? computedKey : asString(text);
}

function keyOfExpression(expression: Expression): Key {
  if (expression.kind === "literal") return keyOfValue(expression.value);
  return keyName({ expression, range: expression.range }) ?? computedKey;
}

function isNull(expression: Expression): boolean {
  return expression.kind === "literal" && expression.value.kind === "null";
}

function traversalFlow(traversal: Traversal, scope: FlowScope): Flow {
  const { root, steps, range } = traversal;
  const named = scope.names?.get(root);
  const { flow, stepsTaken } = named ? { flow: named, stepsTaken: 0 } : scope.resolve(traversal);
  return noted(afterSteps(flow, steps.slice(stepsTaken), range, scope), { range });
}

function afterSteps(flow: Flow, steps: readonly TraversalStep[], range: SourceRange, scope: FlowScope): Flow {
  return steps.reduce((from, step) => selected(from, keyOfStep(step), range, scope), flow);
}

function indexed(flow: Flow, key: Expression, range: SourceRange, scope: FlowScope): Flow {
  const member = selected(flow, keyOfExpression(key), range, scope);
  const ofKey = madeFrom(flowOf(key, scope));
  return ofKey === unrelated ? member : either([member, ofKey]);
}

function selected(flow: Flow, key: Key, range: SourceRange, { isGuarded }: FlowScope): Flow {
  const { names, onMissing } = soleCollection(flow) ?? {};
  if (typeof key === "string" && names?.has(key) === false && !isGuarded) onMissing?.(key, range);
  return memberOf(flow, key);
}

/** A splat takes a value that is no list as a list of one. */
const asList = forCollections((flow) => (flow.isList ? flow : tuple([flow])));

function splatFlow(source: Flow, each: SplatEach, scope: FlowScope): Flow {
  const element = (start: Flow): Flow =>
    each.steps.reduce((flow, step) => {
      if (step.kind === "literal") return selected(flow, keyOfStep(step.step), step.step.range, scope);
      return step.kind === "index"
        ? indexed(flow, step.key, step.bracketRange, scope)
        : splatFlow(flow, step.each, scope);
    }, start);
  const list = asList(source);
  const entry = (key: Key): Entry => {
    const found = entryOf(list, key);
    return { key: found.key, value: element(found.value) };
  };
  return either([{ kind: "collection", isList: true, entry }, element(whole(ownTraces(source)))]);
}

function callFlow({ name: written, args, expandLast, range }: FunctionCallExpression, scope: FlowScope): Flow {
  const name = written.replace(/^core::/, "");
  const isGuard = name === "try" || name === "can" || (name === "lookup" && args.length > 2);
  const [from, key, fallback] = args;
  if (name === "lookup" && key && !expandLast) {
    const member = indexed(flowOf(from, scope), key, range, isGuard ? { ...scope, isGuarded: true } : scope);
    return fallback ? either([member, flowOf(fallback, scope)]) : member;
  }
  const flows = args.map((each) => flowOf(each, isGuard ? { ...scope, isGuarded: true } : scope));
  const [first = unrelated, second = unrelated] = flows;
  if (name === "element" && key && !expandLast) {
    // An index beyond the end of the list starts again at its beginning.
    const index = keyOfExpression(key);
    const isInside = index === "0" || (typeof index === "string" && soleCollection(first)?.names?.has(index));
    return either([memberOf(first, isInside ? index : computedKey), madeFrom(second)]);
  }
  if (name === "can" && from?.kind === "traversal") return whole(ownTraces(first));
  const last = flows.at(-1) ?? unrelated;
  // An expanded list may be empty.
  return functionFlow(name, expandLast ? flows.with(-1, either([unrelated, anyElementOf(last)])) : flows);
}

function objectFlow(items: readonly ObjectItem[], scope: FlowScope): Flow {
  const named = new Map<string, Flow>();
  const computed: Flow[] = [];
  for (const item of items) {
    const name = keyName(item.key) ?? keyOfExpression(item.key.expression);
    const value = flowOf(item.value, scope);
    if (typeof name === "string") named.set(name, value);
    else computed.push(withComputedKey(madeFrom(flowOf(item.key.expression, scope)), value));
  }
  const object = record(named.keys(), (name) => named.get(name) ?? unrelated);
  return computed.length === 0 ? object : merged([object, ...computed]);
}

function withComputedKey(ownKey: Flow, value: Flow): Flow {
  const entry = (key: Key): Entry => ({ key: atUnknownPlace(key, ownKey), value: atUnknownPlace(key, value) });
  return { kind: "collection", isList: false, entry };
}

/** The members of a map have no known positions. */
const byPosition = forCollections((flow) =>
  flow.isList ? flow : { kind: "collection", isList: true, entry: (key) => entryOf(flow, afterMove(key)) },
);

/** The body of a loop is followed for each key that is selected from its result. */
function loopFlow(loop: ForExpression, outer: FlowScope): Flow {
  const source = flowOf(loop.collection, outer);
  const written = loop.key?.kind === "traversal" ? loop.key.traversal : undefined;
  const keepsKeys = written !== undefined && written.root === loop.keyName && written.steps.length === 0;
  const keepsPositions = loop.key === undefined && loop.condition === undefined;
  const entry = (wanted: Key): Entry => {
    const element = keepsPositions
      ? entryOf(byPosition(source), wanted)
      : entryOf(source, keepsKeys ? wanted : afterMove(wanted));
    const inner = withName(withName(outer, loop.keyName, element.key), loop.valueName, element.value);
    const scope = guardedBy(loop.condition, inner);
    const key = madeFrom(element.key, flowOf(loop.key, scope), flowOf(loop.condition, inner));
    const value = flowOf(loop.value, scope);
    const member = loop.grouping ? functionFlow("concat", [tuple([value])]) : value;
    // The key and the condition decide which member is selected. A loop over all takes them with the keys.
    return { key, value: wanted === everyKey || key === unrelated ? member : either([member, key]) };
  };
  const result: Flow = { kind: "collection", isList: loop.key === undefined, entry };
  return source.kind === "whole" && source !== unrelated ? reshaped(source, result) : result;
}

/** In JSON syntax, each string is a template. */
function jsonFlow(node: JsonNode, scope: FlowScope): Flow {
  const expressionOf = (json: JsonNode): Expression => ({ kind: "json", json, range: json.range });
  if (node.kind === "array") return tuple(node.elements.map((each) => jsonFlow(each, scope)));
  if (node.kind !== "object") return flowOf(childrenOf(expressionOf(node))[0], scope);
  const items = node.members.map(({ name, nameRange: range, value }): ObjectItem => {
    const text = expressionOf({ kind: "string", value: name, range });
    const [template] = childrenOf(text);
    const key = template ? { expression: template, range } : { expression: text, literalName: name, range };
    return { key, value: expressionOf(value) };
  });
  return objectFlow(items, scope);
}

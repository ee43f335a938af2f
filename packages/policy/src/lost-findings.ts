// Findings that a policy produces and then loses. These show in its text, also for a plan that gives no finding.

import type * as Syntax from "@babel/types";
import { quoted } from "@landform/diagnostics";
import { alternatives, isCall, isFunction, isMember, nameOf, nodesIn, type PolicySource } from "./policy-source.js";

type Node = Syntax.Node;
type Rule = (node: Node, source: PolicySource) => string | undefined;

const rules: readonly Rule[] = [
  droppedValue,
  droppedVerdict,
  droppedValidation,
  resultInForEach,
  unreadVariable,
  unusedPolicy,
  unreferencedTimer,
  caughtAssertion,
  secondParameter,
];

/** A sentence for each place in `source` from which a finding could never reach landform. */
export function lostFindings(source: PolicySource): readonly string[] {
  return source.nodes.flatMap((node) => rules.flatMap((rule) => rule(node, source) ?? []));
}

const advice = "Report each finding with deny or warn.";

/** A statement that only computes a value. Reading a member counts as a use, because it can make the policy run again. */
function droppedValue(node: Node, source: PolicySource): string | undefined {
  if (node.type !== "ExpressionStatement") return undefined;
  const values = alternatives(node.expression);
  if (values.some(isNewError)) return `A policy creates an error and does not throw it. ${advice}`;
  const reporter = values.find(isReporter);
  if (reporter !== undefined) return `A policy names ${nameOf(reporter)} without calling it. ${advice}`;
  const givesValue = (value: Node): boolean => {
    if (!isCall(value)) return isFinding(value) || /^(?:Binary|Object)Expression$/.test(value.type);
    const callee = source.resolve(value.callee);
    return isFunction(callee) ? source.resultsOf(callee).length > 0 : nameOf(callee) !== "forEach";
  };
  const dropped = values.find((value) => givesValue(value) && !hasEffect(value, source));
  if (dropped === undefined) return undefined;
  const what = isCall(dropped) ? `the result of ${nameOf(dropped.callee) || "a call"}` : "a value";
  return `A policy has a statement that only computes ${what}, which nothing uses. ${advice}`;
}

/** A statement that ignores what a function returns or throws for some of its inputs, whatever else that function does. */
function droppedVerdict(node: Node, source: PolicySource): string | undefined {
  const [value] = node.type === "ExpressionStatement" ? alternatives(node.expression) : [];
  if (!isCall(value)) return undefined;
  const combinator = /^all(?:Settled)?$/.exec(nameOf(value.callee))?.[0];
  const call = combinator === undefined ? value : value.arguments[0];
  if (!isCall(call)) return undefined;
  const given = /^(?:flatMap|map|then)$/.test(nameOf(call.callee)) ? call.arguments[0] : call.callee;
  const callee = given && source.resolve(given);
  if (!isFunction(callee)) return undefined;
  const reached = reachedFrom(callee, source);
  if (reached.some(isReporter)) return undefined;
  if (reached.some((each) => each.type === "ThrowStatement" || isCallOf(each, "assert")))
    return combinator === "allSettled" ? `A policy ignores the failures that allSettled gives. ${advice}` : undefined;
  const results = source.resultsOf(callee);
  const last = callee.body.type === "BlockStatement" ? callee.body.body.at(-1)?.type : "ReturnStatement";
  const isSometimes = last !== "ReturnStatement" || !results.every(isFinding);
  return isSometimes && results.some(isFinding)
    ? `A policy ignores the message that a function returns. ${advice}`
    : undefined;
}

/** Unlike `parse`, these never throw. */
function droppedValidation(node: Node): string | undefined {
  const [value] = node.type === "ExpressionStatement" ? alternatives(node.expression) : [];
  return isCall(value) && /^safeParse(?:Async)?$/.test(nameOf(value.callee))
    ? `A policy ignores the result of a validation. ${advice}`
    : undefined;
}

/** A plain `return` or `return false` may only skip an element, if the function does something else for the others. */
function resultInForEach(node: Node, source: PolicySource): string | undefined {
  const [given] = isCall(node) && nameOf(node.callee) === "forEach" ? node.arguments : [];
  const callback = given && source.resolve(given);
  if (!isFunction(callback)) return undefined;
  const results = source.resultsOf(callback);
  const isVerdict = (result: Node): boolean => !isMember(result) && !hasEffect(callback, source);
  return results.some((result) => isFinding(result) || isVerdict(result))
    ? `A policy returns a result from the function of forEach, which ignores it. ${advice}`
    : undefined;
}

/** The names of lists of what has given no finding. */
const holdsNoFindings = /^"(?:checked|excluded|exempt|ignored|passed|seen|skipped|visited)/;

/** An error that is only stored, or a list that is only added to. */
function unreadVariable(node: Node, source: PolicySource): string | undefined {
  if (node.type !== "VariableDeclarator" || !node.init) return undefined;
  const uses = source.usesOf(node);
  const name = quoted(nameOf(node.id));
  if (isNewError(node.init) && uses?.length === 0)
    return `A policy stores an error in ${name} and does not throw it. ${advice}`;
  const isAddition = (use: Node): boolean => {
    const member = source.parentOf(use);
    const isStatement = source.parentOf(source.parentOf(member))?.type === "ExpressionStatement";
    return isStatement && isMember(member) && /^(?:push|add)$/.test(nameOf(member));
  };
  const isOwn =
    node.init.type === "ArrayExpression" || (node.init.type === "NewExpression" && nameOf(node.init.callee) === "Set");
  return isOwn && !holdsNoFindings.test(name) && uses !== undefined && uses.length > 0 && uses.every(isAddition)
    ? `A policy adds to ${name} and never reads it. ${advice}`
    : undefined;
}

/** An object with a name and a check, also in a list, or a function that takes `{ deny }`. */
function unusedPolicy(node: Node, source: PolicySource): string | undefined {
  if (node.type !== "VariableDeclarator" && node.type !== "FunctionDeclaration") return undefined;
  const looksLikeOne = (value: Node | null | undefined): boolean => {
    if (!value) return false;
    if (isFunction(value))
      return value.params.some((each) => each.type === "ObjectPattern" && each.properties.some(isReporter));
    if (value.type === "ArrayExpression")
      return value.elements.some((each) => looksLikeOne(each && source.resolve(each)));
    if (value.type !== "ObjectExpression") return false;
    const members = value.properties.map((each) => (each.type === "ObjectProperty" ? each.value : each));
    return ["name", "check"].every((key) => value.properties.map(nameOf).includes(key)) || members.some(looksLikeOne);
  };
  return source.usesOf(node)?.length === 0 && looksLikeOne(node.type === "VariableDeclarator" ? node.init : node)
    ? `${quoted(nameOf(node.id))} looks like a policy, but nothing uses it. Export it, or give it to definePolicy({ name, check }).`
    : undefined;
}

/** landform does not wait for such a timer. One that is cleared is a time limit for other work. */
function unreferencedTimer(node: Node, source: PolicySource): string | undefined {
  if (!isCall(node) || !isMember(node.callee) || nameOf(node.callee) !== "unref") return undefined;
  const timer = source.resolve(node.callee.object);
  if (!isCall(timer) || !/^set(?:Timeout|Interval|Immediate)$/.test(nameOf(timer.callee))) return undefined;
  const isCleared = source.nodes.some(
    (each) =>
      isCall(each) &&
      /^clear(?:Timeout|Interval|Immediate)$/.test(nameOf(each.callee)) &&
      each.arguments.some((argument) => source.resolve(argument) === timer) &&
      !nodesIn(timer).includes(each),
  );
  return !isCleared && reachedFrom(timer, source).some((each) => isReporter(each) || each.type === "ThrowStatement")
    ? "A policy reports from a timer that it has passed to unref, so the check would end before the finding. Remove unref."
    : undefined;
}

function caughtAssertion(node: Node, source: PolicySource): string | undefined {
  if (node.type !== "TryStatement" || !node.handler) return undefined;
  const onlyPrints = node.handler.body.body.every(
    (statement) => statement.type === "ExpressionStatement" && isCallOf(statement.expression, "console"),
  );
  const isLast = !nodesIn(node.block).some((each) => each.type === "ReturnStatement" || isReporter(each));
  return onlyPrints && isLast && reachedFrom(node.block, source).some((each) => isCallOf(each, "assert"))
    ? `A policy catches a failed assertion and goes on. ${advice}`
    : undefined;
}

/** Other tools pass the function that reports there. */
function secondParameter(node: Node, source: PolicySource): string | undefined {
  if (nameOf(node) !== "check" || !("key" in node)) return undefined;
  const check = node.type === "ObjectProperty" ? source.resolve(node.value) : node;
  const second = isFunction(check) ? check.params[1] : undefined;
  if (second?.type !== "Identifier" || source.nodes.some((each) => isCall(each) && nameOf(each.callee) === "check"))
    return undefined;
  return nodesIn(check).some((each) => isCall(each) && nameOf(each.callee) === second.name)
    ? `A check calls its parameter ${quoted(second.name)}, but gets only one argument. ${advice}`
    : undefined;
}

/** Of the function with this name, or of a method of it. */
function isCallOf(node: Node, name: string): boolean {
  return isCall(node) && nameOf(isMember(node.callee) ? node.callee.object : node.callee) === name;
}

function isReporter(node: Node): boolean {
  return /^(?:deny|warn)$/.test(nameOf(node)) && !(isMember(node) && nameOf(node.object) === "console");
}

function isNewError(node: Node): boolean {
  if (node.type === "NewExpression") return /(?:Error|Exception|Violation)$/.test(nameOf(node.callee));
  return isCall(node) && /^(?:Type|Range)?Error$/.test(nameOf(node.callee));
}

function isFinding(node: Node): boolean {
  return node.type === "TemplateLiteral" || (node.type === "StringLiteral" && node.value !== "") || isNewError(node);
}

/** Functions and methods that do nothing but give a result. */
const pure =
  /^(?:at|concat|endsWith|entries|every|filter|find|findIndex|flat|flatMap|forEach|has|includes|indexOf|isArray|isUnknown|join|keys|map|match|slice|some|split|startsWith|test|toLowerCase|toUpperCase|trim|valueAt|values|Boolean|Number|String)$/;
const takesCallback = /^(?:every|filter|find|findIndex|flatMap|forEach|map|some)$/;

/** Whether running `root` may do more than give a value. Whatever is not known to be pure may. */
function hasEffect(root: Node, source: PolicySource): boolean {
  const isKnown = (callee: Node | undefined): boolean =>
    callee !== undefined && (isFunction(source.resolve(callee)) || pure.test(nameOf(callee)));
  return reachedFrom(root, source).some((node) => {
    if (isNewError(node)) return false;
    if (isCall(node))
      return !isKnown(node.callee) || (takesCallback.test(nameOf(node.callee)) && !isKnown(node.arguments[0]));
    if (node.type === "UnaryExpression") return node.operator === "delete";
    return isReporter(node) || /^(?:AssignmentE|Await|New|Tagged|Throw|Update|Yield)/.test(node.type);
  });
}

/** The nodes of `root`, and of the functions that those name. */
function reachedFrom(root: Node, source: PolicySource): readonly Node[] {
  const reached = new Set(nodesIn(root));
  for (const node of reached) {
    const named = source.resolve(node);
    if (isFunction(named) && !reached.has(named)) for (const inner of nodesIn(named)) reached.add(inner);
  }
  return [...reached];
}

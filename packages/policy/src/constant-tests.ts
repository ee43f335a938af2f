// What a policy's source compares with constants, and which of its variables are items of the plan.
import type * as Syntax from "@babel/types";
import { isCall, isFunction, isMember, nameOf, nodesIn, type PolicySource } from "./policy-source.js";

type Node = Syntax.Node;

/** A test of a value against constants. */
export interface Test {
  readonly subject: Node;
  readonly constants: readonly Node[];
  readonly isPrefix?: boolean;
}

export function testsIn(node: Node, source: PolicySource): readonly Test[] {
  const resolve = (each: Node): Node => source.resolve(each);
  if (node.type === "BinaryExpression" && /^[!=]==?$/.test(node.operator)) {
    return [
      { subject: node.left, constants: [resolve(node.right)] },
      { subject: node.right, constants: [resolve(node.left)] },
    ];
  }
  if (node.type === "SwitchStatement")
    return [{ subject: node.discriminant, constants: node.cases.flatMap(({ test }) => (test ? resolve(test) : [])) }];
  const [argument] = isCall(node) ? node.arguments : [];
  if (!isCall(node) || !isMember(node.callee) || argument === undefined) return [];
  const method = nameOf(node.callee);
  if (method === "startsWith") return [{ subject: node.callee.object, constants: [resolve(argument)], isPrefix: true }];
  const collection = resolve(node.callee.object);
  const list = collection.type === "NewExpression" ? collection.arguments[0] : collection;
  if (list?.type !== "ArrayExpression" || (method !== "includes" && method !== "has")) return [];
  return [{ subject: argument, constants: list.elements.flatMap((each) => (each ? resolve(each) : [])) }];
}

/** The list of the context that `subject`, such as `change.module`, is a member of an item of. */
export function listOf(subject: Node, source: PolicySource): string | undefined {
  const variable = isMember(subject) ? subject.object : subject;
  if (variable.type !== "Identifier") return undefined;
  const binds = (pattern: Node | undefined): boolean =>
    pattern?.type === "ObjectPattern"
      ? variable === subject && pattern.properties.some((each) => nameOf(each) === variable.name)
      : variable !== subject && nameOf(pattern) === variable.name;
  for (let node = source.parentOf(subject); node !== undefined; node = source.parentOf(node)) {
    if (node.type === "ForOfStatement" && node.left.type === "VariableDeclaration") {
      if (binds(node.left.declarations[0]?.id)) return listIn(node.right, source);
    } else if (isFunction(node) && node.params.some(binds)) {
      const call = source.parentOf(node);
      return isCall(call) && isMember(call.callee) ? listIn(call.callee.object, source) : undefined;
    }
  }
  return undefined;
}

/** The list of the context that `node` is, or is a selection from. */
export function listIn(node: Node, source: PolicySource): string | undefined {
  const list = source.resolve(node);
  if (isCall(list) && isMember(list.callee) && nameOf(list.callee) === "filter")
    return listIn(list.callee.object, source);
  if (nameOf(list) === "provisioners") return isItemsList(list, source) ? "provisioners" : undefined;
  const isOfContext =
    !isMember(list) || (list.object.type === "Identifier" && /^c(?:tx|ontext)$/.test(list.object.name));
  return isOfContext
    ? /^(?:changes|resources|dataSources|modules|outputs|providers)$/.exec(nameOf(list))?.[0]
    : undefined;
}

/** Whether `list` is a member of an item. In `for (const c of c.list)`, the search would not end. */
function isItemsList(list: Node, source: PolicySource): boolean {
  const loop = source.parentOf(list);
  const variable = nameOf(isMember(list) ? list.object : list);
  const isRebound = loop?.type === "ForOfStatement" && nodesIn(loop.left).some((each) => nameOf(each) === variable);
  return !isRebound && listOf(list, source) !== undefined;
}

/** Whether `node` is a member of the parameter of an enclosing `check`. */
export function isCheckArgument(node: Node, source: PolicySource): boolean {
  const variable = nameOf(isMember(node) ? node.object : node);
  for (let outer = source.parentOf(node); outer !== undefined; outer = source.parentOf(outer)) {
    const params = isFunction(outer) ? outer.params : [];
    const binder = params.find((param) => nodesIn(param).some((each) => nameOf(each) === variable));
    if (binder === undefined) continue;
    const isCheck = nameOf(outer) === "check" || nameOf(source.parentOf(outer)) === "check";
    return isCheck && binder === params[0] && isMember(node) === (binder.type === "Identifier");
  }
  return false;
}

// Uses of the context that fit the data of another tool, and give `undefined` or an index here.

import type * as Syntax from "@babel/types";
import { quoted } from "@landform/diagnostics";
import { isAction } from "./action-list.js";
import { isCheckArgument, listIn, listOf, testsIn } from "./constant-tests.js";
import { isCall, isMember, nameOf, nodesIn, type PolicySource } from "./policy-source.js";

type Node = Syntax.Node;

/** A sentence for each such use in `source`. */
export function wrongShapes(source: PolicySource): readonly string[] {
  return source.nodes.flatMap((node) =>
    [memberOfString, indexAsAddress, foreignType, listAmongLists, comparedLiteral].flatMap(
      (rule) => rule(node, source) ?? [],
    ),
  );
}

function memberOfString(node: Node, source: PolicySource): string | undefined {
  if (!isMember(node) || nameOf(node) === "" || nameOf(node) in String.prototype) return undefined;
  const name = nameOf(node.object);
  const isString = /^(?:address|mode|module|name|provider|source|type)$/.test(name)
    ? listOf(node.object, source) !== undefined
    : name === "workspace" && isOfContext(node.object, source);
  return isString ? `A policy reads ${name}.${nameOf(node)}, but ${name} is a string.` : undefined;
}

/** Whether `node` is a member of the argument of a check. */
function isOfContext(node: Node, source: PolicySource): boolean {
  const variable = nameOf(isMember(node) ? node.object : node);
  const takesIt = (each: Node): boolean =>
    each.type === "ObjectPattern" && [variable, "deny"].every((key) => each.properties.map(nameOf).includes(key));
  if (!isMember(node) && source.resolve(node) === node && source.nodes.some(takesIt)) return true;
  return isCheckArgument(node, source);
}

/** In Sentinel, changes are a map by address. */
function indexAsAddress(node: Node, source: PolicySource): string | undefined {
  if (node.type !== "ForInStatement" && node.type !== "ForOfStatement") return undefined;
  const isListing = isCall(node.right) && /^(?:entries|keys)$/.test(nameOf(node.right.callee));
  const listed =
    node.type === "ForInStatement" ? node.right : isListing && isCall(node.right) && node.right.arguments[0];
  const list = listed ? listIn(listed, source) : undefined;
  const pattern = node.left.type === "VariableDeclaration" ? node.left.declarations[0]?.id : undefined;
  const key = nameOf(pattern?.type === "ArrayPattern" ? pattern.elements[0] : pattern);
  if (list === undefined || key === "") return undefined;
  const isMistaken = nodesIn(node.body)
    .flatMap((each) => testsIn(each, source))
    .filter(({ subject }) => subject.type === "Identifier" && subject.name === key)
    .some(({ constants }) => constants.some((each) => each.type === "StringLiteral" && /\D/.test(each.value)));
  return isMistaken ? `${list} is a list, so ${quoted(key)} is an index. Use the address of each item.` : undefined;
}

/** As in `[["delete"]].includes(change.actions)`. */
function listAmongLists(node: Node, source: PolicySource): string | undefined {
  const isActionList = (list: Node): boolean =>
    list.type === "ArrayExpression" &&
    list.elements.some((each) => each?.type === "StringLiteral" && isAction(each.value));
  const isMistaken = (isCall(node) ? testsIn(node, source) : [])
    .filter(
      ({ subject }) => nameOf(subject) === "actions" && (isMember(subject) || listOf(subject, source) !== undefined),
    )
    .some(({ constants }) => constants.some(isActionList));
  return isMistaken
    ? 'A policy looks for "actions" among lists, but a list equals only itself. Write actions.includes("delete").'
    : undefined;
}

/** As in `change.after.tags === {}`, `case ["create"]:` and `rules.includes({ port: 22 })`. */
function comparedLiteral(node: Node, source: PolicySource): string | undefined {
  const isLoose = node.type === "BinaryExpression" && node.operator.length === 2;
  const isMistaken = testsIn(node, source).some(({ subject, constants, isPrefix }) => {
    // With `==`, a string equals a list that has only that string.
    const mayBeText = isLoose && !/^(?:actions|provisioners)$/.test(nameOf(source.resolve(subject)));
    const isLiteral = ({ type }: Node): boolean =>
      type === "ObjectExpression" || (type === "ArrayExpression" && !mayBeText);
    return !isPrefix && constants.some(isLiteral) && isOfItem(subject, source);
  });
  const seeksObject =
    isCall(node) &&
    isMember(node.callee) &&
    /^(?:includes|indexOf)$/.test(nameOf(node.callee)) &&
    node.arguments[0]?.type === "ObjectExpression" &&
    isOfItem(node.callee.object, source);
  return isMistaken || seeksObject
    ? "A policy compares a value of the plan with a literal, but a list or an object equals only itself. Compare their parts, or use isDeepStrictEqual."
    : undefined;
}

/** Whether `node` is a path such as `change.after.tags`, or a constant that holds one. */
function isOfItem(node: Node, source: PolicySource): boolean {
  let path = source.resolve(node);
  while (isMember(path) && isMember(path.object)) path = path.object;
  const isPlanMember = /^(?:actions|after|before|config|provisioners)$/.test(nameOf(path));
  return isPlanMember && listOf(path, source) !== undefined;
}

/** Such as the class of a CDK, or a type of CloudFormation. */
function foreignType(node: Node, source: PolicySource): string | undefined {
  const constants = testsIn(node, source)
    .filter(
      ({ subject }) => nameOf(subject) === "type" && ![undefined, "provisioners"].includes(listOf(subject, source)),
    )
    .flatMap((test) => test.constants);
  const [name] = constants.flatMap((each) =>
    each.type === "StringLiteral" && /^[A-Z]|[.:/]/.test(each.value) ? [each.value] : [],
  );
  return (
    name &&
    `A policy compares a type with ${quoted(name)}. Write the name that a resource block has, such as "aws_s3_bucket".`
  );
}

// Tests of `actions.join()` and `JSON.stringify(actions)`, whose text no longer reports a search for a word that is no action.
import type * as Syntax from "@babel/types";
import { actionNames, noSuchAction } from "./action-list.js";
import { listOf, type Test, testsIn } from "./constant-tests.js";
import { isCall, isMember, nameOf, type PolicySource } from "./policy-source.js";

type Node = Syntax.Node;

/** A sentence for each word that such a test can never find. */
export function wordsBesideActions(source: PolicySource): readonly string[] {
  return source.nodes.flatMap((node) => {
    const searches = searchesIn(node, source);
    return (searches.length > 0 ? searches : testsIn(node, source)).flatMap(({ subject, constants }) => {
      const separator = separatorOf(source.resolve(subject), source);
      if (separator === undefined) return [];
      const isPossible = (word: string): boolean =>
        separator.includes(word) ||
        word.replaceAll(new RegExp(actionNames.join("|"), "g"), "") === "" ||
        (searches.length > 0 && actionNames.some((action) => action.includes(word)));
      const words = constants.flatMap((each) => textOf(each).match(/no-op|[a-z]+/gi) ?? []);
      return words.filter((word) => !isPossible(word)).map(noSuchAction);
    });
  });
}

/** The ways in which `node` may look for a part of a text. */
function searchesIn(node: Node, source: PolicySource): readonly Test[] {
  const [argument] = isCall(node) ? node.arguments : [];
  if (!isCall(node) || !isMember(node.callee) || argument === undefined) return [];
  const receiver = source.resolve(node.callee.object);
  if (receiver.type === "RegExpLiteral") return [{ subject: argument, constants: [receiver] }];
  const isSearch = /^(?:endsWith|includes|indexOf|match|search|startsWith)$/.test(nameOf(node.callee));
  return isSearch && isCall(receiver) ? [{ subject: receiver, constants: [source.resolve(argument)] }] : [];
}

/** Undefined unless `node` joins the actions of an item with a constant. Empty for their JSON. */
function separatorOf(node: Node, source: PolicySource): string | undefined {
  if (!isCall(node) || !isMember(node.callee)) return undefined;
  const [first, second] = node.arguments;
  const isJson = nameOf(node.callee.object) === "JSON" && nameOf(node.callee) === "stringify" && second === undefined;
  if (!isJson && nameOf(node.callee) !== "join") return undefined;
  const list = source.resolve(isJson && first ? first : node.callee.object);
  // The statements of an access policy have actions too.
  if (nameOf(list) !== "actions" || (listOf(list, source) === undefined && !isChange(list))) return undefined;
  if (isJson) return "";
  return first === undefined ? "," : first.type === "StringLiteral" ? first.value : undefined;
}

function isChange(list: Node): boolean {
  return isMember(list) && /^(?:c|change|resource)$/.test(nameOf(list.object));
}

/** Empty for a pattern that has more than words, groups and anchors. */
function textOf(node: Node): string {
  if (node.type === "StringLiteral") return node.value;
  if (node.type !== "RegExpLiteral" || /[[\\]|\w[?*+{]|\(\?</.test(node.pattern)) return "";
  return node.flags.includes("i") ? node.pattern.toLowerCase() : node.pattern;
}

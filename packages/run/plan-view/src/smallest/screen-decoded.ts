// The full plan shows base64 only encoded, so a view that decodes it must not reveal a secret that nothing marks.
import { formatJson, type Json } from "@landform/json-output";
import {
  createLineScanner,
  isNamedSecret,
  looksSecret,
  looksSecretWhenDecoded,
  nameOfElement,
} from "@landform/lint/secrets";
import { type DiffLine, type DiffNode, hiddenValue, type TextDiff } from "../diff/diff-node.js";
import { isKubernetesSecret, nameOf, partsOf, primitiveOf, sideOf, withParts } from "./sides.js";

/** Keep only the changes of a decoded text, and hide those that look secret. `names` are the keys that lead to the text. */
export function screenDecoded(text: TextDiff, names: readonly string[] = []): TextDiff {
  if (text.kind === "data") return { ...text, data: screenNode(text.data, names) };
  return text.hasOnlyChanges ? text : { ...text, lines: screenLines(text.lines), hasOnlyChanges: true };
}

function screenLines(lines: readonly DiffLine[]): readonly DiffLine[] {
  const scannerWithout = (other: DiffNode["action"]) =>
    createLineScanner(lines.filter(([action]) => action !== other).map(([, line]) => line));
  const [wasSecret, isSecret] = [scannerWithout("create"), scannerWithout("delete")];
  let [before, after] = [-1, -1];
  const secrets = new Set(
    lines.filter(([action]) => {
      if (action !== "create") before++;
      if (action !== "delete") after++;
      return action !== "no-op" && (action === "delete" ? wasSecret(before) : isSecret(after));
    }),
  );
  // A variable is secret if either its old or its new value looks so.
  const variables = new Set([...secrets].flatMap(variableOf));
  return lines.map((line) => {
    const [action] = line;
    if (action === "no-op") return [action, ""];
    return secrets.has(line) || variableOf(line).some((name) => variables.has(name)) ? [action, hiddenValue] : line;
  });
}

function variableOf([, text]: DiffLine): readonly string[] {
  return /^\s*(?:export )?([\w.-]+) *=/.exec(text)?.slice(1) ?? [];
}

function screenNode(node: DiffNode, names: readonly string[]): DiffNode {
  if (node.action === "no-op") return hidden(node);
  switch (node.kind) {
    case "primitive":
      return screenPrimitive(node, names);
    case "typeChange":
      return { ...node, before: screenNode(node.before, names), after: screenNode(node.after, names) };
    case "list": {
      const passwords = passwordArguments(node.elements);
      const elements = node.elements.map((each) => (passwords.has(each) ? hidden(each) : screenNode(each, names)));
      return { ...node, elements, context: false };
    }
    default:
      return screenMembers(node, names);
  }
}

/** An unchanged name stays, because it is part of the path to a change. */
function screenMembers(node: DiffNode, names: readonly string[]): DiffNode {
  const kept = [...partsOf(node)].filter(
    ([key, part]) => part.action !== "no-op" || (part.kind === "primitive" && /^(?:name|sid)$/i.test(key)),
  );
  if (isKubernetesSecret(node) || kept.some(([key]) => looksSecret(key))) return hidden(node);
  const screened = kept.map(([key, part]): [string, DiffNode] => {
    const path = [...names, ...namesOfMember(node, key)];
    return [key, part.kind === "primitive" ? screenPrimitive(part, path) : screenNode(part, path)];
  });
  return withParts(node, new Map(screened));
}

/** A `value` is also judged by the name beside it, and a file's `content` by its path. */
function namesOfMember(parent: DiffNode, key: string): readonly string[] {
  if (/^value$/i.test(key))
    return [key, ...[parent, sideOf(parent, "delete") ?? parent].flatMap((side) => nameOf(side) ?? [])];
  const file = key === "content" && primitiveOf(partsOf(parent).get("path"));
  return typeof file === "string" ? [file, key] : [key];
}

function screenPrimitive(node: Extract<DiffNode, { readonly kind: "primitive" }>, names: readonly string[]): DiffNode {
  const texts = [node.before, node.after].map((side) => (typeof side === "string" ? side : formatJson(side)));
  if (texts.some((text) => text !== "null" && names.some((name) => isNamedSecret(text, name)))) return hidden(node);
  if (node.text) return { ...node, text: screenDecoded(node.text, names) };
  if (texts.some((text) => text.includes("\n")))
    return { ...node, before: withoutSecretLines(node.before), after: withoutSecretLines(node.after) };
  const name = names.at(-1) ?? "";
  const isSecret = (text: string): boolean =>
    text !== "null" && (looksSecretWhenDecoded(text, name) || (/\s/.test(text) && createLineScanner([text])(0)));
  return texts.some(isSecret) ? hidden(node) : node;
}

function withoutSecretLines(value: Json): Json {
  if (typeof value !== "string") return value;
  const lines = value.split("\n");
  const isSecret = createLineScanner(lines);
  return lines.map((line, index) => (isSecret(index) ? hiddenValue : line)).join("\n");
}

/** The elements that are passwords if the old or the new list is read as a command. */
function passwordArguments(elements: readonly DiffNode[]): ReadonlySet<DiffNode> {
  const onSide = (action: "delete" | "create"): readonly DiffNode[] => {
    const present = elements.filter((each) => each.kind === "primitive" && sideOf(each, action));
    const values = present.map((each) => primitiveOf(sideOf(each, action)));
    return present.filter((_, index) => nameOfElement(values, index, "") !== "");
  };
  return new Set([...onSide("delete"), ...onSide("create")]);
}

function hidden(inner: DiffNode): DiffNode {
  const { action, forcesReplacement, movedFrom } = inner;
  const base = { action, forcesReplacement, ...(movedFrom !== undefined && { movedFrom }) };
  return { ...base, kind: "sensitive", inner, wasSensitive: true, isSensitive: true };
}

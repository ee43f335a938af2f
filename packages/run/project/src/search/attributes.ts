// An object's attributes have the types of their JSON, with or without a schema, so that no result depends on `init`.

import {
  boolValue,
  dynamicNull,
  dynamicUnknown,
  type JsonNode,
  normalizeString,
  numberValue,
  objectValue,
  parseNumber,
  stringValue,
  tupleValue,
  type Value,
} from "@landform/cty";
import { isValidIdentifier, quoteText } from "@landform/hcl";

/** The way to a part of an object. Undefined stands for an element of a set. */
export type Place = readonly (string | number | undefined)[];

const whole: readonly Place[] = [[]];

/** `stored` as a value that is unknown at the `hidden` places. Its objects have only what leads to or lies in a `wanted` place. */
export function attributesValue(stored: JsonNode, hidden: readonly Place[], wanted: readonly Place[] = whole): Value {
  const node = unwrapped(stored);
  if (isHidden(node, hidden)) return dynamicUnknown;
  switch (node.kind) {
    case "null":
      return dynamicNull;
    case "bool":
      return boolValue(node.value);
    case "string":
      return stringValue(node.text);
    case "number": {
      const number = parseNumber(node.text);
      return number === undefined ? stringValue(node.text) : numberValue(number);
    }
    case "array":
      return tupleValue(node.items.map((item, index) => attributesValue(item, below(hidden, index))));
    case "object": {
      const isWhole = wanted.some(({ length }) => length === 0);
      const members = new Map<string, Value>();
      for (const { name, item } of node.members) {
        const parts = isWhole ? whole : below(wanted, normalizeString(name));
        if (parts.length > 0) members.set(name, attributesValue(item, below(hidden, name), parts));
      }
      return objectValue(members);
    }
  }
}

/** Where a string contains `text`. A place ends at a `hidden` one, whose keys are secret too. */
export function placesWith(
  text: string,
  stored: JsonNode,
  hidden: readonly Place[],
  searchesHidden: boolean,
): readonly Place[] {
  const node = unwrapped(stored);
  if (isHidden(node, hidden)) return searchesHidden && placesWith(text, node, [], true).length > 0 ? [[]] : [];
  const inside = (key: string | number, item: JsonNode): readonly Place[] =>
    placesWith(text, item, below(hidden, key), searchesHidden).map((place) => [key, ...place]);
  if (node.kind === "array") return node.items.flatMap((item, index) => inside(index, item));
  if (node.kind === "object") return node.members.flatMap(({ name, item }) => inside(name, item));
  return node.kind === "string" && node.text.includes(text) ? [[]] : [];
}

/** As it would follow `self.` in an expression. */
export function formatPlace(place: Place): string {
  const steps = place.map((step) => {
    if (typeof step !== "string") return `[${step ?? "..."}]`;
    return isValidIdentifier(step) ? `.${step}` : `["${quoteText(step)}"]`;
  });
  return steps.join("").replace(/^\./, "");
}

/** An attribute of any type is stored as `{"value": …, "type": …}`. All other members are stored in alphabetical order. */
function unwrapped(node: JsonNode): JsonNode {
  if (node.kind !== "object" || node.members.length !== 2) return node;
  const [first, second] = node.members;
  return first?.name === "value" && second?.name === "type" ? first.item : node;
}

/** A place that cannot be followed hides all that it could mean. Null is never hidden, as in `state show`. */
function isHidden(node: JsonNode, hidden: readonly Place[]): boolean {
  return node.kind !== "null" && hidden.some(([step]) => !canTake(step, node));
}

function canTake(step: Place[number], node: JsonNode): boolean {
  if (node.kind === "array") return typeof step === "number";
  if (node.kind !== "object" || typeof step !== "string") return false;
  // A program that sorts the keys of a state leaves a stored type that `unwrapped` cannot tell from a map.
  const names = node.members.map(({ name }) => name);
  return names.includes(step) || names.join() !== "type,value";
}

function below(places: readonly Place[], key: string | number): readonly Place[] {
  return places.length === 0 ? places : places.filter(([step]) => step === key).map((place) => place.slice(1));
}

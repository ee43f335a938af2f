import {
  asMap,
  asNumber,
  asString,
  compareNumbers,
  convert,
  dynamicUnknown,
  friendlyName,
  hasIndex,
  index,
  isConversionError,
  isInteger,
  lengthOf,
  type ObjectType,
  stringValue,
  type Type,
  unknownValue,
  type Value,
  withMarks,
} from "@landform/cty";
import { quoted } from "@landform/diagnostics";
import { languageHas } from "@landform/dialect";
import { didYouMean } from "../suggestions.js";
import { conversionMessage } from "./conversion-message.js";
import type { Scope } from "./scope.js";
import { namedDialectOf } from "./scope-lookup.js";

/** Why a step can't be taken from a value, in the words of a diagnostic. */
export interface StepProblem {
  readonly kind: "stepProblem";
  readonly summary: string;
  readonly detail: string;
  /** Continues `detail` with a similar name. A function, because most of these problems are discarded by `try`. */
  readonly suggestion?: () => string;
}

export function isStepProblem(result: Value | StepProblem): result is StepProblem {
  return result.kind === "stepProblem";
}

/** `value.name`, as the language does it: also on maps, and unknown from what is unknown. Marks of `value` stay. */
export function attributeStep(value: Value, name: string): Value | StepProblem {
  if (value.kind === "null") {
    return stepProblem(
      "Attempt to get attribute from null value",
      `The value before .${name} is null. Test it for null first, or use try with a fallback.`,
    );
  }
  const { type } = value;
  switch (type.kind) {
    case "object":
      return objectAttribute(value, type, name);
    case "map":
      return mapElement(value, type.element, name);
    case "dynamic":
      return unknownLike(value, type);
    default:
      return unsupportedAttribute(whyNoAttributes(type, name));
  }
}

function objectAttribute(object: Value, type: ObjectType, name: string): Value | StepProblem {
  const element = entryOf(object, name);
  if (element !== undefined) return withMarks(element, object.marks);
  const attribute = type.attributes.get(name);
  if (attribute !== undefined) return unknownLike(object, attribute);
  return withSuggestion(
    unsupportedAttribute(`The object has no attribute ${quoted(name)}.`),
    object,
    stringValue(name),
  );
}

/** What is at `key` of a known map or object. */
function entryOf(container: Value, key: string): Value | undefined {
  return container.kind === "known" && container.raw instanceof Map ? container.raw.get(key) : undefined;
}

function mapElement(map: Value, elementType: Type, key: string): Value | StepProblem {
  if (map.kind !== "known") return unknownLike(map, elementType);
  const element = entryOf(map, key);
  if (element !== undefined) return withMarks(element, map.marks);
  const detail = `The map has no key ${quoted(key)}. For an optional key, use lookup with a default.`;
  return withSuggestion(stepProblem("Missing map element", detail), map, stringValue(key));
}

/** The names in a marked value are secret, and one that is similar to a marked key would reveal that key. */
function withSuggestion(problem: StepProblem, container: Value, key: Value): StepProblem {
  if (container.marks.size > 0 || key.marks.size > 0) return problem;
  const { type } = container;
  const names = () => (type.kind === "object" ? type.attributes : asMap(container));
  return { suggestion: () => didYouMean(asString(key), names()), ...problem };
}

function whyNoAttributes(type: Type, name: string): string {
  if (type.kind === "list" && type.element.kind === "object") {
    return `This is a list of objects. Write [0].${name} for one element, or [*].${name} for all.`;
  }
  if (type.kind === "set" && type.element.kind === "object") {
    return `This is a set of objects. Write [*].${name} to get the attribute of every element.`;
  }
  if (type.kind === "string" || type.kind === "number" || type.kind === "bool") {
    return `This is a ${friendlyName(type)}, so it has no attribute ${quoted(name)}.`;
  }
  return `Only objects and maps have attributes such as ${quoted(name)}.`;
}

/** `collection[key]`, as the language does it: the key is converted to what the collection takes. */
export function indexStep(collection: Value, key: Value, scope: Scope | undefined): Value | StepProblem {
  if (collection.kind === "null") {
    return stepProblem(
      "Attempt to index null value",
      "The value before the brackets is null. Test it for null first, or use try with a fallback.",
    );
  }
  if (key.kind === "null") return invalidIndex("The key in brackets is null. Give it a string or a number.");
  const { type } = collection;
  if (type.kind === "dynamic" || key.type.kind === "dynamic") return unknownLike(collection, dynamicUnknown.type);
  switch (type.kind) {
    case "list":
    case "tuple":
      return sequenceElement(collection, key);
    case "map":
      return withKey(
        key,
        { kind: "string" },
        (name) => elementAt(collection, name) ?? withSuggestion(invalidIndex(noSuchKey), collection, name),
      );
    case "object":
      return objectElement(collection, type, key, scope);
    case "set":
      return invalidIndex(
        'A set has no order and no keys. Use a "for" expression, one(...) for its only element, or tolist(...) to index it.',
      );
    default:
      return invalidIndex("Only lists, tuples, maps and objects can be indexed.");
  }
}

const noSuchKey = "No element has this key.";

function noElement(reason: string): StepProblem {
  return invalidIndex(`No element has this key: ${reason}.`);
}

function withKey(key: Value, type: Type, use: (key: Value) => Value | StepProblem): Value | StepProblem {
  const converted = convert(key, type);
  return isConversionError(converted) ? noElement(conversionMessage(converted)) : use(converted);
}

function sequenceElement(sequence: Value, key: Value): Value | StepProblem {
  return withKey(key, { kind: "number" }, (position) => {
    return elementAt(sequence, position) ?? whyNoPosition(sequence, position);
  });
}

/** The element, unknown if that can't be told, `undefined` if there is none. Whether there is one is not secret. */
function elementAt(collection: Value, key: Value): Value | undefined {
  const has = hasIndex(collection, key);
  if (has.kind !== "known") {
    const { type } = collection;
    return unknownLike(collection, type.kind === "list" || type.kind === "map" ? type.element : dynamicUnknown.type);
  }
  return has.raw === true ? index(collection, key) : undefined;
}

/** The position itself is never told: it may be secret. */
function whyNoPosition(sequence: Value, position: Value): StepProblem {
  const isUnknownList = sequence.kind !== "known" && sequence.type.kind === "list";
  if (position.kind !== "known" || isUnknownList) return invalidIndex(noSuchKey);
  const number = asNumber(position);
  if (!isInteger(number)) {
    return noElement("the index is not a whole number");
  }
  if (compareNumbers(number, 0) < 0) return noElement("the index is negative");
  const length = sequence.type.kind === "tuple" ? sequence.type.elements.length : lengthOf(sequence);
  // The length of a marked sequence is as secret as its elements.
  if (sequence.marks.size > 0) return invalidIndex(noSuchKey);
  return noElement(length === 0 ? "the collection has no elements" : `the last index is ${length - 1}`);
}

function objectElement(object: Value, type: ObjectType, key: Value, scope: Scope | undefined): Value | StepProblem {
  return withKey(key, { kind: "string" }, (name) => {
    const isLeftForLater = object.kind === "unknown" && ignoresTypeOfUnknownObjects(scope);
    if (name.kind !== "known" || isLeftForLater) return unknownLike(object, dynamicUnknown.type);
    const attribute = asString(name);
    if (type.attributes.has(attribute)) return attributeStep(object, attribute);
    const hint = key.type.kind === "number" ? " This is an object, so select an attribute by its name." : "";
    return withSuggestion(invalidIndex(`${noSuchKey}${hint}`), object, name);
  });
}

/** The releases of HCL in Terraform 1.11 and OpenTofu accept any key for an object that is not known yet. */
function ignoresTypeOfUnknownObjects(scope: Scope | undefined): boolean {
  const dialect = namedDialectOf(scope);
  return dialect !== undefined && !languageHas(dialect, "unknownObjectKeysChecked");
}

function unknownLike(source: Value, type: Type): Value {
  return withMarks(unknownValue(type), source.marks);
}

function stepProblem(summary: string, detail: string): StepProblem {
  return { kind: "stepProblem", summary, detail };
}

function unsupportedAttribute(detail: string): StepProblem {
  return stepProblem("Unsupported attribute", detail);
}

function invalidIndex(detail: string): StepProblem {
  return stepProblem("Invalid index", detail);
}

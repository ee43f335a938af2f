import {
  asString,
  bool,
  checkSize,
  convert,
  dynamicUnknown,
  friendlyName,
  isConversionError,
  isSecret,
  type Marks,
  noMarks,
  objectValue,
  sizeOf,
  string,
  tupleValue,
  unionMarks,
  type Value,
  walkValue,
  withMarks,
  withoutIngredients,
} from "@landform/cty";
import { addToGroup, quoted } from "@landform/diagnostics";
import type { Expression, ForExpression } from "../syntax/expression.js";
import { conversionMessage } from "./conversion-message.js";
import { type Elements, elementsOfCollection, isIterableType } from "./elements.js";
import { evaluateNode } from "./evaluate.js";
import type { EvaluationSink } from "./evaluation-sink.js";
import { expressionError } from "./expression-error.js";
import { isConfidential, secretPlaceholder, sinkForElements } from "./hide-quoted-secrets.js";
import { resultsPerElement } from "./nested-loops.js";
import { recorderOf, unrecorded } from "./recorder.js";
import type { Scope } from "./scope.js";

/** What the elements met so far mean for the result as a whole. */
interface Loop {
  readonly expression: ForExpression;
  readonly scope: Scope | undefined;
  readonly diags: EvaluationSink;
  /** Of the collection, of conditions and keys. Those of element values stay on the elements. */
  marks: Marks;
  /** Not so once a key or condition is unknown or wrong: then the result has an unknown type. */
  complete: boolean;
  /** Of the results so far; see `sizeOf`. */
  size: number;
}

/** For shorter loops, looking ahead would cost a noticeable part of the loop itself. */
const shortestPredicted = 8;

export function evaluateFor(expression: ForExpression, scope: Scope | undefined, diags: EvaluationSink): Value {
  const collection = evaluateNode(expression.collection, scope, diags);
  const loop: Loop = {
    expression,
    scope,
    diags: sinkForElements(collection, diags),
    marks: collection.marks,
    complete: true,
    size: 0,
  };
  if (!isIterable(collection, loop)) return dynamicUnknown;
  const conditionMarks = tryCondition(loop);
  if (conditionMarks === undefined) return dynamicUnknown;
  if (collection.kind !== "known") return withMarks(dynamicUnknown, unionMarks(loop.marks, conditionMarks));
  const elements = elementsOfCollection(collection);
  const { length } = elements.values;
  if (length >= shortestPredicted) checkSize(length * resultsPerElement(expression, unrecorded(scope)));
  const result = expression.key === undefined ? toTuple(loop, elements) : toObject(loop, elements, expression.key);
  if (loop.size > 0) recorderOf(scope)?.reach("for", expression.range);
  if (!loop.complete) return withMarks(dynamicUnknown, loop.marks);
  return withMarks(hasUnmarkedSecrets(collection) ? withoutIngredients(result) : result, loop.marks);
}

/** The elements of a marked collection have no marks, so the loop's body takes them for plain unless they have ingredients. */
function hasUnmarkedSecrets(collection: Value): boolean {
  if (!isSecret(collection.marks)) return false;
  let isFound = false;
  walkValue(collection, (_, part) => {
    const isText = part.type.kind === "string" || part.type.kind === "number";
    isFound ||= part.kind === "known" && isText && part.ingredients === undefined;
    return !isFound;
  });
  return isFound;
}

function isIterable(collection: Value, loop: Loop): boolean {
  const about = loop.expression.collection;
  if (collection.kind === "null") {
    const detail = "The collection is null. Use an empty one in its place, as in x == null ? [] : x.";
    report(loop, "Iteration over null value", detail, about, loop.scope);
    return false;
  }
  if (collection.type.kind === "dynamic") return false;
  if (isIterableType(collection.type)) return true;
  const name = friendlyName(collection.type);
  const detail = `"for" needs a list, set, map or object, but this is a ${name}.`;
  report(loop, "Iteration over non-iterable value", detail, about, loop.scope);
  return false;
}

/** Find what is wrong with the condition for any element, once. `undefined` if something is, else its marks. */
function tryCondition(loop: Loop): Marks | undefined {
  const { condition } = loop.expression;
  if (condition === undefined) return noMarks;
  const scope = unrecorded(elementScope(loop, dynamicUnknown, dynamicUnknown));
  const errorsBefore = loop.diags.errorCount;
  const value = evaluateNode(condition, scope, loop.diags);
  if (value.kind === "null") {
    report(
      loop,
      "Condition is null",
      'The condition after "if" is null. Make it true or false for every element.',
      condition,
      loop.scope,
    );
    return undefined;
  }
  const converted = convert(value, bool);
  if (isConversionError(converted)) {
    const detail = `The condition after "if" is not true or false: ${conversionMessage(converted)}.`;
    report(loop, "Invalid 'for' condition", detail, condition, loop.scope);
    return undefined;
  }
  return loop.diags.errorCount > errorsBefore ? undefined : value.marks;
}

function toTuple(loop: Loop, elements: Elements): Value {
  const { expression } = loop;
  const scopeOf = (value: Value, index: number) => elementScope(loop, keyAt(loop, elements, index), value);
  if (expression.condition === undefined) {
    return tupleValue(elements.values.map((value, index) => resultIn(loop, scopeOf(value, index))));
  }
  const results: Value[] = [];
  elements.values.forEach((value, index) => {
    const scope = scopeOf(value, index);
    if (isIncluded(loop, scope)) results.push(resultIn(loop, scope));
  });
  return tupleValue(results);
}

function toObject(loop: Loop, elements: Elements, keyExpression: Expression): Value {
  const results = new Map<string, Value>();
  const groups = new Map<string, Value[]>();
  let index = 0;
  for (const value of elements.values) {
    const scope = elementScope(loop, keyAt(loop, elements, index++), value);
    if (!isIncluded(loop, scope)) continue;
    const key = keyOf(loop, keyExpression, scope);
    if (key === undefined) continue;
    const result = resultIn(loop, scope);
    if (loop.expression.grouping) {
      addToGroup(groups, key, result);
    } else if (results.has(key)) {
      const shown = isConfidential(loop.marks) ? secretPlaceholder : quoted(key);
      const detail = `The key ${shown} occurs more than once. Make the keys unique, or write "..." after the value to collect a list for each key.`;
      report(loop, "Duplicate object key", detail, keyExpression, scope);
    } else {
      results.set(key, result);
    }
  }
  for (const [key, group] of groups) results.set(key, tupleValue(group));
  return objectValue(results);
}

function resultIn(loop: Loop, scope: Scope): Value {
  const result = evaluateNode(loop.expression.value, scope, loop.diags);
  loop.size += sizeOf(result) + 1;
  checkSize(loop.size);
  return result;
}

function isIncluded(loop: Loop, scope: Scope): boolean {
  const { condition } = loop.expression;
  if (condition === undefined) return true;
  const value = evaluateNode(condition, scope, loop.diags);
  if (value.kind === "null") {
    reportOnce(
      loop,
      "Invalid 'for' condition",
      'The condition after "if" is null. Make it true or false for every element.',
      condition,
      scope,
    );
    return false;
  }
  loop.marks = unionMarks(loop.marks, value.marks);
  // As in the reference, only the object form looks at the type of an unknown condition.
  if (value.kind === "unknown" && loop.expression.key === undefined) {
    loop.complete = false;
    return false;
  }
  const converted = convert(value, bool);
  if (isConversionError(converted)) {
    const detail = `The condition after "if" is not true or false: ${conversionMessage(converted)}.`;
    reportOnce(loop, "Invalid 'for' condition", detail, condition, scope);
    return false;
  }
  if (converted.kind !== "known") {
    loop.complete = false;
    return false;
  }
  return converted.raw === true;
}

function keyOf(loop: Loop, expression: Expression, scope: Scope): string | undefined {
  const key = evaluateNode(expression, scope, loop.diags);
  if (key.kind === "null") {
    const detail = 'The key is null for one of the elements. Filter those out with "if".';
    reportOnce(loop, "Invalid object key", detail, expression, scope);
    return undefined;
  }
  loop.marks = unionMarks(loop.marks, key.marks);
  if (key.kind === "unknown") {
    loop.complete = false;
    return undefined;
  }
  const converted = convert(key, string);
  if (isConversionError(converted)) {
    const detail = `A key is a string: ${conversionMessage(converted)}.`;
    reportOnce(loop, "Invalid object key", detail, expression, scope);
    return undefined;
  }
  return asString(converted);
}

function keyAt(loop: Loop, elements: Elements, index: number): Value {
  return loop.expression.keyName === undefined ? dynamicUnknown : elements.keyAt(index);
}

function elementScope(loop: Loop, key: Value, value: Value): Scope {
  const { keyName, valueName } = loop.expression;
  const element = { keyName, key, valueName, value, loop: loop.expression };
  return loop.scope === undefined ? { element } : { element, parent: loop.scope };
}

/** What is wrong with one element is mostly wrong with all: only the first is told. */
function reportOnce(loop: Loop, summary: string, detail: string, about: Expression, scope: Scope): void {
  if (loop.complete) report(loop, summary, detail, about, scope);
  loop.complete = false;
}

function report(loop: Loop, summary: string, detail: string, about: Expression, scope: Scope | undefined): void {
  const context = loop.expression.range;
  loop.diags.add(expressionError({ summary, detail, subject: about.range, context }, about, scope));
}

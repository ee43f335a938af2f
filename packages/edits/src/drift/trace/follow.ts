// Follows a wish from an expression back to the places where its value is written. Every result is only a guess, which a
// plan has to prove.

import { isConstant } from "@landform/analysis";
import { convert, dynamicNull, isConversionError, isSecret, type Value, withoutMarksDeep } from "@landform/cty";
import type { Expression, TraversalStep } from "@landform/hcl";
import { fromJson } from "../../plain/json-expression.js";
import { anchored, isAbsent, isAlike, listOf, partAt, primitiveText, type Step } from "../values/parts.js";
import { setTo, under, type Wish, wishesBetween } from "../values/wish.js";
import { followCall, followOccurrences } from "./follow-call.js";
import { followObject, followTuple } from "./follow-collection.js";
import { followFor } from "./follow-loop.js";
import { followBinary, followConditional, followUnary } from "./follow-operator.js";
import { followHeredocJson, followTemplate } from "./follow-text.js";
import { editAt, evaluated, nothingToDo, type Site, stop, syntaxOfFile, together, type Ways } from "./site.js";

export function follow(expression: Expression, given: Wish, site: Site): Ways {
  const { range } = expression;
  if (site.budget.steps-- <= 0) return stop("computed", range);
  const marked = site.frame.evaluate(expression, site.names);
  const current = marked && withoutMarksDeep(marked).value;
  const wish = { ...given, path: anchored(current, given.path) };
  if (marked && leadsThroughSecret(marked, wish.path)) return stop("secret", range);
  const part = partAt(current, wish.path);
  if (wish.kind === "set" && part?.kind === "known") {
    const smaller = wishesBetween(part, wish.value);
    const isWhole = smaller.some(({ kind, path }) => kind === "set" && path.length === 0);
    if (!isWhole) return together(smaller.map((each) => followNode(expression, under(wish.path, each), current, site)));
  }
  return wish.kind === "remove" && isAbsent(part) && current
    ? nothingToDo
    : followNode(expression, wish, current, site);
}

function leadsThroughSecret(value: Value, [step, ...rest]: readonly Step[]): boolean {
  if (isSecret(value.marks) || value.marks.has("ephemeral")) return true;
  if (step === undefined || value.marks.size > 0) return false;
  const part = partAt(value, [typeof step === "string" ? step : { index: step.index }]);
  return part !== undefined && part !== value && leadsThroughSecret(part, rest);
}

function followNode(expression: Expression, wish: Wish, current: Value | undefined, site: Site): Ways {
  const { range } = expression;
  switch (expression.kind) {
    case "literal":
      return replaced(expression, wish, current, site);
    case "json": {
      const syntax = site.syntax ?? syntaxOfFile(range.filename);
      return follow(fromJson(expression.json, syntax === "jsonTemplate"), wish, site);
    }
    case "parentheses":
    case "templateWrap":
      return follow(expression.inner, wish, site);
    case "object":
      return followObject(expression, wish, site);
    case "tuple":
      return followTuple(expression, wish, site);
    case "traversal": {
      const { root, steps } = expression.traversal;
      const outer = under(steps.map(stepOf), wish);
      return site.bound.get(root)?.(outer) ?? site.frame.reference(root, outer, site, range);
    }
    case "relativeTraversal":
      return follow(expression.source, under(expression.steps.map(stepOf), wish), site);
    case "index":
      return followKey(expression.collection, evaluated(expression.key, site), wish, site);
    case "conditional":
      return followConditional(expression, wish, site);
    case "for":
      return followFor(expression, wish, site);
    case "call":
      return site.frame.call?.(expression, wish, site) ?? followCall(expression, wish, current, site, followKey);
    case "splat":
      return followOccurrences(expression, [expression.source], wish, current, site);
    case "template": {
      const asText = isConstant(expression)
        ? replaced(expression, wish, current, site)
        : followTemplate(expression, wish, site);
      return [...(followHeredocJson(expression, wish, current, site) ?? []), ...asText];
    }
    case "unary":
      return isConstant(expression) ? replaced(expression, wish, current, site) : followUnary(expression, wish, site);
    case "binary":
      return [
        ...followBinary(expression, wish, current, site),
        ...(isConstant(expression) ? replaced(expression, wish, current, site) : []),
      ];
    default:
      return stop("computed", range);
  }
}

function followKey(collection: Expression, key: Value | undefined, wish: Wish, site: Site): Ways {
  const text = primitiveText(key);
  if (text === undefined) return stop("computed", collection.range);
  return follow(collection, under([listOf(evaluated(collection, site)) ? { index: Number(text) } : text], wish), site);
}

function stepOf(step: TraversalStep): Step {
  if (step.kind !== "index") return step.kind === "attribute" ? step.name : {};
  const text = primitiveText(step.key) ?? "";
  return step.key.type.kind === "number" ? { index: Number(text) } : text;
}

function replaced({ range }: Expression, wish: Wish, current: Value | undefined, site: Site): Ways {
  const hasParts = wish.path.length > 0 || wish.kind === "add";
  if (hasParts && !isAbsent(current)) return stop("computed", range);
  const slot = { kind: "value", start: range.start.byte, end: range.end.byte } as const;
  if (hasParts) return editAt(range, slot, wish, site);
  return editAt(range, slot, setTo(wish.kind === "set" ? inTypeOf(current, wish.value) : dynamicNull), site);
}

/** A number stays a number, although the argument that it ends up in is a string. */
function inTypeOf(old: Value | undefined, value: Value): Value {
  const converted = old && primitiveText(old) !== undefined ? convert(value, old.type) : value;
  return !isConversionError(converted) && isAlike(converted, value) ? converted : value;
}

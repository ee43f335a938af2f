import { type AddressPattern, parsePattern } from "@landform/addrs";
import type { LifecycleRuleConfig } from "@landform/config";
import { asNumber, asString, convert, elementsOf, isConversionError, number, toSafeInteger } from "@landform/cty";
import { quoted, type SourceRange } from "@landform/diagnostics";
import type { Expression } from "@landform/hcl";
import type { LifecycleRule } from "@landform/plan";
import { errorAt } from "../diagnostics.js";
import { invalidRule, type RuleScope } from "./rule-scope.js";

/** A pattern of `rollout_with`, with the expression that names it. */
export interface WrittenPattern {
  readonly pattern: AddressPattern;
  readonly range: SourceRange;
}

interface EvaluatedRollout extends Pick<LifecycleRule, "rollout"> {
  readonly writtenSiblings?: readonly WrittenPattern[];
}

/** Validation leaves out what depends on a variable. */
export function evaluateRollout({ rollout, rolloutWith }: LifecycleRuleConfig, scope: RuleScope): EvaluatedRollout {
  if (rollout === undefined) return {};
  const size = evaluateSize(rollout, scope);
  const writtenSiblings = rolloutWith === undefined ? [] : evaluatePatterns(rolloutWith, scope);
  if (size === undefined) return { writtenSiblings };
  return { writtenSiblings, rollout: { size, with: writtenSiblings.map(({ pattern }) => pattern) } };
}

/** Null is an error, so that a missing value never changes all members at once. */
function evaluateSize(expression: Expression, scope: RuleScope): number | undefined {
  const value = scope.evaluate(expression, scope.names);
  if (value === undefined) return undefined;
  const converted = convert(value, number);
  const isNumber = !isConversionError(converted) && converted.kind === "known";
  const size = isNumber ? toSafeInteger(asNumber(converted)) : undefined;
  if (size !== undefined && size > 0) return size;
  const detail =
    "rollout is the number of resource or module instances that change at a time. It must be a whole number, 1 or more.";
  scope.diags.add(invalidRule(expression.range, detail));
  return undefined;
}

function evaluatePatterns(expression: Expression, scope: RuleScope): readonly WrittenPattern[] {
  const parts = expression.kind === "tuple" ? expression.elements : [expression];
  return parts.flatMap((part) => {
    const { range } = part;
    const texts = evaluateTexts(part, part !== expression, scope);
    return texts.flatMap((text) => {
      const pattern = parsePattern(text, {
        add: ({ detail }) =>
          scope.diags.add(errorAt(range, "Invalid address pattern", `${quoted(text)} is not valid. ${detail}`)),
      });
      return pattern === undefined ? [] : [{ pattern, range }];
    });
  });
}

/** The strings of the whole list, or of one of its elements. */
function evaluateTexts(expression: Expression, isElement: boolean, scope: RuleScope): readonly string[] {
  const invalid = (): readonly string[] => {
    const detail = 'rollout_with must be a list of addresses in quotes, as in ["data.http.health"].';
    scope.diags.add(invalidRule(expression.range, detail));
    return [];
  };
  if (isBareAddress(expression)) return invalid();
  const value = scope.evaluate(expression, scope.names);
  if (value === undefined) return [];
  const isList = value.kind === "known" && ["list", "set", "tuple"].includes(value.type.kind);
  if (isList === isElement) return invalid();
  const elements = isList ? [...elementsOf(value)].map(([, element]) => element) : [value];
  const areTexts = elements.every(({ kind, type }) => kind === "known" && type.kind === "string");
  return areTexts ? elements.map(asString) : invalid();
}

function isBareAddress(expression: Expression): boolean {
  return expression.kind === "traversal" && !["var", "local", "terraform", "path"].includes(expression.traversal.root);
}

import { asBool, bool, convert, isConversionError, type Value } from "@landform/cty";
import { DiagnosticList, type DiagnosticSink } from "@landform/diagnostics";
import { type Expression, evaluate, type Scope } from "@landform/hcl";
import { problem } from "./decode.js";
import { messageText } from "./message-text.js";
import type { PolicyBlock, PolicySet } from "./policy-set.js";
import { fullName } from "./read-policy-file.js";
import { Scopes } from "./scopes.js";
import { valuesOf } from "./subject-values.js";
import type { ResourceSubject, Subject } from "./subjects.js";
import type { Level, Verdict } from "./verdict.js";

type Outcome = Verdict["outcome"];

const levels: readonly Level[] = ["advisory", "mandatory_overridable", "mandatory"];
const worstFirst: readonly Outcome[] = ["error", "fail", "unknown"];
const defaultRegistry = /^registry\.(terraform\.io|opentofu\.org)\//;

/**
 * A judge gives a verdict for each policy that applies to a subject. `resources` is what `core::getresources` searches;
 * without them its results are unknown. Keep the judge for as long as they stay the same.
 */
export function createJudge(
  set: PolicySet,
  resources: Iterable<ResourceSubject> | undefined,
): (subject: Subject) => Verdict[] {
  const scopes = new Scopes(set, resources);
  const matching = new Map<string, readonly PolicyBlock[]>();
  const policiesFor = (name: string): readonly PolicyBlock[] =>
    matching.getOrInsertComputed(name, () => set.policies.filter(({ target }) => matches(target, name)));
  return (subject) => {
    const policies = policiesFor(subject.kind === "module" ? subject.source : subject.type).filter(
      (policy) =>
        policy.kind === subject.kind &&
        (subject.kind !== "resource" || set.operations.get(policy)?.includes(subject.operation) === true),
    );
    if (policies.length === 0) return [];
    const values = valuesOf(subject, set);
    return policies.flatMap((policy) => verdictOf(policy, subject, scopes.ofPolicy(policy, values)) ?? []);
  };
}

/** A module's source means the same with and without the default registry. */
function matches(target: string, name: string): boolean {
  const short = name.replace(defaultRegistry, "");
  return fitsPattern(target, name) || fitsPattern(target.replace(defaultRegistry, ""), short);
}

function fitsPattern(pattern: string, text: string): boolean {
  const [first = "", ...parts] = pattern.split("*");
  const last = parts.pop();
  if (last === undefined) return pattern === text;
  if (!text.startsWith(first)) return false;
  let end = first.length;
  for (const part of parts) {
    const start = text.indexOf(part, end);
    if (start < 0) return false;
    end = start + part.length;
  }
  return text.slice(end).endsWith(last);
}

function verdictOf(policy: PolicyBlock, subject: Subject, scope: Scope): Verdict | undefined {
  const diags = new DiagnosticList();
  const applies = policy.filter === undefined ? "pass" : decide(policy.filter, "filter", scope, diags);
  if (applies === "fail") return undefined;
  const level = levelOf(policy, scope, diags);
  const about = { policy: fullName(policy), level: level ?? "mandatory", range: policy.range, subject };
  const silent = { ...about, messages: [], infos: [], diagnostics: [] };
  if (diags.hasErrors) return { ...silent, outcome: "error", diagnostics: [...new Set(diags.items)] };
  const outcomes = policy.rules.map(({ condition }) => decide(condition, "condition", scope, diags));
  const outcome = worstFirst.find((each) => outcomes.includes(each)) ?? "pass";
  // What is wrong counts only once it is known that the policy applies, and how.
  if (applies === "unknown" || level === undefined)
    return { ...silent, outcome: outcome === "pass" ? "pass" : "unknown" };
  return {
    ...about,
    outcome,
    messages: policy.rules
      .filter((_, index) => outcomes[index] === "fail")
      .map(({ condition, errorMessage }) => ({
        text: messageText(errorMessage, scope) ?? "A condition of the policy is false.",
        range: condition.range,
      })),
    infos: policy.rules.flatMap(({ infoMessage }) => messageText(infoMessage, scope) ?? []),
    diagnostics: [...new Set(diags.items)].filter(({ severity }) => severity === "error"),
  };
}

function decide(expression: Expression, what: string, scope: Scope, diags: DiagnosticSink): Outcome {
  const given = valueWithoutErrors(expression, scope, diags);
  if (given === undefined) return "error";
  const value = convert(given, bool);
  if (isConversionError(value) || value.kind === "null") {
    const detail = `The ${what} must be true or false${given.kind === "null" ? ", but it is null" : ""}. Write a comparison, such as x == true.`;
    diags.add(problem(`Invalid policy ${what}`, detail, expression.range));
    return "error";
  }
  if (value.kind === "unknown") return "unknown";
  return asBool(value) ? "pass" : "fail";
}

/** `undefined` if it is unknown or wrong. */
export function levelOf({ level }: PolicyBlock, scope: Scope, diags: DiagnosticSink): Level | undefined {
  if (level === undefined) return "mandatory";
  const value = valueWithoutErrors(level, scope, diags);
  if (value === undefined || value.kind === "unknown") return undefined;
  const found = levels.find((each) => value.kind === "known" && value.raw === each);
  if (found === undefined) {
    const detail = 'The level must be "advisory", "mandatory_overridable" or "mandatory".';
    diags.add(problem("Invalid enforcement level", detail, level.range));
  }
  return found;
}

function valueWithoutErrors(expression: Expression, scope: Scope, sink: DiagnosticSink): Value | undefined {
  const diags = new DiagnosticList();
  const value = evaluate(expression, scope, diags);
  diags.addTo(sink);
  return diags.hasErrors ? undefined : value;
}

// Turns verdicts into diagnostics: one for each rule, however many objects break it.
import path from "node:path";
import { type Diagnostic, quoted, type SourceRange } from "@landform/diagnostics";
import { createSecretMasker } from "@landform/plan";
import { createJudge, type ResourceSubject, type Subject, type Verdict } from "../hcl/index.js";
import { credentialsIn } from "../mask-findings.js";
import type { HclPolicies } from "./load-sets.js";
import { keyOfSubject } from "./plan-picture.js";

export interface Places {
  readonly rangeOf?: (address: string) => SourceRange | undefined;
  /** Lists show absolute paths as relative to this. */
  readonly directory?: string | undefined;
}

/** A finding lists no more objects than this. */
const mostListed = 100;

export function verdictsOf(
  sets: readonly HclPolicies[],
  subjects: readonly Subject[],
  resources: Iterable<ResourceSubject> | undefined,
): readonly Verdict[] {
  return subjects.length === 0 ? [] : sets.flatMap(({ set }) => subjects.flatMap(createJudge(set, resources)));
}

/** The findings about subjects that no apply follows. `resources` is undefined if they are not known yet. */
export function judgeSubjects(
  sets: readonly HclPolicies[],
  subjects: readonly Subject[],
  resources: readonly ResourceSubject[] | undefined,
  places: Places,
): readonly Diagnostic[] {
  const verdicts = verdictsOf(sets, subjects, resources);
  const { maskMessage } = createSecretMasker(
    subjects.flatMap((subject) => (subject.kind === "module" ? credentialsIn(subject.source) : [])),
  );
  return findingsOf(verdicts, places).map((each) => ({ ...each, detail: maskMessage(each.detail) }));
}

export const denies = ({ outcome, level }: Verdict): boolean =>
  outcome === "error" || (outcome === "fail" && level !== "advisory");

/** Equal for the verdicts of one policy about one subject. */
export function identityOf({ subject, policy, range }: Verdict): string {
  return JSON.stringify([keyOfSubject(subject), policy, range.filename, range.start.byte]);
}

/** What one rule says about one subject. */
interface Remark {
  readonly kind: "denial" | "warning" | "failure" | "note";
  readonly verdict: Verdict;
  readonly text: string;
  /** The place in the policy's file. */
  readonly rule: SourceRange;
}

const titles = {
  denial: "Denied by policy",
  warning: "Warning from policy",
  failure: "Error in policy",
  note: "Message from policy",
};

export function findingsOf(verdicts: readonly Verdict[], places: Places): readonly Diagnostic[] {
  const groups = Map.groupBy(verdicts.flatMap(remarksOf), ({ kind, verdict, rule }) =>
    JSON.stringify([kind, verdict.policy, rule.filename, rule.start.byte]),
  );
  return [...groups.values()].flatMap((remarks) => findingOf(remarks, places));
}

function remarksOf(verdict: Verdict): readonly Remark[] {
  const { level, range, messages, infos, diagnostics } = verdict;
  const kind = level === "advisory" ? "warning" : "denial";
  const failures = diagnostics.filter(({ severity }) => severity === "error");
  return [
    ...messages.map(({ text, range: rule }): Remark => ({ kind, verdict, text, rule })),
    ...failures.map(({ summary, detail, subject: rule = range }): Remark => {
      return { kind: "failure", verdict, text: `${summary}: ${detail}`, rule };
    }),
    ...infos.map((text): Remark => ({ kind: "note", verdict, text, rule: range })),
  ];
}

function findingOf(remarks: readonly Remark[], places: Places): readonly Diagnostic[] {
  const [first] = remarks;
  if (first === undefined) return [];
  const { kind, rule, verdict } = first;
  const { policy } = verdict;
  const summary = `${titles[kind]} ${quoted(policy)}`;
  if (kind === "note") return [information(summary, policy, listOf(remarks, places))];
  const { address } = verdict.subject;
  const subject = places.rangeOf?.(address);
  const paragraphs = [
    // Without a place, a diagnostic does not show its address.
    remarks.length === 1 && subject ? first.text : listOf(remarks, places),
    `The rule is in ${path.basename(rule.filename)}, line ${rule.start.line}.${kind === "failure" ? " A policy that fails denies the plan." : ""}`,
  ];
  const severity = kind === "warning" ? "warning" : "error";
  const detail = paragraphs.join("\n\n");
  return [{ severity, summary, detail, address, ...(subject && { subject }), extra: { kind: "policy", policy } }];
}

/** Each message once, above the objects that it is about. */
function listOf(remarks: readonly Remark[], places: Places): string {
  const lines = [...Map.groupBy(remarks.slice(0, mostListed), ({ text }) => text)].flatMap(([text, alike]) => [
    text,
    ...alike.map(({ verdict }) => `  ${placed(verdict.subject.address, places)}`),
  ]);
  const more = remarks.length - mostListed;
  return [...lines, ...(more > 0 ? [`  and ${more} more`] : [])].join("\n");
}

function placed(address: string, { rangeOf, directory = "." }: Places): string {
  const range = rangeOf?.(address);
  if (range === undefined) return address;
  const { filename, start } = range;
  return `${address} (${path.isAbsolute(filename) ? path.relative(directory, filename) : filename}:${start.line})`;
}

/** One line, if any verdict is unknown. It ends with "values that are `when`". */
export function unknownCount(verdicts: readonly Verdict[], when: string): readonly Diagnostic[] {
  const unknown = verdicts.filter(({ outcome }) => outcome === "unknown");
  const [first] = unknown;
  if (first === undefined) return [];
  const summary = `Policy checks: ${unknown.length} of ${verdicts.length} must wait for values that are ${when}.`;
  return [information(summary, first.policy, "")];
}

/** For verdicts that are still unknown when the apply has ended. */
export function undecided(verdicts: readonly Verdict[], isFinal: boolean, places: Places): readonly Diagnostic[] {
  const binding = verdicts.filter(({ level }) => level !== "advisory");
  const [first] = binding;
  if (first === undefined) return [];
  const remarks = binding.map(
    (verdict): Remark => ({ kind: "note", verdict, text: verdict.policy, rule: verdict.range }),
  );
  const advice = isFinal
    ? "An apply does not reveal the values that these policies read. Let them check what those values set instead."
    : "These policies read values of objects that this apply has not changed. Apply again with the same policies.";
  const detail = `${advice}\n\n${listOf(remarks, places)}`;
  const extra = { kind: "policy", policy: first.policy } as const;
  return [{ severity: isFinal ? "error" : "warning", summary: "Policies could not be checked", detail, extra }];
}

function information(summary: string, policy: string, detail: string): Diagnostic {
  return { severity: "warning", summary, detail, extra: { kind: "policy", policy, isInformation: true } };
}

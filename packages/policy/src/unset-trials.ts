// A schema or a matcher tests out of sight whether an attribute exists, which one that is not set does. Trials in which the
// unset attributes are absent show whether that costs a finding.
import { type Diagnostic, hasErrors, quoted } from "@landform/diagnostics";
import type { Loader } from "@landform/typescript";
import type { Policy } from "./policy.js";
import type { PolicyValue } from "./policy-value.js";
import type { ObservedResult } from "./run-policy.js";
import { isNewIn, lostVerdict, type Trials } from "./trials.js";

/** `undefined` if the policy's files cannot be loaded without an effect. */
type Run = ObservedResult | undefined;

/** No test of a value's type or content passes both. */
const anyValues: readonly PolicyValue[] = [Object.freeze({ unset: true }), false];

const remedy =
  "An attribute that is not set is null, and nested blocks are an empty list. Test its type or length, or pass a copy without such members.";

/** Whether the policies use a package, or Node's comparison of objects. */
export function testsOutOfSight({ files, modules }: Loader): boolean {
  const hasPackage = [...modules.sourceFiles].some((file) => files.lineOf(file, 1) === undefined);
  return hasPackage || files.texts.some((text) => /deep\w*equal/i.test(text));
}

/**
 * A diagnostic for each unset attribute whose mere presence has cost the policy a finding. `nullable` collects those that it
 * lets pass on purpose, which spares the runs during the apply their trials.
 */
export async function costlyPresence(
  policy: Policy,
  original: ObservedResult,
  trials: Trials,
  nullable: Set<string>,
): Promise<readonly Diagnostic[]> {
  const { seen, read, handled } = original.observation.unset;
  const run = async (names: readonly string[], value: PolicyValue | undefined, mustBeFresh = false): Promise<Run> => {
    const { value: copy } = await trials.copies.take(policy, mustBeFresh);
    const result = copy && (await trials.run(copy, { unset: { names: new Set(names), value } }));
    // A used copy may skip what it has checked before.
    const hasSkipped = result !== undefined && result.observation.steps.reads < original.observation.steps.reads / 2;
    return hasSkipped && !copy?.isFresh && !result.observation.isCutShort ? run(names, value, true) : result;
  };
  /** A test that rejects other values, as `nullable()` does, lets null pass on purpose. */
  const lostFor = async (name: string, mustBeFresh: boolean): Promise<Diagnostic | undefined> => {
    const absent = await run([name], undefined, mustBeFresh);
    const lost = absent && lostVerdict(original, absent);
    if (absent === undefined || lost === undefined) return undefined;
    const site = absent.observation.reportSites.get(lost);
    for (const value of anyValues) {
      const other = await run([name], value, mustBeFresh);
      const verdicts = other?.verdicts.filter(isNewIn(original)) ?? [];
      if (verdicts.some((each) => other?.observation.reportSites.get(each) === site)) return void nullable.add(name);
    }
    return mustBeFresh ? lost : lostFor(name, true);
  };
  const examine = async (names: readonly string[]): Promise<readonly Diagnostic[]> => {
    if (names.length === 0) return [];
    const all = await run(names, undefined);
    const reportsMore = all !== undefined && lostVerdict(original, all) !== undefined;
    if (all === undefined || (all.observation.isCutShort && !reportsMore))
      return unexaminedPresence(policy, original, names);
    if (!reportsMore && !all.hasFailed) return [];
    const found: Diagnostic[] = [];
    for (const name of names) {
      const lost = hasErrors(found) ? undefined : await lostFor(name, false);
      if (lost !== undefined) found.push(mistake(policy, original, name, lost));
    }
    return found;
  };
  // Hiding an attribute that the policy reads itself may lead it past the test of another.
  const open = [...seen.keys()].filter((name) => !handled.has(name) && !nullable.has(name));
  const found = await examine(open.filter((name) => !read.has(name)));
  return found.length > 0 ? found : examine(open.filter((name) => read.has(name)));
}

/** If the policy also reads the attribute, the test may only be one of the object's shape. */
function mistake({ name }: Policy, { observation }: ObservedResult, attribute: string, lost: Diagnostic): Diagnostic {
  const { address } = lost;
  const range = observation.unset.seen.get(attribute)?.range;
  const outcome = `${lost.severity === "error" ? "denied" : "warned about"} ${address ?? "the plan"}`;
  return {
    severity: observation.unset.read.has(attribute) ? "warning" : lost.severity,
    summary: "Mistaken test in a policy",
    detail: `The policy ${quoted(name)} would have ${outcome} if ${quoted(attribute)} were absent, but takes it for being set. ${remedy}`,
    extra: { kind: "policy", policy: name },
    ...(address !== undefined && { address }),
    ...(range && { subject: range }),
  };
}

/** For a policy that cannot run in a trial: a warning if a package has looked at one of these attributes. */
export function unexaminedPresence(
  { name }: Policy,
  { observation }: ObservedResult,
  attributes: Iterable<string>,
): readonly Diagnostic[] {
  const { seen, handled } = observation.unset;
  const attribute = [...attributes].find((each) => seen.get(each) !== undefined && !handled.has(each));
  if (attribute === undefined) return [];
  const range = seen.get(attribute)?.range;
  const detail = `A package gets the unset attribute ${quoted(attribute)}, which passes a test that it is present. landform cannot tell whether that costs the policy ${quoted(name)} a finding, because the policy has effects or is an object. Pass the package a copy without nulls and empty lists, or the policy as a file without effects.`;
  const extra = { kind: "policy", policy: name } as const;
  return [
    { severity: "warning", summary: "Doubtful test in a policy", detail, extra, ...(range && { subject: range }) },
  ];
}

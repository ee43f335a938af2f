import { type AbsResourceInstance, formatAbsResourceInstance } from "@landform/addrs";
import { rawEquals, type Value, withoutMarksDeep } from "@landform/cty";
import type { Diagnostic } from "@landform/diagnostics";
import type { GuardedStep } from "@landform/engine";
import type { ApplyCheck } from "../apply-check.js";
import { withPlannedNulls } from "../final-values.js";
import type { Subject, Verdict } from "../hcl/index.js";
import { keyOf } from "../policy-input.js";
import { denies, findingsOf, identityOf, type Places, undecided, unknownCount, verdictsOf } from "./findings.js";
import type { HclPolicies } from "./load-sets.js";
import { keyOfSubject, type PlanPicture } from "./plan-picture.js";

interface CheckedPlan {
  readonly sets: readonly HclPolicies[];
  readonly picture: PlanPicture;
  readonly unknown: readonly Verdict[];
  readonly hasDeferrals: boolean;
  readonly places: Places;
  readonly masked: (findings: readonly Diagnostic[]) => readonly Diagnostic[];
}

/** Each change pays for judging this many other objects that wait for it, so that their number does not multiply. */
const othersPerStep = 25;

/**
 * Makes the verdicts that were unknown in the plan. Before a change, it judges that object and the objects
 * whose policies search for its type. The end of the apply judges whatever is left.
 */
export class LateVerdicts implements ApplyCheck {
  readonly #plan: CheckedPlan;
  /** The latest verdicts of each subject that are unknown, by its key. */
  readonly #open: Map<string, readonly Verdict[]>;
  /** The keys of the subjects whose policies search for a resource type. */
  readonly #searchers = new Map<string, Set<string>>();
  /** The addresses of the objects that have yet to be created or updated. */
  readonly #outstanding: Set<string>;
  /** Reported at the end, so that many objects are one finding. */
  readonly #held: Verdict[] = [];
  /** The providers that the apply has configured, by address. A verdict on one may still wait for an object. */
  readonly #configured = new Map<string, Subject[]>();
  #credit = 0;
  /** After `finish`: the verdicts that wait for deferred changes. */
  leftOver: readonly Verdict[] = [];

  constructor(plan: CheckedPlan) {
    const { sets, unknown, picture } = plan;
    this.#plan = plan;
    this.#open = Map.groupBy(unknown, ({ subject }) => keyOfSubject(subject));
    this.#outstanding = new Set(
      picture.planned.flatMap(({ operation, address }) => (["create", "update"].includes(operation) ? address : [])),
    );
    const searched = new Map(sets.flatMap(({ files }) => files).map(({ filename, text }) => [filename, typesIn(text)]));
    for (const { subject, range } of unknown)
      for (const type of searched.get(range.filename) ?? [])
        this.#searchers.set(type, (this.#searchers.get(type) ?? new Set<string>()).add(keyOfSubject(subject)));
  }

  async before(step: GuardedStep, value: Value): Promise<readonly Diagnostic[]> {
    const address = keyOf(step);
    if (step.kind === "change") return this.#stopping(address, this.#beforeChange(address, value));
    if (step.kind !== "provider" || !this.#open.has(address)) return [];
    // The instances of a provider block share an address, so its verdicts stay open.
    const subjects = this.#plan.picture.providers({ address, value });
    const denials = this.#judge(subjects).filter(denies);
    const configured = this.#configured.getOrInsert(address, []);
    if (denials.length === 0) configured.push(...subjects);
    return this.#stopping(address, denials);
  }

  applied(instance: AbsResourceInstance, value: Value): void {
    const { picture } = this.#plan;
    const address = formatAbsResourceInstance(instance);
    const planned = picture.object(address)?.attrs;
    if (planned === undefined || value.kind === "null") return;
    picture.learn(address, withPlannedNulls(planned, value));
    this.#outstanding.delete(address);
  }

  async finish(): Promise<readonly Diagnostic[]> {
    const { places, masked, hasDeferrals } = this.#plan;
    const keys = [...this.#open.keys()].filter((key) => !this.#outstanding.has(key));
    const unused = keys.flatMap((key) => {
      const subject = this.#open.get(key)?.[0]?.subject;
      return subject?.kind === "provider" && !this.#configured.has(key) ? subject : [];
    });
    const verdicts = [
      ...this.#judge([...this.#subjects(keys), ...[...this.#configured.values()].flat()]),
      // The arguments of a provider that is not configured never become known.
      ...this.#judge(unused).filter(({ outcome }) => outcome !== "unknown"),
    ];
    const note = "This was found only after the changes had been made. They are recorded in the state.";
    const open = verdicts.filter(({ outcome }) => outcome === "unknown");
    const isComplete = this.#outstanding.size === 0;
    this.leftOver = isComplete && hasDeferrals ? open : [];
    const decided = [...this.#held, ...verdicts.filter(({ outcome }) => outcome !== "unknown")];
    return masked([
      ...findingsOf(decided, places).map((each) => noted(each, note)),
      ...(this.leftOver.length > 0
        ? unknownCount([...decided, ...open], "known only after the deferred changes")
        : undecided(open, isComplete, places)),
    ]);
  }

  /** The denials that stop the change. */
  #beforeChange(address: string, value: Value): readonly Verdict[] {
    const { picture } = this.#plan;
    const planned = picture.object(address);
    picture.learn(address, value);
    if (planned?.attrs === undefined) return [];
    const others = this.#waitingFor(planned.type).filter((key) => key !== address);
    const verdicts = this.#judge(this.#subjects([address, ...others]));
    const isAhead = ({ subject }: Verdict): boolean =>
      subject.address !== address && this.#outstanding.has(keyOfSubject(subject));
    const denials = verdicts.filter(denies);
    if (denials.length > 0) picture.learn(address, planned.attrs);
    // What another object has broken by itself is no reason to stop this one.
    const suspects = denials.map(({ subject }) => keyOfSubject(subject)).filter((key) => key !== address);
    const anyway = new Set(this.#judge(this.#subjects(suspects)).filter(denies).map(identityOf));
    const causes = denials.filter((each) => !anyway.has(identityOf(each)));
    if (causes.length > 0) {
      this.#close(causes.filter((each) => !isAhead(each)));
      return causes;
    }
    picture.learn(address, value);
    // An update that turns out to change nothing is not applied.
    if (planned.priorAttrs && rawEquals(withoutMarksDeep(planned.priorAttrs).value, withoutMarksDeep(value).value))
      this.#outstanding.delete(address);
    // A denial of an object whose turn has not come stops that object.
    const decided = verdicts.filter((each) => each.outcome !== "unknown" && !(denies(each) && isAhead(each)));
    this.#held.push(...decided);
    this.#close(decided);
    return [];
  }

  /** Empty until enough changes have paid for them. */
  #waitingFor(type: string): readonly string[] {
    const keys = this.#searchers.get(type) ?? new Set();
    this.#credit += othersPerStep;
    if (keys.size > this.#credit) return [];
    this.#credit -= keys.size;
    for (const key of keys) if (!this.#open.has(key)) keys.delete(key);
    return [...keys];
  }

  /** Those that have an unknown verdict, with their latest values. A provider is judged when it is configured. */
  #subjects(keys: readonly string[]): readonly Subject[] {
    return keys.flatMap((key) => {
      const subject = this.#open.get(key)?.[0]?.subject;
      return subject === undefined || subject.kind === "provider" ? [] : this.#plan.picture.latest(subject);
    });
  }

  /** Only the verdicts that were unknown so far. */
  #judge(subjects: readonly Subject[]): readonly Verdict[] {
    if (subjects.length === 0) return [];
    const { sets, picture } = this.#plan;
    const open = new Set(subjects.flatMap((subject) => this.#open.get(keyOfSubject(subject)) ?? []).map(identityOf));
    return verdictsOf(sets, subjects, picture.resources).filter((verdict) => open.has(identityOf(verdict)));
  }

  #close(verdicts: readonly Verdict[]): void {
    for (const verdict of verdicts) {
      const key = keyOfSubject(verdict.subject);
      const rest = this.#open.get(key)?.filter((each) => identityOf(each) !== identityOf(verdict)) ?? [];
      if (rest.length === 0) this.#open.delete(key);
      else this.#open.set(key, rest);
    }
  }

  #stopping(address: string, denials: readonly Verdict[]): readonly Diagnostic[] {
    const { places, masked } = this.#plan;
    const note = `This was not known when the plan was made. The apply stopped at ${address}.`;
    return masked(findingsOf(denials, places).map((each) => noted(each, note)));
  }
}

/** A search that this misses is only judged later. */
function typesIn(text: string): ReadonlySet<string> {
  return new Set(Array.from(text.matchAll(/(?<=getresources\(\s*")[\w-]+/g), ([type]) => type));
}

function noted(finding: Diagnostic, note: string): Diagnostic {
  return finding.severity === "error" ? { ...finding, detail: `${finding.detail}\n\n${note}` } : finding;
}

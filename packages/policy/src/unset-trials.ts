// A schema or a matcher tests out of sight whether an attribute exists, which one that is not set does. Trials in which the
// unset attributes are absent show whether that costs a finding.
import { type Diagnostic, quoted } from "@landform/diagnostics";
import type { Loader } from "@landform/typescript";
import type { Policy } from "./policy.js";
import type { PolicyValue } from "./policy-value.js";
import type { ObservedResult } from "./run-policy.js";
import type { StandIns } from "./strict-members.js";
import { isNewIn, lostVerdict, type Trials } from "./trials.js";

/** The forms in which a policy's author may expect what is not set. */
const omissions: readonly StandIns[] = [{}, { forNull: undefined, forBlocks: null }];

const anObject = Object.freeze({ unset: true });
/** A test of the type rejects at least two of these, even if it converts a number. */
const truthyValues: readonly PolicyValue[] = [anObject, Object.freeze([anObject]), 0.5];

const remedy =
  "An attribute that is not set is null, and nested blocks are an empty list. Test its type or length, or pass a copy without such members.";

/** Whether the policies use a package, or Node's comparison of objects. */
export function testsOutOfSight({ files, modules }: Loader): boolean {
  const hasPackage = [...modules.sourceFiles].some((file) => files.lineOf(file, 1) === undefined);
  return hasPackage || files.texts.some((text) => /deep\w*equal/i.test(text));
}

/** The trials for the runs of one policy on one plan. */
export class PresenceTrials {
  readonly #policy: Policy;
  /** The attributes that it lets pass on purpose. They need no further trial during the apply. */
  readonly #optional = new Set<string>();

  constructor(policy: Policy) {
    this.#policy = policy;
  }

  /** A diagnostic if the mere presence of an unset attribute has cost the policy a finding. */
  async examine(original: ObservedResult, trials: Trials): Promise<readonly Diagnostic[]> {
    const { seen, read, handled } = original.observation.unset;
    const open = [...seen.keys()].filter((name) => !handled.has(name));
    // Hiding an attribute that the policy reads itself may lead it past the test of another.
    for (const group of [open.filter((name) => !read.has(name)), open.filter((name) => read.has(name))])
      for (const omission of omissions) {
        const names = group.filter((name) => !this.#optional.has(name));
        const found = await this.#examineGroup({ original, trials, omission }, names);
        if (found.length > 0) return found;
      }
    return [];
  }

  async #examineGroup(setup: Setup, names: readonly string[]): Promise<readonly Diagnostic[]> {
    if (names.length === 0) return [];
    const all = await this.#run(setup, names, setup.omission);
    if (all === undefined || (all.observation.isCutShort && !lostVerdict(setup.original, all)))
      return unexaminedPresence(this.#policy, setup.original, names);
    if (!all.hasFailed && !lostVerdict(setup.original, all)) return [];
    for (const name of names) {
      const found = await this.#mistake(setup, [name]);
      if (found !== undefined) return [found];
    }
    // A test may ask for one of several.
    let needed = names.filter((name) => !this.#optional.has(name));
    if (needed.length < 2 || !(await this.#loses(setup, needed))) return [];
    for (const name of needed) {
      const fewer = needed.filter((each) => each !== name);
      if (await this.#loses(setup, fewer)) needed = fewer;
    }
    return [(await this.#mistake(setup, needed)) ?? []].flat();
  }

  async #loses(setup: Setup, names: readonly string[]): Promise<boolean> {
    const result = await this.#run(setup, names, setup.omission);
    return result !== undefined && lostVerdict(setup.original, result) !== undefined;
  }

  /** What a used copy finds may come from its earlier runs, so fresh ones confirm it. */
  async #mistake(setup: Setup, names: readonly string[], isFresh = false): Promise<Diagnostic | undefined> {
    const { original, omission } = setup;
    const without = await this.#run(setup, names, omission, isFresh);
    const lost = without && lostVerdict(original, without);
    if (without === undefined || lost === undefined) return undefined;
    const site = without.observation.reportSites.get(lost);
    const rejects = async (standIns: StandIns): Promise<boolean> => {
      const other = await this.#run(setup, names, standIns, isFresh);
      const verdicts = other?.verdicts.filter(isNewIn(original)) ?? [];
      return verdicts.some((each) => other?.observation.reportSites.get(each) === site);
    };
    // A test of the type, such as `nullable()`, or one that takes null and no other falsy value, means what it does.
    const hasNull = names.some((name) => !original.observation.unset.blocks.has(name));
    let rejections = hasNull && (await rejects({ forNull: false, forBlocks: anObject })) ? 2 : 0;
    for (const value of truthyValues)
      if (rejections < 2 && (await rejects({ forNull: value, forBlocks: value }))) rejections++;
    const isMeant = rejections >= 2;
    if (!isMeant) return isFresh ? mistake(this.#policy, original, names, lost) : this.#mistake(setup, names, true);
    for (const name of names) this.#optional.add(name);
    return undefined;
  }

  /** `undefined` if the policy's files cannot be loaded without an effect. */
  async #run(
    setup: Setup,
    names: readonly string[],
    standIns: StandIns,
    isFresh = false,
  ): Promise<ObservedResult | undefined> {
    const { value: copy } = await setup.trials.copies.take(this.#policy, isFresh);
    if (copy === undefined) return undefined;
    const result = await setup.trials.run(copy, { unset: { ...standIns, names: new Set(names) } });
    const { steps, isCutShort } = result.observation;
    // A used copy may skip what it has checked before.
    const hasSkipped =
      !isCutShort && result.verdicts.length === 0 && steps.reads < setup.original.observation.steps.reads / 2;
    return hasSkipped && !copy.isFresh && !result.hasFailed ? this.#run(setup, names, standIns, true) : result;
  }
}

interface Setup {
  readonly original: ObservedResult;
  readonly trials: Trials;
  readonly omission: StandIns;
}

/** If the policy also reads the attribute, the test may only be one of the object's shape. */
function mistake(
  { name }: Policy,
  { observation: { unset } }: ObservedResult,
  attributes: readonly string[],
  { address, severity }: Diagnostic,
): Diagnostic {
  const range = unset.seen.get(attributes[0] ?? "")?.range;
  const outcome = `${severity === "error" ? "denied" : "warned about"} ${address ?? "the plan"}`;
  return {
    severity: attributes.some((each) => unset.read.has(each)) ? "warning" : severity,
    summary: "Mistaken test in a policy",
    detail: `The policy ${quoted(name)} would have ${outcome} if ${attributes.map((each) => quoted(each)).join(" and ")} were absent. ${remedy}`,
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

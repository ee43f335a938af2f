// Node has loaded a policy that is passed as an object. It cannot be loaded afresh, and its operations are not observed.
import { type Diagnostic, hasErrors, invariant, quoted } from "@landform/diagnostics";
import { type KeptState, keptStateOf } from "./kept-state.js";
import { placeOf } from "./plan-reads.js";
import type { Policy } from "./policy.js";
import { type Items, variablesKey } from "./policy-input.js";
import { isUnknown, valueAt } from "./policy-value.js";
import { type ObservedResult, type PolicyResult, type PolicyRun, runPolicy, type Trial } from "./run-policy.js";
import type { PolicyCopy } from "./spare-copies.js";
import { viewKind } from "./strict-members.js";
import { costlyNearMisses } from "./trials.js";
import { unexaminedPresence } from "./unset-trials.js";

/** What stays the same for all runs on one plan. */
type Surroundings = Pick<PolicyRun, "input" | "onLate" | "read" | "readUnknown" | "runtime" | "subject">;

/** A copy may wait for something that only the original is told. It gets this much time, and some times the original's. */
const copyTime = { baseMs: 5000, factor: 10 };

const largePlan = 100;

/** For each policy, its check of the last plan in which it has read an unknown value. */
const lastWaiting = new WeakMap<Policy, ObjectPolicy>();

/** The runs of one such policy on one plan. */
export class ObjectPolicy {
  readonly #policy: Policy;
  readonly #surroundings: Surroundings;
  /** By the key of a slot, the locations of the unknown values that it has read. */
  readonly #awaited = new Map<string, Set<string>>();
  /** Its copy has given the same findings for the plan. */
  #hasFaithfulCopy = false;
  #reread: Promise<ReadonlySet<string>> | undefined;

  constructor(policy: Policy, surroundings: Surroundings) {
    this.#policy = policy;
    this.#surroundings = surroundings;
  }

  /** `learned` are the keys of the slots whose values are new, and empty for the plan itself. */
  async run(items: Items, learned: readonly string[]): Promise<PolicyResult> {
    const { input, readUnknown } = this.#surroundings;
    const earlier = learned.length === 0 ? lastWaiting.get(this.#policy) : undefined;
    const unread = new Set(
      earlier === undefined
        ? this.#places(learned, () => true)
        : earlier.#places([...earlier.#awaited.keys()], (key, at) => input.slots.get(key)?.isUnknownAt(at) === true),
    );
    const read = (key: string, location: string): void => void unread.delete(placeOf(key, location));
    const started = performance.now();
    const result = await this.#call(this.#policy, {
      items,
      read: (key, location) => {
        read(key, location);
        this.#surroundings.read(key, location);
      },
      readUnknown: (key, location) => {
        read(key, location);
        readUnknown(key, location);
        this.#awaited.set(key, (this.#awaited.get(key) ?? new Set()).add(location));
      },
    });
    if (hasErrors(result.findings)) return result;
    const timeoutMs = copyTime.baseMs + copyTime.factor * (performance.now() - started);
    // Other values may have led it another way. If it also skips the value for the plan that it read it in, it has kept state.
    const reread = unread.size === 0 ? unread : await (earlier ?? this).#readAgain(earlier !== undefined);
    if ([...unread].some((place) => !reread.has(place)))
      return { findings: [this.#keepsState(earlier ? skips.plan : skips.value)], hasFailed: true };
    if (this.#awaited.size > 0) lastWaiting.set(this.#policy, this);
    const kept = await this.#keptState();
    const examine = (shown: Items): Promise<readonly Diagnostic[]> =>
      kept.without(() => this.#examine(result, { items: shown, timeoutMs, isPlan: learned.length === 0 }));
    // In a large plan, the copy sees all items only to confirm what it has found in those that wait.
    const isFew = learned.length > 0 && input.ranges.size > largePlan && !learned.includes(variablesKey);
    const waiting = learned.flatMap((key) => input.slots.get(key)?.address ?? []);
    const more = isFew && (await examine(input.only(waiting))).length === 0 ? [] : await examine(items);
    const skipped =
      kept.hasOthers && !hasErrors(more)
        ? await this.#skippedForOthers(isFew ? input.only(waiting) : items, timeoutMs)
        : [];
    return { findings: [...result.findings, ...more, ...skipped], hasFailed: false };
  }

  /** It is no error, because a policy may collect facts about one root for the next. */
  async #skippedForOthers(items: Items, timeoutMs: number): Promise<readonly Diagnostic[]> {
    const { verdicts } = await (await this.#keptState()).without(async () => {
      const { policy, runtime } = await this.#dryCopy();
      return this.#callAsItIs(policy, { items, runtime: { ...runtime, timeoutMs }, onLate() {} });
    }, "all");
    const denial = verdicts.find(({ severity }) => severity === "error");
    if (denial === undefined) return [];
    const { name } = this.#policy;
    const detail = `The policy ${quoted(name)} would deny ${denial.address ?? "this plan"}, but for what it has stored when it checked another plan. If that is a cache, declare it inside of check.`;
    return [
      { severity: "warning", summary: "Doubtful code in a policy", detail, extra: { kind: "policy", policy: name } },
    ];
  }

  #places(keys: readonly string[], isKept: (key: string, location: string) => boolean): readonly string[] {
    return keys.flatMap((key) =>
      [...(this.#awaited.get(key) ?? [])].filter((at) => isKept(key, at)).map((at) => placeOf(key, at)),
    );
  }

  /** The unknown values that it reads when it is shown the plan once more. `isLater`: it has seen another plan since. */
  #readAgain(isLater: boolean): Promise<ReadonlySet<string>> {
    const places = new Set<string>();
    const readUnknown = (key: string, location: string): void => void places.add(placeOf(key, location));
    const run = { items: this.#surroundings.input.whole, readUnknown, isAsPlanned: true };
    // In a later plan, nothing hides what it has stored for this one.
    if (isLater) return this.#callAsItIs(this.#policy, run).then(() => places);
    this.#reread ??= this.#call(this.#policy, run).then(() => places);
    return this.#reread;
  }

  /** What a dry copy shows about the tests that the policy makes, the errors that it catches, and its state. */
  async #examine(
    original: ObservedResult,
    { items, timeoutMs, isPlan }: { readonly items: Items; readonly timeoutMs: number; readonly isPlan: boolean },
  ): Promise<readonly Diagnostic[]> {
    const run = ({ policy, runtime }: PolicyCopy, trial?: Trial): Promise<ObservedResult> =>
      this.#callAsItIs(policy, { items, runtime: { ...runtime, timeoutMs }, trial, onLate() {} });
    const result = await run(await this.#dryCopy());
    if (result.isMistaken) return result.findings.slice(-1);
    const { isCutShort, types } = result.observation;
    if (this.#hasFaithfulCopy && hasErrors(result.verdicts)) return [this.#keepsState(skips.verdict)];
    const isWhole = !isCutShort && !result.hasFailed && !hasErrors(result.findings);
    if (isPlan) this.#hasFaithfulCopy = isWhole && result.findings.length === original.findings.length;
    const copies = { take: async () => ({ value: await this.#dryCopy(), diagnostics: [] }) };
    return [
      ...(isPlan ? types.problems(this.#surroundings.subject) : []),
      ...(isWhole || isCutShort ? await costlyNearMisses(this.#policy, result, { copies, run }) : []),
      ...(isWhole ? [] : this.#unexamined(await this.#keptState(), original)),
    ];
  }

  /** Its variables are as they were before the policy first saw the plan. */
  async #dryCopy(): Promise<PolicyCopy> {
    const own = this.#surroundings.runtime;
    own.forObjects ??= (await own.reload(true, [])).value.runtime;
    const runtime = own.forObjects;
    const block = runtime.observer.blockEffect;
    invariant(block !== undefined, "a dry runtime blocks effects");
    const { name, check } = this.#policy;
    const { initial } = await this.#keptState();
    const options = { name: `policy ${name}`, main: check, isShared, initial, block };
    return { policy: Object((await runtime.loader.dryCopies()).copy(this.#policy, options)), runtime, isFresh: true };
  }

  /** A warning if the policy's text has what would need a look. */
  #unexamined(kept: KeptState, original: ObservedResult): readonly Diagnostic[] {
    const found = doubtfulText(kept, original);
    if (found === undefined) return unexaminedPresence(this.#policy, original, original.observation.unset.seen.keys());
    const { name } = this.#policy;
    const detail = `The policy ${quoted(name)} is an object that has effects or uses a package, so landform cannot tell whether its ${quoted(found)} loses a finding. Pass the path of its file instead.`;
    return [
      { severity: "warning", summary: "Policy cannot be examined", detail, extra: { kind: "policy", policy: name } },
    ];
  }

  #keptState(): ReturnType<typeof keptStateOf> {
    const { subject, runtime } = this.#surroundings;
    return keptStateOf(this.#policy, subject.plan, runtime.loader);
  }

  /** Without what it has stored for this plan. */
  async #call(policy: Policy, run: Partial<PolicyRun> & Pick<PolicyRun, "items">): Promise<ObservedResult> {
    return (await this.#keptState()).without(() => this.#callAsItIs(policy, run));
  }

  #callAsItIs(policy: Policy, run: Partial<PolicyRun> & Pick<PolicyRun, "items">): Promise<ObservedResult> {
    return runPolicy(policy, {
      ...this.#surroundings,
      read() {},
      readUnknown() {},
      ...run,
      items: this.#surroundings.input.renewed(run.items),
    });
  }

  #keepsState(problem: string): Diagnostic {
    const { name } = this.#policy;
    const detail = `The policy ${quoted(name)} ${problem}. Declare its caches and other variables inside of check.`;
    return { severity: "error", summary: "Invalid policy", detail, extra: { kind: "policy", policy: name } };
  }
}

const skips = {
  value: "read an unknown value in the plan, but does not read it again now that it is known",
  plan: "read an unknown value in an earlier plan, but does not read it again in this one",
  verdict: "would deny the real values, but for what it has stored when it checked the plan",
};

const otherForm = /undefined\b|void 0|["'](?:\d+|true|false|undefined)["']/.source;

/** Compilers may have removed the spaces. */
const doubtful = new RegExp(
  `\\bcatch\\b(?![^}]*\\b(?:deny|throw|warn)\\b)|\\ballSettled\\b|(?:[=!]==|\\bcase)\\s*(?:${otherForm})|(?:${otherForm})\\s*[=!]==`,
);

/** A `catch`, a comparison that may not fit, a promise as a condition, or an empty list of blocks that it has not looked into. */
function doubtfulText({ code, asyncNames }: KeptState, { observation }: ObservedResult): string | undefined {
  const words = new Set(code.match(/[\w$]+/g));
  const tested = Array.from(code.matchAll(/(?<=(?:!|\bif\s*\()\s*)\w+(?=\()/g), ([name]) => name);
  return (
    doubtful.exec(code)?.[0] ??
    tested.find((name) => asyncNames.includes(name)) ??
    [...observation.noBlocks.values()].find((name) => name !== undefined && words.has(name))
  );
}

function isShared(value: object): boolean {
  return value === isUnknown || value === valueAt || viewKind(value) !== undefined || isUnknown(value);
}

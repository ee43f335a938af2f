// Judges what happens when a person or a pipeline retries one commit.
//
// After a failed or killed apply, the same command runs again up to twice. Then the person follows the error's advice. The promises are
//   1. No apply exits with 0 while the cloud has a fault that an earlier apply has reported, or a second copy of an object.
//   2. No object is destroyed that both the release and the control keep.
//   3. Following the advice ends with exit code 0 and a right cloud.
import { nodeOf } from "../../support/cloud/graph.mjs";
import { addAdvisedRule, settleCreates } from "./advice.mjs";
import { isSameWork } from "./delays.mjs";
import { mismatchesOf } from "./judge.mjs";
import { advisedReplacements, advisedRule, namedFaults, possiblyCreated } from "./messages.mjs";
import { createLocalQueue, createQueue, orderOf, terraformQuietMs } from "./orders.mjs";
import { recordApply, recordOutcome } from "./outcome.mjs";
import { hasOwner, nodeIdOf } from "./owners.mjs";
import { isWrite } from "./plan-limits.mjs";
import { applyOnce, applyWithControl } from "./ways.mjs";

const retries = 2;
const adviceLimit = 5;

export class RetryTrial {
  /** From good to bad. `simulate.mjs` explains them. */
  static verdicts = ["kept", "listed", "broken"];

  /** The write at which this build has met the commit's trouble. The others meet it there too. */
  #struck;
  /** The -replace flags of each apply that has followed advice. */
  #replacements = [];

  /** `reported` has the owners whose faults the history's applies have reported so far, and is kept up to date. */
  constructor(world, { seed, way, commits }, index, control, { release, reported }) {
    const commit = commits[index];
    Object.assign(this, { world, seed, way, commit, control, release, reported });
    this.start = world.snapshot();
    this.requested = world.storedAddresses(commit.graph, commit.replace);
    // Every other kill comes after the cloud has done its part of the call.
    this.isAnswerLost = (seed + index) % 2 === 0;
  }

  /** Resolves to `{ verdict, faults, applies, counts }`. */
  async judge() {
    const { world } = this;
    const attempts = await this.#retry((_call, earlier) => earlier === this.commit.trouble.at);
    const advised = await this.#followAdvice(attempts.at(-1));
    const applies = [...attempts, ...advised.applies];
    const end = world.snapshot();
    const comparison = await this.#compareWithRelease(attempts, applies.at(-1));
    world.restore(end);
    const remark = comparison.ending === undefined ? "" : ` (the release: ${comparison.ending})`;
    const texts = [
      ...applies.flatMap((apply) => this.#hiddenFaults(apply)),
      ...comparison.losses,
      ...advised.faults.map((text) => text + remark),
    ];
    if (applies.at(-1).exitCode !== 0) world.log(`# Keeps failing: ${applies.at(-1).error}`);
    const counts = {
      commits: 1,
      retried: Number(attempts.length > 1),
      advised: Number(advised.isFollowed),
      unadvised: Number(!advised.isFollowed && attempts.at(-1).exitCode !== 0),
      ...comparison.counts,
    };
    const faults = texts.map((text) => ({ kind: text.split(":")[0], text }));
    return { verdict: faults.length > 0 ? "broken" : "kept", faults, applies, counts };
  }

  /** The first apply with its trouble, and the retries. */
  async #retry(strikes) {
    const attempts = [await this.#applyWithTrouble(strikes)];
    while (attempts.at(-1).exitCode !== 0 && attempts.length <= retries)
      attempts.push(await this.#apply(this.way, this.requested));
    return attempts;
  }

  async #applyWithTrouble(strikes) {
    const { world, commit } = this;
    const isKill = commit.trouble?.kind === "kill";
    let [writes, struck, files] = [0];
    const apply = await this.#apply(this.way, this.requested, (call) => {
      if (struck && isKill) throw new Error("The run was killed.");
      if (commit.trouble === undefined || struck || !strikes(call, writes++)) return;
      struck = call;
      if (isKill) ({ files } = world.snapshot());
      if (!(isKill && this.isAnswerLost)) throw new Error("The service is unavailable.");
    });
    this.#struck ??= struck;
    if (files === undefined) return apply;
    // Nothing that the run stores or prints after a kill survives.
    world.restore({ files, data: world.cloud.data });
    return { ...apply, exitCode: 137, output: "" };
  }

  #apply(way, requested, onWrite) {
    const { world, commit } = this;
    const queue = createLocalQueue(orderOf(this.seed), commit.trouble?.kind === "kill");
    world.cloud.intercept = async (call) => {
      if (!isWrite(call)) return;
      await queue(call);
      onWrite?.(call);
    };
    return recordApply(world, () => applyOnce(world, way, commit, requested));
  }

  /** -all has no -replace. */
  #replace(requested) {
    return this.#apply(this.way === "all" ? "rounds" : this.way, requested);
  }

  /** The third promise. */
  async #followAdvice(failed) {
    const applies = [];
    const result = (faults) => ({ applies, faults: faults.map((text) => `advice fails: ${text}`), isFollowed: true });
    let last = failed;
    while (last.exitCode !== 0 && hasAdvice(last) && applies.length < adviceLimit) {
      addAdvisedRule(this.world, last);
      const refused = (await settleCreates(this.world, last)).find(({ code }) => code !== 0);
      if (refused) return result([/Error: .*/.exec(refused.stderr)?.[0] ?? refused.stderr]);
      const isRepeated = possiblyCreated(last).length > 0 || advisedRule(last) !== undefined;
      if (!isRepeated) this.#replacements.push(advisedReplacements(last));
      last = await (isRepeated ? this.#apply(this.way, this.requested) : this.#replace(advisedReplacements(last)));
      applies.push(last);
    }
    if (applies.length === 0) return { applies, faults: [], isFollowed: false };
    if (last.exitCode !== 0) return result([last.error ?? "the same advice comes again"]);
    return result(faultsInCloud(last, this.commit.graph).map(({ text }) => text));
  }

  /** The first promise. Call it for each apply in turn. */
  #hiddenFaults(apply) {
    const { reported } = this;
    const faults = faultsInCloud(apply, this.commit.graph);
    const hidden = faults.filter(({ kind, owner }) => kind === "copy" || reported.has(owner));
    for (const owner of namedFaults(apply)) reported.add(owner);
    // The state of a killed run is no measure of the cloud.
    if (apply.output !== "") for (const owner of reported) if (!hasOwner(faults, { owner })) reported.delete(owner);
    return apply.exitCode === 0 ? hidden.map(({ text }) => `exit code 0: ${text}`) : [];
  }

  /** The `losses` that break the second promise, the `counts` of refusals, and the release's `ending`. */
  async #compareWithRelease(attempts, last) {
    const { world, release, commit } = this;
    const destroyed = attempts[0].before.filter((old) => !keeps(last, old));
    if (release === undefined || (destroyed.length === 0 && attempts.length === 1)) return { losses: [] };
    world.restore(this.start);
    world.log("# Writes of the release");
    world.executable = release;
    const old = await this.#retry((call) => this.#isStruck(call));
    let oldEnd = old.at(-1);
    for (const requested of this.#replacements) oldEnd = await this.#replace(requested);
    world.executable = undefined;

    const isRefused = old.at(-1).exitCode === 0 && (attempts.at(-1).exitCode !== 0 || attempts.length > old.length);
    const isNeedless = isRefused && faultsInCloud(old.at(-1), commit.graph).length === 0;
    const isAfterKill = possiblyCreated(attempts.at(-1)).length > 0;
    const counts = {
      refused: Number(isRefused),
      needless: Number(isNeedless),
      refusedAfterKill: Number(isRefused && isAfterKill),
      needlessAfterKill: Number(isNeedless && isAfterKill),
    };
    const suspects = destroyed.filter((each) => keeps(oldEnd, each));
    const controlEnd = suspects.length > 0 ? await this.#runControl() : undefined;
    return {
      counts,
      ending: oldEnd.error ?? faultsInCloud(oldEnd, commit.graph)[0]?.text ?? "ends well",
      losses: suspects.filter((each) => keeps(controlEnd, each)).map(({ serial }) => `destroyed: ${serial}`),
    };
  }

  /** The control meets the same trouble, and is asked for the same replacements. */
  async #runControl() {
    const { world, control, commit } = this;
    const order = orderOf(this.seed);
    const run = (applied, requested, trouble) =>
      recordOutcome(world, {
        apply: () => applyWithControl(world, { control }, applied, requested),
        queue: control === "exact" ? createLocalQueue(order) : createQueue(order, terraformQuietMs),
        trouble,
        strikes: (call) => this.#isStruck(call),
      });
    world.restore(this.start);
    world.log("# Writes of the control");
    let outcome = await run(commit, this.requested, commit.trouble);
    for (const requested of this.#replacements) outcome = await run(commit, requested);
    return outcome;
  }

  #isStruck(call) {
    return this.#struck !== undefined && isSameWork(this.#struck, call);
  }
}

const keeps = ({ objects }, { serial }) => objects.some((each) => each.serial === serial);

function hasAdvice(apply) {
  const listed = [possiblyCreated, advisedReplacements, namedFaults].flatMap((read) => read(apply));
  return listed.length > 0 || advisedRule(apply) !== undefined;
}

/** How the cloud differs from the state and from the configuration. A state that has stored a fault does not hide it. */
function faultsInCloud(apply, graph) {
  const { objects } = apply;
  const faults = (kind, text, owners) => owners.map((owner) => ({ kind, owner, text: `${text} ${owner}` }));
  const owners = objects.map(({ owner }) => owner);
  const declared = graph.nodes
    .filter(({ kind, keysFrom }) => kind !== "suffix" && !keysFrom)
    .flatMap(({ id, list }) => list?.map((_, index) => `${id}[${index}]`) ?? id);
  const hasOtherSize = (object) => (nodeOf(graph, nodeIdOf(object))?.values.size?.text ?? object.size) !== object.size;
  return [
    ...faults(
      "copy",
      "the cloud has a second copy of",
      owners.filter((owner, index) => owners.indexOf(owner) < index),
    ),
    ...faults(
      "missing",
      "the cloud lacks",
      declared.filter((owner) => !owners.includes(owner)),
    ),
    ...faults(
      "ignored",
      "the cloud has ignored the update of",
      objects.filter(hasOtherSize).map(({ owner }) => owner),
    ),
    ...mismatchesOf(apply),
  ];
}

// Judges the default apply of one commit. landform and the control apply it from the same start, and landform's result goes on.
// The verdicts `staged` and `named` are what "Two promises" in docs/concepts/applies.md allows: the end of Terraform's apply in
// two steps, and an error that says what to run.
import { dependenciesOf } from "../../support/cloud/graph.mjs";
import { findDelays, isSameWork, suspectedWrites } from "./delays.mjs";
import { findWorse, flawsOf, hasFault, isBetter } from "./judge.mjs";
import { advisedReplacements, conditionalReplacements, plannedLosses } from "./messages.mjs";
import {
  createLocalQueue,
  createQueue,
  furtherOrders,
  orderOf,
  repeats,
  terraformQuietMs,
  withSlow,
} from "./orders.mjs";
import { recordOutcome } from "./outcome.mjs";
import { nameOfCall, nodeIdOf } from "./owners.mjs";
import { findMisreports, isNamed } from "./reports.mjs";
import { isHarmOfStaging } from "./staging-harms.mjs";
import { findLateDeletions } from "./starts.mjs";
import { applyWithControl, applyWithLandform, unlimited } from "./ways.mjs";

const signsOfAdditions = /only if|deferred|round/i;
const cureAttempts = 3;

export class DefaultTrial {
  /** From good to bad. Only the last breaks the promise. `simulate.mjs` explains them. */
  static verdicts = ["equal", "better", "named", "staged", "listed", "broken"];

  /** The write at which landform has met the commit's trouble. The control meets it there too. */
  #struck;

  constructor(world, { seed, way, commits }, index, control) {
    const commit = commits[index];
    Object.assign(this, { world, seed, way, commit, control });
    this.start = world.snapshot();
    this.requested = world.storedAddresses(commit.graph, commit.replace);
    this.context = { way, graph: commit.graph, graphs: commits.slice(0, index + 1).map(({ graph }) => graph) };
  }

  /** Resolves to `{ verdict, faults, applies }`. */
  async judge() {
    const { world, commit } = this;
    const outcome = await this.#runLandform(commit, orderOf(this.seed));
    const end = world.snapshot();
    this.#struck = outcome.struck;
    this.context.trouble = outcome.struck && commit.trouble;
    const faults = [...findLateDeletions(outcome), ...findMisreports(outcome), ...(await this.#findDelays(outcome))];
    const result = faults.length > 0 ? { verdict: "broken", faults } : await this.#compare(outcome, end);
    world.restore(end);
    return { ...result, applies: outcome.applies };
  }

  /** Apply the commit from its start with the world's present build, without a verdict. */
  async apply() {
    this.world.restore(this.start);
    const outcome = await this.#runLandform(this.commit, orderOf(this.seed));
    this.#struck = outcome.struck;
    return outcome;
  }

  /** Apply the commit with the control, which meets the trouble where the last `apply` has met it. */
  applyControl() {
    return this.#runControl(this.commit, orderOf(this.seed));
  }

  async #compare(ours, end) {
    const isFlawless = flawsOf(ours).length === 0 && !ours.calls.some(({ error }) => error);
    // Turning off additions that were not used would only repeat the same changes.
    if (this.control === "exact" && isFlawless && !signsOfAdditions.test(ours.output))
      return { verdict: "equal", faults: [] };
    const { faults, reference } = await this.#compareWithPlain(ours);
    if (faults.length === 0) return { verdict: isBetter(ours, reference) ? "better" : "equal", faults };
    const named = faults.filter((fault) => isNamed(fault, ours));
    const uncured = await this.#withoutCured(named, ours, end);
    const open = [...faults.filter((fault) => !named.includes(fault)), ...uncured];
    if (open.length === 0) return { verdict: "named", faults };
    const broken = await this.#withoutStaged(open, ours, reference);
    return broken.length > 0 ? { verdict: "broken", faults: broken } : { verdict: "staged", faults: open };
  }

  /** The `faults` that the control has in none of the orders. */
  async #compareWithPlain(ours) {
    const { commit, context, seed } = this;
    const options = {};
    let reference = await this.#runControl(commit, orderOf(seed));
    let faults = findWorse(ours, reference, context);
    // A provider that waits for its settings is compared with a staged control. But it must not do the harm that staging does.
    const mayStage = this.way === "rounds" && commit.graph.inner && !faults.some(isHarmOfStaging);
    if (mayStage && faults.length + flawsOf(reference).length > 0) {
      options.stages = [[commit.graph.inner.node]];
      reference = await this.#runControl(commit, orderOf(seed), options);
      faults = findWorse(ours, reference, context);
    }
    const tried = [reference];
    for (const order of furtherOrders(seed, ours.calls)) {
      // No order makes the cloud ignore an update.
      if (faults.every(({ kind }) => kind === "ignored")) break;
      if (tried.some(({ calls }) => repeats(order, calls))) continue;
      tried.push(await this.#runControl(commit, order, options));
      const again = findWorse(ours, tried.at(-1), context);
      faults = faults.filter((fault) => hasFault(again, fault));
    }
    return { faults, reference };
  }

  /** Follow landform's advice, and return the faults whose objects are still not right. */
  async #withoutCured(faults, ours, end) {
    const { world, commit, way } = this;
    let left = faults;
    let last = ours.applies.at(-1);
    world.restore(end);
    for (let attempt = 0; attempt < cureAttempts && left.length > 0; attempt++) {
      const requested = advisedReplacements(last);
      // -all has no -replace.
      const apply = () => applyWithLandform(world, way === "all" ? "rounds" : way, untroubled(commit), requested);
      last = await recordOutcome(world, { apply, queue: createLocalQueue(orderOf(this.seed)) });
      left = faults.filter(({ owner }) => flawsOf(last).some((flaw) => flaw.owner === owner));
    }
    return left.map((fault) => ({ ...fault, text: `${fault.text} (the advice does not help)` }));
  }

  /** Leave out the flaws that the control has too if it first applies what the needless replacements wait for. */
  async #withoutStaged(faults, ours, reference) {
    const { graph } = this.commit;
    // With rounds, some needless replacements are not even planned.
    const unplanned = plannedLosses(reference).filter((owner) => !plannedLosses(ours).includes(owner));
    const waiting = [...conditionalReplacements(ours), ...unplanned].map((owner) => nodeIdOf({ owner }));
    const upstream = graph.nodes
      .filter(({ id, keysFrom }) => keysFrom || waiting.includes(id))
      .flatMap((node) => [...dependenciesOf(graph, node)]);
    const stages = graph.nodes.filter(({ id }) => upstream.includes(id)).map(({ id }) => [id]);
    let left = faults;
    for (const order of furtherOrders(this.seed, ours.calls)) {
      for (let count = 1; count <= stages.length && left.length > 0; count++) {
        const flaws = flawsOf(await this.#runControl(this.commit, order, { stages: stages.slice(0, count) }));
        left = left.filter(({ kind, owner }) => !flaws.some((flaw) => flaw.kind === kind && flaw.owner === owner));
      }
    }
    return left;
  }

  async #findDelays(outcome) {
    const commit = untroubled(this.commit);
    for (const slow of suspectedWrites(outcome, this.context, this.commit.parallelism)) {
      this.world.log(`# Writes with a slow ${nameOfCall(slow)}`);
      const order = withSlow(orderOf(this.seed), (call) => isSameWork(slow, call));
      this.world.restore(this.start);
      const [ours, control] = [await this.#runLandform(commit, order), await this.#runControl(commit, order)];
      const faults = findDelays(ours, control, slow, [commit.graph]);
      if (faults.length > 0) return faults;
    }
    return [];
  }

  #runLandform(commit, order) {
    const { world } = this;
    const { trouble } = commit;
    let atKill;
    return recordOutcome(world, {
      apply: () => applyWithLandform(world, this.way, commit, this.requested),
      queue: createLocalQueue(order, trouble?.kind === "kill"),
      trouble,
      strikes(_call, earlier) {
        // Nothing that the run does after a kill survives.
        if (earlier === trouble.at && trouble.kind === "kill") atKill = world.snapshot();
        return earlier === trouble.at;
      },
      recover: () => atKill && world.restore(atKill),
    });
  }

  /** The control survives a kill with all its results, as if every call had failed from then on. */
  #runControl(commit, order, options) {
    const { world, control } = this;
    world.restore(this.start);
    world.log("# Writes of the control");
    return recordOutcome(world, {
      apply: () => applyWithControl(world, { control, ...options }, commit, this.requested),
      queue: control === "exact" ? createLocalQueue(order) : createQueue(order, terraformQuietMs),
      trouble: this.#struck && commit.trouble,
      strikes: (call) => isSameWork(this.#struck, call),
    });
  }
}

const untroubled = (commit) => ({
  ...commit,
  trouble: undefined,
  retired: undefined,
  isSaved: false,
  parallelism: unlimited,
});

// Plays the history of one fleet as its operator would, and judges each apply.
// The headings in the comments are those of docs/guides/rollouts.md.
import { createRandom } from "../../support/random.mjs";
import { errorPrefix } from "./cluster.mjs";
import { addressOf, codeOf, nodeAddressOf } from "./code.mjs";
import { generateFleet, withoutTrap } from "./fleet.mjs";
import { Outcomes } from "./outcomes.mjs";
import { Promises } from "./promises.mjs";
import { deadForGood, isHold, possibleOrphans, repairsAfter } from "./repairs.mjs";
import { withTrouble } from "./trouble.mjs";

/** A fault after which the history cannot go on. */
class Fault extends Error {}

const outdatedPeers = "Objects have old values of other members";

/**
 * Resolves to the `faults` and the `events` that the history has met.
 * The operator repeats each failed command up to `retries` times.
 */
export async function playFleet(world, seed, { hasRule, retries }) {
  const history = new History(world, seed, hasRule, retries);
  try {
    await history.play();
  } catch (error) {
    if (!(error instanceof Fault)) throw error;
    history.faults.push(error.message);
  }
  return { events: history.events, faults: history.faults };
}

class History {
  events = [];
  /** The history goes on after a broken promise, so that a listed fault hides no later one. */
  faults = [];
  #world;
  #fleet;
  #shape;
  #random;
  #hasRule;
  #retries;
  #outcomes;
  #values;
  /** Of the present episode. */
  #promises;
  #failedUpdates = [];
  #wasKilled = false;
  #checkouts = "none";
  /** A lock costs a process, and only a journal needs one. */
  #lock = "-lock=false";

  constructor(world, seed, hasRule, retries) {
    this.#world = world;
    this.#fleet = generateFleet(seed);
    this.#shape = this.#fleet.shape;
    this.#random = createRandom(seed);
    this.#hasRule = hasRule;
    this.#retries = retries;
    this.#outcomes = new Outcomes(world.cluster);
  }

  async play() {
    this.#world.log(JSON.stringify(this.#fleet));
    this.#world.restore({ files: { "landform.roots.hcl": 'root "." {}\n' } });
    let suspects = await this.#found();
    for (const episode of this.#fleet.episodes) {
      await this.#playEpisode(episode, suspects);
      await this.#compareWithTerraform();
      suspects = [];
    }
    const { code } = await this.#world.terraform(["plan", "-lock=false", "-detailed-exitcode"]);
    if (code !== 0) throw new Fault("Terraform's plan is not empty");
  }

  /** Bring all members up. Resolves to those that the state still shows as unhealthy. */
  async #found() {
    const { cluster } = this.#world;
    const { first, founding } = this.#fleet;
    this.#promises = new Promises(cluster, []);
    cluster.sickness = founding.sickness;
    await this.#checkOut({ ...first, image: founding.sickness?.value ?? first.image });
    const result = await this.#apply();
    if (founding.kind === "none") {
      this.#expectSuccess(result, "the first apply fails");
      return [];
    }
    this.events.push(`first apply with ${founding.kind}`);
    if (founding.kind !== "bad image") cluster.recover();
    if (founding.kind === "slow boot") return cluster.wanted;
    await this.#checkOut(first);
    await this.#repair();
    return [];
  }

  async #playEpisode({ values, trouble, reactions, last, mishap, checkouts }, suspects) {
    const { cluster } = this.#world;
    const tainted = mishap.kind === "taint" ? mishap.victims : [];
    this.#promises = new Promises(cluster, [...suspects, ...tainted], mishap.after && mishap);
    this.#failedUpdates = [];
    this.#wasKilled = false;
    this.#checkouts = checkouts;
    this.#lock = `-lock=${trouble.kind === "kill"}`;
    cluster.sickness = trouble.sickness;
    await this.#suffer(mishap);
    await this.#checkOut(values);
    while (this.#shape.trap !== undefined) await this.#meetTrap();
    if (reactions.length > 0) await this.#apply({ trouble });
    for (const reaction of reactions.slice(0, -1)) await (reaction === "refresh" ? this.#refresh() : this.#apply());
    this.events.push(...reactions);
    if (reactions.at(-1) === "recovery") cluster.recover();
    await this.#checkOut(last);
    await this.#repair();
  }

  async #suffer({ kind, victims }) {
    const { cluster } = this.#world;
    if (kind !== "none") this.events.push(kind);
    if (kind === "vanished node") cluster.lose(["node", "attachment"], victims);
    if (kind === "vanished attachment") cluster.lose(["attachment"], victims);
    for (const member of victims) {
      if (kind === "death") cluster.kill(member);
      if (kind !== "taint") continue;
      this.#outcomes.noteTaint(member);
      const result = await this.#world.landform(["taint", "-lock=false", nodeAddressOf(this.#shape, member)]);
      this.#expectSuccess(result, "taint fails");
    }
  }

  async #meetTrap() {
    const { trap } = this.#shape;
    if (this.#hasRule) {
      const staying = this.#values.keys.filter((key) => this.#world.cluster.nodeOf(key) !== undefined);
      const { isRefused } = await this.#apply({ hasTrap: true });
      // "Plans that are refused": if one wave replaces all members that stay, the plan can be rolled.
      if (!isRefused && staying.length > this.#shape.size) throw new Fault(`not refused: ${trap}`);
      if (isRefused) this.events.push("refusal");
    }
    this.#shape = withoutTrap(this.#shape);
    await this.#checkOut(this.#values);
  }

  /** Apply code that is healthy, and follow the errors until all members are up. */
  async #repair() {
    const { cluster } = this.#world;
    await this.#followErrors();
    if (cluster.dead.length > 0) await this.#followErrors({ replace: deadForGood(cluster, this.#values) });
    if (cluster.down.length > 0) throw new Fault("a member was never checked");
  }

  async #followErrors(options = {}) {
    const { cluster } = this.#world;
    let result = await this.#apply(options);
    let mostUp = cluster.up.length;
    const tried = new Set();
    while (result.code !== 0) {
      // "Health checks": the check of a dead member stops the apply, and so does one that sees an unhealthy other member.
      const isBlocked = this.#checksSeeOthers && (result.hadUnhealthy || cluster.unhealthy.length > 0);
      const isStoppedByCheck = hasFailedCheck(result) && (isBlocked || cluster.dead.length > 0);
      // `#attempt` has judged the errors of landform's own.
      if (!result.hasOwnError && !isStoppedByCheck)
        this.faults.push(`the apply of healthy code fails (${firstError(result)})`);
      // The same step after the same error is worth a second try only once a member has come back.
      const nameOf = (step) => `${step.name} after ${firstError(result)}`;
      const step = repairsAfter(result, cluster, this.#values).find((each) => !tried.has(nameOf(each)));
      if (step === undefined) throw new Fault(`the errors lead to no repair (${firstError(result)})`);
      // "When most members are down": only a cluster without a quorum may not come back one member at a time.
      if (step.isDetour && !isBlocked && cluster.up.length > cluster.wanted.length / 2)
        this.faults.push("the next apply does not take a dead member first");
      tried.add(nameOf(step));
      result = await this.#takeStep(step);
      if (cluster.up.length > mostUp) tried.clear();
      mostUp = Math.max(mostUp, cluster.up.length);
    }
  }

  /** A full apply follows a targeted one. */
  async #takeStep(step) {
    const { name, targets, member } = step;
    this.events.push(name);
    const result = await this.#apply(step);
    if (member !== undefined) this.#world.cluster.boot([member]);
    return targets === undefined ? result : this.#apply();
  }

  /** A check of other members than its own also stops their repair. So does the seed's data source, which has one instance. */
  get #checksSeeOthers() {
    const { check, seed } = this.#shape;
    return check.startsWith("cluster") || (check === "member data" && seed === "member");
  }

  /** "The rules": a sibling that lists its peers gets the old values of later members, and needs a second apply. */
  #isDocumentedStop(result) {
    if (isHold(result)) return this.#mayHold;
    return this.#shape.hasPeers && firstError(result) === outdatedPeers;
  }

  /** "When the rollout is held": a failed update has stored its value, or a hidden one, and no check can be read. */
  get #mayHold() {
    if (this.#shape.check.endsWith("data")) return false;
    const hasSetting = (member) => this.#world.cluster.nodeOf(member)?.setting === this.#values.setting;
    const explains = ({ subject, hasEffect }) => this.#shape.hidesSetting || (hasEffect && hasSetting(subject));
    return this.#failedUpdates.some(explains);
  }

  async #checkOut(values) {
    const { keys } = this.#values ?? {};
    const hasNewModules = keys === undefined || (this.#shape.layout === "named" && keys !== values.keys);
    this.#values = values;
    this.#world.write(codeOf(this.#shape, values, this.#hasRule));
    if (hasNewModules) this.#expectSuccess(await this.#world.landform(["init"]), "init fails");
  }

  /** As in Terraform, a refresh reads the checks, and fails with them. */
  async #refresh() {
    const result = await this.#world.landform(["apply", "-refresh-only", "-auto-approve", this.#lock]);
    if (!hasFailedCheck(result)) this.#expectSuccess(result, "the refresh fails");
  }

  /** Run one command, and repeat it while it fails. Only the first attempt meets the `trouble`. */
  async #apply({ trouble, ...options } = {}) {
    let result = await this.#attempt({ ...options, trouble });
    for (let retry = 0; retry < this.#retries && result.code !== 0; retry++) {
      this.events.push("same command again");
      result = await this.#attempt(options);
    }
    const addresses = possibleOrphans(result);
    if (addresses.length === 0) return result;
    await this.#discard(addresses);
    const next = await this.#apply(options);
    if (possibleOrphans(next).length > 0) throw new Fault("the apply is still refused after -discard");
    return next;
  }

  /** The operator deletes those of the named objects that exist, and no others. */
  async #discard(addresses) {
    const { cluster } = this.#world;
    const found = cluster.orphans.filter((orphan) => addresses.includes(addressOf(this.#shape, orphan)));
    this.events.push(found.length > 0 ? "refusal for an orphan" : "refusal without an orphan");
    cluster.remove(found);
    for (const address of addresses) {
      const result = await this.#world.landform(["state", "recover", "-discard", address]);
      this.#expectSuccess(result, "-discard fails");
    }
  }

  /** `size` is the rule's `rollout` for this apply alone. */
  async #attempt({ trouble, targets = [], replace = [], size = this.#shape.size, hasTrap = false }) {
    const world = this.#world;
    const { cluster } = world;
    this.#startCheckout(size);
    cluster.declare(this.#shape, this.#values.keys);
    const hadUnhealthy = cluster.unhealthy.length > 0;
    const faults = this.#promises.watch(this.#values, size);
    const judgeOutcome = this.#outcomes.watch(this.#values, { targets, replace });
    const flags = [...targets.map((each) => `-target=${each}`), ...replace.map((each) => `-replace=${each}`)];
    const result = await withTrouble(world, this.#random, trouble, () => this.#runApply(flags));
    cluster.onDown = cluster.onDisturbed = () => {};
    this.#noteEvents(result, trouble);
    this.faults.push(...faults, ...judgeOutcome(result));
    // No error can name an orphan without a journal, or after a revert, so the operator looks for them at once.
    if (!this.#shape.recovery || this.#retries === 0) cluster.remove(cluster.orphans);

    const hasOwnError = result.code !== 0 && !result.output.includes(errorPrefix);
    const isRefused = hasOwnError && result.writes === 0;
    const isTrapped = hasTrap && firstError(result)?.startsWith("Cannot roll out");
    // "Objects that may already exist", in docs/reference/recovery.md.
    const isExpected = isTrapped || (this.#wasKilled && possibleOrphans(result).length > 0);
    if (hasOwnError && !(isRefused && isExpected) && !this.#isDocumentedStop(result))
      this.faults.push(`${isRefused ? "a needless refusal" : "an error of landform's own"} (${allErrors(result)})`);
    // Only a check finds a sick member, and a target may leave it out. `Outcomes` judges what an error has reported.
    const isNoticed = this.#shape.check !== "none" && targets.length === 0;
    if (result.code === 0 && isNoticed && cluster.sick.length > 0)
      this.faults.push("the apply succeeds with a sick member");
    return { ...result, hasOwnError, isRefused, hadUnhealthy };
  }

  #startCheckout(size) {
    this.#world.write({
      "landform.hcl": codeOf({ ...this.#shape, size }, this.#values, this.#hasRule)["landform.hcl"],
    });
    if (this.#checkouts === "none") return;
    this.events.push("fresh checkout");
    this.#world.cluster.lose(["file"]);
    if (this.#checkouts === "first") this.#checkouts = "none";
  }

  #noteEvents({ output, hasStruck, failedUpdates, isKilled }, trouble) {
    this.events.push("apply");
    if (hasStruck) this.events.push(isKilled && !this.#shape.recovery ? "kill without a journal" : trouble.kind);
    if (output.includes("Unhealthy:")) this.events.push("failed check");
    if (!isKilled && failedUpdates.some(({ hasEffect }) => hasEffect)) this.events.push("failed update with effect");
    if (isKilled) this.#wasKilled = true;
    else this.#failedUpdates.push(...failedUpdates);
  }

  async #runApply(flags) {
    const world = this.#world;
    if (!this.#shape.savesPlans) return world.landform(["apply", "-auto-approve", this.#lock, ...flags]);
    const planned = await world.landform(["plan", `-out=${world.planFile}`, this.#lock, ...flags]);
    return planned.code === 0 ? world.landform(["apply", this.#lock, world.planFile]) : planned;
  }

  /** Terraform applies the same code to an empty cluster. */
  async #compareWithTerraform() {
    const world = this.#world;
    const [ours, snapshot] = [world.describe(), world.snapshot()];
    const code = Object.entries(snapshot.files).filter(([name]) => !name.startsWith("terraform.tfstate"));
    world.restore({ files: Object.fromEntries(code) });
    this.#expectSuccess(await world.terraform(["apply", "-auto-approve", "-lock=false"]), "Terraform fails");
    const theirs = world.describe();
    world.restore(snapshot);
    if (ours.join("\n") === theirs.join("\n")) return;
    world.log(["Ours:", ...ours, "Terraform's:", ...theirs].join("\n"));
    throw new Fault("the objects differ from Terraform's");
  }

  #expectSuccess(result, fault) {
    if (result.code !== 0) throw new Fault(`${fault} (${firstError(result)})`);
  }
}

function hasFailedCheck({ output }) {
  return /Unhealthy: |There is no quorum/.test(output);
}

function allErrors({ output }) {
  return [...new Set(output.match(/(?<=^Error: ).*/gm))].join("; ");
}

function firstError({ output }) {
  return /^Error: (.*)/m.exec(output)?.[1];
}

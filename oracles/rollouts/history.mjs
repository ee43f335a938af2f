// Plays the history of one fleet as its operator would, and judges each apply.
import { createRandom } from "../../tests/kit/random.mjs";
import { errorPrefix } from "./cluster.mjs";
import { addressesOf, codeOf } from "./code.mjs";
import { generateFleet, withoutTrap } from "./fleet.mjs";
import { withTrouble } from "./trouble.mjs";

class Fault extends Error {}

/** Resolves to the first `fault`, if there is one, and the `events` that the history has met. */
export async function playFleet(world, seed, hasRule) {
  const history = new History(world, seed, hasRule);
  try {
    await history.play();
    return { events: history.events };
  } catch (error) {
    if (!(error instanceof Fault)) throw error;
    return { events: history.events, fault: error.message };
  }
}

class History {
  events = [];
  #world;
  #fleet;
  #shape;
  #random;
  #hasRule;
  #values;
  /** Since the fleet was last healthy: the members that calls have taken down, and whether a run was killed. */
  #touched = new Set();
  #wasKilled = false;
  /** A lock costs a process, and only a journal needs one. */
  #lock = "-lock=false";

  constructor(world, seed, hasRule) {
    this.#world = world;
    this.#fleet = generateFleet(seed);
    this.#shape = this.#fleet.shape;
    this.#random = createRandom(seed);
    this.#hasRule = hasRule;
  }

  async play() {
    const { first, episodes } = this.#fleet;
    this.#world.log(JSON.stringify(this.#fleet));
    this.#world.restore({ files: { "landform.roots.hcl": 'root "." {}\n' } });
    this.#world.cluster.sickness = undefined;
    await this.#checkOut(first);
    this.#expectSuccess(await this.#apply(), "the first apply fails");
    for (const episode of episodes) {
      await this.#playEpisode(episode);
      await this.#compareWithTerraform();
    }
    const { code } = await this.#world.terraform(["plan", "-lock=false", "-detailed-exitcode"]);
    if (code !== 0) throw new Fault("Terraform's plan is not empty");
  }

  async #playEpisode({ values, trouble, reactions, last }) {
    const { cluster } = this.#world;
    this.#touched.clear();
    this.#wasKilled = false;
    this.#lock = `-lock=${trouble.kind === "kill"}`;
    cluster.sickness = trouble.sickness;
    await this.#checkOut(values);
    while (this.#shape.trap !== undefined) await this.#meetTrap();
    let result = await this.#apply({ trouble });
    for (const [index, reaction] of reactions.entries()) {
      this.events.push(reaction);
      if (index === reactions.length - 1) await this.#checkOut(last);
      result = await this.#apply();
    }
    if (result.code !== 0 && this.#canBlockRepairs) result = await this.#repairCulprits();
    this.#expectSuccess(result, "the apply of healthy code fails");
    if (/^Warning: /m.test(result.output)) {
      this.events.push("apply after a warning");
      this.#expectSuccess(await this.#apply(), "the apply after a warning fails");
    }
    if (cluster.down.length > 0) throw new Fault("a member was never checked");
  }

  async #meetTrap() {
    const { trap } = this.#shape;
    if (this.#hasRule) {
      const { isRefused } = await this.#apply({ mayRefuse: true });
      // If one wave replaces all members that stay, the plan may have an order after all.
      if (!isRefused && this.#values.keys.length > this.#shape.size) throw new Fault(`not refused: ${trap}`);
      if (isRefused) this.events.push("refusal");
    }
    this.#shape = withoutTrap(this.#shape);
    await this.#checkOut(this.#values);
  }

  /** A check of other members than its own also stops their repair. So does the seed's data source, which has one instance. */
  get #canBlockRepairs() {
    const { check, seed } = this.#shape;
    return check.startsWith("cluster") || (check === "member data" && seed === "member");
  }

  /** Use `-target` on each sick member. Those that stay sick are cured by hand. */
  async #repairCulprits() {
    const { cluster } = this.#world;
    for (const member of cluster.sick) {
      this.events.push("repair with -target");
      // A target also selects the seed, but not the check, which the apply then would not read.
      await this.#apply({ targets: addressesOf(this.#shape, member), mayRefuse: this.#shape.seed !== "none" });
    }
    if (cluster.sick.length > 0) this.events.push("repair by hand");
    cluster.sickness = undefined;
    return this.#apply();
  }

  async #checkOut(values) {
    const hasNewModules = this.#values === undefined || this.#shape.layout === "named";
    this.#values = values;
    this.#world.write(codeOf(this.#shape, values, this.#hasRule));
    if (hasNewModules) this.#expectSuccess(await this.#world.landform(["init"]), "init fails");
  }

  async #apply({ trouble, targets = [], mayRefuse = false } = {}) {
    const { cluster } = this.#world;
    cluster.declare(this.#shape, this.#values.keys);
    const faults = this.#watchMembers(targets.length > 0);
    const result = await withTrouble(this.#world, this.#random, trouble, () => this.#runApply(targets));
    cluster.onDown = () => {};
    this.events.push("apply");
    if (result.hasStruck)
      this.events.push(trouble.kind === "kill" && !this.#shape.recovery ? "kill without a journal" : trouble.kind);
    if (result.output.includes("Unhealthy:")) this.events.push("failed check");
    this.#wasKilled ||= result.hasStruck && trouble.kind === "kill";
    if (faults.length > 0) throw new Fault(faults[0]);

    const hasOwnError = result.code !== 0 && !result.output.includes(errorPrefix);
    const isRefused = hasOwnError && result.writes === 0;
    if (hasOwnError && !(isRefused && mayRefuse))
      throw new Fault(`${isRefused ? "a needless refusal" : "an error of landform's own"} (${firstError(result)})`);
    if (result.code === 0 && targets.length === 0 && cluster.sick.length > 0)
      throw new Fault("the apply succeeds with a sick member");
    return { ...result, isRefused };
  }

  /** The result collects the faults of the next apply. */
  #watchMembers(isTargeted) {
    const { cluster } = this.#world;
    const faults = [];
    const takenDown = new Set();
    // After a kill, nobody knows which members of the last wave are sound.
    const damaged = this.#wasKilled || isTargeted ? [] : cluster.down;
    cluster.onDown = (member) => {
      const isSound = !this.#touched.has(member);
      if (cluster.down.length > this.#shape.size) faults.push("too many members are down");
      if (isSound && cluster.sick.some((other) => damaged.includes(other)))
        faults.push("a sound member goes down before a sick one is repaired");
      if (takenDown.has(member)) faults.push("one apply takes a member down twice");
      takenDown.add(member);
      this.#touched.add(member);
    };
    return faults;
  }

  async #runApply(targets) {
    const world = this.#world;
    const flags = [this.#lock, ...targets.map((address) => `-target=${address}`)];
    if (!this.#shape.savesPlans) return world.landform(["apply", "-auto-approve", ...flags]);
    const planned = await world.landform(["plan", `-out=${world.planFile}`, ...flags]);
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

function firstError({ output }) {
  return /^Error: (.*)/m.exec(output)?.[1];
}

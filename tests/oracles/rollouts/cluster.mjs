// A cluster in memory, which knows who is up. It knows nothing of waves.

/** The start of every error of the cluster, which tells such an error from one of landform's own. */
export const errorPrefix = "The cluster says";

export function membersOf(shape, keys) {
  return [...keys, ...(shape.seed === "member" ? ["seed"] : [])];
}

/** Two objects with the same name are copies of each other. */
export function nameOf({ kind, member, role }) {
  return `${kind} ${member ?? role}`;
}

/**
 * A member is up if one of its nodes has booted, is neither sick nor dead, and has its disk if it needs one.
 * Where there is a health check, a new or updated node boots only when a check waits for it, which is the slowest that it can be.
 */
export class Cluster {
  /**
   * Plain data, so that a kill can be played back. `served` has the members that have been up, and have not left.
   * `casualties` has those that went down without a call, until they are up again.
   * `orphans` has the IDs of the objects that a killed apply has created, and not recorded.
   */
  data = { objects: {}, serial: 0, served: [], casualties: [], orphans: [] };
  shape;
  /** The members that the present code declares. */
  wanted = [];
  /** Keeps the nodes of its `victims` down while their `argument` has its `value`. With `failsCalls`, the provider notices. */
  sickness;
  /** Runs each call, as `perform`. It may wait or throw, before or after that. */
  intercept = async (_call, perform) => perform();
  /** Gets each member that a call takes down. */
  onDown = (_member) => {};
  /** Gets each member that comes up. */
  onUp = (_member) => {};
  /** Gets each member whose node or disk a call stops or deletes, whether it was up or not. */
  onDisturbed = (_member) => {};

  get objects() {
    return Object.values(this.data.objects);
  }

  get orphans() {
    return this.objects.filter(({ id }) => this.data.orphans.includes(id));
  }

  /** The members that have served, and are not up. */
  get down() {
    return this.data.served.filter((member) => !this.isUp(member));
  }

  /** The wanted members whose newest node is sick. */
  get sick() {
    return this.wanted.filter((member) => this.#isSick(this.nodeOf(member)));
  }

  /** The wanted members whose newest node has died. An update or a replacement brings it back. */
  get dead() {
    return this.wanted.filter((member) => this.nodeOf(member)?.isDead);
  }

  get up() {
    return this.wanted.filter((member) => this.isUp(member));
  }

  /** The wanted members that need a repair, and not only time. */
  get unhealthy() {
    const { sick, casualties } = this;
    return this.wanted.filter((member) => sick.includes(member) || casualties.includes(member));
  }

  get casualties() {
    return this.data.casualties.filter((member) => this.wanted.includes(member));
  }

  /** A cluster in which nobody is up starts only once most of its nodes exist. */
  get lacksQuorum() {
    const { wanted, shape } = this;
    const existing = wanted.filter((member) => this.nodeOf(member) !== undefined);
    return (
      shape.needsQuorum && existing.length <= wanted.length / 2 && !this.data.served.some((each) => this.isUp(each))
    );
  }

  nodeOf(member) {
    return this.#nodesOf(member).at(-1);
  }

  /** Whether a member that is wanted, or has not left yet, is down for another reason than a death. */
  isUnready(member) {
    const isReady = this.#nodesOf(member).some((node) => node.hasBooted && this.#works({ ...node, isDead: false }));
    return !isReady && (this.wanted.includes(member) || this.data.served.includes(member));
  }

  isUp(member) {
    return this.#nodesOf(member).some((node) => node.hasBooted && this.#works(node));
  }

  /** A member that is down no longer counts once the code drops it. */
  declare(shape, keys) {
    this.shape = shape;
    this.wanted = membersOf(shape, keys);
    this.data.served = this.data.served.filter((member) => this.wanted.includes(member) || this.isUp(member));
  }

  kill(member) {
    for (const node of this.#nodesOf(member)) node.isDead = true;
    this.data.casualties.push(member);
  }

  /** Delete the objects of `kinds` behind the state's back: those of `members`, or all. */
  lose(kinds, members) {
    for (const { id, kind, member } of this.objects)
      if (kinds.includes(kind) && (members?.includes(member) ?? true)) delete this.data.objects[id];
    this.data.casualties.push(...(members ?? []));
  }

  /** The operator deletes `objects` by hand. */
  remove(objects) {
    for (const { id } of objects) delete this.data.objects[id];
  }

  /** The sickness ends, and the nodes that it has kept down come up by themselves. */
  recover() {
    const { sick } = this;
    this.sickness = undefined;
    this.boot(sick);
  }

  /** The operator waits for the nodes of `members`, as a check would. */
  boot(members) {
    this.#watch(() => {
      for (const node of members.flatMap((member) => this.#nodesOf(member))) node.hasBooted = true;
    });
  }

  create(kind, settings) {
    return this.#call("create", kind, settings, () => {
      if (kind === "check") return { ...this.#check(settings), id: "check" };
      for (const id of [settings.node, settings.template])
        if (id && !(id in this.data.objects)) throw new Error(`${id} does not exist.`);
      if (kind === "node" && this.#failsCalls(settings)) throw new Error("The node cannot be created.");
      const id = `#${++this.data.serial}#`;
      return this.#store({ ...settings, kind, id });
    });
  }

  /** An update restarts a node, which is down at least while the call runs. If it fails then, it has taken effect. */
  async update(kind, planned) {
    const { id } = planned;
    if (kind === "node")
      await this.#call("stop", kind, planned, () => Object.assign(this.data.objects[id], { hasBooted: false }));
    return this.#call("update", kind, planned, () => {
      const updated = this.#store({ ...planned, kind });
      if (kind === "node" && this.#failsCalls(updated)) throw new Error("The node has not come back.");
      return updated;
    });
  }

  delete(kind, prior) {
    return this.#call("delete", kind, prior, () => {
      if (this.objects.some(({ node }) => node === prior.id)) throw new Error(`${prior.id} has an attachment.`);
      delete this.data.objects[prior.id];
    });
  }

  readHealth(settings) {
    return this.#call("read", "health", settings, () => this.#check(settings));
  }

  /** What a person sees: each object, with the names of others in place of their IDs. `outputs` are treated alike. */
  describe(outputs) {
    const lines = this.objects.map((object) => {
      const { id, revision, hasBooted, ...settings } = object;
      return `${nameOf(object)}: ${JSON.stringify(Object.entries(settings).sort(([a], [b]) => a.localeCompare(b)))}`;
    });
    const named = (id) => (id in this.data.objects ? nameOf(this.data.objects[id]) : "something deleted");
    return [...lines, `outputs: ${JSON.stringify(outputs)}`].map((line) => line.replaceAll(/#\d+#/g, named)).sort();
  }

  async #call(operation, kind, { member, role, scope }, perform) {
    const disturbs = ["stop", "delete"].includes(operation) && ["node", "attachment"].includes(kind);
    const watched = () => {
      const result = this.#watch(perform);
      if (disturbs) this.onDisturbed(member);
      return result;
    };
    try {
      return await this.intercept({ operation, kind, subject: member ?? role ?? scope }, watched);
    } catch (error) {
      throw new Error(`${errorPrefix}: ${error.message}`);
    }
  }

  #watch(perform) {
    const wereUp = this.data.served.filter((member) => this.isUp(member));
    try {
      return perform();
    } finally {
      this.#takeStock(wereUp);
    }
  }

  #takeStock(wereUp) {
    for (const member of wereUp.filter((each) => !this.isUp(each))) this.onDown(member);
    for (const member of this.up.filter((each) => !wereUp.includes(each))) this.onUp(member);
    const hasLeft = (member) => !this.wanted.includes(member) && this.#nodesOf(member).length === 0;
    const served = new Set([...this.data.served, ...this.wanted.filter((member) => this.isUp(member))]);
    this.data.served = [...served].filter((member) => !hasLeft(member));
    this.data.casualties = this.data.casualties.filter((member) => !this.isUp(member));
  }

  #store(object) {
    const node = { revision: `r${++this.data.serial}`, hasBooted: this.shape.check === "none" };
    this.data.objects[object.id] = object.kind === "node" ? { ...object, ...node } : object;
    return this.data.objects[object.id];
  }

  /** A member's own check of the cluster runs beside its wave's other changes, so it only looks for sick peers. */
  #check(settings) {
    const { member, scope, image } = settings;
    const hasJoined = (each) => this.data.served.includes(each) || this.#nodesOf(each).length > 0;
    const awaited = member === null ? this.wanted.filter(hasJoined) : [member];
    const nodes = awaited.map((each) => this.nodeOf(each));
    for (const node of nodes) if (node !== undefined) node.hasBooted = true;
    const passes = (node) => node !== undefined && this.#works(node) && (image ?? node.image) === node.image;
    const failing = awaited.filter((_, index) => !passes(nodes[index]));
    const unhealthy = new Set([...failing, ...(scope === "cluster" ? this.sick : [])]);
    if (unhealthy.size > 0) throw new Error(`Unhealthy: ${[...unhealthy].join(", ")}.`);
    return settings;
  }

  #nodesOf(member) {
    return this.objects.filter((object) => object.kind === "node" && object.member === member);
  }

  #works(node) {
    const needsDisk = this.shape.hasAttachments && node.member !== "seed";
    return (
      !this.#isSick(node) && !node.isDead && (!needsDisk || this.objects.some((object) => object.node === node.id))
    );
  }

  #failsCalls(node) {
    return this.#isSick(node) && this.sickness.failsCalls;
  }

  #isSick(node) {
    const { argument, value, victims = [] } = this.sickness ?? {};
    return node !== undefined && victims.includes(node.member) && node[argument] === value;
  }
}

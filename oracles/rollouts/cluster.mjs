// A cluster in memory, which knows who is up. It knows nothing of waves.

/** The start of every error of the cluster, which tells such an error from one of landform's own. */
export const errorPrefix = "The cluster says";

/**
 * A member is up if one of its nodes has booted, is not sick, and has its disk if it needs one.
 * Where there is a health check, a new or updated node boots only when a check waits for it, which is the slowest that it can be.
 */
export class Cluster {
  /** Plain data, so that a kill can be played back. `served` has the members that have been up, and have not left. */
  data = { objects: {}, serial: 0, served: [] };
  shape;
  /** The members that the present code declares. */
  wanted = [];
  sickness;
  /** Runs each call, as `perform`. It may wait or throw, before or after that. */
  intercept = async (_call, perform) => perform();
  /** Gets each member that a call takes down. */
  onDown = (_member) => {};

  get objects() {
    return Object.values(this.data.objects);
  }

  /** The members that have served, and are not up. */
  get down() {
    return this.data.served.filter((member) => !this.isUp(member));
  }

  /** The wanted members whose newest node is sick. */
  get sick() {
    return this.wanted.filter((member) => this.#isSick(this.#nodesOf(member).at(-1)));
  }

  isUp(member) {
    return this.#nodesOf(member).some((node) => node.hasBooted && this.#works(node));
  }

  /** A member that is down no longer counts once the code drops it. */
  declare(shape, keys) {
    this.shape = shape;
    this.wanted = [...keys, ...(shape.seed === "member" ? ["seed"] : [])];
    this.data.served = this.data.served.filter((member) => this.wanted.includes(member) || this.isUp(member));
  }

  create(kind, settings) {
    return this.#call("create", kind, settings, () => {
      if (kind === "check") return { ...this.#check(settings), id: "check" };
      for (const id of [settings.node, settings.template])
        if (id && !(id in this.data.objects)) throw new Error(`${id} does not exist.`);
      const id = `#${++this.data.serial}#`;
      return this.#store({ ...settings, kind, id });
    });
  }

  /** An update restarts a node, which is down at least while the call runs. */
  async update(kind, planned) {
    const { id } = planned;
    if (kind === "node")
      await this.#call("stop", kind, planned, () => Object.assign(this.data.objects[id], { hasBooted: false }));
    return this.#call("update", kind, planned, () => this.#store({ ...planned, kind }));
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
    const nameOf = ({ kind, member, role }) => `${kind} ${member ?? role}`;
    const lines = this.objects.map((object) => {
      const { id, revision, hasBooted, ...settings } = object;
      return `${nameOf(object)}: ${JSON.stringify(Object.entries(settings).sort(([a], [b]) => a.localeCompare(b)))}`;
    });
    const named = (id) => (id in this.data.objects ? nameOf(this.data.objects[id]) : "something deleted");
    return [...lines, `outputs: ${JSON.stringify(outputs)}`].map((line) => line.replaceAll(/#\d+#/g, named)).sort();
  }

  async #call(operation, kind, { member, role, scope }, perform) {
    try {
      return await this.intercept({ operation, kind, subject: member ?? role ?? scope }, () => this.#watch(perform));
    } catch (error) {
      throw new Error(`${errorPrefix}: ${error.message}`);
    }
  }

  #watch(perform) {
    const wereUp = this.data.served.filter((member) => this.isUp(member));
    const result = perform();
    for (const member of wereUp) if (!this.isUp(member)) this.onDown(member);
    const hasLeft = (member) => !this.wanted.includes(member) && this.#nodesOf(member).length === 0;
    const served = new Set([...this.data.served, ...this.wanted.filter((member) => this.isUp(member))]);
    this.data.served = [...served].filter((member) => !hasLeft(member));
    return result;
  }

  #store(object) {
    const node = { revision: `r${++this.data.serial}`, hasBooted: this.shape.check === "none" };
    this.data.objects[object.id] = object.kind === "node" ? { ...object, ...node } : object;
    return this.data.objects[object.id];
  }

  /** A member's own check of the cluster runs beside its wave's other changes, so it only looks for sick peers. */
  #check(settings) {
    const { member, scope } = settings;
    const hasJoined = (each) => this.data.served.includes(each) || this.#nodesOf(each).length > 0;
    const awaited = member === null ? this.wanted.filter(hasJoined) : [member];
    const nodes = awaited.map((each) => this.#nodesOf(each).at(-1));
    for (const node of nodes) if (node !== undefined) node.hasBooted = true;
    const failing = awaited.filter((_, index) => nodes[index] === undefined || !this.#works(nodes[index]));
    const unhealthy = new Set([...failing, ...(scope === "cluster" ? this.sick : [])]);
    if (unhealthy.size > 0) throw new Error(`Unhealthy: ${[...unhealthy].join(", ")}.`);
    return settings;
  }

  #nodesOf(member) {
    return this.objects.filter((object) => object.kind === "node" && object.member === member);
  }

  #works(node) {
    const needsDisk = this.shape.hasAttachments && node.member !== "seed";
    return !this.#isSick(node) && (!needsDisk || this.objects.some((object) => object.node === node.id));
  }

  #isSick(node) {
    const { argument, value, victims = [] } = this.sickness ?? {};
    return node !== undefined && victims.includes(node.member) && node[argument] === value;
  }
}

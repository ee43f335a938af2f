/**
 * A cloud in memory, for the provider in `provider.mjs`. Names are unique, an object that another one uses cannot be
 * deleted, and children are deleted with their parent. IDs do not depend on the order of the calls.
 */
export class Cloud {
  /** All that the cloud stores, as plain data. `edition` is what new objects get, and `settings` are for data sources. */
  data = { objects: {}, creations: {}, settings: {}, edition: "1" };

  /** Every call of the provider, in order: `{ operation, owner, id, object, error }`. `object` is the result. */
  calls = [];

  /** Runs before each call takes effect. It may wait, and it throws to make the call fail. */
  intercept = async (_call) => {};

  get objects() {
    return Object.values(this.data.objects);
  }

  /** Record `call`, and carry it out with `perform`. */
  async answer(call, perform) {
    try {
      await this.intercept(call);
      const object = perform();
      this.calls.push({ ...call, object });
      return object;
    } catch (error) {
      this.calls.push({ ...call, error: error.message });
      throw error;
    }
  }

  /** An object without a name gets one that no other object has had. */
  create(settings) {
    const generation = (this.data.creations[settings.owner] ?? 0) + 1;
    const id = `${settings.owner}#${generation}`;
    const name = settings.name ?? `generated-${id}`;
    if (this.objects.some((other) => other.name === name)) throw new Error(`The name ${name} already exists.`);
    const computed = { id, name, link: `link/${name}`, address: `address/${id}`, edition: this.data.edition };
    const object = this.#store({ ...settings, ...computed }, 1);
    this.data.creations[settings.owner] = generation;
    return object;
  }

  update(id, { note, label, uses }) {
    const object = this.find(id);
    return this.#store({ ...object, note, label, uses }, Number(object.revision) + 1);
  }

  delete(id) {
    const family = id in this.data.objects ? this.#withDescendants(this.data.objects[id]) : [];
    const isUser = (other) => family.some((member) => [other.uses, other.attached_to].includes(member.id));
    const user = this.objects.find((other) => !family.includes(other) && isUser(other));
    if (user !== undefined) throw new Error(`${id} is in use by ${user.id}.`);
    for (const member of family) delete this.data.objects[member.id];
  }

  /** `key` is an ID, a name or a link. */
  find(key) {
    const object = this.objects.find(({ id, name, link }) => [id, name, link].includes(key));
    if (object === undefined) throw new Error(`${key} does not exist.`);
    return object;
  }

  #store(settings, revision) {
    for (const key of [settings.parent, settings.attached_to, settings.uses]) if (key !== null) this.find(key);
    const object = { ...settings, revision: String(revision), digest: `digest/${settings.note}` };
    this.data.objects[object.id] = object;
    return object;
  }

  #withDescendants(object) {
    const children = this.objects.filter(({ parent }) => parent === object.name || parent === object.link);
    return [object, ...children.flatMap((child) => this.#withDescendants(child))];
  }
}

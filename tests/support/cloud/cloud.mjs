/** The kinds of objects. Those that overwrite are like policies and grants: their ID is their name within their parent. */
export const kinds = {
  object: {},
  database: { isRenamedInPlace: true },
  policy: { overwrites: true },
  grant: { overwrites: true, readsAsEmpty: true },
};

/** References find only the objects in this scope, or without one. */
export const homeScope = "home";
export const isAtHome = ({ scope }) => (scope ?? homeScope) === homeScope;

/**
 * A cloud in memory, for the providers in `provider.mjs`. Names are unique within a scope, and calls find objects by name. An object that
 * another one uses cannot be deleted, and children are deleted with their parent. Priorities are unique too, and an update ignores the size.
 *
 * An object's `serial` stands for the data in it: only a new object gets a new one. Serials do not depend on the order of calls.
 */
export class Cloud {
  /** All that the cloud stores, as plain data. `edition` is what new objects get, and `settings` are for data sources. `members` has `true` for each principal that is one. */
  data = { objects: {}, members: {}, counts: {}, settings: {}, edition: "1" };

  /** Every call of a provider, in order: `{ operation, owner, id, object, error }`. `object` is the result. */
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
      throw new Error(`The cloud says: ${error.message}`);
    }
  }

  /** A text such as `n1#2` that no earlier call has returned. */
  draw(owner) {
    this.data.counts[owner] = (this.data.counts[owner] ?? 0) + 1;
    return `${owner}#${this.data.counts[owner]}`;
  }

  /** An object without a name gets one that no other object has had, which `spell` may rewrite. */
  create(kind, settings, spell = (name) => name) {
    const existing = this.#namesake(kind, settings);
    if (existing && !kinds[kind].overwrites) throw new Error(`The name ${settings.name} already exists.`);
    this.#checkPriority(kind, settings, existing);
    const serial = existing?.serial ?? this.draw(settings.owner);
    const name = settings.name ?? spell(`generated-${serial}`);
    const id = kinds[kind].overwrites ? [settings.parent, name].filter(Boolean).join(":") : serial;
    return this.#store({ ...settings, kind, serial, id, name, address: `address/${id}`, edition: this.data.edition });
  }

  /** The object with the name and the parent of `prior`, if there is one. */
  get(kind, prior) {
    const object = this.#namesake(kind, prior);
    return object?.parent === prior.parent ? object : undefined;
  }

  /** A read of a grant lists privileges, so it succeeds as long as the parent exists. */
  read(kind, prior) {
    const isEmpty = kinds[kind].readsAsEmpty && this.#lookUp(prior.parent) !== undefined;
    return this.get(kind, prior) ?? (isEmpty ? { ...prior, note: "" } : undefined);
  }

  update(kind, prior, settings) {
    const object = this.get(kind, prior);
    if (object === undefined && kinds[kind].readsAsEmpty)
      this.#store({ ...prior, kind, serial: this.draw(prior.owner) });
    else if (object === undefined) throw new Error(`${prior.name} does not exist.`);
    const { name, note, label, uses, priority, secret, secret_version } = settings;
    if (name !== prior.name && this.#namesake(kind, settings)) throw new Error(`The name ${name} already exists.`);
    this.#checkPriority(kind, settings, object);
    const rotation = secret_version === prior.secret_version ? {} : { secret, secret_version };
    const updated = this.#store({
      ...this.get(kind, prior),
      owner: settings.owner,
      name,
      note,
      label,
      uses,
      priority,
      ...rotation,
    });
    for (const child of this.#childrenOf(prior))
      this.data.objects[child.serial] = { ...child, parent: child.parent === prior.name ? name : updated.link };
    return updated;
  }

  delete(kind, prior) {
    if (prior.parent !== null) this.find(prior.parent);
    const object = this.get(kind, prior);
    const family = object === undefined ? [] : this.#withDescendants(object);
    const isUser = (other) => family.some((member) => [other.uses, other.attached_to].includes(member.id));
    const user = this.objects.find((other) => !family.includes(other) && isUser(other));
    if (user !== undefined) throw new Error(`${prior.name} is in use by ${user.name}.`);
    for (const member of family) delete this.data.objects[member.serial];
  }

  /** `key` is an ID, a name or a link. */
  find(key) {
    const object = this.#lookUp(key);
    if (object === undefined) throw new Error(`${key} does not exist.`);
    return object;
  }

  #lookUp(key) {
    return this.objects.filter(isAtHome).find(({ id, name, link }) => [id, name, link].includes(key));
  }

  #checkPriority(kind, { priority }, self) {
    if (priority && this.objects.some((other) => other !== self && other.kind === kind && other.priority === priority))
      throw new Error(`The priority ${priority} is taken.`);
  }

  #namesake(kind, { name, parent, scope }) {
    const isInScope = (other) =>
      other.kind === kind && other.scope === scope && (!kinds[kind].overwrites || other.parent === parent);
    return this.objects.find((other) => other.name === name && isInScope(other));
  }

  #store(settings) {
    for (const key of [settings.parent, settings.attached_to, settings.uses]) if (key !== null) this.find(key);
    const object = { ...settings, link: `link/${settings.name}`, digest: `digest/${settings.note}` };
    this.data.objects[object.serial] = object;
    return object;
  }

  #childrenOf({ name, link, scope }) {
    if (!isAtHome({ scope })) return [];
    return this.objects.filter(({ parent }) => parent === name || parent === link);
  }

  #withDescendants(object) {
    return [object, ...this.#childrenOf(object).flatMap((child) => this.#withDescendants(child))];
  }
}

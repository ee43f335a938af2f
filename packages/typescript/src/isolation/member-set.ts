/** `undefined` stands for a member that is absent. */
interface Member {
  own: PropertyDescriptor | undefined;
  original: PropertyDescriptor | undefined;
}

/** Members of shared objects, each with a run's own value and the one that it replaces. */
export class MemberSet {
  readonly #members = new Map<object, Map<PropertyKey, Member>>();

  get keys(): readonly PropertyKey[] {
    return [...this.#all()].map(([, key]) => key);
  }

  has(object: object, key: PropertyKey): boolean {
    return this.#members.get(object)?.has(key) === true;
  }

  /** Call while the set is in place. */
  add(object: object, key: PropertyKey, original: PropertyDescriptor | undefined): void {
    const members = this.#members.get(object) ?? new Map<PropertyKey, Member>();
    this.#members.set(object, members.set(key, { own: original, original }));
  }

  /** Take the present values as the run's own. */
  record(): void {
    for (const [object, key, member] of this.#all()) member.own = describe(object, key);
  }

  install(): void {
    // Setting one member may change others, as `dns.setServers` does.
    for (const [object, key, member] of this.#all()) member.original = describe(object, key);
    for (const [object, key, member] of this.#all()) put(object, key, member.own);
  }

  /** `keepsChanges`: what has changed since `record` is not the run's, and stays. */
  remove(keepsChanges = false): void {
    if (!keepsChanges) this.record();
    for (const [object, key, { own, original }] of this.#all())
      if (!keepsChanges || isSame(describe(object, key), own)) put(object, key, original);
  }

  *#all(): Iterable<readonly [object, PropertyKey, Member]> {
    for (const [object, members] of this.#members) for (const [key, member] of members) yield [object, key, member];
  }
}

const { defineProperty, deleteProperty, getOwnPropertyDescriptor: describe } = Reflect;

export function isSame(one: PropertyDescriptor | undefined, other: PropertyDescriptor | undefined): boolean {
  if (one === undefined || other === undefined) return one === other;
  return Object.is(one.value, other.value) && one.get === other.get;
}

function put(object: object, key: PropertyKey, member: PropertyDescriptor | undefined): void {
  if (member === undefined) deleteProperty(object, key);
  else defineProperty(object, key, member);
}

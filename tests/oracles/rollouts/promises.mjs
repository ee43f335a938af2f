// What a rollout promises about who is down. The rules see only the cluster's calls, and know nothing of waves.
// The headings in the comments are those of docs/guides/rollouts.md.

/** Judges the applies of one episode, which starts with a healthy fleet. */
export class Promises {
  /** The damaged and unfinished members, until they are up again. No check precedes their waves ("Health checks"). */
  #suspects;
  #cluster;
  #lateDeath;

  constructor(cluster, suspects, lateDeath) {
    this.#cluster = cluster;
    this.#suspects = new Set(suspects);
    this.#lateDeath = lateDeath;
    cluster.onUp = (member) => this.#suspects.delete(member);
  }

  /** The result collects the broken promises of the next apply, which may have `size` members down. */
  watch(values, size) {
    const cluster = this.#cluster;
    const faults = [];
    const disturbed = new Set();
    const takenDown = [];
    const damaged = cluster.down;
    /** The rest of a wave that has begun. It cannot see a death, since checks are read between waves ("Health checks"). */
    let unwarned = 0;

    cluster.onDisturbed = (member) => {
      disturbed.add(member);
      if ([...disturbed].filter((each) => cluster.isUnready(each)).length > size)
        faults.push("too many members are disturbed at once");
    };
    cluster.onDown = (member) => {
      // "When most members are down": a size above the number of members changes them all at once.
      const isSound = !this.#suspects.has(member) && size <= cluster.wanted.length;
      const isWarned = unwarned-- <= 0;
      const ours = cluster.down.filter((each) => !cluster.casualties.includes(each));
      if (ours.length > size) faults.push("too many members are down");
      if (isSound && isWarned && ours.length + this.#visibleCasualties(values).length > size)
        faults.push("a sound member goes down beside a dead one");
      if (isSound && cluster.sick.some((other) => damaged.includes(other)))
        faults.push("a sound member goes down before a sick one is repaired");
      if (takenDown.includes(member)) faults.push("one apply takes a member down twice");
      takenDown.push(member);
      if (takenDown.length === this.#lateDeath?.after && this.#strike(takenDown.slice(-size)))
        unwarned = size - ours.length;
    };
    return faults;
  }

  /** A plan shows what has vanished. Only a data source shows a death, and not while its arguments change ("Health checks"). */
  #visibleCasualties({ image, pins }) {
    const cluster = this.#cluster;
    const { shape, casualties, dead } = cluster;
    const awaitsImage = (member) => shape.expectsImage && cluster.nodeOf(member).image !== (pins[member] ?? image);
    return casualties.filter(
      (member) => !dead.includes(member) || (shape.check.endsWith("data") && !awaitsImage(member)),
    );
  }

  /** Kill a member outside the `present` wave, if one is up. */
  #strike(present) {
    const cluster = this.#cluster;
    const canDie = (member) => !present.includes(member) && cluster.wanted.includes(member) && cluster.isUp(member);
    const victim = this.#lateDeath.victims.find(canDie);
    this.#lateDeath = undefined;
    if (victim !== undefined) cluster.kill(victim);
    return victim !== undefined;
  }
}

// What a rollout promises about who is down. The rules see only the cluster's calls, and know nothing of waves.

/** Judges the applies of one episode, which starts with a healthy fleet. */
export class Promises {
  /** The members that the state shows as unhealthy. The repair of one need not wait for a check, until it is up again. */
  #suspects;
  #cluster;
  #wasKilled = false;
  #lateDeath;

  constructor(cluster, suspects, lateDeath) {
    this.#cluster = cluster;
    this.#suspects = new Set(suspects);
    this.#lateDeath = lateDeath;
    cluster.onUp = (member) => this.#suspects.delete(member);
  }

  get wasKilled() {
    return this.#wasKilled;
  }

  noteKill() {
    this.#wasKilled = true;
  }

  /** The result collects the broken promises of the next apply, which may have `size` members down. */
  watch({ size, isTargeted }) {
    const cluster = this.#cluster;
    const faults = [];
    const disturbed = new Set();
    const takenDown = [];
    // After a kill, nobody knows which members of the last wave are sound.
    const damaged = this.#wasKilled || isTargeted ? [] : cluster.down;
    /** The rest of a wave that has begun, which cannot see a death. */
    let unwarned = 0;

    cluster.onDisturbed = (member) => {
      disturbed.add(member);
      if ([...disturbed].filter((each) => cluster.isUnready(each)).length > size)
        faults.push("too many members are disturbed at once");
    };
    cluster.onDown = (member) => {
      const isSound = !this.#suspects.has(member) && size < cluster.wanted.length;
      const isWarned = unwarned-- <= 0 && !isTargeted;
      const ours = cluster.down.filter((each) => !cluster.casualties.includes(each));
      if (ours.length > size) faults.push("too many members are down");
      if (isSound && isWarned && ours.length + this.#visibleCasualties().length > size)
        faults.push("a sound member goes down beside a dead one");
      if (isSound && cluster.sick.some((other) => damaged.includes(other)))
        faults.push("a sound member goes down before a sick one is repaired");
      if (takenDown.includes(member)) faults.push("one apply takes a member down twice");
      takenDown.push(member);
      if (takenDown.length === this.#lateDeath?.after && this.#strike(takenDown.slice(-size))) unwarned = size - 1;
    };
    return faults;
  }

  /** A plan shows what has vanished. A death shows only in a data source that does not expect a new image. */
  #visibleCasualties() {
    const { shape, casualties, dead } = this.#cluster;
    const seesDeaths = shape.check.endsWith("data") && !shape.expectsImage;
    return casualties.filter((member) => seesDeaths || !dead.includes(member));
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

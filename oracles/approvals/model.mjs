// Who has approved what in one workspace, by the rules of the manual. It knows nothing of the server's tables.
// Inputs are `{ files, size }`: an upload or a commit, and the value of the variable `size`.

export const defaultSize = 0;

const areSame = (one, other) => one.files === other?.files && one.size === other.size;

export class Model {
  /** Oldest first. */
  files = [];
  approved;
  /** Those of a targeted apply since, if they are others. */
  partial;
  isHalfApplied = false;

  constructor(hasRepository) {
    this.hasRepository = hasRepository;
  }

  get standing() {
    return this.partial ?? this.approved;
  }

  /** What a run gets that names nothing. */
  get newest() {
    const files = this.files.at(-1);
    return files === this.standing?.files ? this.standing : { files, size: defaultSize };
  }

  /** What a trigger or "Catch up" plans. */
  get next() {
    if (this.hasRepository) return this.newest;
    const last = this.files.findLast((files) => files.isStaged || files.wasApplied);
    return last.isStaged ? { files: last, size: this.standing.size } : this.standing;
  }

  mayTriggerApply(inputs) {
    return !this.partial && (inputs.files.isStaged === true || areSame(inputs, this.approved));
  }

  apply(inputs, { isTargeted, hasFailed }) {
    Object.assign(inputs.files, { wasApplied: true, isStaged: false });
    if (isTargeted) {
      if (!areSame(inputs, this.approved)) this.partial = inputs;
      return;
    }
    inputs.files.needsApprover = false;
    Object.assign(this, { approved: inputs, partial: undefined, isHalfApplied: hasFailed });
  }

  findNoChanges(inputs, { isTargeted, mayApply }) {
    if (!isTargeted && mayApply && !inputs.files.needsApprover) this.apply(inputs, { hasFailed: false });
  }

  decline({ files }) {
    if (!this.hasRepository && files !== this.approved?.files)
      Object.assign(files, { needsApprover: true, isStaged: false });
  }
}

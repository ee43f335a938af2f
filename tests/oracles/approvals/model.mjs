// Who has approved and decided what in one workspace. It knows nothing of the server's tables.
//
// - Files are a content: two uploads of the same text have the same files, whatever another root in them has. Each commit
//   has files of its own, whose `revision` stays the same unless the commit changes the workspace's code.
// - Inputs are `{ files, size }`, where `size` is a `-var` value. `values` are those of the workspace's variables.
// - A verdict is `{ kind, reason }`. The kind is "applies" if nobody has decided anything since the approval, "waits" if the
//   apply would undo a decision, and "either" if somebody has acted, but the server's choice overrules nobody.

export const defaultSize = 0;
export const defaultTier = "0";

/** The workspace's variables, with their attributes in the API. The code reads only `tier`, but a provider could read the others. */
export const variableKinds = {
  tier: { category: "terraform" },
  CLOUD_KEY: { category: "env", sensitive: true },
  CLOUD_REGION: { category: "env" },
  TF_VAR_password: { category: "env", sensitive: true },
};

export const applies = { kind: "applies" };
export const waits = (reason) => ({ kind: "waits", reason });
export const either = { kind: "either" };

export const areSame = (one, other) => one.files === other?.files && one.size === other.size;

export class Model {
  /** Uploads or commits, oldest first. Each has its `files`. */
  uploads = [];
  approved;
  /** The inputs of a targeted apply since, if they are others. */
  partial;
  isHalfApplied = false;
  /** False once other files have been refreshed or destroyed: a run that waits may then plan those. */
  isDeployedKnown = true;
  /** `upstream` is in a variable set. It stands for another workspace's output, and changes before each trigger. */
  values = { upstream: "0" };
  #approvedValues = {};
  #hasFailed = false;
  /** The verdicts of what has happened since the approval, each with its `time`. Some are only about the state: `isStateEdit`. */
  #decisions = [];
  /** The same for declined plans, each with the `key` and the `value` of one variable. */
  #refusals = [];
  #clock = 0;
  #lastWrite = 0;

  constructor(hasRepository) {
    this.hasRepository = hasRepository;
  }

  get deployed() {
    return this.partial ?? this.approved;
  }

  /** What a run gets that names nothing. */
  get newest() {
    const { files } = this.uploads.at(-1);
    return files === this.deployed?.files ? this.deployed : { files, size: defaultSize };
  }

  /** What a trigger or "Catch up" plans. Undefined if more than one choice is right. */
  get next() {
    const staged = this.#staged;
    if (!this.isDeployedKnown || staged?.time < this.#lastWrite) return undefined;
    if (this.hasRepository) return this.newest;
    return staged ? { files: staged.files, size: this.deployed.size } : this.deployed;
  }

  /** The verdict for a triggered run that has planned `inputs`. */
  judgeTrigger(inputs) {
    const staged = this.#staged;
    const isStaged = inputs.files === staged?.files && [this.approved.size, this.deployed.size].includes(inputs.size);
    if (!isStaged && !areSame(inputs, this.approved)) return waits("inputs that nobody has approved");
    const refusals = this.#presentRefusals;
    if (!isStaged) return strictest([...this.#decisions, ...refusals, staged ? either : applies]);

    // A staged upload counts as approved when it arrives. Its author need not know of a declined variable or of a targeted fix.
    const later = [...this.#decisions, ...refusals].filter(({ time }) => time > staged.time);
    const isOpen = refusals.length > 0 || this.partial !== undefined || staged.time < this.#lastWrite;
    return strictest([...later, isOpen ? either : applies]);
  }

  /** The verdict for the reviewed merge of a change to another root, whose output this workspace reads. */
  judgeMerge({ onlyUpdates }) {
    const decisions = this.#decisions.filter(({ isStateEdit }) => !(isStateEdit && onlyUpdates));
    return strictest([...decisions, ...this.#presentRefusals]);
  }

  /** The verdict for a run of the API with `auto-apply` that names no upload. */
  judgeDefaultRun() {
    const { files, needsApprover } = this.uploads.at(-1);
    if (!needsApprover) return applies;
    const wasApplied = this.uploads.some((upload) => upload.files === files && upload.wasApplied);
    return wasApplied ? either : waits("an upload that was declined, or whose author may not apply");
  }

  stage(upload) {
    Object.assign(upload, { isStaged: true, time: ++this.#clock });
  }

  /** Somebody has written the state without an apply. */
  editState(reason) {
    this.#lastWrite = ++this.#clock;
    this.#decide(waits(reason), { isStateEdit: true });
  }

  /** `run` has the `inputs`, `upload`, `values` and `mode` of its plan, and perhaps `isTargeted`, `movesObjects` and `isLaterRound`. */
  apply(run, { hasFailed, leavesRound }) {
    const { inputs, upload, mode, isTargeted } = run;
    const isOther = !areSame(inputs, this.approved);
    this.#lastWrite = ++this.#clock;
    if (!this.uploads.includes(upload)) this.uploads.push(upload);
    if (mode === "normal") Object.assign(upload, { wasApplied: true, isStaged: false });
    if (mode === "normal" && !isTargeted) return this.#approve(run, { hasFailed, leavesRound });

    const isStateEdit = mode === "refresh";
    this.#notePlan(run, { isStateEdit });
    if (mode === "destroy") {
      this.#decide(waits("a destroy"));
      this.isHalfApplied &&= Boolean(isTargeted);
    } else if (mode === "refresh" && isOther) {
      this.#decide(run.movesObjects ? waits("a refresh-only apply that moved an object") : either, { isStateEdit });
    } else if (isOther) {
      this.#decide(waits("a targeted apply of other inputs"));
      this.partial = inputs;
    } else {
      // Whoever applies a declined value to the object that uses it has changed their mind.
      if (isTargeted)
        this.#refusals = this.#refusals.map((each) =>
          each.value === run.values[each.key] ? { ...each, ...either } : each,
        );
      if (this.#hasFailed) this.#decide(either);
    }
    if (mode !== "normal" && isOther) this.isDeployedKnown = false;
    if (!isOther && this.partial) this.isDeployedKnown = false;
  }

  findNoChanges(run) {
    const isWhole = run.mode === "normal" && !run.isTargeted;
    if (isWhole && run.isForApply && run.mayApply && !run.upload.needsApprover) return this.apply(run, {});
    this.leave(run);
    if (run.mode === "destroy" && !run.isTargeted && run.isForApply && run.mayApply) this.isHalfApplied = false;
    // A plan of the approved inputs has nothing to undo.
    if (isWhole && areSame(run.inputs, this.approved)) {
      this.#decisions = this.#decisions.map((each) => ({ ...each, ...either }));
      this.#refusals = this.#refusals.map((each) => ({ ...each, ...either }));
    }
  }

  decline(run) {
    const { inputs, upload, values, mode, isTargeted } = run;
    if (run.isLaterRound) this.#decide(waits("a discarded round"));
    this.#notePlan(run);
    const isEdit = inputs.files.revision !== this.approved?.files.revision;
    for (const key of Object.keys(values)) {
      const value = values[key];
      // The "no" was for the edit, and not for a key that had been rotated or removed.
      const isCredential = key === "CLOUD_KEY" || (key === "CLOUD_REGION" && value === undefined);
      if (value === this.#approvedValues[key] || (isEdit && isCredential)) continue;
      const verdict = mode === "normal" && !isTargeted ? waits(`a declined ${key}`) : either;
      this.#refusals.push({ ...verdict, key, value, time: ++this.#clock });
    }
    if (!this.hasRepository && (run.isLaterRound || upload !== this.approved?.upload))
      Object.assign(upload, { needsApprover: true, isStaged: false });
  }

  /** A plan that is neither applied nor declined. */
  leave(run) {
    this.#notePlan(run);
  }

  get #presentRefusals() {
    return this.#refusals.filter(({ key, value }) => value === this.values[key]);
  }

  get #staged() {
    const last = this.uploads.findLast((upload) => upload.isStaged || upload.wasApplied);
    return last?.isStaged ? last : undefined;
  }

  #approve({ inputs, upload, values }, { hasFailed = false, leavesRound = false }) {
    upload.needsApprover = false;
    Object.assign(this, { approved: { ...inputs, upload }, partial: undefined, isDeployedKnown: true });
    this.isHalfApplied = hasFailed || leavesRound;
    this.#hasFailed = hasFailed;
    this.#approvedValues = values;
    this.#decisions = [];
    this.#refusals = [];
  }

  /** After a failure, a plan of other inputs or of a destroy may be the team's way back. With a repository, that way is a commit. */
  #notePlan({ inputs, mode, mayApply, isUploaded }, facts) {
    if (!this.#hasFailed || (this.hasRepository && isUploaded)) return;
    if (areSame(inputs, this.approved)) return this.#decide(mode === "destroy" ? either : applies);
    this.#decide(mayApply && !this.#staged ? waits("a plan of other inputs that followed a failure") : either, facts);
  }

  #decide(verdict, facts) {
    this.#decisions.push({ ...verdict, ...facts, time: ++this.#clock });
  }
}

function strictest(verdicts) {
  const find = (kind) => verdicts.find((verdict) => verdict.kind === kind);
  return find("waits") ?? find("either") ?? applies;
}

// What people and pipelines do to a workspace. Each action takes the history and an actor, and says what its runs should do.
import { writeFileSync } from "node:fs";
import path from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { Fault } from "./judge.mjs";
import { defaultSize, variableKinds, waits } from "./model.mjs";

const addressOf = (name) => `terraform_data.${name}`;
/** Longer than Terraform waits between two looks at a run. */
const confirmationMs = 8000;

/** These upload files, so a workspace with a repository has none of them. */
export const uploadActions = {
  applyEdit(history, actor) {
    const { random, model } = history;
    const size = random.pick([model.deployed.size, random.below(3)]);
    return history.start(actor, { files: history.edit(), size }, { isTargeted: random.chance(0.25) });
  },

  applyAgain(history, actor) {
    const { files, size } = history.model.deployed;
    return history.start(actor, { files, size }, { isTargeted: history.random.chance(0.7), replaces: true });
  },

  async uploadOnly(history, actor) {
    const upload = await history.upload(actor, history.edit());
    if (actor.mayApply) history.model.stage(upload);
  },

  planOnly(history, actor) {
    return history.start(actor, { files: history.edit(), size: defaultSize }, { kind: "speculative" });
  },

  /** Somebody tries an edit and answers "no", without knowing of the new value. */
  async declineAfterRotation(history, actor) {
    const { model, random } = history;
    await history.setVariable(random.pick(["CLOUD_KEY", "CLOUD_KEY", "CLOUD_REGION", "TF_VAR_password"]));
    await history.start(actor, { files: history.edit(), size: model.deployed.size }, { decision: "discard" });
  },

  /** It is decided at once: a saved plan has no lock, so its apply would wait behind the triggered run. */
  async savePlan(history, actor) {
    const inputs = { files: history.edit(), size: history.model.deployed.size };
    const decision = history.random.pick(["apply", "apply", "discard", "leave"]);
    await history.start(actor, inputs, { kind: "saved", decision });
    await history.judge.judgeRuns();
  },

  async applyInRounds(history, actor) {
    await history.start(actor, { files: history.edit({ needsRounds: true }), size: defaultSize }, { rounds: true });
    await history.judge.judgeRuns();
  },

  async refreshWithMove(history, actor) {
    const { items, move } = await history.renameItem();
    const inputs = { files: history.revise({ items, move }), size: history.model.deployed.size };
    return history.start(actor, inputs, { mode: "refresh", decision: "apply" });
  },

  /** The state says that an apply was interrupted while it created an item, and a pipeline wants to create that again. */
  async autoApproveHeldRun(history) {
    const { workspace, judge } = history;
    const item = history.newItem();
    const operation = { action: "create", address: addressOf(item) };
    await workspace.putState({
      ...(await workspace.state()),
      landform_journal: { version: 1, unresolved: [operation] },
    });
    history.model.editState("a pushed state");

    const files = history.revise({ items: [...(await workspace.items()), item] });
    const stopper = new AbortController();
    const command = workspace.command(files, ["apply", "-auto-approve", "-input=false"], { signal: stopper.signal });
    // Terraform with a `cloud` block waits for the person.
    const isPatient = history.usesTerraform && workspace.backend === "cloud";
    if (isPatient) await judge.nextRun();
    const { code, output } = (await Promise.race([command, ...(isPatient ? [sleep(confirmationMs)] : [])])) ?? {};
    stopper.abort();
    if ((await judge.peek()) === undefined) throw new Fault("starts no run", output);
    const run = await judge.nextRun();
    if (run.has_started_apply) throw new Fault(`-auto-approve confirms a held run with ${workspace.backend}`);
    if (code === 0) throw new Fault("-auto-approve succeeds although its run is held", output);
    if (code !== undefined && !output.includes(run.id)) throw new Fault("-auto-approve names no page", output);
    // The approval also clears up the interruption, which would hold later runs.
    judge.expect({ inputs: { files, size: defaultSize }, mayApply: true, decision: "apply" });
  },
};

export const otherActions = {
  async importItem(history) {
    const item = history.newItem();
    const files = history.revise({ items: [...(await history.workspace.items()), item] });
    await history.editState("an import", files, ["import", addressOf(item), `imported-${item}`]);
  },

  async moveItem(history) {
    const { items, move } = await history.renameItem();
    if (move === undefined) return otherActions.importItem(history);
    await history.editState("state mv", history.revise({ items }), ["state", "mv", ...move.map(addressOf)]);
  },

  async pushState(history) {
    const { workspace } = history;
    const [forgotten, ...items] = await workspace.items();
    if (forgotten === undefined) return otherActions.importItem(history);
    const state = await workspace.state();
    const resources = state.resources.filter(({ name }) => name !== forgotten);
    const file = path.join(workspace.deployment.directory, `${workspace.name}.tfstate`);
    writeFileSync(file, JSON.stringify({ ...state, serial: state.serial + 1, resources }));
    await history.editState("a pushed state", history.revise({ items }), ["state", "push", file]);
  },

  destroy(history, actor) {
    const { model, random } = history;
    const inputs = model.hasRepository ? model.newest : model.deployed;
    return history.start(actor, inputs, { mode: "destroy", isTargeted: random.chance(0.3) });
  },

  refresh(history, actor) {
    const { model, random } = history;
    const upload = () => ({ ...model.deployed, ...(random.chance(0.4) && { files: history.edit() }) });
    return history.start(actor, model.hasRepository ? model.newest : upload(), { mode: "refresh" });
  },

  /** The objects stay as they are, as after `state rm` and `import` of one of them. */
  async repairState({ workspace, model }) {
    await workspace.putState(await workspace.state());
    model.editState("a repaired state");
  },

  /** With a repository, the plan comes from somebody's checkout. */
  planCheckout(history, actor) {
    const { model, random } = history;
    const inputs = random.chance(0.5) ? model.newest : { files: history.edit(), size: defaultSize };
    return history.start(actor, inputs, { kind: "speculative" });
  },

  async editVariable(history, actor) {
    const { model, random } = history;
    const key = random.pick(["tier", "CLOUD_KEY", ...Object.keys(variableKinds)]);
    await history.setVariable(key);
    if (random.chance(0.2)) return;
    const inputs = model.hasRepository ? model.newest : model.deployed;
    const files = !model.hasRepository && random.chance(0.5) ? history.edit() : inputs.files;
    await history.start(actor, { ...inputs, files }, { decision: random.pick(["discard", "discard", "apply"]) });
    await history.judge.judgeRuns();
    if (random.chance(0.3)) await history.setVariable(key);
  },

  async defaultRun({ model, workspace, judge }, actor) {
    const { mayApply } = actor;
    const { files } = model.newest;
    const isDeployed = files === model.deployed.files;
    const keepsValues = model.isDeployedKnown && model.uploads.at(-1) === model.approved.upload && !model.partial;
    const size = model.hasRepository || !isDeployed ? defaultSize : keepsValues ? model.deployed.size : undefined;
    const verdict = mayApply ? model.judgeDefaultRun() : waits("a role that may only plan");
    model.uploads.at(-1).isStaged = false;
    await workspace.postRun(actor, { "auto-apply": mayApply });
    judge.expect({ inputs: { files, size }, mayApply, verdictOf: () => verdict });
  },

  /** Send the form with what the page has preselected. The sign-in ends before anybody decides. */
  async newRunButton(history, { secret, mayApply }) {
    const { model, workspace, judge } = history;
    const cookie = await workspace.deployment.signIn(secret);
    const prefersApplied = /prefer-applied" value="on"(>| +checked)/.test(await history.openPage(cookie));
    await workspace.sendForm(cookie, {
      endpoint: "POST /runs",
      "link:relationships.workspace.data": workspace.id,
      "switch:attributes.prefer-applied": prefersApplied ? "on" : "",
    });
    await workspace.deployment.request("/sign-out", { method: "POST", headers: { cookie } });
    const inputs = model.hasRepository ? model.newest : model.deployed;
    judge.expect({ inputs: model.isDeployedKnown ? inputs : undefined, mayApply });
  },

  async catchUp({ model, workspace, judge }, actor) {
    await workspace.post(actor, `/workspaces/${workspace.id}/actions/catch-up`);
    judge.expect({ inputs: model.next, mayApply: actor.mayApply });
  },

  async checkDrift({ model, workspace, judge }, actor) {
    const check = await workspace.post(actor, `/workspaces/${workspace.id}/actions/check-drift`).catch((error) => {
      if (error.status !== 409) throw error;
    });
    if (check && model.isHalfApplied) throw new Fault("checks a half-applied workspace for drift");
    if (check) judge.expect({ inputs: model.isDeployedKnown ? model.deployed : undefined, isForApply: false });
    else if (!model.isHalfApplied && (await workspace.state()).resources?.length > 0)
      throw new Fault("refuses a drift check");
  },

  async retry(history, actor) {
    const { workspace, judge } = history;
    if (judge.retryable === undefined) return otherActions.checkDrift(history, actor);
    const { id, inputs, mode, isTargeted } = judge.retryable;
    await workspace.post(actor, `/runs/${id}/actions/retry`);
    judge.expect({ inputs, mode, isTargeted, mayApply: actor.mayApply });
  },
};

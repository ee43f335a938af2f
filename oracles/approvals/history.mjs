// One seed: a workspace, what three roles do to it, and the comparison of each of its runs with the model.
import { rmSync, writeFileSync } from "node:fs";
import path from "node:path";
import { organization, until } from "../../tests/kit/deployment/deployment.mjs";
import { createRandom } from "../../tests/kit/random.mjs";
import { codeOf } from "./code.mjs";
import { defaultSize, Model } from "./model.mjs";

const roles = ["plan", "apply", "admin"];
const runActions = ["defaultRun", "newRunButton", "catchUp", "checkDrift", "refresh", "retry"];
const uploadActions = ["uploadAndRun", "uploadAndRun", "uploadAndRun", "uploadOnly"];
const link = (id) => ({ data: { id } });
const describe = ({ files, size }) => `revision ${files.revision} with size ${size}`;

/** The server has departed from the model, so the history ends. */
export class Fault extends Error {}

export class History {
  steps = [];
  /** What is expected of each run that has not been judged, oldest first. */
  #queue = [];
  #position = 0;
  #retryable;
  #hasOutage = false;

  constructor(seed, { deployment, count }) {
    Object.assign(this, { seed, deployment, count, name: `seed-${seed}`, random: createRandom(seed) });
    this.model = new Model(seed % 4 === 0);
  }

  async setUp(upstreamId, repository) {
    const { deployment, model, name } = this;
    const attributes = { name, "auto-apply-run-trigger": true, ...(model.hasRepository && { "vcs-repo": repository }) };
    this.id = (await deployment.api(`/organizations/${organization}/workspaces`, { attributes })).id;
    await deployment.api(`/workspaces/${this.id}/run-triggers`, { relationships: { sourceable: link(upstreamId) } });
    const admin = { secret: deployment.token, mayApply: true };
    if (model.hasRepository) model.files.push({ revision: 0 });
    else await this.#upload(admin);
    await this.#start(admin, { files: model.files[0], size: this.random.below(3) }, { isUnattended: true });
    await this.judgeRuns();
  }

  /** Change the code, and perhaps react to the result. The last run may still wait when the trigger fires. */
  async act() {
    const { random, model } = this;
    this.#setOutage(random.chance(0.35));
    if (!model.hasRepository) await this.#perform(random.pick(uploadActions));
    if (this.#queue.length > 0) await this.#nextRun(["planned"]);
    if (random.chance(0.25)) return;
    await this.judgeRuns();
    this.#setOutage(false);
    await this.#perform(random.pick(runActions));
    await this.judgeRuns();
  }

  expectCommit(revision) {
    const files = { revision };
    this.model.files.push(files);
    this.#note("push");
    this.#queue.push({ inputs: { files, size: defaultSize }, mayApply: true });
  }

  /** The triggered run gets its inputs after the runs before it have ended. */
  async judgeTrigger() {
    await this.judgeRuns();
    this.#note("trigger");
    const inputs = this.model.next;
    await this.#judge({ inputs, mayApply: true, isUnattended: this.model.mayTriggerApply(inputs) });
    await this.#openPage(await this.deployment.signIn());
  }

  async judgeRuns() {
    for (const expected of this.#queue.splice(0)) await this.#judge(expected);
  }

  async uploadAndRun(actor) {
    const { random } = this;
    const isTargeted = random.chance(0.2);
    const inputs = { files: await this.#upload(actor), size: random.pick([this.model.standing.size, random.below(3)]) };
    if (isTargeted) this.#note("with a target");
    await this.#start(actor, inputs, { isTargeted, isUnattended: actor.mayApply && random.chance(0.3) });
  }

  async uploadOnly(actor) {
    (await this.#upload(actor)).isStaged = actor.mayApply;
  }

  async defaultRun(actor) {
    const { mayApply } = actor;
    const inputs = { ...this.model.newest, ...(this.model.hasRepository && { size: defaultSize }) };
    inputs.files.isStaged = false;
    await this.#postRun(actor, { "auto-apply": mayApply });
    this.#queue.push({ inputs, mayApply, isUnattended: mayApply && !inputs.files.needsApprover });
  }

  /** Send the form with what the page has preselected. The sign-in ends before anybody decides. */
  async newRunButton({ secret, mayApply }) {
    const { deployment, model } = this;
    const cookie = await deployment.signIn(secret);
    const page = await this.#openPage(cookie);
    const prefersApplied = /prefer-applied" value="on"(>| +checked)/.test(page);
    const body = new URLSearchParams({
      endpoint: "POST /runs",
      back: "/app",
      "link:relationships.workspace.data": this.id,
      "switch:attributes.prefer-applied": prefersApplied ? "on" : "",
    });
    await deployment.request("/forms", { method: "POST", headers: { cookie }, body });
    await deployment.request("/sign-out", { method: "POST", headers: { cookie } });
    this.#queue.push({ inputs: model.hasRepository ? model.newest : model.standing, mayApply });
  }

  async catchUp(actor) {
    await this.#post(actor, `/workspaces/${this.id}/actions/catch-up`);
    this.#queue.push({ inputs: this.model.next, mayApply: actor.mayApply });
  }

  async checkDrift(actor) {
    const check = await this.#post(actor, `/workspaces/${this.id}/actions/check-drift`).catch((error) => {
      if (error.status !== 409) throw error;
    });
    if (check && this.model.isHalfApplied) throw new Fault("checks a half-applied workspace for drift");
    if (!check && !this.model.isHalfApplied) throw new Fault("refuses a drift check");
    if (check) this.#queue.push({ inputs: this.model.standing, changesNothing: true });
  }

  async refresh(actor) {
    const files = this.model.hasRepository ? this.model.files.at(-1) : await this.#upload(actor);
    await this.#start(actor, { files, size: defaultSize }, { changesNothing: true });
  }

  async retry(actor) {
    if (this.#retryable === undefined) return this.checkDrift(actor);
    const { id, inputs, isTargeted } = this.#retryable;
    await this.#post(actor, `/runs/${id}/actions/retry`);
    this.#queue.push({ inputs, isTargeted, mayApply: actor.mayApply });
  }

  async #perform(action) {
    const role = this.random.pick(roles);
    const token = await this.deployment.api(`/workspaces/${this.id}/tokens`, { attributes: { name: role, role } });
    this.#note(action, ` as ${role}`);
    await this[action]({ secret: token.attributes.token, mayApply: role !== "plan" });
  }

  async #judge(expected) {
    const { deployment, model } = this;
    const { inputs, isUnattended = false, changesNothing } = expected;
    const run = await this.#nextRun(["planned"]);
    const { variables } = JSON.parse((await deployment.request(`/api/v2/plans/${run.id}/json-output`)).content);
    const planned = describe({ files: { revision: variables.revision.value }, size: variables.size.value });
    if (planned !== describe(inputs)) {
      const verb = run.has_started_apply ? "applies unapproved inputs" : "plans other inputs";
      throw new Fault(`${verb}: ${planned} in place of ${describe(inputs)}`);
    }
    if (run.has_started_apply && !isUnattended) throw new Fault(`applies unapproved inputs: ${planned}`);
    if (run.status === "planned") {
      if (isUnattended) throw new Fault(`waits without need: ${run.hold_reason}`);
      const decision = changesNothing || this.random.chance(0.55) ? "apply" : "discard";
      await deployment.request(`/api/v2/runs/${run.id}/actions/${decision}`, { method: "POST", body: "{}" });
    }
    const { status, position } = await this.#nextRun([]);
    this.#position = position;
    this.#note(`-> ${status}`);
    if (status === "errored" && !this.#hasOutage) throw new Fault("fails without an outage");
    const isDeclined = status === "discarded" || status === "canceled";
    this.#retryable = isDeclined || status === "errored" ? { ...expected, id: run.id } : undefined;
    if (changesNothing) return;
    if (isDeclined) model.decline(inputs);
    else if (status === "planned_and_finished") model.findNoChanges(inputs, expected);
    else model.apply(inputs, { ...expected, hasFailed: status === "errored" });
  }

  /** The oldest run that has not been judged, once it has ended or has one of `statuses`. */
  #nextRun(statuses) {
    const query = `SELECT id, position, status, ended_at, has_started_apply, hold_reason FROM runs
      WHERE workspace_id = $1 AND position > $2 ORDER BY position LIMIT 1`;
    const deadline = Date.now() + 600_000;
    return until(async () => {
      const [run] = await this.deployment.rows(query, this.id, this.#position);
      if (Date.now() > deadline) throw new Fault(`hangs: the run is ${run?.status ?? "missing"}`);
      return (run?.ended_at || statuses.includes(run?.status)) && run;
    }, 1000);
  }

  async #openPage(cookie) {
    const { content } = await this.deployment.request(`/app/${organization}/${this.name}`, { headers: { cookie } });
    const isShown = content.includes("Half applied");
    if (isShown !== this.model.isHalfApplied) throw new Fault(`${isShown ? "shows" : "lacks"} "Half applied"`);
    return content;
  }

  async #upload(actor) {
    const { deployment, model, random } = this;
    const revision = model.files.length;
    const shape = model.standing && random.chance(0.2) ? model.standing.files.shape : revision;
    const { id, attributes } = await this.#post(actor, `/workspaces/${this.id}/configuration-versions`, {
      attributes: { "auto-queue-runs": false },
    });
    const files = { id, revision, shape, needsApprover: !actor.mayApply };
    const body = deployment.pack(codeOf(files, deployment.directory));
    await deployment.request(attributes["upload-url"], { method: "PUT", body });
    model.files.push(files);
    return files;
  }

  async #start(actor, inputs, expected) {
    const attributes = {
      "auto-apply": expected.isUnattended,
      "refresh-only": expected.changesNothing,
      "target-addrs": expected.isTargeted ? ["terraform_data.database"] : [],
      variables: inputs.size === defaultSize ? [] : [{ key: "size", value: String(inputs.size) }],
    };
    await this.#postRun(actor, attributes, inputs.files.id && { "configuration-version": link(inputs.files.id) });
    this.#queue.push({ ...expected, inputs, mayApply: actor.mayApply });
  }

  #postRun(actor, attributes, links) {
    return this.#post(actor, "/runs", { attributes, relationships: { workspace: link(this.id), ...links } });
  }

  async #post({ secret }, route, data = {}) {
    const options = { method: "POST", headers: { Authorization: `Bearer ${secret}` }, body: JSON.stringify({ data }) };
    return JSON.parse((await this.deployment.request(`/api/v2${route}`, options)).content).data;
  }

  #setOutage(isOn) {
    this.#hasOutage = isOn;
    const file = path.join(this.deployment.directory, this.name);
    if (isOn) writeFileSync(file, "");
    else rmSync(file, { force: true });
  }

  #note(step, details = "") {
    this.count(step);
    this.steps.push(step + details);
  }
}

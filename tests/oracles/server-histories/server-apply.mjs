// Applies one commit on the server, and plays the person who approves its plans.
import { setTimeout as sleep } from "node:timers/promises";
import { isWrite } from "../simulation/plan-limits.mjs";

const pollMs = 1000;
const patienceMs = 300_000;
const roundLimit = 12;
const waitingStatuses = ["planned", "planned_and_saved"];

export class ServerApply {
  /** The changes of the plan that the person has approved last. */
  #approved = [];
  #isAutomatic = false;
  #pageApprovals = 0;
  #writes = 0;
  #failedCall;
  #earlierLosses;
  #wasHeld;

  /** `parts` has `installation`, `pool`, `report`, `workspace`, `history`, `commit`, `requested` and `fault`. */
  constructor(parts) {
    Object.assign(this, parts);
    this.deployment = this.installation.deployment;
    this.#earlierLosses = this.installation.losses;
    this.#wasHeld = this.installation.held.has(this.workspace.id);
    this.workspace.cloud.intercept = (call) => isWrite(call) && this.#beforeWrite(call);
  }

  /** Resolves to the outcome, or to undefined if lost writes have stopped the apply. */
  async run() {
    const { workspace, installation, history } = this;
    const earlier = (await workspace.runs()).length;
    let hasSucceeded = await this.#apply(history.client);
    if (this.#failedCall !== undefined && hasSucceeded) this.fault("the apply succeeds although a call has failed");
    if (this.#failedCall !== undefined && !this.#hasMetLoss) hasSucceeded = await this.#apply(history.client);
    return installation.undisturbed(async () => {
      const runs = (await workspace.runs()).slice(earlier);
      if (this.#hasMetLoss && !(hasSucceeded && isComplete(runs.at(-1)))) return undefined;
      if (this.#hasMetLoss) this.report.count("commits that outlast lost writes");
      if (runs.some(({ remainder }) => remainder)) this.report.count("commits with several rounds");
      if (runs.some(({ status }) => status === "applied")) installation.held.delete(workspace.id);
      return {
        hasSucceeded,
        counts: await this.#countsOf(runs),
        state: await this.deployment.stateText(workspace),
        objects: workspace.cloud.objects,
        calls: workspace.cloud.calls.filter(isWrite),
        failedCall: this.#failedCall,
      };
    });
  }

  get #hasMetLoss() {
    return this.installation.losses > this.#earlierLosses;
  }

  async #beforeWrite(call) {
    const { commit, installation, workspace } = this;
    const index = this.#writes++;
    const isHeld = this.#wasHeld && installation.held.has(workspace.id) && this.#pageApprovals === 0;
    const isApproved = this.#isAutomatic || this.#approved.some((change) => covers(change, call));
    if (isHeld || !isApproved) this.fault(`nobody has approved: ${call.operation} ${call.owner}`);
    this.report.count(`writes that are approved ${this.#isAutomatic ? "in advance" : "by a person"}`);
    if (index === 0 && commit.failover) await installation.beginFailover(commit.failover);
    if (index === commit.drainAt) {
      workspace.transcript += `# A drain at ${call.operation} ${call.owner}\n`;
      await this.pool.drain();
    }
    if (index !== commit.failureAt) return;
    this.#failedCall = call;
    throw new Error("The service is unavailable.");
  }

  /** Resolves to whether everything is applied. */
  async #apply(client, round = 1) {
    const [writes, pageApprovals] = [this.#writes, this.#pageApprovals];
    const { code, output } = await this.#attend(this.#runClient(client));
    if (client === "terraform" && output.includes("This client cannot apply in rounds")) {
      if (code === 0 || this.#writes > writes) this.fault("Terraform's run is refused too late");
      this.report.count("refusals of rounds for Terraform, after which landform applies");
      return this.#apply("landform");
    }
    const isEarly = code === 0 && !isComplete((await this.workspace.runs()).at(-1));
    if (isEarly && !this.#hasMetLoss) this.fault("the client exits with 0 before everything is applied");
    if (code === 0) return true;
    const last = await this.#finishOnPages();
    if (this.#hasMetLoss) return false;
    const isExplained = /waits for a person|person must approve|needs confirmation|Conflict/i.test(output);
    if (
      this.#pageApprovals === pageApprovals ? isComplete(last) : !isExplained && last.status !== "errored" && code !== 2
    )
      this.fault("the client fails without a reason");
    if (last?.status === "applied" && last.remainder && round < roundLimit) return this.#apply(client, round + 1);
    return isComplete(last);
  }

  async #runClient(client) {
    const { workspace, commit, history, requested } = this;
    const flags = requested.map((address) => `-replace=${address}`);
    const review = async () => this.#review((await workspace.runs()).at(-1));
    // A saved plan holds one round, and nobody repeats -replace for the next.
    if (!commit.isSaved || (history.way === "rounds" && flags.length > 0)) {
      this.#isAutomatic = !commit.asks;
      return workspace.run(client, ["apply", ...(commit.asks ? [] : ["-auto-approve"]), ...flags], review);
    }
    const planning = await workspace.run(client, ["plan", `-out=${workspace.planFile}`, ...flags]);
    if (planning.code !== 0 || isComplete((await workspace.runs()).at(-1))) return planning;
    await review();
    return workspace.run(client, ["apply", workspace.planFile]);
  }

  /** Approve the runs that the server holds, until the client has ended. */
  async #attend(running) {
    for (const deadline = performance.now() + patienceMs; performance.now() < deadline;) {
      const result = await Promise.race([running, sleep(pollMs)]);
      if (result !== undefined) return result;
      const last = (await this.workspace.runs()).at(-1);
      if (last?.status === "planned" && last.hold_reason !== null) await this.#approveOnPage(last);
    }
    this.fault("the client hangs");
    return { code: 1, output: "" };
  }

  /** Approve what the client has left waiting. Resolves to the last run. */
  async #finishOnPages() {
    for (const deadline = performance.now() + patienceMs; performance.now() < deadline; await sleep(pollMs)) {
      const last = (await this.workspace.runs()).at(-1);
      if (last?.ended_at !== null || this.#hasMetLoss) return last;
      if (waitingStatuses.includes(last.status)) await this.#approveOnPage(last);
    }
    throw new Error(`A run of ${this.history.seed} is stuck:\n${this.workspace.transcript}`);
  }

  async #approveOnPage(run) {
    await this.installation.untilSteady();
    await this.#review(run);
    this.#pageApprovals++;
    this.report.count("approvals of held runs");
    this.workspace.transcript += `# Approved on the page: ${run.hold_reason}\n`;
    const approval = { method: "POST", body: JSON.stringify({ attempt: run.attempt }) };
    await this.deployment.request(`/api/v2/runs/${run.id}/actions/apply`, approval).catch(ignoreFailover);
  }

  async #review(run) {
    const plan = await this.deployment.request(`/api/v2/plans/${run?.id}/json-output`).catch(ignoreFailover);
    if (plan !== undefined)
      this.#approved = (JSON.parse(plan.content).resource_changes ?? []).map(({ change }) => change);
  }

  async #countsOf(runs) {
    const applies = await Promise.all(runs.map(({ id }) => this.deployment.api(`/applies/${id}`)));
    const sum = (name) => applies.reduce((total, { attributes }) => total + (attributes[`resource-${name}`] ?? 0), 0);
    return ["additions", "changes", "destructions"].map(sum);
  }
}

function isComplete(run) {
  return ["applied", "planned_and_finished"].includes(run?.status) && !run.remainder;
}

/** A conditional replacement may turn out to be an update. */
function covers({ actions, before, after }, { operation, owner, id }) {
  const isShown = actions.includes(operation) || (operation === "update" && actions.length === 2);
  return isShown && (operation === "create" ? after.owner === owner : before.id === id);
}

/** A failover may have lost the run, or let it go on. */
function ignoreFailover(error) {
  if (![404, 409, 503].includes(error.status)) throw error;
}

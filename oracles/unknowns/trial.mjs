// Applies one seeded graph and its change.
import { cpSync, readFileSync, rmSync } from "node:fs";
import path from "node:path";
import { setTimeout } from "node:timers/promises";
import { Cloud } from "../../tests/kit/cloud/cloud.mjs";
import { codeOf } from "../../tests/kit/cloud/code.mjs";
import { dependenciesOf, firstInstanceOf, generateGraphs } from "../../tests/kit/cloud/graph.mjs";
import { removeDirectory, writeFiles } from "../../tests/kit/directories.mjs";
import { createRandom } from "../../tests/kit/random.mjs";
import { changesOf, checkCalls, checkResult, isReplacement, isWrite, keptObjects, nodeAt } from "./checks.mjs";
import { findNeedless, planWith, replacedIn, runTerraform } from "./terraform.mjs";

const rootsFile = 'root "." {\n  for_each  = ["staging"]\n  workspace = each.key\n}\n';

// A lock costs a process, so only the apply under test takes one.
const unlocked = "-lock=false";

function scenarioOf(seed) {
  const random = createRandom(seed);
  const graphs = generateGraphs(random);
  // With -all, the root is an instance in a workspace.
  const isAll = graphs.replace.length === 0 && random.chance(0.2);
  return {
    ...graphs,
    isAll,
    workspace: isAll || random.chance(0.25) ? "staging" : "default",
    isSaved: random.chance(0.5),
    parallelism: random.pick([1, 10, 10]),
    trouble: random.pick([undefined, undefined, undefined, undefined, "failure", "kill"]),
    troubleAt: random.next(),
  };
}

export class Trial {
  /** `tools` has the `cloud`, the function `landform`, the `env` of both programs, and `log`. */
  constructor(seed, folder, tools) {
    this.seed = seed;
    this.scenario = scenarioOf(seed);
    this.folder = folder;
    this.directory = path.join(folder, "root");
    this.tools = tools;
    this.cloud = tools.cloud;
  }

  /** Apply the first version, and change the code and the cloud. The other methods start from there. */
  async setUp() {
    const { before, after, settings, edition, taint, workspace, isAll } = this.scenario;
    Object.assign(this.cloud, new Cloud());
    writeFiles(this.directory, { ...codeOf(before), "landform.roots.hcl": isAll ? rootsFile : null });
    await this.#must(["init"]);
    if (isAll) await this.#must(["init", "-all"]);
    if (workspace !== "default") await this.#must(["workspace", "select", "-or-create", workspace]);
    await this.#must(["apply", "-auto-approve", unlocked]);
    for (const node of taint) if (node.id !== "added") await this.#must(["taint", unlocked, firstInstanceOf(node)]);
    writeFiles(this.directory, codeOf(after));
    Object.assign(this.cloud.data, { settings, edition });
    this.start = this.#snapshot("start");
  }

  /**
   * Apply the change, and again after the scenario's trouble. `files` are added to the root. The result has the `faults`,
   * the `error` of an apply that should have finished, and the addresses that were planned as `replaced` and are `kept`.
   */
  async run(files = {}) {
    this.start.restore();
    writeFiles(this.directory, files);
    const { after: graph, trouble } = this.scenario;
    const faults = [];
    let requested = this.scenario.replace.map(firstInstanceOf);
    let outcome = await this.#planAndApply(requested, trouble);
    if (outcome.wasTroubled) {
      faults.push(...outcome.faults);
      if (outcome.error === undefined) faults.push("the apply succeeded although a call failed");
      if (trouble === "kill") await this.#removeUnrecorded(outcome.calls);
      requested = [];
      outcome = await this.#planAndApply(requested);
    }
    faults.push(...outcome.faults);
    const { plan, error } = outcome;
    if (error !== undefined) return { faults, error };
    faults.push(...checkResult({ plan, state: this.#readState(), cloud: this.cloud, graph, requested }));
    const addresses = (changes) => changes.map(({ address }) => address);
    const [replaced, kept] = [changesOf(plan).filter(isReplacement), keptObjects(plan, this.cloud)].map(addresses);
    const next = await planWith(this.#terraform);
    const rest =
      next.error ?? (next.changes.map(({ action, address }) => `${action} ${address}`).join(", ") || "outputs");
    if (!next.isEmpty) faults.push(`Terraform's next plan is not empty: ${rest}`);
    return { faults: [...new Set(faults)], replaced, kept };
  }

  /** The replacements that Terraform has `planned`, and those that prove `needless` when it is staged by hand. */
  async runControl() {
    this.start.restore();
    const { after: graph, replace } = this.scenario;
    const flags = replace.map((node) => `-replace=${firstInstanceOf(node)}`);
    const first = await planWith(this.#terraform, flags);
    const needless = await findNeedless(this.#terraform, first, (changes) => {
      const replaced = replacedIn(changes).map((address) => nodeAt(graph, address).id);
      const isHarmless = (node) => ![node.id, ...dependenciesOf(graph, node)].some((id) => replaced.includes(id));
      return changes
        .filter(({ action, address }) => ["update", "create"].includes(action) && isHarmless(nodeAt(graph, address)))
        .map(({ address }) => address);
    });
    return { planned: replacedIn(first.changes), needless };
  }

  async #planAndApply(requested, trouble) {
    const { isAll, isSaved, parallelism } = this.scenario;
    const flags = requested.map((address) => `-replace=${address}`);
    const planning = await this.#landform(["plan", "-out=tfplan", unlocked, ...flags]);
    if (planning.code !== 0) return { faults: [], error: errorOf(planning) };
    const plan = JSON.parse((await this.#must(["show", "-json", "tfplan"])).stdout);
    if (isAll && isSaved) await this.#must(["plan", "-all", "-out=all.tfplan", unlocked]);

    const source = isSaved ? [isAll ? "all.tfplan" : "tfplan"] : ["-auto-approve", ...flags];
    const command = ["apply", ...(isAll ? ["-all"] : []), `-parallelism=${parallelism}`, ...source];
    const disturbance = this.#disturb(plan, trouble);
    const result = await this.#landform(command).finally(disturbance.end);
    const { calls } = this.cloud;
    for (const { operation, owner, error } of calls.filter(isWrite))
      this.tools.log(`# ${operation} ${owner} ${error ?? ""}`);
    const error = result.code === 0 ? undefined : errorOf(result);
    return { plan, calls, error, faults: checkCalls(plan, calls), wasTroubled: disturbance.hasStruck() };
  }

  /**
   * Delay each write a little, so that a missing edge shows, and let one of them fail. For a kill, the files and the cloud are
   * copied at that moment, all later calls fail, and `end` puts the copy back: nothing that the run does afterwards survives.
   */
  #disturb(plan, trouble) {
    const random = createRandom(this.seed);
    const changing = changesOf(plan).filter(({ change }) => change.actions[0] !== "no-op");
    let writesLeft = trouble === undefined ? Infinity : Math.floor(this.scenario.troubleAt * changing.length);
    let atKill;
    this.cloud.calls = [];
    this.cloud.intercept = async (call) => {
      if (isWrite(call)) await setTimeout(random.below(6));
      if (atKill !== undefined) throw new Error("The run was killed.");
      if (!isWrite(call) || writesLeft-- !== 0) return;
      if (trouble === "kill") atKill = this.#snapshot("kill");
      throw new Error("The service is unavailable.");
    };
    const end = () => {
      this.cloud.intercept = async () => {};
      atKill?.restore();
    };
    return { end, hasStruck: () => writesLeft < 0 };
  }

  /** Follow the guide to recovery: delete the new objects that landform lists as possibly missing from the state. */
  async #removeUnrecorded(calls) {
    const { stdout, stderr } = await this.#landform(["plan"]);
    for (const { operation, owner, object } of calls)
      if (operation === "create" && object && `${stdout}${stderr}`.includes(`- ${owner} (create)`))
        delete this.cloud.data.objects[object.id];
  }

  #snapshot(name) {
    const copy = path.join(this.folder, name);
    removeDirectory(copy);
    // The lock of a dead process is free, but this process lives on.
    cpSync(this.directory, copy, { recursive: true, filter: (file) => !file.endsWith(".lock.info") });
    const data = structuredClone(this.cloud.data);
    const restore = () => {
      rmSync(this.directory, { recursive: true });
      cpSync(copy, this.directory, { recursive: true });
      this.cloud.data = structuredClone(data);
    };
    return { restore };
  }

  #readState() {
    const { workspace } = this.scenario;
    const folder = workspace === "default" ? "" : `terraform.tfstate.d/${workspace}`;
    return JSON.parse(readFileSync(path.join(this.directory, folder, "terraform.tfstate"), "utf8"));
  }

  #terraform = (args) => this.#logged("terraform", args, runTerraform(args, this.directory, this.tools.terraformEnv));

  #landform(args) {
    return this.#logged("landform", args, this.tools.landform(args, this.directory, this.tools.env));
  }

  async #must(args) {
    const result = await this.#landform(args);
    if (result.code !== 0) throw new Error(`landform ${args.join(" ")} failed: ${errorOf(result)}`);
    return result;
  }

  async #logged(program, args, running) {
    const result = await running;
    this.tools.log(`$ ${program} ${args.join(" ")}\n${args.includes("-json") ? "" : result.stdout}${result.stderr}`);
    return result;
  }
}

function errorOf({ stdout, stderr }) {
  const text = `${stderr}${stdout}`;
  return text
    .slice(Math.max(0, text.indexOf("Error")))
    .replace(/[\s│╷╵]+/g, " ")
    .slice(0, 240);
}

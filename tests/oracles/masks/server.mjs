// Plays a story on a build's server, and records its logs, pages and comments. A sensitive workspace variable takes the place of
// a Terragrunt input, and another workspace that of the upstream root.
import path from "node:path";
import { Deployment, organization, until } from "../../support/deployment/deployment.mjs";
import { writeFiles } from "../../support/directories.mjs";
import { jobPoolOf } from "../catch-up/job-pool-of.mjs";
import { linkedInputs, rootFiles, upstreamState, valuesOf } from "./inputs.mjs";
import { uploadState } from "./stores.mjs";
import { topPlaceholder } from "./terminal.mjs";

const patienceMs = 180_000;
const sensitiveVariables = ["password", "up_key"];

/** `forge` has `gitea` and the `owner` of the repositories. */
export async function startServer({ program, installation }, forge) {
  const pool = installation && (await jobPoolOf(installation));
  const deployment = await Deployment.start({ withProxy: true, isDurable: false, program: pool?.launcher ?? program });
  await pool?.startJobPool(deployment.directory);
  await deployment.startWorker("-concurrency=4", "-run-as=self", "-lease=120s");
  const attributes = {
    "service-provider": "gitea",
    "http-url": forge.gitea.url,
    "oauth-token-string": forge.owner.token,
  };
  const client = await deployment.api(`/organizations/${organization}/oauth-clients`, { attributes });
  const connection = client.relationships["oauth-tokens"].data[0].id;
  return { ...forge, deployment, connection, cookie: await deployment.signIn() };
}

/** Resolves to the text of each view, and to the digests that providers have computed. See `playInTerminal`. */
export async function playOnServer(story, sets, server, terraformsFirst) {
  const workspace = new Workspace(story, sets, server);
  await workspace.create();
  if (story.firstWriter === "terraform") await workspace.takeOver(terraformsFirst);
  else {
    const { plan, apply } = await workspace.finish(await workspace.startRun(0));
    workspace.record("logs of the first run", plan + apply);
  }
  const firstVersion = await workspace.currentVersion();
  const digests = await workspace.digests();

  await workspace.setValues(1);
  await workspace.recordPages("state pages after the edit", "resources", "outputs");
  const runId = story.hasRepository ? await workspace.mergeEdit() : await workspace.startRun(1);
  const { plan, apply } = await workspace.finish(runId);
  workspace.record("log of the plan", plan);
  if (apply !== "") workspace.record("log of the apply", apply);
  await workspace.recordPages("page of the plan", `runs/${runId}`, `runs/${runId}/plan`);
  await workspace.recordPages("state pages", "resources", "outputs");
  const version = await workspace.currentVersion();
  if (version !== firstVersion)
    await workspace.recordPages("page of the changes", `states/${version}/changes?from=${firstVersion}`);
  return { views: await workspace.viewsWithoutCommits(), digests: [...digests, ...(await workspace.digests())] };
}

let created = 0;

class Workspace {
  views = {};
  /** It is in the names of the workspaces and of the repository. */
  #tag = `play${++created}x`;
  #variableIds = new Map();
  #id;
  #upstreamId;
  #repository;
  #pushed = [];

  constructor(story, sets, server) {
    Object.assign(this, { story, sets, server, deployment: server.deployment });
    this.top = path.join(this.deployment.directory, this.#tag);
    const workspaces = { name: `up-${this.#tag}` };
    this.remoteState = { backend: "remote", config: { hostname: this.deployment.host, organization, workspaces } };
  }

  async create() {
    const { gitea, owner, connection } = this.server;
    const add = async (attributes) =>
      (await this.deployment.api(`/organizations/${organization}/workspaces`, { attributes })).id;
    if (this.story.link === "remote state")
      this.#upstreamId = await add({ ...this.remoteState.config.workspaces, "global-remote-state": true });
    if (this.story.hasRepository) this.#repository = await gitea.createRepository(owner, this.#tag, this.#files(0));
    this.#id = await add({
      name: `app-${this.#tag}`,
      "structured-run-output-enabled": false,
      "vcs-repo": this.#repository && { identifier: this.#repository.fullName, "oauth-token-id": connection },
    });
    await this.setValues(0);
  }

  async setValues(step) {
    const { variables, upstream } = valuesOf(this.story, step, this.sets, path.join(this.top, "files"));
    if (this.#upstreamId) await this.#pushState(this.#upstreamId, upstreamState(step, upstream));
    const values = { ...variables, ...linkedInputs(this.story, step, upstream) };
    const route = `/workspaces/${this.#id}/vars`;
    for (const key of new Set([...this.#variableIds.keys(), ...Object.keys(values)])) {
      const attributes = {
        key,
        value: values[key],
        category: "terraform",
        sensitive: sensitiveVariables.includes(key),
      };
      const id = this.#variableIds.get(key);
      const edit =
        key in values ? { method: "PATCH", body: JSON.stringify({ data: { attributes } }) } : { method: "DELETE" };
      if (id === undefined) this.#variableIds.set(key, (await this.deployment.api(route, { attributes })).id);
      else await this.deployment.request(`/api/v2${route}/${id}`, edit);
    }
  }

  /** Push Terraform's state, as if Terraform had read the upstream workspace. */
  takeOver({ state: text, files }) {
    writeFiles(path.join(this.top, "files"), files);
    const state = JSON.parse(text.replaceAll(topPlaceholder, this.top));
    const reader = state.resources.find(({ type }) => type === "terraform_remote_state");
    const type = ["object", { hostname: "string", organization: "string", workspaces: ["object", { name: "string" }] }];
    const { backend, config: value } = this.remoteState;
    if (reader) Object.assign(reader.instances[0].attributes, { backend, config: { value, type } });
    return this.#pushState(this.#id, state);
  }

  /** Resolves to the run's ID. With a repository, the run has the code of its main branch. */
  async startRun(step) {
    if (!this.#repository) await this.deployment.upload(this.#id, this.deployment.pack(this.#files(step)));
    return (await this.deployment.api("/runs", { relationships: { workspace: { data: { id: this.#id } } } })).id;
  }

  /** Record the comment of a pull request with the edit, and resolve to the ID of the run that its merge starts. */
  async mergeEdit() {
    const [repository, { owner }] = [this.#repository, this.server];
    // The edit may change nothing but values.
    const head = await repository.commit("edit", { ...this.#files(1), "edit.tf": "# Edited\n" }, { from: "main" });
    this.#pushed.push(head);
    const pull = await repository.openPull("edit");
    await this.#until("the comment", async () => {
      const { statuses } = await owner.api("GET", `${repository.route}/commits/${head}/status`);
      return statuses?.some(({ status }) => status !== "pending");
    });
    const comments = await owner.api("GET", `${repository.route}/issues/${pull}/comments`);
    this.record("comment", comments.map(({ body }) => body).join("\n"));
    await repository.merge(pull);
    const query = "SELECT id FROM runs WHERE workspace_id = $1 AND kind = 'apply' AND status <> 'applied'";
    return (await this.#until("the merge's run", async () => (await this.deployment.rows(query, this.#id))[0])).id;
  }

  /** Approve the run if it has changes, and resolve to its logs. */
  async finish(runId) {
    const { deployment } = this;
    const statusAmong = (...statuses) =>
      this.#until(runId, async () => {
        const [{ status }] = await deployment.rows("SELECT status FROM runs WHERE id = $1", runId);
        return [...statuses, "errored"].includes(status) && status;
      });
    const logOf = async (route, phase) => {
      const { attributes } = await deployment.api(`/${route}/${runId.replace("run", phase)}`);
      return (await deployment.request(attributes["log-read-url"])).content;
    };
    const hasChanges = (await statusAmong("planned", "planned_and_finished")) === "planned";
    if (hasChanges) await deployment.request(`/api/v2/runs/${runId}/actions/apply`, { method: "POST", body: "{}" });
    const status = await statusAmong("applied", "planned_and_finished");
    const logs = { plan: await logOf("plans", "plan"), apply: hasChanges ? await logOf("applies", "apply") : "" };
    if (status === "errored") throw new Error(`The run failed:\n${logs.plan}${logs.apply}`);
    return logs;
  }

  async currentVersion() {
    return (await this.deployment.api(`/workspaces/${this.#id}/current-state-version`)).id;
  }

  /** A page has a value apart from its name, so the digests of a `local_file` are known by their texts. */
  async digests() {
    const { resources } = JSON.parse(await this.deployment.stateText({ id: this.#id }));
    return resources
      .flatMap(({ type, instances }) => (type === "local_file" ? Object.entries(instances[0].attributes) : []))
      .flatMap(([name, value]) => (/^content_(?:md5|sha|base64sha)/.test(name) ? value : []));
  }

  async viewsWithoutCommits() {
    const query =
      "SELECT ingress ->> 'commit' AS id FROM configurations WHERE workspace_id = $1 AND ingress IS NOT NULL";
    const commits = (await this.deployment.rows(query, this.#id)).map(({ id }) => id).concat(this.#pushed);
    const without = (text) =>
      text.replace(/\b[0-9a-f]{7,40}\b/g, (hex) => (commits.some((id) => id.startsWith(hex)) ? "COMMIT" : hex));
    return Object.fromEntries(Object.entries(this.views).map(([name, text]) => [name, without(text)]));
  }

  async recordPages(name, ...routes) {
    const headers = { cookie: this.server.cookie };
    const read = (route) => this.deployment.request(`/app/${organization}/app-${this.#tag}/${route}`, { headers });
    const pages = (await Promise.all(routes.map(read))).map(({ content }) => content).join("\n");
    this.record(name, linesOfHtml(pages));
  }

  record(name, text) {
    this.views[name] = text.replaceAll(this.top, topPlaceholder).replaceAll(this.#tag, "TAG");
  }

  #files(step) {
    return rootFiles(this.story, step, {
      remoteState: this.remoteState,
      declaresPassword: !this.story.reliesOnWorkspace,
    });
  }

  #pushState(id, state) {
    return uploadState(this.deployment, id, JSON.stringify(state));
  }

  #until(what, check) {
    const deadline = Date.now() + patienceMs;
    return until(() => {
      if (Date.now() > deadline) throw new Error(`Gave up waiting for ${what}.`);
      return check();
    });
  }
}

/** Each tag, each text between tags and each value in the data of a plan's page is a line. */
function linesOfHtml(html) {
  const data = Array.from(html.matchAll(/<script id="data" type="application\/json">(.*?)<\/script>/gs), ([, json]) =>
    JSON.stringify(JSON.parse(json), undefined, 1),
  );
  return [html.replace(/<(script|style)\b.*?<\/\1>/gs, "").replace(/<[^>]*>/g, "\n$&\n"), ...data].join("\n");
}

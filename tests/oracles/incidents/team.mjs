// Five roots in one repository, the two tools that write their states, and the log of what was done to them.
import { spawn } from "node:child_process";
import path from "node:path";
import { fileURLToPath } from "node:url";
import { callCommand, canCallCommand } from "../../support/commands.mjs";
import { temporaryDirectory, writeFiles } from "../../support/directories.mjs";
import { applied, changesBetween, configurationOf } from "./model.mjs";

const built = process.env.LANDFORM_DEV ? "../../../scripts/dev.mjs" : "../../../bin/landform";
const programs = { landform: fileURLToPath(new URL(built, import.meta.url)), terraform: "terraform" };

export class Team {
  /** Each write, oldest first: its `root`, its `author`, and its `changes` or a word in their place. */
  log = [];
  #jobs = 0;

  constructor(bucket, seed) {
    this.bucket = bucket;
    this.roots = ["billing", "compute", "dns", "network", "search"].map((name) => ({
      name,
      key: `seed${seed}-${name}`,
      code: new Map([["base", "small"]]),
      state: new Map(),
      /** Its readable versions: `{ id, text, state }`. */
      versions: [],
    }));
    this.directory = temporaryDirectory({ "repository/landform.hcl": 'dialect = "terraform-1.11.4"\n' });
    this.repository = path.join(this.directory, "repository");
  }

  /** Apply all roots once. This is not in the log. */
  async begin() {
    for (const root of this.roots) this.writeCode(root);
    await this.must(this.person("landform"), undefined, "init -all");
    await this.must(this.job(), undefined, "apply -all -auto-approve");
    for (const root of this.roots) await this.#noteVersion(root, applied(root.code, root.state));
  }

  person(tool) {
    return { tool };
  }

  /** A run of landform in a pipeline. No two have the same actor. */
  job() {
    const id = String(++this.#jobs);
    return { tool: "landform", id, actor: `actor-${id}`, url: `https://forge.example/team/infra/actions/runs/${id}` };
  }

  writeCode({ name, key, code }, more = "") {
    writeFiles(this.repository, { [`${name}/main.tf`]: this.bucket.block(key) + configurationOf(code) + more });
  }

  /** Log that `author` has written `state`. */
  async wrote(root, author, state, changes = changesBetween(root.state, state)) {
    this.log.push({ root: root.name, author, changes });
    await this.#noteVersion(root, state);
  }

  async #noteVersion(root, state) {
    root.state = state;
    root.versions.push({ ...(await this.bucket.get(root.key)), state });
  }

  /** Resolves to `{ code, stdout, stderr }`. Without `root`, the command runs in the repository. */
  run(author, root, line) {
    const [cwd, env] = [path.join(this.repository, root?.name ?? ""), this.#environment(author)];
    const isCallable = author.tool === "landform" && !process.env.LANDFORM_DEV && canCallCommand(env);
    return isCallable ? callCommand(line.split(" "), cwd, env) : this.start(author, root, line).done;
  }

  async must(author, root, line) {
    const { code, stdout, stderr } = await this.run(author, root, line);
    if (code !== 0) throw new Error(`${author.tool} ${line} failed in ${root?.name ?? "."}:\n${stdout}${stderr}`);
    return stdout;
  }

  /** In a process group of its own. */
  start(author, root, line) {
    const cwd = path.join(this.repository, root?.name ?? "");
    const options = { cwd, env: this.#environment(author), stdio: ["ignore", "pipe", "pipe"], detached: true };
    const child = spawn(programs[author.tool], line.split(" "), options);
    const printed = { stdout: "", stderr: "" };
    for (const name of Object.keys(printed)) child[name].on("data", (chunk) => (printed[name] += chunk));
    return { child, done: new Promise((resolve) => child.on("close", (code) => resolve({ code, ...printed }))) };
  }

  #environment({ id, actor }) {
    const job = id && {
      ...{ CI: "true", GITHUB_ACTIONS: "true", GITHUB_SERVER_URL: "https://forge.example" },
      ...{ GITHUB_REPOSITORY: "team/infra", GITHUB_RUN_ID: id, GITHUB_ACTOR: actor },
    };
    const quiet = { CHECKPOINT_DISABLE: "1", AWS_EC2_METADATA_DISABLED: "true", TF_INPUT: "0", NO_COLOR: "1" };
    // On a slow machine, Terraform would otherwise save a state before it is killed.
    const steady = { TF_STATE_PERSIST_INTERVAL: "3600" };
    return { PATH: process.env.PATH, HOME: this.directory, ...quiet, ...steady, ...this.bucket.env, ...job };
  }
}

// Plays a story on the command line, with Terraform or a build, and records what each view prints.
import { execFileSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import path from "node:path";
import { readFiles, removeDirectory, temporaryDirectory, writeFiles } from "../../support/directories.mjs";
import { linkedInputs, rootFiles, upstreamState, valuesOf } from "./inputs.mjs";

/** Stands for the temporary directory in what is recorded. */
export const topPlaceholder = "/TOP";

/**
 * Resolves to the text of each view, and to what the first apply has left. `terraformsFirst` is that of Terraform's play with
 * the same sets, from which a build starts if the story says so. With `stored`, from stores.mjs, the state is remote, and each
 * command runs in a fresh checkout with a new home directory.
 */
export async function playInTerminal(story, sets, runner, terraformsFirst, stored) {
  const root = new Root(story, sets, runner, stored);
  try {
    const startsFromTerraform = !root.isTerraform && story.firstWriter === "terraform";
    root.write(0);
    if (startsFromTerraform) await root.restore(terraformsFirst);
    if (!stored) await root.run(["init"]);
    if (!startsFromTerraform) await root.view("first apply", ["apply", "-auto-approve"]);
    const first = root.isTerraform ? root.save() : undefined;

    root.write(1);
    // A unit resolves a relative path inside its checkout.
    const saved = stored ? path.join(root.top, "saved") : "../saved";
    await root.view("show after the edit", ["show"]);
    // A server lists each snapshot of a local apply as a change, so the last change may be only a part of it.
    const since = stored?.hasHistory ? [/"serial": *(\d+)/.exec(await root.run(["state", "pull"]))[1]] : [];
    await root.view("plan", ["plan", `-out=${saved}`]);
    if (!root.isTerraform) await root.view("show -markdown", ["show", "-markdown", saved]);
    await root.view("apply", ["apply", saved]);
    await root.view("show", ["show"]);
    await root.view("output", ["output"]);
    const hasHistory = stored ? stored.hasHistory : !root.isTerraform;
    if (hasHistory) await root.view("state diff", ["state", "diff", ...since]);
    if (hasHistory && story.watched) await root.view("state history", ["state", "history", story.watched]);
    return { views: root.views, first };
  } finally {
    removeDirectory(root.top);
  }
}

class Root {
  top = temporaryDirectory();
  views = {};
  #home = path.join(this.top, "home");
  #variables = {};
  #step = 0;

  constructor(story, sets, runner, stored) {
    Object.assign(this, { story, sets, runner, stored, isTerraform: runner.name === "terraform" });
    if (!this.isTerraform) execFileSync("git", ["init", "--quiet", "--template=", this.top]);
  }

  write(step) {
    const { story, top, stored, isTerraform } = this;
    this.#step = step;
    const mirror = `filesystem_mirror { path = "${process.env.LANDFORM_TEST_MIRROR}" }`;
    writeFiles(this.#home, { ".terraformrc": `provider_installation {\n  ${mirror}\n}\n${stored?.cliConfig ?? ""}` });
    const { variables, upstream } = valuesOf(story, step, this.sets, path.join(top, "files"));
    const backendOf = (name) => `terraform {\n  backend "local" { path = "${top}/${name}.tfstate" }\n}\n`;
    const remoteState = { backend: "local", config: { path: "../up.tfstate" } };
    const backend = stored?.backend ?? backendOf("app");
    writeFiles(path.join(top, "app"), { ...rootFiles(story, step, { remoteState }), "backend.tf": backend });
    writeFiles(top, { "up.tfstate": JSON.stringify(upstreamState(step, upstream)) });
    // Terraform gets as variables what a build gets through a Terragrunt dependency.
    this.#variables = { ...variables, ...(isTerraform && linkedInputs(story, step, upstream)) };
    if (isTerraform || story.link !== "inputs") return;
    const unit = `dependency "up" { config_path = "../up" }
inputs = { up_key = dependency.up.outputs.key, up_net = dependency.up.outputs.net }
`;
    const linking = story.steps[step].isLinked ? unit : "";
    writeFiles(top, { "up/main.tf": backendOf("up"), "up/terragrunt.hcl": "", "app/terragrunt.hcl": linking });
  }

  save() {
    const files = path.join(this.top, "files");
    const state = readFileSync(path.join(this.top, "app.tfstate"), "utf8").replaceAll(this.top, topPlaceholder);
    return { state, files: existsSync(files) ? readFiles(files) : {} };
  }

  async restore({ state, files }) {
    const text = state.replaceAll(topPlaceholder, this.top);
    if (this.stored) await this.stored.upload(text);
    else writeFiles(this.top, { "app.tfstate": text });
    writeFiles(path.join(this.top, "files"), files);
  }

  /** Only the saved plan and the objects outlast a job. */
  async #checkOut() {
    for (const folder of [this.#home, path.join(this.top, "app")]) removeDirectory(folder);
    this.write(this.#step);
    await this.run(["init"]);
  }

  async view(name, args) {
    if (this.stored) await this.#checkOut();
    this.views[name] = (await this.run(args)).replaceAll(this.top, topPlaceholder);
  }

  async run(args) {
    const env = {
      PATH: process.env.PATH,
      HOME: this.#home,
      ...this.stored?.env,
      CHECKPOINT_DISABLE: "1",
      TF_INPUT: "0",
      ...(this.isTerraform && { TF_CLI_ARGS: "-no-color" }),
      ...Object.fromEntries(Object.entries(this.#variables).map(([name, value]) => [`TF_VAR_${name}`, value])),
    };
    const { code, output } = await this.runner.run({ args, directory: path.join(this.top, "app"), env });
    // `output` exits with 1 when it hides a copy of a secret, and that list is still a view.
    const hasListedOutputs = args[0] === "output" && output.includes(" = ");
    if (code !== 0 && !hasListedOutputs) throw new Error(`${this.runner.name} ${args.join(" ")} failed:\n${output}`);
    return output;
  }
}

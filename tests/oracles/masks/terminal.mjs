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
 * the same sets, from which a build starts if the story says so.
 */
export async function playInTerminal(story, sets, runner, terraformsFirst) {
  const root = new Root(story, sets, runner);
  try {
    const startsFromTerraform = !root.isTerraform && story.firstWriter === "terraform";
    root.write(0);
    if (startsFromTerraform) root.restore(terraformsFirst);
    await root.run(["init"]);
    if (!startsFromTerraform) await root.view("first apply", ["apply", "-auto-approve"]);
    const first = root.isTerraform ? root.save() : undefined;

    root.write(1);
    await root.view("show after the edit", ["show"]);
    await root.view("plan", ["plan", "-out=../saved"]);
    if (!root.isTerraform) await root.view("show -markdown", ["show", "-markdown", "../saved"]);
    await root.view("apply", ["apply", "../saved"]);
    await root.view("show", ["show"]);
    await root.view("output", ["output"]);
    if (!root.isTerraform) await root.view("state diff", ["state", "diff"]);
    if (!root.isTerraform && story.watched) await root.view("state history", ["state", "history", story.watched]);
    return { views: root.views, first };
  } finally {
    removeDirectory(root.top);
  }
}

class Root {
  top = temporaryDirectory();
  views = {};
  #variables = {};

  constructor(story, sets, runner) {
    Object.assign(this, { story, sets, runner, isTerraform: runner.name === "terraform" });
    if (!this.isTerraform) execFileSync("git", ["init", "--quiet", "--template=", this.top]);
    const mirror = `filesystem_mirror { path = "${process.env.LANDFORM_TEST_MIRROR}" }`;
    writeFiles(this.top, { ".terraformrc": `provider_installation {\n  ${mirror}\n}\n` });
  }

  write(step) {
    const { story, top, isTerraform } = this;
    const { variables, upstream } = valuesOf(story, step, this.sets, path.join(top, "files"));
    const backendOf = (name) => `terraform {\n  backend "local" { path = "${top}/${name}.tfstate" }\n}\n`;
    const remoteState = { backend: "local", config: { path: "../up.tfstate" } };
    writeFiles(path.join(top, "app"), { ...rootFiles(story, step, { remoteState }), "backend.tf": backendOf("app") });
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

  restore({ state, files }) {
    writeFiles(this.top, { "app.tfstate": state.replaceAll(topPlaceholder, this.top) });
    writeFiles(path.join(this.top, "files"), files);
  }

  async view(name, args) {
    this.views[name] = (await this.run(args)).replaceAll(this.top, topPlaceholder);
  }

  async run(args) {
    const env = {
      PATH: process.env.PATH,
      HOME: this.top,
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

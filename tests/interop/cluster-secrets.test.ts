// @module-tag release

import { cpSync, existsSync, mkdtempSync, readFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { fileURLToPath } from "node:url";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { haveNewerTerraform } from "../newer-terraform.js";
import { removeDirectory } from "../support/directories.mjs";
import { runCommand } from "../support/sandbox.js";
import { haveKubernetes, startKubernetes } from "../support/servers/kubernetes.mjs";
import { haveVault, startVault } from "../support/servers/vault.mjs";
import { providerMirror } from "./real-services.js";
import { type RunningProviders, startProviders } from "./running-provider.js";
import { quickGo, type Tool, toolIn } from "./tools.js";

const configuration = path.join(path.dirname(fileURLToPath(import.meta.url)), "cluster-stack");
const providers = ["kubernetes", "helm", "kubectl", "vault"];
const haveProviders = providers.every((name) =>
  existsSync(path.join(providerMirror, "registry.terraform.io/hashicorp", name)),
);

/** JSON and YAML escape these passwords. No layout changes their first four characters. */
const [first, second] = [`Zk29<a&b>"c': Qp71`, `*Rr41 it's #9`];
const secretTraces = new RegExp(["Zk29", "Rr41", base64Start(first), base64Start(second)].join("|"));

function base64Start(password: string): string {
  return Buffer.from(`shop:${password}`).toString("base64").slice(0, 12);
}

/** At each step, landform and Terraform plan from the same state. Then landform applies its plan. */
describe.skipIf(!haveKubernetes || !haveVault || !haveProviders || !haveNewerTerraform())(
  "secrets in a cluster (needs etcd, kube-apiserver, vault, Terraform 1.15 and four providers in LANDFORM_TEST_MIRROR)",
  () => {
    const directory = mkdtempSync(path.join(tmpdir(), "landform-cluster-"));
    const [ownDirectory, theirDirectory] = [path.join(directory, "ours"), path.join(directory, "theirs")];
    let servers: { close(): void }[] = [];
    let env: Record<string, string>;
    let running: RunningProviders;
    let theirs: Tool;

    async function ours(...argv: string[]): Promise<string> {
      // `show` asks the providers only for their schemas, so it need not start its own.
      const attached = argv[0] === "show" && running.env;
      const { code, stdout, stderr } = await runCommand(ownDirectory, argv, { env: { ...env, ...attached } });
      expect(code, stderr).toBe(0);
      return stdout + stderr;
    }

    beforeAll(async () => {
      const [cluster, vault] = await Promise.all([startKubernetes(), startVault()]);
      servers = [cluster, vault];
      env = {
        ...quickGo,
        ...vault.env,
        HOME: directory,
        LANDFORM_DIALECT: "terraform-1.15",
        TF_VAR_kubeconfig: cluster.settings("").config_path,
      };
      for (const each of [ownDirectory, theirDirectory]) cpSync(configuration, each, { recursive: true });
      theirs = toolIn(theirDirectory, "terraform-1.15", env);
      const init = ["init", `-plugin-dir=${providerMirror}`];
      await Promise.all([ours(...init), theirs.succeed(...init)]);
      running = await startProviders(providerMirror, providers, env, theirDirectory);
      servers.push(running);
      theirs = toolIn(theirDirectory, "terraform-1.15", { ...env, ...running.env });
    });
    afterAll(() => {
      for (const server of servers) server.close();
      removeDirectory(directory);
    });

    it("are installed with equal lock files", () => {
      const lockFile = ".terraform.lock.hcl";
      expect(readFileSync(path.join(ownDirectory, lockFile), "utf8")).toBe(theirs.read(lockFile));
    });

    it.each([
      { step: "create", tag: "1.4", password: first, visible: ["report:1.4", "shop:1.4"] },
      { step: "a new image", tag: "1.5", password: first, visible: ["report:1.4", "report:1.5", "release-1.4"] },
      { step: "a rotated password", tag: "1.6", password: second, visible: ["report:1.5", "report:1.6"] },
      // The password has been rotated again, so the stored one is in no variable.
      { step: "destroy", tag: "1.6", password: first, visible: ["report:1.6", "apps/v1"] },
    ])("$step", async ({ step, tag, password, visible }) => {
      const mode = step === "destroy" ? ["-destroy"] : [];
      const plan = ["plan", "-no-color", "-out=saved", `-var=tag=${tag}`, `-var=password=${password}`, ...mode];
      if (step !== "create") cpSync(`${ownDirectory}/terraform.tfstate`, `${theirDirectory}/terraform.tfstate`);
      const [text, reference] = await Promise.all([ours(...plan), theirs.succeed(...plan)]);
      const saved = await ours("show", "-no-color", "saved");
      const comment = await ours("show", "-markdown", "saved");
      const page = await ours("show", "-html", "saved");
      const applied = await ours("apply", "-no-color", "saved");
      const state = step === "a rotated password" ? await ours("show", "-no-color") : "";

      for (const [view, output] of Object.entries({ text, saved, comment, page, applied, state }))
        expect.soft(linesWithSecrets(output), view).toEqual([]);
      for (const [view, output] of Object.entries({ text, saved, comment, page })) {
        const wanted = view === "comment" || view === "page" ? reference.replace(helmMetadata, "") : reference;
        const hidden = [...visible, ...plainValues(wanted)].filter((value) => !output.includes(value));
        expect.soft(hidden, view).toEqual([]);
      }
      expect.soft(missingLines(reference, text)).toEqual([]);
      expect.soft(sensitivityWarnings(text)).toEqual(sensitivityWarnings(reference));
    });
  },
);

/** Reviews give one line to this computed attribute when it becomes unknown. */
const helmMetadata = /^( +)~ metadata += \{$[\s\S]*?^\1 {2}\} -> \(known after apply\)$/gm;

function linesWithSecrets(output: string): string[] {
  return output.split("\n").filter((line) => secretTraces.test(line));
}

function sensitivityWarnings(plan: string): string[] {
  return plan.match(/# Warning: this .*/g) ?? [];
}

/** A string that a plan prints on several lines: a heredoc, or a decoded JSON document. */
const longStrings = /^( +)[-+~] \w+ +=\s(?:<<-EOT$[\s\S]*?^\1 {2}EOT|jsonencode\([\s\S]*?^\1 {2}\)).*$/gm;

/** The lines of a plan's changes that assign a value, except for the strings that contain a secret. */
function plainLines(plan: string): string[] {
  return plan
    .replace(longStrings, (text) => (holdsPassword(text) ? "" : text))
    .split("\n")
    .filter((line) => line.includes(" = ") && !secretTraces.test(line))
    .map((line) => line.trim().replace(/ +/g, " "));
}

/** A diff leaves out the unchanged members of a document. Each of these attributes has the password. */
function holdsPassword(text: string): boolean {
  return /^ +. (?:values|notes|yaml_body_parsed) /.test(text);
}

/** The quoted values that Terraform shows as added, changed or removed. */
function plainValues(plan: string): string[] {
  const changed = plainLines(plan).filter((line) => /^[-+~]/.test(line));
  return changed.flatMap((line) => Array.from(line.matchAll(/[=>] "([\w./:-]+)"/g), ([, value = ""]) => value));
}

/** Each line counts as often as it occurs, since one resource may show what another one hides. */
function missingLines(reference: string, text: string): string[] {
  const left = plainLines(text);
  return plainLines(reference).filter(
    (line) => !left.includes(line) || left.splice(left.indexOf(line), 1).length === 0,
  );
}

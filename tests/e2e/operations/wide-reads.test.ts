// @module-tag long
// Which plans may read widely. `tests/conformance/read-scheduling` tests what the gate then does.
import { chmodSync, readFileSync, rmSync } from "node:fs";
import path from "node:path";
import { fileURLToPath } from "node:url";
import { expect, it, onTestFinished } from "vitest";
import { temporaryDirectory } from "../../support/directories.mjs";
import { platform } from "../../support/provider-mirror.js";
import { sandbox } from "../../support/sandbox.js";

const types = ["aws_iam_group", "aws_sqs_queue"];
const address = "registry.terraform.io/hashicorp/aws";

function mirrorOf(version: string): { readonly mirror: string; readonly folder: string } {
  const script = fileURLToPath(new URL("counting-aws-provider.mjs", import.meta.url));
  const program = `${address}/${version}/${platform}/terraform-provider-aws_v${version}`;
  const mirror = temporaryDirectory(
    { [program]: `#!/bin/sh\nexec "${process.execPath}" "${script}"\n` },
    onTestFinished,
  );
  chmodSync(path.join(mirror, program), 0o755);
  return { mirror, folder: path.dirname(path.join(mirror, program)) };
}

function rootIn(directory: string): Record<string, string> {
  const instances = Array.from({ length: 8 }, (_, at) => ({ index_key: at, attributes: {} }));
  const resources = types.map((type) => ({
    mode: "managed",
    type,
    name: "all",
    provider: `provider["${address}"]`,
    instances,
  }));
  return {
    [`${directory}/main.tf`]: `terraform {\nbackend "local" {}\n}\n${types.map((type) => `resource "${type}" "all" { count = 8 }\n`).join("")}`,
    [`${directory}/terraform.tfstate`]: JSON.stringify({
      version: 4,
      terraform_version: "1.11.4",
      serial: 1,
      lineage: directory,
      resources,
    }),
  };
}

async function repositoryWith(version: string) {
  const { mirror, folder } = mirrorOf(version);
  const installation = (more: string) =>
    `provider_installation {\n${more}\nfilesystem_mirror { path = "${mirror}" }\n}\n`;
  const box = sandbox({
    ...rootIn("a"),
    ...rootIn("b"),
    "cli.tfrc": installation(""),
    "override.tfrc": installation(`dev_overrides { "${address}" = "${folder}" }`),
  });
  const log = path.join(box.directory, "reads");
  const env = {
    TF_CLI_CONFIG_FILE: path.join(box.directory, "cli.tfrc"),
    LANDFORM_DIALECT: "terraform",
    READS_LOG: log,
  };
  expect(await box.run(["init", "-all"], { env })).toMatchObject({ code: 0 });
  async function peakOf(line: string, more = {}): Promise<number> {
    expect(await box.run(line.split(" "), { env: { ...env, ...more } }), line).toMatchObject({ code: 0 });
    const peak = Math.max(...readFileSync(log, "utf8").split("\n").map(Number));
    rmSync(log);
    return peak;
  }
  return { box, peakOf };
}

it("reads widely by default, also beside another root, and at most ten at once with any limit", async () => {
  const { box, peakOf } = await repositoryWith("5.42.0");
  for (const line of ["-chdir=a plan", "plan -all -root-parallelism=1", "plan -all"])
    expect(await peakOf(line, { AWAITED_READS: "16" }), line).toBe(16);
  for (const line of [
    "-chdir=a plan -parallelism=10",
    "-chdir=a plan -parallelism-for=aws_vpc=1",
    "plan -all -parallelism=10",
  ])
    expect(await peakOf(line), line).toBeLessThanOrEqual(10);
  const override = { TF_CLI_CONFIG_FILE: path.join(box.directory, "override.tfrc") };
  expect(await peakOf("-chdir=a plan", override)).toBeLessThanOrEqual(10);
  for (const setting of ["read_parallelism = 10", "exact = true"]) {
    box.write({ "a/landform.hcl": setting });
    expect(await peakOf("-chdir=a plan"), setting).toBeLessThanOrEqual(10);
  }
});

it("reads at most ten at once with an earlier release of the provider", async () => {
  const { peakOf } = await repositoryWith("5.41.0");
  expect(await peakOf("-chdir=a plan")).toBeLessThanOrEqual(10);
});

// @module-tag long
// A published policy on a real apply. Its licence allows no copy here, so LANDFORM_POLICY_LIBRARY names a clone of
// hashicorp/prewritten-terraform-policy-library.
import { readFileSync } from "node:fs";
import path from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { aws6Mirror, haveAws6 } from "../../interop/real-services.js";
import { sandbox } from "../../support/sandbox.js";
import { startMoto } from "../../support/servers/moto.mjs";

const library = process.env.LANDFORM_POLICY_LIBRARY ?? "";
const name = "vpc-flow-logs-enabled";

const config = `
variable "traffic" {}
provider "aws" { region = "us-east-1" }
resource "aws_vpc" "main" { cidr_block = "10.0.0.0/16" }
resource "aws_flow_log" "main" {
  vpc_id               = aws_vpc.main.id
  traffic_type         = var.traffic
  log_destination_type = "s3"
  log_destination      = "arn:aws:s3:::logs"
}`;

it.skipIf(library === "" || !haveAws6)(
  "stops an apply at a value that the plan did not know (needs LANDFORM_POLICY_LIBRARY, moto_server and the AWS provider)",
  async () => {
    const moto = await startMoto();
    onTestFinished(() => moto.close());
    await moto.ask("/logs", { method: "PUT" });
    const policy = readFileSync(path.join(library, "policies/aws/ec2", `${name}.policy.hcl`), "utf8");
    const box = sandbox({
      "main.tf": config,
      "mirror.tfrc": `provider_installation {\n  filesystem_mirror { path = "${aws6Mirror}" }\n}\n`,
      "pinned/vpc.policy.hcl": policy.replace(/>= 6\.\d+\.\d+/, ">= 6.999.0"),
      "policies/vpc.policy.hcl": policy.replace(/>= 6\.\d+\.\d+/, ">= 6.0.0"),
    });
    const env = {
      AWS_ENDPOINT_URL: moto.url,
      AWS_ACCESS_KEY_ID: "test",
      AWS_SECRET_ACCESS_KEY: "test",
      AWS_EC2_METADATA_DISABLED: "true",
      LANDFORM_DIALECT: "terraform",
      TF_CLI_CONFIG_FILE: "mirror.tfrc",
      [`TFPOLICY_INPUT_${name}-enforcement-level`]: "mandatory",
    };
    const run = async (line) => {
      const { code, stdout, stderr } = await box.run(line.split(" "), { env });
      return { code, text: `${stdout}${stderr}`.replaceAll(/\s+/g, " ") };
    };
    const ended = (code, text) => ({ code, text: expect.stringMatching(text) });
    const apply = (traffic, policies = "policies") =>
      run(`apply -auto-approve -no-color -policies=${policies} -var=traffic=${traffic}`);

    expect(await run("init")).toMatchObject({ code: 0 });
    expect(await apply("REJECT", "pinned")).toEqual(ended(1, "Policies need another provider version"));
    expect(await apply("ACCEPT")).toEqual(
      ended(1, /Policy checks: 1 of 1 .*Denied by policy .* stopped at aws_flow_log\.main/),
    );
    expect(await run("state list")).toEqual({ code: 0, text: "aws_vpc.main " });
    // The second attempt knows the VPC's ID, so its plan is denied.
    expect(await apply("ACCEPT")).toEqual(ended(1, /^(?!.*Creating).*Denied by policy/));
    expect(await apply("REJECT")).toEqual(ended(0, "Resources: 1 added"));
  },
  300_000,
);

// @module-tag long
import { expect, it, onTestFinished } from "vitest";
import { aws6Mirror, haveAws6 } from "../../interop/real-services.js";
import { sandbox } from "../../support/sandbox.js";
import { isOnPath } from "../../support/servers/loopback.mjs";
import { startMoto } from "../../support/servers/moto.mjs";
import { followGuide } from "./follow-guide.js";
import { shellIn } from "./shell.js";

const code = `
terraform {
  required_providers {
    aws = { source = "hashicorp/aws" }
  }
  backend "local" {}
}
provider "aws" { region = "us-east-1" }
`;

/** Applying a database takes minutes, so the states are written here. */
function stateWith(objects) {
  const resources = Object.entries(objects).map(([address, attributes]) => {
    const [type, name] = address.split(".");
    const provider = 'provider["registry.terraform.io/hashicorp/aws"]';
    return { mode: "managed", type, name, provider, instances: [{ schema_version: 1, attributes }] };
  });
  return JSON.stringify({ version: 4, terraform_version: "1.15.5", serial: 1, lineage: "a", outputs: {}, resources });
}

it.skipIf(!haveAws6 || !isOnPath("jq"))(
  "audit.md works as it is written (needs the AWS provider, moto_server and jq)",
  async () => {
    const moto = await startMoto();
    onTestFinished(() => moto.close());
    await moto.form("iam", {
      Action: "CreateRole",
      RoleName: "break-glass",
      AssumeRolePolicyDocument: "{}",
      Version: "2010-05-08",
    });
    const tags_all = { Owner: "shop" };
    const box = sandbox({
      "mirror.tfrc": `provider_installation {\n  filesystem_mirror { path = "${aws6Mirror}" }\n}\n`,
      "network/main.tf": code,
      "network/terraform.tfstate": stateWith({
        "aws_security_group.bastion": { id: "sg-0b1c", ingress: [{ cidr_blocks: ["0.0.0.0/0"] }], tags_all },
        "aws_security_group.inner": { id: "sg-0d2e", ingress: [{ cidr_blocks: ["10.0.0.0/16"] }], tags_all },
      }),
      "shop/main.tf": code,
      "shop/terraform.tfstate": stateWith({
        "aws_db_instance.orders": { deletion_protection: false, engine_version: "14.12", tags_all },
        "aws_db_instance.users": { deletion_protection: true, engine_version: "17.2", tags_all },
      }),
      "shop/terraform.tfstate.d/prod/terraform.tfstate": stateWith({
        "aws_instance.web": { private_ip: "10.0.3.17", tags_all: {} },
      }),
    });
    const env = { ...moto.env, AWS_EC2_METADATA_DISABLED: "true", TF_CLI_CONFIG_FILE: `${box.directory}/mirror.tfrc` };
    await shellIn(box, env)("landform -chdir=network init && cp network/.terraform.lock.hcl shop");
    await followGuide("docs/guides/audit.md", { box, env });
    expect(() => box.read("shop/.terraform/terraform.tfstate")).toThrow();
  },
);

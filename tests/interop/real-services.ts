import { existsSync, readdirSync } from "node:fs";
import { haveMoto } from "../support/servers/moto.mjs";

/** An unpacked mirror with the providers that .ci/install-tools lists. Without the variable, the path does not exist. */
export const providerMirror = process.env.LANDFORM_TEST_MIRROR ?? "LANDFORM_TEST_MIRROR is not set";
export const haveMirror = existsSync(providerMirror);

const awsDirectory = `${providerMirror}/registry.terraform.io/hashicorp/aws/5.100.0/linux_amd64`;
const awsFiles = existsSync(awsDirectory) ? readdirSync(awsDirectory) : [];
export const awsExecutable = `${awsDirectory}/${awsFiles.find((name) => name.startsWith("terraform-provider-aws"))}`;

/** The mirror has the AWS provider, and `moto_server` is on the path to answer for AWS. */
export const haveAws = existsSync(awsExecutable) && haveMoto;

/** A mirror with version 6 of the AWS provider, which the starter and the cloud tutorial use. */
export const aws6Mirror = process.env.LANDFORM_AWS6_MIRROR ?? "LANDFORM_AWS6_MIRROR is not set";
export const haveAws6 = existsSync(aws6Mirror) && haveMoto;

function packageIn(mirror: string, provider: string): string {
  const home = `${mirror}/registry.terraform.io/hashicorp/${provider}`;
  return `${home}/${readdirSync(home)[0]}/linux_amd64`;
}

export function executableIn(mirror: string, provider: string): string {
  const directory = packageIn(mirror, provider);
  return `${directory}/${readdirSync(directory).find((name) => name.startsWith("terraform-provider-"))}`;
}

/** A CLI configuration with which Terraform takes providers from `mirror`, and does not hash them for each command. */
export function overridingConfig(mirror: string, providers: readonly string[]): string {
  const lines = providers.map((name) => `    "hashicorp/${name}" = "${packageIn(mirror, name)}"\n`);
  return `provider_installation {\n  dev_overrides {\n${lines.join("")}  }\n}\n`;
}

import { type ChildProcess, spawn, spawnSync } from "node:child_process";
import { existsSync, readdirSync } from "node:fs";
import { setTimeout as wait } from "node:timers/promises";
import { freePort } from "../support/free-ports.js";

/** An unpacked mirror with the providers that .ci/install-tools lists. Without the variable, the path does not exist. */
export const providerMirror = process.env.LANDFORM_TEST_MIRROR ?? "LANDFORM_TEST_MIRROR is not set";
export const haveMirror = existsSync(providerMirror);

const awsDirectory = `${providerMirror}/registry.terraform.io/hashicorp/aws/5.100.0/linux_amd64`;
const awsFiles = existsSync(awsDirectory) ? readdirSync(awsDirectory) : [];
export const awsExecutable = `${awsDirectory}/${awsFiles.find((name) => name.startsWith("terraform-provider-aws"))}`;

/** The mirror has the AWS provider, and `moto_server` is on the path to answer for AWS. */
export const haveAws =
  existsSync(awsExecutable) && spawnSync("moto_server", ["--help"], { stdio: "ignore" }).status === 0;

export interface Service {
  readonly endpoint: string;
  stop(): void;
}

/** Something that answers as AWS does, and that has nothing in it yet. */
export async function startMoto(): Promise<Service> {
  const port = await freePort();
  const moto: ChildProcess = spawn("moto_server", ["-H", "127.0.0.1", "-p", String(port)], { stdio: "ignore" });
  const endpoint = `http://127.0.0.1:${port}`;
  await untilAnswers(endpoint);
  return { endpoint, stop: () => void moto.kill("SIGKILL") };
}

async function untilAnswers(url: string): Promise<void> {
  for (let attempt = 0; attempt < 300; attempt++) {
    const isUp = await fetch(url).then(
      () => true,
      () => false,
    );
    if (isUp) return;
    await wait(100);
  }
  throw new Error(`nobody answers at ${url}`);
}

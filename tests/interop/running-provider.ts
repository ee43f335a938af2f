import { spawn } from "node:child_process";
import { createInterface } from "node:readline";
import { cleanEnvironment } from "../support/sandbox.js";
import { executableIn } from "./real-services.js";
import { quickGo } from "./tools.js";

export interface RunningProviders {
  /** With this environment, a tool uses the providers and need not install them. */
  readonly env: { readonly TF_REATTACH_PROVIDERS: string };
  close(): void;
}

/**
 * Start providers of `mirror` once. For each command, Terraform would hash their executables and start them several times.
 * A process has one configuration, so it does not suit a module with aliases.
 */
export async function startProviders(
  mirror: string,
  names: readonly string[],
  env: Readonly<Record<string, string>> = {},
  cwd?: string,
): Promise<RunningProviders> {
  const children = names.map((name) =>
    spawn(executableIn(mirror, name), ["-debug"], {
      cwd,
      env: cleanEnvironment({ ...quickGo, ...env }),
      stdio: ["ignore", "pipe", "ignore"],
    }),
  );
  const close = () => {
    for (const child of children) child.kill("SIGINT");
  };
  try {
    const addresses = await Promise.all(children.map(addressOf));
    const entries = names.map((name, index) => [`hashicorp/${name}`, addresses[index]]);
    const TF_REATTACH_PROVIDERS = JSON.stringify(Object.fromEntries(entries));
    return { env: { TF_REATTACH_PROVIDERS }, close };
  } catch (error) {
    close();
    throw error;
  }
}

async function addressOf({ stdout, spawnfile }): Promise<unknown> {
  for await (const line of createInterface(stdout)) {
    const printed = /TF_REATTACH_PROVIDERS='(.*)'/.exec(line)?.[1];
    if (printed !== undefined) return Object.values(JSON.parse(printed))[0];
  }
  throw new Error(`${spawnfile} ended without printing its address.`);
}

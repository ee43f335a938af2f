import { existsSync, lstatSync, readdirSync, readFileSync } from "node:fs";
import { createServer, type RequestListener } from "node:http";
import type { AddressInfo } from "node:net";
import path from "node:path";
import * as fc from "fast-check";
import { expect, onTestFinished } from "vitest";
import { type CommandResult, type Sandbox, sandbox } from "../../../support/sandbox.js";

const count = Number(process.env.LANDFORM_CASES ?? 30);
const seed = Number(process.env.LANDFORM_SEED ?? 1);
const batchSize = 100;

/** Runs one of the two programs in a directory of its own. */
export interface Tool {
  readonly box: Sandbox;
  run(argv: readonly string[], env?: Readonly<Record<string, string>>): Promise<CommandResult>;
}

/** The outcome of a case that a program refuses. Messages are not compared. */
export const refused = "refused";

/**
 * Generate cases, let `observe` run them in batches with Terraform and with landform, and compare the outcomes.
 * `host` is a loopback server, which also stands in for every registry, proxy and metadata service.
 */
export async function compareWithTerraform<Case>(
  host: string,
  cases: fc.Arbitrary<Case>,
  observe: (batch: readonly Case[], tool: Tool) => Promise<readonly unknown[]>,
): Promise<void> {
  const all = await fc.sample(fc.noBias(cases), { seed, numRuns: count });
  const differences: string[] = [];
  let accepted = 0;
  for (let start = 0; start < all.length; start += batchSize) {
    const batch = all.slice(start, start + batchSize);
    const theirs = await observe(batch, createTool(host, { program: "terraform" }));
    const ours = await observe(batch, createTool(host, { dialect: "terraform" }));
    accepted += theirs.filter((outcome) => outcome !== refused).length;
    for (const [index, given] of batch.entries()) {
      const [want, got] = [theirs[index], ours[index]].map((outcome) => JSON.stringify(outcome));
      if (want !== got) differences.push(`${JSON.stringify(given)}\n  terraform ${want}\n  landform  ${got}`);
    }
  }
  expect(differences.join("\n"), `${differences.length} of ${count} cases differ`).toBe("");
  expect(accepted, "cases that Terraform accepts").toBeGreaterThan(count / 3);
}

function createTool(host: string, choice: { program: string } | { dialect: "terraform" }): Tool {
  const services = `"modules.v1" = "http://${host}/modules/"\n"providers.v1" = "http://${host}/providers/"`;
  const registries = ["registry.terraform.io", "app.example.test", "my-corp.example.test:8443"];
  const box = sandbox({
    "cli.tfrc": registries.map((name) => `host "${name}" {\nservices = {\n${services}\n}\n}\n`).join(""),
  });
  const base = {
    HOME: box.directory,
    TF_CLI_CONFIG_FILE: path.join(box.directory, "cli.tfrc"),
    HTTP_PROXY: `http://${host}`,
    HTTPS_PROXY: `http://${host}`,
    AWS_METADATA_URL: `http://${host}`,
    AWS_EC2_METADATA_DISABLED: "true",
    AWS_ACCESS_KEY_ID: "test",
    AWS_SECRET_ACCESS_KEY: "test",
  };
  return { box, run: (argv, env) => box.run(argv, { ...choice, env: { ...base, ...env } }) };
}

/** Resolves to the server's host and port. */
export async function serve(listener: RequestListener): Promise<string> {
  const server = createServer(listener);
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  onTestFinished(() => {
    server.closeAllConnections();
    server.close();
  });
  return `127.0.0.1:${(server.address() as AddressInfo).port}`;
}

export function hclString(text: string): string {
  return JSON.stringify(text).replaceAll(/([$%])\{/g, "$1$1{");
}

export interface ModuleCall {
  readonly source: string;
  readonly version?: string;
}

/**
 * Install all calls in one run, and return the address, directory and files of each. Each call is in a local module
 * of its own, so that an invalid one does not stop the others.
 */
export async function installModules(
  calls: readonly ModuleCall[],
  { box, run }: Tool,
  env: Readonly<Record<string, string>> = {},
): Promise<readonly unknown[]> {
  box.write({ "main.tf": calls.map((_, index) => `module "c${index}" { source = "./cases/${index}" }\n`).join("") });
  for (const [index, { source, version }] of calls.entries()) {
    const constraint = version === undefined ? "" : `version = ${hclString(version)}\n`;
    box.write({ [`cases/${index}/main.tf`]: `module "m" {\nsource = ${hclString(source)}\n${constraint}}\n` });
  }
  const { stdout, stderr } = await run(["get", "-no-color"], env);
  expect(stderr).not.toMatch(/\(node:\d+\)|\n {4}at /);
  // No manifest is written after an error, so the results are read from the output.
  return calls.map((_, index) => {
    const address = new RegExp(`^Downloading (.*) for c${index}\\.m\\.{3}$`, "m").exec(stdout)?.[1];
    const place = new RegExp(`^- c${index}\\.m in (.+)$`, "m").exec(stdout)?.[1];
    const directory = path.resolve(box.directory, place ?? "absent");
    if (stderr.includes(`cases/${index}/main.tf`) || !existsSync(directory)) return refused;
    // Terraform prints credentials, and landform hides them.
    return [address?.replace(/\/\/[^/]*@/, "//").replace(/\?aws_.*/, ""), place, listFiles(Buffer.from(directory))];
  });
}

/** Names are shown as Latin-1, one character a byte. A star marks an executable file. */
function listFiles(directory: Buffer): readonly unknown[] {
  return readdirSync(directory, { encoding: "buffer" })
    .sort(Buffer.compare)
    .map((name) => {
      const file = Buffer.concat([directory, Buffer.from("/"), name]);
      const found = lstatSync(file);
      if (found.isDirectory()) return [name.toString("latin1"), listFiles(file)];
      return `${name.toString("latin1")}${found.mode & 0o100 ? "*" : ""}: ${readFileSync(file, "utf8")}`;
    });
}

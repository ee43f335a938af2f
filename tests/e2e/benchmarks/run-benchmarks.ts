import { spawn } from "node:child_process";
import { once } from "node:events";
import path from "node:path";
import { text } from "node:stream/consumers";
import { fileURLToPath } from "node:url";
import { expect, it, onTestFinished } from "vitest";
import { newerTerraform } from "../../newer-terraform.js";
import { cleanEnvironment } from "../../support/sandbox.js";
import { type Benchmark, isAvailable, terragrunt } from "./benchmarks.js";

const repository = fileURLToPath(new URL("../../..", import.meta.url));

/** A benchmark exits with 2 if a figure misses its limit, which means nothing at these sizes. */
const codesAfterMeasuring = [0, 2];

/** Declare a test for each benchmark. */
export function runBenchmarks(benchmarks: readonly Benchmark[]): void {
  for (const { script, inputs, options, needs = [], prints } of benchmarks) {
    const words = ["runs", `tests/bench/${script}`, options, needs.length > 0 && `(needs ${needs.join(", ")})`];
    it.skipIf(!needs.every((tool) => isAvailable[tool]))(words.filter(Boolean).join(" "), async () => {
      const { code, stdout, stderr } = await run([
        `tests/bench/${script}`,
        ...(inputs?.() ?? []),
        ...(options?.split(" ") ?? []),
      ]);
      expect(code, stdout + stderr).toBeOneOf(codesAfterMeasuring);
      expect(stdout, stderr).toMatch(prints);
    });
  }
}

async function run(argv: readonly string[]) {
  const folders = [...(isAvailable["terragrunt 1.0"] ? [path.dirname(terragrunt)] : []), process.env.PATH];
  const env = cleanEnvironment({
    PATH: folders.join(path.delimiter),
    AWS_EC2_METADATA_DISABLED: "true",
    LANDFORM_TERRAFORM_1_15: newerTerraform,
  });
  const child = spawn(process.execPath, argv, { cwd: repository, env, stdio: ["ignore", "pipe", "pipe"] });
  onTestFinished(() => void child.kill());
  const [stdout, stderr, [code]] = await Promise.all([text(child.stdout), text(child.stderr), once(child, "exit")]);
  return { code, stdout, stderr };
}

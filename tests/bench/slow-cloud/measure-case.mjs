// Runs one tool on one case, in a new directory.
import { createHash } from "node:crypto";
import { chmodSync } from "node:fs";
import path from "node:path";
import { fileURLToPath } from "node:url";
import { temporaryDirectory } from "../../support/directories.mjs";
import { createWorkplace } from "../shapes/workplace.mjs";
import { summarizeCalls } from "./calls.mjs";
import { sources } from "./catalog.mjs";
import { filesOf, logName } from "./platform.mjs";

export const instantCloud = {
  latency_ms: 0,
  time_scale: 0,
  slowdown: 1,
  quotas: false,
  shared_quota: false,
  drift: false,
};

export const mirror = createMirror();

function createMirror() {
  const platform = `${process.platform}_${process.arch === "x64" ? "amd64" : process.arch}`;
  const script = fileURLToPath(new URL("provider.mjs", import.meta.url));
  const programs = Object.values(sources).map((source) => [
    `${source}/5.100.0/${platform}/terraform-provider-aws_v5.100.0`,
    `#!/bin/sh\nexec "${process.execPath}" "${script}" ${source}\n`,
  ]);
  const directory = temporaryDirectory(Object.fromEntries(programs));
  for (const [program] of programs) chmodSync(path.join(directory, program), 0o755);
  return directory;
}

async function inNewDirectory(program, files, use) {
  const work = createWorkplace(program, mirror);
  try {
    work.write(files);
    await work.run("init");
    return await use(work);
  } finally {
    work.remove();
  }
}

/** The text of the state after an apply against an instant cloud. */
export function seedState(program, chosen, services) {
  return inNewDirectory(program, filesOf(chosen, services, instantCloud), async (work) => {
    await work.run("apply -auto-approve");
    return work.read("terraform.tfstate");
  });
}

export function measureApply(program, files) {
  return inNewDirectory(program, files, async (work) => {
    await work.run("plan -out=saved");
    const { seconds, cpuSeconds } = await work.run("apply saved");
    return { seconds, cpuSeconds, ...summarizeCalls(work.read(logName)) };
  });
}

/** `digest` stands for the plan and for the objects that were read, so that separate runs can be compared too. */
export function measurePlan(program, files) {
  return inNewDirectory(program, files, async (work) => {
    // A first command fills the caches, as on a machine that has planned before.
    await work.run("validate");
    const { seconds, cpuSeconds } = await work.run("plan -out=saved");
    const calls = summarizeCalls(work.read(logName));
    const { output } = await work.run("show -json saved");
    return { seconds, cpuSeconds, ...calls, digest: digestOf(JSON.parse(output), calls.ids) };
  });
}

function digestOf({ timestamp: _, relevant_attributes: relevant = [], ...plan }, ids) {
  const unordered = relevant.map((attribute) => JSON.stringify(attribute)).sort();
  return createHash("sha256")
    .update(JSON.stringify([plan, unordered, ids]))
    .digest("hex")
    .slice(0, 8);
}

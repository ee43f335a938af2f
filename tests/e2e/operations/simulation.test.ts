// @module-tag long
import { execFile } from "node:child_process";
import process from "node:process";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { expect, it } from "vitest";
import { haveTerraform } from "../../support/sandbox.js";

const script = fileURLToPath(new URL("../../oracles/simulation/simulate.mjs", import.meta.url));

/** Together they have each way to apply, suffixes, passed names, shared passwords, a failure, kills and an object in use. */
const ordinarySeeds = [1, 2, 4, 6, 7, 12, 23, 28];

/** Histories that end worse without a rule of the engine. */
const seeds = {
  "a parent is renamed": 87,
  "a suffix that no source needs waits for its value": 275,
  "a child's parent is made again": 447,
  "names shift under a suffix": 807,
  "an old object is in use until the next round": 948,
  "a trigger fires for a deferred object": 996,
  "a name might pass to an appended item": 1186,
  "a round leaves a deletion that reads depend on": 1228,
  "an object that is made again takes no other's name": 2770,
  "a name passes to a new dependency, in a later round": 2947,
  "a waiting object shares a password with its source": 3261,
  "names shift after a failure": 3344,
  "a name with a suffix passes to a new dependency": 3913,
  "a source is renamed above a replaced child": 3957,
  "names shift under a value that an update leaves unknown": 4525,
  "a parent is renamed while its child's keys are unknown": 4672,
  "a child would bring a needless replacement into the round": 4757,
  "a child shares a password with a waiting object": 4764,
  "the other users of a password have gone with the source": 4990,
  "a destroyed object would wait for an unrelated decision": 10_005,
  "a creation would wait for every deletion in a first round": 10_023,
  "a namesake is deleted in another scope": 10_069,
  "a destroyed object needs decisions that are linked": 50_233,
  "a child is lost, as in Terraform, and must be named": 10_082,
  "an object would be replaced early with one that is not its parent": 80_414,
  "a creation takes the name of another type's undecided object": 90_078,
  "a successor's name is a number that comes from a suffix": 90_273,
};

/** Histories that end worse than Terraform's, so that landform must name the object and the cure. */
const namedSeeds = {
  "a parent takes its grants with it in a second apply": 4643,
  "the cloud ignores an update that substitutes for a replacement": 10_026,
  "such an update fails": 10_053,
  "a user of the same password is replaced through its parent's suffix, and an update is ignored": 81_736,
};

/** Histories that differ from Terraform's while an addition is on. */
const exactSeeds = {
  "a provider with unknown settings finds nothing, with -all": 10_001,
  "a name passes to a new block, in a saved plan": 10_005,
  "an object in use is deleted": 10_011,
  "a deletion removes an object that is still declared": 10_018,
};

/** Histories in which release 0.11.0 ends a retry with exit code 0 and a wrong cloud, and one that is listed as an exception. */
const retrySeeds = {
  "an ignored update is retried, in rounds": 92_001,
  "an ignored update is retried": 92_002,
  "a killed create has made its object, with -all": 92_009,
  "the advice cannot help a commit that fails anyway": 92_021,
};

/** Histories with more instances than places, in which release 0.12.0 starts a creation before a deletion that is ready. */
const crowdSeeds = {
  "a block changes its type, and is renamed in both directions": 100_002,
  "a block gets an earlier address and takes": 100_003,
};

async function simulate(...args) {
  const running = promisify(execFile)(process.execPath, [script, ...args.map(String)]);
  const { stdout, stderr } = await running.catch((failure) => failure);
  return stdout + stderr;
}

it("keeps the default's promise in a first few histories", { timeout: 600_000 }, async () => {
  const named = namedSeeds["the cloud ignores an update that substitutes for a replacement"];
  const output = await simulate(...ordinarySeeds.slice(0, 3), named, ...Object.values(crowdSeeds));
  expect(output).toMatch(/^6 histories: \d equal, \d better, 1 named, 0 staged, 0 listed, 0 broken\.$/m);
});

it("keeps the default's promise in seeded histories", { timeout: 900_000, tags: ["release"] }, async () => {
  const output = await simulate(...ordinarySeeds, ...Object.values(seeds), ...Object.values(namedSeeds));
  // 80414 is "staged" for another reason: the cloud ignores an update.
  expect(output).toMatch(/^39 histories: \d+ equal, \d\d better, 4 named, 1 staged, 2 listed, 0 broken\.$/m);
  for (const seed of Object.values(namedSeeds)) expect(output).toContain(`${seed} named`);
});

it("hides no fault in the retry of an ignored update", { timeout: 600_000 }, async () => {
  const output = await simulate("--retry", retrySeeds["an ignored update is retried"]);
  expect(output).toMatch(/^1 histories: 1 kept, 0 listed, 0 broken\.$/m);
});

it("hides no fault in a retry, and gives advice that works", { timeout: 600_000, tags: ["release"] }, async () => {
  const output = await simulate("--retry", ...Object.values(retrySeeds));
  expect(output).toMatch(/^4 histories: 3 kept, 1 listed, 0 broken\.$/m);
});

const [firstExactSeed, ...furtherExactSeeds] = Object.values(exactSeeds);

for (const { chosen, tags } of [
  { chosen: [firstExactSeed], tags: [] },
  { chosen: furtherExactSeeds, tags: ["release"] },
])
  it(`makes Terraform's writes in its order with exact = true in ${chosen}`, { timeout: 600_000, tags }, async ({
    skip,
  }) => {
    skip(!haveTerraform, "needs terraform");
    const output = await simulate("--exact", ...chosen);
    expect(output).toContain(`${chosen.length} histories: ${chosen.length} equal, 0 known, 0 listed, 0 different.`);
  });

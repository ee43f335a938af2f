import { createHash } from "node:crypto";
import { beforeEach, inject } from "vitest";
import { allCases } from "./all-cases.js";

/** One in so many tests with the tag "sampled" runs. */
const share = 3;

// Skipping here, and not when the tests are listed, makes the summary count what the sample leaves out.
beforeEach(({ task, skip }) => {
  if (allCases || !task.tags?.includes("sampled")) return;
  const seed = inject("sampleSeed");
  const drawn = createHash("sha256").update(`${seed} ${task.fullName}`).digest().readUInt32BE();
  skip(drawn % share !== 0, `is not in the sample LANDFORM_SAMPLE=${seed}; LANDFORM_ALL_CASES=1 runs it`);
});

// @module-tag long
import { expect, it } from "vitest";
import { createRandom } from "../../../../../../tests/support/random.mjs";
import { seedGroups } from "../../../../../../tests/support/seed-groups.js";
import { badRange, errorsOf } from "../../testing/mistake-fixture.js";
import { misspelling, plantMistake } from "../../testing/plant-mistake.js";

const range = (from, to) => Array.from({ length: to - from }, (_, at) => from + at);

/** `right`: the planted line. `around`: a line that has all the rows, or opens the row. `passed`: a line on the way. */
function verdictOf({ kind, filename, line }, files, isSecret) {
  const lines = files[filename].split("\n");
  const isPlanted = (text) => text.includes(badRange) || text.includes(misspelling);
  if (isPlanted(lines[line - 1])) return "right";
  // A line on the way refers to the rows, and is no sound value.
  if (kind === "through")
    return /local\.(?:step|rows)|var\.rows|decode\(|each\.value/.test(lines[line - 1]) ? "passed" : "wrong";
  const isInRows = lines.some(isPlanted);
  if (isInRows && (/^\s*"?(?:rows|all)"?\s*[=:]/.test(lines[line - 1]) || (isSecret && line === 1))) return "around";
  return kind === "missing" && isInRows && lines.slice(line, line + 2).some(isPlanted) ? "around" : "wrong";
}

for (const { seeds, tags } of seedGroups(range(0, 150), range(150, 1000)))
  it(`names the planted line or none, whatever the secrets: ${seeds.length} seeds`, {
    tags,
    timeout: 600_000,
  }, async () => {
    const counts = { right: 0, around: 0, passed: 0, none: 0, wrong: 0 };
    for (const seed of seeds) {
      // Both sort before the other keys. Otherwise a set would have another order, and another instance would fail.
      const [files, others] = ["HIDDEN", "UNSEEN_TOO"].map((secret) => plantMistake(createRandom(seed), secret));
      const { errors, paragraphs } = await errorsOf(files);
      const story = `seed ${seed}\n${paragraphs.join("\n")}\n${Object.entries(files).flat().join("\n")}`;
      expect(errors, story).not.toEqual([]);
      const isSecret = JSON.stringify(files) !== JSON.stringify(others);
      const inputs = errors.map((error) => error.inputs);
      if (isSecret)
        expect(
          (await errorsOf(others)).errors.map((error) => error.inputs),
          story,
        ).toEqual(inputs);
      expect(JSON.stringify(inputs), story).not.toContain("HIDDEN");
      const places = inputs.flatMap((each) => each?.groups ?? []).flatMap((group) => group.places);
      const verdicts = places.map((place) => verdictOf(place, files, isSecret));
      expect.soft(verdicts, story).not.toContain("wrong");
      counts[["wrong", "right", "around", "passed"].find((each) => verdicts.includes(each)) ?? "none"]++;
    }
    if (process.env.COUNTS) console.log(counts);
    expect(counts.right).toBeGreaterThan(seeds.length * 0.4);
  });

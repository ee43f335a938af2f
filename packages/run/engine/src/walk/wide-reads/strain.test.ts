import { expect, it } from "vitest";
import { pass, sleep, useFakeClock } from "../../../../../../tests/support/fake-clock.js";
import { Strain } from "./strain.js";

useFakeClock();

/** A read's kind is its service, followed by any text, as in `iam role`. */
function start(strain, key, ms, isWhole = true) {
  const [service] = key.split(" ");
  return strain.watch(
    { key, service },
    () => sleep(ms / 1000),
    () => isWhole,
  );
}

/** Makes the reads one after another. Each is its kind and its milliseconds. */
async function after(reads) {
  const strain = new Strain();
  for (const [key, ms, isWhole] of reads) await Promise.all([start(strain, key, ms, isWhole), pass(ms / 1000)]);
  return strain;
}

const usual = (service, times = 1) => Array(times).fill([service, 1000]);
const slow = (service, times = 1) => Array(times).fill([service, 2250]);
const known = ["a", "b", "c"].flatMap((service) => usual(service));

it.each([
  { what: "two slow reads", reads: [...slow("a"), ...slow("b")], want: false },
  { what: "three in different services", reads: [...slow("a"), ...slow("b"), ...slow("c")], want: true },
  { what: "three in one service", reads: slow("a", 3), want: false },
  { what: "four in one service", reads: slow("a", 4), want: true },
  { what: "three that are just usual", reads: ["a", "b", "c"].map((service) => [service, 2200]), want: false },
  {
    what: "three that are the first of their kind",
    reads: ["a x", "b x", "c x"].flatMap((key) => slow(key)),
    want: false,
  },
  {
    what: "three with a few usual ones",
    reads: [...slow("a"), ...slow("b"), ...usual("a", 9), ...slow("c")],
    want: true,
  },
  { what: "three with many", reads: [...slow("a"), ...slow("b"), ...usual("a", 11), ...slow("c")], want: false },
  {
    what: "three after many usual ones",
    reads: [...usual("a", 30), ...slow("a"), ...slow("b"), ...slow("c")],
    want: true,
  },
  {
    what: "usual reads after errors that came at once",
    reads: [...["a", "b", "c"].map((service) => [service, 0, false]), ...known],
    want: false,
  },
  {
    what: "usual reads after faster ones",
    reads: [...["a", "b", "c"].map((service) => [service, 0]), ...known],
    want: true,
  },
])("is high after $what: $want", async ({ reads, want }) => {
  expect((await after([...known, ...reads])).isHigh).toBe(want);
});

it("counts a read that still pauses, once, and for its own service", async () => {
  const strain = await after(known);
  const counts = () => [strain.slowReadsOf("a"), strain.slowReadsOf("b")];
  const paused = [start(strain, "a", 60_000), start(strain, "a", 60_000)];
  expect(counts()).toEqual([0, 0]);
  for (let turn = 0; turn < 6; turn++) await Promise.all([start(strain, "b", 1000), pass(1)]);
  expect([...counts(), strain.isHigh]).toEqual([2, 0, false]);
  await Promise.all([...paused, pass(60)]);
  expect(counts()).toEqual([0, 0]);
});

import { expect, it } from "vitest";
import { encodeNote, infoWithNote, noteInInfo } from "./history/writer-note.js";
import { freezeInfo, freezeReason, infoWithJob, jobInInfo } from "./lock-purpose.js";

const job = { url: "https://ci.test/job/9?buildId=1", actor: "ana", commit: "c0ffee" };
const note = { run: "r", user: "ana@host", command: "apply" };
const forged = infoWithNote("x", encodeNote({ ...note, user: "eve" }));
const texts = [
  "Ana Lima",
  'a "b',
  "山田",
  "CORP\\a b\\",
  "x job=https://evil.test reason: y",
  forged,
  "landform run 1",
];

it("names a job after the lease, in words that people can read", () => {
  expect(infoWithJob("landform run 1, with a lease of 60s", job)).toBe(
    "landform run 1, with a lease of 60s job=https://ci.test/job/9?buildId=1 actor=ana commit=c0ffee",
  );
  expect([infoWithJob("", undefined), infoWithJob("", { commit: "c0ffee" })]).toEqual(["", "commit=c0ffee"]);
});

it.each(texts)("keeps the actor %j as text", (actor) => {
  const info = infoWithJob("", { ...job, actor });
  expect([jobInInfo(info), noteInInfo(info)]).toEqual([{ ...job, actor }, undefined]);
  expect(noteInInfo(infoWithNote(info, encodeNote(note)))).toEqual(note);
});

it.each(texts)("keeps the reason %j as text", (reason) => {
  for (const given of [job, {}]) {
    const info = freezeInfo(reason, given);
    expect(info).toMatch(/^frozen/);
    expect([freezeReason({ operation: "freeze", info }), jobInInfo(info)]).toEqual([reason, given]);
    expect([freezeReason({ operation: "apply", info }), noteInInfo(info)]).toEqual([undefined, undefined]);
  }
});

it("stores no control character of a reason, because Terraform would print it", () => {
  expect(freezeInfo("a\n\u001b[2J", undefined)).toBe("frozen, reason: a\\n\\x1b[2J");
});

it.each([
  ['job= actor="" commit=c0ffee', { actor: "", commit: "c0ffee" }],
  ['actor="a\\x"', { actor: '"a\\x"' }],
  ["actor=1e3", { actor: "1e3" }],
])("reads the job in %j, which somebody else has written", (info, want) => {
  expect(jobInInfo(info)).toStrictEqual(want);
});

it("takes the whole text for the reason of a freeze that has no label", () => {
  expect(freezeReason({ operation: "freeze", info: "by hand" })).toBe("by hand");
});

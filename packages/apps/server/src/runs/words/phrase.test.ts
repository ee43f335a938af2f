import { describe, expect, it } from "vitest";
import type { Mention } from "../../store/mentions.js";
import { inWords, plainText } from "./phrase.js";
import { messageForProgram, titleOf } from "./title.js";

const [byAlice, ofCommit, triggered, plan] = ["A", "B", "C", "D"].map((letter) => `run-${letter.repeat(16)}`);
const [state, upload] = [`sv-${"E".repeat(16)}`, `cv-${"F".repeat(16)}`];

const base = { workspace: { id: "ws-1", name: "network" }, createdAt: new Date("2027-01-02T03:04:05Z") };
const mentions: Mention[] = [
  { ...base, id: byAlice, kind: "run", runKind: "apply", person: "alice", commit: null },
  { ...base, id: ofCommit, kind: "run", runKind: "apply", person: null, commit: "abc1234def" },
  { ...base, id: triggered, kind: "run", runKind: "apply", person: null, commit: null },
  { ...base, id: plan, kind: "run", runKind: "speculative", person: "bob", commit: null },
  { ...base, id: state, kind: "state", person: "bob", serial: 4 },
  { ...base, id: upload, kind: "upload", person: "bob" },
];
const insider = { mentions: new Map(mentions.map((each) => [each.id, each])), mayName: () => true };
const outsider = { mentions: new Map(), mayName: () => false };
const time = "2027-01-02 03:04 UTC";

describe("inWords", () => {
  it.each([
    [
      `bob has written the state version ${state} since the last approval.`,
      `bob has written the state with serial 4 (${time}) since the last approval.`,
      "bob has written the state since the last approval.",
    ],
    [`${byAlice} was put first.`, `The run by alice (${time}) was put first.`, "Another run was put first."],
    [
      `It failed.\n\n${ofCommit} was stopped.`,
      `It failed.\n\nThe run of commit abc1234 (${time}) was stopped.`,
      "It failed.\n\nAnother run was stopped.",
    ],
    [
      `It failed, and ${plan} has planned something else.`,
      `It failed, and the plan by bob (${time}) has planned something else.`,
      "It failed, and another run has planned something else.",
    ],
    [
      `A run of the upload ${upload} by bob was discarded.`,
      `A run of the upload from ${time} by bob was discarded.`,
      "A run of the upload by bob was discarded.",
    ],
    [
      `The newer upload ${upload} takes its place.`,
      `The newer upload from ${time} by bob takes its place.`,
      "The newer upload takes its place.",
    ],
    [`${upload} has no files.`, `The upload from ${time} by bob has no files.`, "The upload has no files."],
    [triggered, `the run (${time})`, "another run"],
    [
      "Held back, because network was not applied.",
      "Held back, because network was not applied.",
      "Held back, because another workspace was not applied.",
    ],
    [
      "shop depends on network, whose last run has failed.",
      "shop depends on network, whose last run has failed.",
      "shop depends on another workspace, whose last run has failed.",
    ],
  ])("%s", (stored, ...want) => {
    expect([insider, outsider].map((reader) => plainText(inWords(stored, reader)))).toEqual(want);
  });

  it.each([
    `The changes differ: aws_s3_object.log["${byAlice}"], aws_s3_object.${byAlice}.`,
    `dry-${byAlice} and ${byAlice}-2 no longer allow destroy plans.`,
    "Held back, because a workspace before it was not applied.",
  ])("leaves %s", (stored) => {
    expect(plainText(inWords(stored, outsider))).toBe(stored);
  });
});

describe("titleOf", () => {
  const title = (reader, { mode = "normal", ...given }) => {
    const run = { kind: "apply", message: "", createdBy: "alice", creatorTokenId: "at-1", options: { mode } };
    return plainText(titleOf({ ...run, ...given }, reader));
  };

  it.each([
    [{}, "Apply by alice"],
    [{ mode: "destroy" }, "Destroy by alice"],
    [{ kind: "saved", mode: "refresh-only" }, "Saved refresh plan by alice"],
    [{ createdBy: "repository", creatorTokenId: null }, "Apply"],
    [{ message: "Unused", mode: "destroy" }, "Destroy: Unused"],
    [{ message: `Revert ${byAlice}` }, `Revert ${byAlice}`],
  ])("%j", (run, want) => {
    expect([insider, outsider].map((reader) => title(reader, run))).toEqual([want, want]);
  });

  it.each([
    [byAlice, "", "Triggered by network after an apply by alice"],
    [ofCommit, " (round 2)", "Triggered by network at commit abc1234 (round 2)"],
    [triggered, "", "Triggered by network"],
    [`run-${"X".repeat(16)}`, "", "Triggered by old-name"],
  ])("names the upstream workspace of %s only for its readers", (id, suffix, want) => {
    const run = { message: `Triggered by ${id} in old-name${suffix}` };
    expect([title(insider, run), title(outsider, run)]).toEqual([want, `Triggered by another workspace${suffix}`]);
  });
});

describe("messageForProgram", () => {
  const afterRename = { ...insider, mayName: () => false };
  const afterExpiry = { ...insider, mentions: new Map() };

  it.each([
    [`Triggered by ${byAlice} in network`, "Triggered by another workspace"],
    [`Triggered by ${byAlice} in old-name (round 2)`, "Triggered by another workspace (round 2)"],
    ["shop depends on network, whose last run has failed.", "shop depends on network, whose last run has failed."],
    ["", ""],
  ])("keeps %j for the readers of the upstream workspace", (stored, forOutsider) => {
    const got = [insider, afterRename, afterExpiry, outsider].map((reader) => messageForProgram(stored, reader));
    expect(got).toEqual([stored, stored, stored, forOutsider]);
  });
});

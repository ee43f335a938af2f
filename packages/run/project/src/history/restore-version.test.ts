import { encodeRecord, noRecord, withVersion } from "@landform/plan/marks";
import { contentDigest, unknownCreatesIn, withUnknownCreates } from "@landform/state";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { formatRecords, formatState, recordsOf } from "../../../../../tests/support/journal-notation.js";
import { marksWith, stateWith } from "../../../../../tests/support/marks-notation.js";
import { MarksKeeper } from "../marks/marks-keeper.js";
import { hideKeys } from "../plan/hidden-keys.js";
import { restoreVersion } from "./restore-version.js";
import { restoredSerial } from "./restored-serial.js";
import { done, problem, readerOf, snapshot, version } from "./testdata/memory-history.mjs";

const [a, ab] = [{ a: { id: "1" } }, { a: { id: "1" }, b: { id: "2" } }];
const lacksB =
  "That version lacks these objects. They would go on existing, and the state would forget them:\n  - test_a.b";
const garbage = Buffer.from("garbage");
const damage = "The 7 stored bytes are not a valid state. It may have had objects that this version lacks.";
const ofOtherLineage = (serial, entries?) => snapshot(serial, entries, { lineage: "m" });

/** What the user was asked, the stored objects, and the messages. The user agrees, unless `options` say otherwise. */
async function restore(name, given, options?) {
  const { project, session } = await readerOf(given);
  const questions = [];
  const approve = async (question) => questions.push(question) > 0;
  const { value, diagnostics } = await restoreVersion(project, session, name, { approve, ...options });
  const { stored } = session.manager;
  const messages = diagnostics.map(({ severity, summary, detail }) => (severity === "error" ? detail : summary));
  return { value, stored, question: questions[0], objects: stored && formatState(stored.state), messages };
}

describe("a restore", () => {
  const writes = [version(2, ab), version(1, a)];

  it("stores the version under a new serial, and lists what differs", async () => {
    const { value, stored, ...outcome } = await restore("1", { writes });
    expect(outcome).toEqual({ question: lacksB, objects: "a=1", messages: [] });
    expect([stored.serial, value.version.id, value.isCopy]).toEqual([3, "v1", false]);
    expect(value.differences).toEqual([{ address: "test_a.b", change: "removed" }]);
  });

  it("has views hide the keys that only the record of that version marks", async () => {
    const [first, second] = [1, 2].map((serial) => ({ lineage: "l", serial }));
    const record = withVersion(noRecord, { lineage: "", serial: 0 }, first, marksWith({ keys: ["k3y"] }));
    const { project, session } = await readerOf({
      writes: [version(2), version(1, { 'a["k3y"]': {}, 'a["web"]': {} })],
      marks: encodeRecord(withVersion(record, first, second, marksWith())),
      project: { ownMarks: { current: new MarksKeeper() } },
    });
    const { value } = await restoreVersion(project, session, "1", { dryRun: true, approve: "" });
    const shown = value.differences.map(({ address }) => hideKeys(address, project));
    expect(shown).toEqual(['test_a.a["(sensitive value 1)"]', 'test_a.a["web"]']);
  });

  it.each([
    ["the user declines", { approve: async () => false }, ["The restore was cancelled, and the state is unchanged."]],
    ["nobody can be asked", { approve: "Add -force." }, [`${lacksB}\n\nAdd -force.`]],
    ["it is a dry run", { dryRun: true }, []],
  ])("changes nothing if %s", async (_, options, messages) => {
    const outcome = await restore("1", { writes }, options);
    expect(outcome).toMatchObject({ question: undefined, objects: "a=1, b=2", messages });
    expect(outcome.value !== undefined).toBe(messages.length === 0);
  });

  it("needs no approval if it forgets nothing", async () => {
    const outcome = await restore("1", { writes: [version(2, a), version(1, ab)] }, { approve: "Add -force." });
    expect(outcome).toMatchObject({ objects: "a=1, b=2", messages: [] });
  });

  it.each([
    ["damaged, and lacks nothing", { stored: garbage, writes: [version(1, a)] }, damage],
    ["damaged, and has had more", { stored: garbage, writes }, `${damage}\n\n${lacksB}`],
    ["missing", { stored: null, writes }, lacksB],
    ["missing, and has had no more", { stored: null, writes: [version(1, a)] }, undefined],
    ["replaced by an empty one", { writes: [{ id: "e", bytes: ofOtherLineage(1) }, ...writes] }, lacksB],
    ["deleted after that", { stored: null, writes: [{ id: "e", bytes: ofOtherLineage(1) }, ...writes] }, lacksB],
    [
      "empty and new, and no other is kept",
      { writes: [{ id: "e", bytes: ofOtherLineage(1) }], copies: { v1: done({ snapshot: snapshot(1, a) }) } },
      undefined,
    ],
    ["emptied by a destroy", { writes: [version(3), ...writes] }, undefined],
    ["of another lineage", { stored: ofOtherLineage(0, ab), writes: [version(1, a)] }, lacksB],
    [
      "missing, and was of another lineage",
      { stored: null, writes: [{ id: "e", bytes: ofOtherLineage(0, ab) }, version(1, a)] },
      lacksB,
    ],
    ["missing, and was older than the version", { stored: null, writes: [version(0, ab), version(1, a)] }, undefined],
    [
      "missing, and had the same serial",
      { stored: null, writes: [version(1, ab, { id: "e" }), version(1, a)] },
      lacksB,
    ],
    ["older than the version", { writes: [version(0, ab), version(1, a)] }, lacksB],
  ])("asks as needed if the state is %s", async (_, given, question) => {
    expect(await restore("v1", given)).toMatchObject({ question, objects: "a=1", messages: [] });
  });

  it("lists all as added to a missing state, and what only that had as removed", async () => {
    const writes = [version(2, { a: { id: "7" }, b: { id: "2" } }), version(1, a)];
    expect((await restore("1", { stored: null, writes })).value.differences).toEqual([
      { address: "test_a.a", change: "added" },
      { address: "test_a.b", change: "removed" },
    ]);
  });

  it("keeps the unknown creates of both versions", async () => {
    const withCreate = (serial, create) => ({
      id: `v${serial}`,
      bytes: snapshot(serial, {}, { state: withUnknownCreates(stateWith(a), recordsOf(create)) }),
    });
    const { stored } = await restore("1", { writes: [withCreate(2, "create y"), withCreate(1, "create x")] });
    expect(formatRecords(unknownCreatesIn(stored.state))).toBe("create x, create y");
  });

  const error = { severity: "error", summary: "Full", detail: "The disk is full." };

  it.each([
    ["v9", { writes }, /^"v9" is neither a file nor/],
    ["x", { writes: [...writes, { id: "x", bytes: garbage }] }, /^"x" cannot be read: (?!it is empty)/],
    ["x", { writes: [...writes, { id: "x", bytes: Buffer.from("") }] }, /^"x" cannot be read: it is empty\.$/],
    ["v1", { writes, store: { write: async () => [error] } }, /^The disk is full/],
    ["v1", { stored: null, writes: [...writes, problem("failed")] }, /^The request was failed/],
    [
      "3-abcdef",
      { writes, copies: { "3-abcdef": { kind: "failed", message: "cut" } } },
      /^Copy "3-abcdef" cannot be read: cut\.$/,
    ],
    ["3-abcdef", { writes }, /^(?!.*neither|.*cannot be listed).*3-abcdef/s],
    [
      "3-abcdef",
      { writes, sessionCopies: { unlisted: "denied" } },
      /3-abcdef.*\n\nSome copies cannot be listed: denied\.$/s,
    ],
  ])("of %s fails: case %#", async (name, given, message) => {
    expect(await restore(name, given)).toMatchObject({ value: undefined, messages: [expect.stringMatching(message)] });
  });
});

describe("a restore of the copy from before an edit", () => {
  const id = "3-abcdef";
  const overtaken = "The state has changed again since this copy";
  const digest = contentDigest(stateWith(ab));

  it.each([
    ["is an undo if the state is what the edit has left", { after: digest }, {}, undefined],
    ["asks if the state is another", { after: "other" }, {}, lacksB],
    ["warns if a command has come in between", { after: "other", isOvertaken: true }, {}, lacksB, [overtaken]],
    ["does not warn if nothing differs", { isOvertaken: true }, { stored: snapshot(2, a) }, undefined],
    ["asks on a server, which records no edits", {}, {}, lacksB],
    ["undoes a forced push on a server", {}, { stored: ofOtherLineage(2, ab) }, undefined],
    ["asks after any other change of the lineage", { after: "other" }, { stored: ofOtherLineage(2, ab) }, lacksB],
    ["is no undo for a missing state", { after: contentDigest(stateWith({})) }, { stored: null }, lacksB],
  ])("%s", async (_, copy, given, question, messages = []) => {
    const copies = { [id]: done({ snapshot: snapshot(1, a), ...copy }) };
    const outcome = await restore(id, { writes: [version(2, ab)], copies, ...given });
    expect(outcome).toMatchObject({ question, objects: "a=1", messages, value: { isCopy: true } });
  });

  it("is an undo by its version's ID too", async () => {
    const sessionCopies = { isBeforeLastEdit: async () => true };
    const outcome = await restore("v1", { writes: [version(2, ab), version(1, a)], sessionCopies });
    expect(outcome).toMatchObject({ question: undefined, objects: "a=1" });
  });

  it.each([
    [digest, true],
    ["other", false],
  ])("keeps counting serials only in an undo: case %#", async (after, isUndo) => {
    const copies = { [id]: done({ snapshot: snapshot(1, a), after }) };
    const { stored } = await restore(id, { stored: ofOtherLineage(2, ab), copies });
    expect(stored.serial === 3).toBe(isUndo);
  });
});

describe("the serial for a restore of the serial 5, at the second 1,000,000", () => {
  const unlisted = (kind) => ({ id: kind, problem: problem(kind) });
  const many = Array.from({ length: 40 }, (_, serial) => ({ id: `s${serial}`, serial }));
  const cutOff = (lineage) => Buffer.from(`{"version": 4, "serial" : 70, "lineage" : "${lineage}", "outp`);
  const mismatch = { severity: "error", summary: "Checksum", detail: "", extra: { kind: "damagedState" } };
  const contradicted = { read: async () => ({ value: snapshot(70), diagnostics: [mismatch] }) };
  const lost = 1_000_001;

  it.each([
    ["follows the state", { stored: snapshot(8) }, 9],
    ["follows the version, if that is higher", { stored: snapshot(2) }, 6],
    ["follows a higher one that is kept", { writes: [version(6), version(20), version(7)] }, 21],
    ["follows it in a long history", { writes: [version(6), ...many.toReversed()] }, 40],
    ["follows it at the end of one", { writes: [version(6), ...many] }, 40],
    ["ignores a serial that is no safe integer", { writes: [version(6), { id: "x", serial: 2 ** 60 }] }, 7],
    ["follows the state if the history fails", { writes: [version(8), problem("failed")] }, 9],
    ["follows a state that is cut off", { stored: cutOff("l") }, 71],
    ["follows a compact one", { stored: snapshot(70).subarray(0, -9) }, 71],
    ["follows the last version of a missing state", { stored: null, writes: [version(5)] }, 6],
    ["is the time if the version is newer than all", { stored: null, writes: [version(4)] }, lost],
    [
      "is the time if only local files are kept",
      { stored: null, writes: [version(8)], session: { hasBackendHistory: false } },
      lost,
    ],
    ["is the time if the listing is denied", { stored: null, writes: [version(8), problem("denied")] }, lost],
    ["is the time if a version is denied", { stored: null, writes: [version(8), unlisted("denied")] }, lost],
    ["is the time in another lineage", { stored: ofOtherLineage(8) }, lost],
    ["is the time if that is cut off", { stored: cutOff("m") }, lost],
    ["is the time if the state contradicts its checksum", { store: contradicted }, lost],
    [
      "is unknown if the state is missing and a request fails",
      { stored: null, writes: [version(8), unlisted("failed")] },
      "failed",
    ],
  ])("%s", async (_, given, want) => {
    const now = vi.spyOn(Date, "now").mockReturnValue(1_000_000_999);
    onTestFinished(() => now.mockRestore());
    const { kind, value = kind } = await restoredSerial(await readerOf(given), { lineage: "l", serial: 5 }, false);
    expect(value).toBe(want);
  });

  it("stops asking after a denial", async () => {
    const reader = await readerOf({
      writes: many.map(({ id }) => ({ ...unlisted("denied"), id })),
      stored: snapshot(8),
    });
    await restoredSerial(reader, { lineage: "l", serial: 5 }, false);
    expect(reader.history.requests).toHaveLength(32);
  });
});

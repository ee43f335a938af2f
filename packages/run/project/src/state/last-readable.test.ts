import { dialects } from "@landform/dialect";
import { describe, expect, it } from "vitest";
import { findLastReadable, restoreAdvice, withRestoreAdvice } from "./last-readable.js";

const done = (value) => ({ kind: "done", value });

/** Newest first. A number is a state with that serial, a text is other bytes, and an object is the problem of the read. */
function historyOf(versions) {
  return {
    versions: () => versions.map((each, id) => (each === "unlisted" ? { kind: "denied" } : done({ id }))),
    read: async (id) => (versions[id]?.kind ? versions[id] : done(versions[id] && Buffer.from(String(versions[id])))),
  };
}

function managerOf(damage) {
  const decode = async (bytes) => ({ value: /^\d+$/.test(bytes.toString()) ? { serial: Number(bytes) } : undefined });
  return { damage: damage && { bytes: Buffer.from(damage) }, decode };
}

describe("the version that takes the place of a lost state", () => {
  it.each([
    { title: "is the newest one", versions: [7, 6], want: 0 },
    { title: "is a state", versions: ["garbage", 6], want: 1 },
    { title: "is still kept", versions: [undefined, 6], want: 1 },
    { title: "is not archived", versions: [{ kind: "unreadable" }, 6], want: 1 },
    { title: "is not the one that contradicts its checksum", versions: [7, 6], damage: "7", want: 1 },
    { title: "is one that the caller accepts", versions: [7, 6], counts: ({ serial }) => serial < 7, want: 1 },
  ])("$title", async ({ versions, damage, counts, want }) => {
    const serial = versions[want];
    expect(await findLastReadable(historyOf(versions), managerOf(damage), counts)).toEqual({
      version: { id: want, serial },
      file: { serial },
    });
  });

  it.each([
    ["without a history", undefined],
    ["if no version is a state", historyOf(["garbage"])],
    ["if a newer one cannot be listed", historyOf(["unlisted", 6])],
    ["if the request for a newer one fails", historyOf([{ kind: "failed" }, 6])],
  ])("is unknown %s", async (_, history) => {
    expect(await findLastReadable(history, managerOf())).toBeUndefined();
  });
});

it("adds the way back to the last error about damage, and to no other", () => {
  const advice = restoreAdvice(dialects.tofu);
  const damage = (detail) => ({ detail, extra: { kind: "damagedState" } });
  const detailsOf = (...problems) => withRestoreAdvice(problems, dialects.tofu).map(({ detail }) => detail);
  expect(advice).toContain("\n  tofu state recover -restore=VERSION");
  expect(detailsOf(damage("a"), damage("b"), { detail: "c" })).toEqual(["a", `b\n\n${advice}`, "c"]);
  expect(detailsOf(damage(""))).toEqual([advice]);
  expect(detailsOf({ detail: "c" })).toEqual(["c"]);
});

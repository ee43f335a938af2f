import { describe, expect, it } from "vitest";
import { absent, done } from "../object-storage/storage.js";
import { blobHistory } from "./blob-history.js";

const version = (id, more = {}) => ({ kind: "version", id, time: new Date(0), size: 9, digest: id, ...more });
const live = { isLive: true };

/** `listed` is oldest first. */
async function rowsOf(listed, { etag = "1", softDeleted = [] } = {}) {
  const container = {
    location: (name) => `https://account.test/${name}`,
    versions: async (_, include = "") => done(include.includes("deleted") ? [...softDeleted, ...listed] : listed),
    getVersion: async (_, id) => done({ data: Buffer.from(`{"serial": ${Number(id) || 99}}`) }),
    lockOn: async () => done(undefined),
    properties: async () => done({ etag }),
  };
  const entries = await Array.fromAsync(blobHistory(container, "app").entries());
  return entries.map(({ value, problem }) => problem?.summary ?? value.warning?.summary ?? value.versions[0].id);
}

it("lists the deletion of a blob that has no live version", async () => {
  expect(await rowsOf([version("1"), version("2")], { etag: absent })).toEqual(["deleted", "2", "1"]);
  expect(await rowsOf([version("1"), version("2")])).toEqual(["2", "1"]);
});

it("lists an empty blob only where it has taken the place of a state", async () => {
  const empty = (id) => version(id, { size: 0 });
  expect(await rowsOf([empty("1"), version("2"), empty("3"), empty("4"), version("5", live)])).toEqual(["5", "3", "2"]);
});

it("warns if versioning was turned off", async () => {
  const current = version("current", { kind: "current", ...live });
  expect(await rowsOf([version("1"), current])).toEqual(["The history has a gap", "1"]);
});

it("looks for soft-deleted snapshots before it says that nothing is kept", async () => {
  const listed = [version("current", { kind: "current", ...live })];
  const softDeleted = [version("1", { kind: "snapshot", isSoftDeleted: true })];
  expect(await rowsOf(listed, { softDeleted })).toEqual(["The state's earlier versions are soft-deleted"]);
  expect(await rowsOf(listed)).toEqual(["The state's earlier versions are not kept"]);
});

describe("the author of a write", () => {
  const denied = { kind: "denied", message: "403" };
  const lockOf = (who) => ({
    id: who,
    who,
    operation: who === "plan" ? "OperationTypePlan" : "OperationTypeApply",
    info: "",
  });

  /**
   * `stored` lists the blob's versions, oldest first, as their serials and the holders of their locks. Those of the
   * `kind` "snapshot" end with the blob itself. Gives the serials and the author of each entry, newest first.
   */
  async function authorsOf(kind, stored) {
    const listed = stored.split(", ").map((text, index, all) => {
      const [serial, who] = text.split(" ");
      const own = index === all.length - 1 ? { ...live, kind: kind === "snapshot" ? "current" : kind } : { kind };
      return version(String(index), { serial, digest: serial, who, ...(serial === "empty" && { size: 0 }), ...own });
    });
    const container = {
      location: (name) => `https://account.test/${name}`,
      versions: async () => done(listed),
      getVersion: async (_, id) => done({ data: Buffer.from(`{"serial": ${listed[id].serial}}`) }),
      lockOn: async (_, { who }) => (who === "denied" ? denied : done(who && lockOf(who))),
    };
    const entries = await Array.fromAsync(blobHistory(container, "app").entries());
    const format = ({ versions, author }) =>
      `${versions.map(({ serial }) => serial).join("+")} ${author?.user ?? "nobody"}`;
    return entries.map(({ kind, value }) => (kind === "done" ? format(value) : kind)).join(", ");
  }

  it.each([
    ["holds the lock before and after it", "1, 1 ann, 2 ann, 2", "2 ann, 1 nobody"],
    ["may have locked an empty blob", "empty ann, 1 ann, 1", "1 ann"],
    ["has one entry for all writes of a run", "1, 1 ann, 2 ann, 3 ann, 3", "3+2 ann, 1 nobody"],
    ["differs from run to run", "1, 1 ann, 2 ann, 2, 2 bob, 3 bob, 3", "3 bob, 2 ann, 1 nobody"],
    ["is not somebody who locks later", "1, 2, 2 bob, 2", "2 nobody, 1 nobody"],
    ["is unknown if only the new version has a lock", "1, 2 bob", "2 nobody, 1 nobody"],
    ["is unknown if an upload has dropped the lock", "1, 1 ann, 2", "2 nobody, 1 nobody"],
    ["is unknown if the lock has changed with the write", "1, 1 ann, 2 bob", "2 nobody, 1 nobody"],
    ["is not a plan", "1, 1 plan, 2 plan, 2", "2 nobody, 1 nobody"],
    ["is an error if the earlier lock cannot be read", "1 denied, 2 ann", "denied"],
    ["is an error if the later lock cannot be read", "1 ann, 2 denied", "denied"],
  ])("with versioning %s", async (_, stored, want) => {
    expect(await authorsOf("version", stored)).toBe(want);
  });

  it.each([
    ["holds the lock of the snapshot before it", "1 ann, 2 bob, 3", "3 bob, 2 ann, 1 nobody"],
    ["may have locked an empty blob", "empty ann, 1", "1 ann"],
    ["is not somebody who locks later", "1 ann, 2 bob", "2 ann, 1 nobody"],
    ["is unknown if the snapshot has no lock", "1, 2 bob", "2 nobody, 1 nobody"],
    ["is unknown if somebody has written without a snapshot", "1 ann, 3", "3 nobody, 1 nobody"],
  ])("with snapshots %s", async (_, stored, want) => {
    expect(await authorsOf("snapshot", stored)).toBe(want);
  });
});

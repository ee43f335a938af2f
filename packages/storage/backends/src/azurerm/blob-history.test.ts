import { expect, it } from "vitest";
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

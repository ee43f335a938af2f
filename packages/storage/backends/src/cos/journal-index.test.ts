import { describe, expect, it } from "vitest";
import { done, failed } from "../object-storage/storage.js";
import { withJournalIndex } from "./journal-index.js";

const indexOf = (...names) => JSON.stringify({ version: 1, names });
const [broken, denied] = [failed("no answer"), { kind: "denied", message: "not allowed" }];
const data = Buffer.from("data");

/** Objects whose listing always shows `listed`. `faults` has the results of requests such as "get index". */
function bucketWith(contents = {}, { listed = [], faults = {} } = {}) {
  const stored = { ...contents };
  const changes = [];
  const change = (request, act) => {
    if (request in faults) return faults[request];
    changes.push(request);
    act();
    return done(undefined);
  };
  const objects = withJournalIndex({
    encryption: "AES256",
    list: async () => faults.list ?? done(listed),
    get: async (name) => faults[`get ${name}`] ?? done(name in stored ? Buffer.from(stored[name]) : undefined),
    put: async (name, bytes) => change(`put ${name}`, () => Object.assign(stored, { [name]: String(bytes) })),
    delete: async (name) => change(`delete ${name}`, () => Reflect.deleteProperty(stored, name)),
  });
  return { objects, stored, changes };
}

describe("writing a journal", () => {
  it("names it in the index first, so that a late listing does not hide it", async () => {
    const { objects, stored, changes } = bucketWith();
    expect(await objects.put("journal-a", data)).toEqual(done(undefined));
    expect(changes).toEqual(["put index", "put journal-a"]);
    expect(await bucketWith(stored).objects.list()).toEqual(done(["index", "journal-a"]));
  });

  it("keeps the names of other runs' journals that still exist", async () => {
    const { objects, stored } = bucketWith({ index: indexOf("journal-gone", "journal-old"), "journal-old": "" });
    await Promise.all([objects.put("journal-a", data), objects.put("journal-b", data)]);
    expect(stored.index).toBe(indexOf("journal-old", "journal-a", "journal-b"));
  });

  it.each(["get index", "get journal-old", "put index"])("changes nothing if %j fails", async (request) => {
    const { objects, changes } = bucketWith({ index: indexOf("journal-old") }, { faults: { [request]: broken } });
    expect([await objects.put("journal-a", data), changes]).toEqual([broken, []]);
  });
});

describe("deleting a journal", () => {
  it("deletes the index with the last one", async () => {
    const { objects, stored } = bucketWith();
    for (const name of ["journal-a", "journal-b"]) await objects.put(name, data);
    await objects.delete("journal-a");
    expect(await objects.list()).toEqual(done(["index", "journal-b"]));
    expect([await objects.delete("journal-b"), stored]).toEqual([done(undefined), {}]);
  });

  it("keeps its name if it stays", async () => {
    const { objects } = bucketWith({}, { faults: { "delete journal-a": broken } });
    await objects.put("journal-a", data);
    expect([await objects.delete("journal-a"), await objects.list()]).toEqual([broken, done(["index", "journal-a"])]);
  });
});

it.each(["marks", "old-journal-a", "journal-a.b"])("leaves the index out of the life of %j", async (name) => {
  const { objects, changes } = bucketWith();
  await objects.put(name, data);
  await objects.delete(name);
  expect([changes, objects.encryption]).toEqual([[`put ${name}`, `delete ${name}`], "AES256"]);
});

describe("the list", () => {
  const journals = { "journal-a": "", "journal-b": "" };

  it.each([
    [undefined, ["marks", "journal-a", "journal-gone"], ["marks", "journal-a"]],
    [indexOf("journal-a", "journal-b", "journal-gone"), ["index", "journal-a"], ["index", "journal-a", "journal-b"]],
    [indexOf("marks", 7, ["journal-a"]), [], ["index"]],
    ["{", ["journal-a"], ["index", "journal-a"]],
  ])("joins the index %s and the listing %j", async (index, listed, want) => {
    const { objects } = bucketWith({ ...journals, ...(index && { index }) }, { listed });
    expect(await objects.list()).toEqual(done(want));
  });

  it("has every journal of a long run once", async () => {
    const names = Array.from({ length: 40 }, (_, at) => `journal-${at}`);
    const { objects } = bucketWith(Object.fromEntries(names.map((name) => [name, ""])), { listed: names });
    expect(await objects.list()).toEqual(done(names));
  });

  it.each([
    ["list", denied, denied],
    ["get index", broken, broken],
    ["get journal-b", broken, broken],
    ["get index", denied, done(["journal-a"])],
    ["get journal-b", denied, done(["index", "journal-a", "journal-b"])],
  ])("after %j gives %j is %j", async (request, fault, want) => {
    const options = { listed: ["journal-a"], faults: { [request]: fault } };
    expect(await bucketWith({ ...journals, index: indexOf("journal-b") }, options).objects.list()).toEqual(want);
  });
});

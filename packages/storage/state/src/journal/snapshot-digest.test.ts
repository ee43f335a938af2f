import { describe, expect, it } from "vitest";
import { objectWith, recordOf, recordsOf, snapshotOf } from "../../../../../tests/support/journal-notation.js";
import { replayRecords } from "./replay-journal.js";
import { identityOf, snapshotDigest } from "./snapshot-digest.js";

describe("snapshotDigest", () => {
  const digest = snapshotDigest(snapshotOf(3, "a[0]=1, b=2, b/1=3"));

  it.each([
    ["the lineage", snapshotOf(3, "a[0]=1, b=2, b/1=3", "other")],
    ["the serial", snapshotOf(4, "a[0]=1, b=2, b/1=3")],
    ["an ID", snapshotOf(3, "a[0]=9, b=2, b/1=3")],
    ["an address", snapshotOf(3, "c[0]=1, b=2, b/1=3")],
    ["the type of an instance key", snapshotOf(3, 'a["0"]=1, b=2, b/1=3')],
    ["the ID of a deposed object", snapshotOf(3, "a[0]=1, b=2, b/1=9")],
    ["the key of a deposed object", snapshotOf(3, "a[0]=1, b=2, b/2=3")],
    ["the loss of a current object", snapshotOf(3, "a[0]=1, b/1=3")],
  ])("changes with %s", (_, snapshot) => {
    expect(snapshotDigest(snapshot)).not.toBe(digest);
  });

  it.each([
    ["the order of resources", "b=2, b/1=3, a[0]=1"],
    ["attributes besides the ID", "a[0]=1+refreshed, b=2, b/1=3"],
    ["data sources", "a[0]=1, b=2, b/1=3, data.test_a.d=4"],
  ])("ignores %s", (_, objects) => {
    expect(snapshotDigest(snapshotOf(3, objects))).toBe(digest);
  });

  it("keeps the value that stored journals have", () => {
    const tainted = {
      ...recordOf('a["k"]=3'),
      object: objectWith({ attributesJson: '{"id":"3"}', status: "tainted" }),
    };
    const { state } = replayRecords([...recordsOf("b=1, b/1=0, a[0]=2"), tainted], undefined);
    expect(snapshotDigest({ lineage: "l", serial: 3, state })).toBe("6718bbb1c706f635bdb8ac434f77209d");
  });
});

describe("identityOf", () => {
  it.each([
    ["the ID", { attributesJson: '{"id":"i","size":1}' }, '"i"'],
    ["the ID in a very old state", { attributesFlat: { id: "i", size: "1" } }, '"i"'],
    ["all attributes, whatever their layout, without an ID", { attributesJson: '{ "size": 1 }' }, '{"size":1}'],
    ["all attributes if the ID is null", { attributesJson: '{"id":null,"size":1}' }, '{"id":null,"size":1}'],
    ["null without attributes", {}, "null"],
  ])("is %s", (_, attributes, want) => {
    expect(identityOf(objectWith(attributes))).toBe(want);
  });
});

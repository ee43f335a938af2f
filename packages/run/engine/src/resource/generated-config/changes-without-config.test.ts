import { parseAbsResourceInstance } from "@landform/addrs";
import { describe, expect, it } from "vitest";
import { changesWithoutConfig } from "./changes-without-config.js";

const generatedConfig = 'resource "test_thing" "a" {}';
const refusal = {
  severity: "error",
  summary: "Cannot apply changes from generated configuration",
  detail: expect.stringContaining("generated for test_thing.a differs from the remote object"),
};

describe("changesWithoutConfig", () => {
  it.each([
    ["accepts a plain import with a generated block", { action: "no-op", generatedConfig }, []],
    ["refuses an update from a generated block", { action: "update", generatedConfig }, [refusal]],
    ["refuses a replacement from a generated block", { action: "delete-then-create", generatedConfig }, [refusal]],
    ["accepts an update from a written block", { action: "update" }, []],
  ])("%s", (_, change, want) => {
    const changes = [{ address: parseAbsResourceInstance("test_thing.a"), change }];
    expect(changesWithoutConfig({ changes })).toEqual(want);
  });
});

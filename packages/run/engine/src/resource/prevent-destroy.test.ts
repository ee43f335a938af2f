import { describe, expect, it } from "vitest";
import { scriptedInstance } from "../../../../../tests/support/scripted-instance.js";
import { preventsDestroy } from "./prevent-destroy.js";

async function judged(value, action, { dialect = "tofu", lacksModule } = {}) {
  const body = value === undefined ? "" : `lifecycle { prevent_destroy = ${value} }`;
  const { instance, diags } = await scriptedInstance(body, { dialect });
  const isPrevented = preventsDestroy({ ...instance, lacksModule }, action, diags);
  return [isPrevented, ...diags.items.map(({ summary, detail }) => `${summary}: ${detail}`)];
}

const refused = (words) => [true, expect.stringContaining(words)];
const allowed = [false];

describe.each(["terraform", "tofu"])("prevent_destroy in %s", (dialect) => {
  it.each(["delete", "delete-then-create", "create-then-delete"])("forbids %s only if it is set", async (action) => {
    expect(await judged("true", action, { dialect })).toEqual(refused("cannot be destroyed"));
    expect(await judged("false", action, { dialect })).toEqual(allowed);
    expect(await judged(undefined, action, { dialect })).toEqual(allowed);
  });

  it.each(["create", "update", "forget", "forget-then-create", "create-then-forget"])("allows %s", async (action) => {
    expect(await judged("true", action, { dialect })).toEqual(allowed);
  });
});

it.each([
  ["terraform", /^Instance cannot be destroyed: Resource test_a\.a has lifecycle\.prevent_destroy set.* -target,/],
  ["tofu-1.11", /^Instance cannot be destroyed: .* -exclude="test_a\.a",/],
  ["tofu", /^Resource instance cannot be destroyed: Resource instance test_a\.a has prevent_destroy set/],
])("%s words the refusal in its own way", async (dialect, words) => {
  expect(await judged("true", "delete", { dialect })).toEqual([true, expect.stringMatching(words)]);
});

describe("an expression in prevent_destroy", () => {
  it.each([
    ["var.missing", "Unsupported attribute"],
    ['var.ephemeral == "a"', "cannot depend on an ephemeral value"],
    ['var.sensitive == "a"', "cannot depend on a sensitive value"],
    ['"maybe"', "is unsuitable"],
    ["var.plain && count.index == 0", "for which count.index has no value"],
    ['each.key == "y"', "for which each.key has no value"],
  ])("such as %s is invalid even if nothing is destroyed", async (value, words) => {
    expect(await judged(value, "update")).toEqual(refused(words));
  });

  it.each([
    ["var.plain", "cannot be destroyed"],
    ["null", "must not be null"],
    ["var.unknown", "is not known until the apply step"],
  ])("such as %s counts only if the object is destroyed", async (value, words) => {
    expect(await judged(value, "delete")).toEqual(refused(words));
    expect(await judged(value, "update")).toEqual(allowed);
  });

  it.each([
    ["false", allowed],
    ['terraform.workspace == "production"', allowed],
    ['terraform.workspace == "default"', refused("cannot be destroyed")],
    ["terraform.workspace == var.plain", refused("its module instance is no longer declared")],
  ])("of a removed module instance can use only the workspace: %s", async (value, want) => {
    expect(await judged(value, "delete", { lacksModule: true })).toEqual(want);
  });
});

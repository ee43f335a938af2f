import { formatAbsResource, parseAbsResourceInstance, parsePattern } from "@landform/addrs";
import { impliedValueFromJson } from "@landform/cty";
import { describe, expect, it } from "vitest";
import { loadFiles } from "../../testing/engine-fixture.js";
import { findCollisions } from "./find-collisions.js";

const provider = { module: [], provider: { hostname: "registry.opentofu.org", namespace: "hashicorp", type: "aws" } };
const addressOf = (label) => parseAbsResourceInstance(`aws_topic.${label}`);
const toValue = (data) => impliedValueFromJson(JSON.stringify(data));
const topic = (name, more = {}) => ({ name, arn: `arn:aws:sns:north:1:${name}`, ...more });
const [x, y] = [topic("x"), topic("y")];
/** Has the ARN of `x`, but cannot be proved to be `x`. */
const likeX = { ...x, name: "other" };

function change(label, action, before, after) {
  const address = addressOf(label);
  const beforeIdentity = toValue(before && { account_id: "1", name: before.name });
  const values = { before: toValue(before), beforeIdentity, after: toValue(after) };
  return { address, previousAddress: address, provider, change: { action, ...values } };
}
const keep = (label, object) => change(label, "no-op", object, object);
const update = (label, object) => change(label, "update", object, object);
const create = (label, object) => change(label, "create", null, object);
const destroy = (label, object) => change(label, "delete", object, null);
const replace = (label, before, after) => change(label, "delete-then-create", before, after);

const plan = (changes, more = {}) => ({ changes, deferred: [], targets: [], excludes: [], ...more });

async function collisionsIn(...plans) {
  const config = await loadFiles({ "main.tf": 'resource "aws_topic" "b" {}' });
  return findCollisions(plans.map((each) => ({ config, plan: each }))).map(
    ({ touched, other, kind }) => `${touched.address.resource.name} and ${other.address.resource.name}: ${kind}`,
  );
}

describe("in one root", () => {
  it.each([
    ["a deletion of what another address keeps", [destroy("a", x), keep("b", x)], ["a and b: loss"]],
    ["a deletion of what another address updates", [destroy("a", x), update("b", x)], ["a and b: loss"]],
    ["a deletion of another object", [destroy("a", y), keep("b", x)], []],
    ["a deletion at both addresses", [destroy("a", x), destroy("b", x)], []],
    ["a rename without a moved block", [destroy("a", x), create("b", x)], []],
    ["no change at either address", [keep("a", x), keep("b", x)], []],
    ["an update at one address", [update("a", x), keep("b", x)], ["a and b: shared"]],
    ["a creation of what another address has", [create("a", x), keep("b", x)], ["a and b: shared"]],
    ["two creations of one object", [create("a", x), create("b", x)], ["a and b: shared", "b and a: shared"]],
    ["a deletion of what is likely kept", [destroy("a", x), keep("b", likeX), keep("c", likeX)], ["a and b: unproved"]],
    ["a proved loss after a likely one", [destroy("a", x), keep("b", likeX), keep("c", x)], ["a and c: loss"]],
    ["a deletion of one part of a parent", [destroy("a", { ...x, id: "1" }), keep("b", { ...likeX, id: "2" })], []],
  ])("%s", async (_, changes, want) => {
    expect(await collisionsIn(plan(changes))).toEqual(want);
  });

  it("a targeted deletion of what an address outside the plan holds", async () => {
    const address = addressOf("b");
    const instances = new Map([[address.key, { current: { attributesJson: JSON.stringify(x) } }]]);
    const priorState = { resources: new Map([[formatAbsResource(address), { ...address, provider, instances }]]) };
    const targeted = plan([destroy("a", x)], { targets: [addressOf("a")], priorState });
    expect(await collisionsIn(targeted)).toEqual(["a and b: loss"]);
  });
});

describe("an object that `a` destroys and `b` keeps", () => {
  it.each([
    ["is lost if its successor has another name", [replace("a", x, y)], "loss"],
    ["is replaced if its successor has its name", [replace("a", x, x)], "replaced"],
    ["is replaced if the apply may skip the replacement", [{ ...replace("a", x, y), condition: {} }], "replaced"],
    ["is replaced if a neighbour in a shifted list creates it", [replace("a", x, y), create("c", x)], "replaced"],
    ["is lost if the neighbour's object is only similar", [replace("a", x, y), create("c", likeX)], "loss"],
    ["is lost by a plain deletion, even if a neighbour creates it", [destroy("a", x), create("c", x)], "loss"],
  ])("%s", async (_, changes, want) => {
    expect(await collisionsIn(plan([...changes, keep("b", x)]))).toContain(`a and b: ${want}`);
  });

  const rule = (label, allowSharedDestroy) => ({ pattern: parsePattern(`aws_topic.${label}`), allowSharedDestroy });
  it.each([
    ["is set for the destroyed address", [rule("c", true), rule("a", true)], "allowed"],
    ["is set for the address that stays", [rule("b", true)], "allowed"],
    ["is set for a third address", [rule("c", true)], "loss"],
    ["is false", [rule("a", false)], "loss"],
  ])("if allow_shared_destroy %s", async (_, lifecycleRules, want) => {
    expect(await collisionsIn(plan([destroy("a", x), keep("b", x)], { lifecycleRules }))).toEqual([`a and b: ${want}`]);
  });
});

describe("between roots", () => {
  it.each([
    ["a deletion in the first of what the second keeps", [destroy("a", x)], [keep("b", x)], ["a and b: loss"]],
    ["a deletion in the second of what the first keeps", [keep("b", x)], [destroy("a", x)], ["a and b: loss"]],
    ["a pair within one root is left to its own plan", [destroy("a", x), keep("b", x)], [keep("c", y)], []],
  ])("%s", async (_, first, second, want) => {
    expect(await collisionsIn(plan(first), plan(second))).toEqual(want);
  });
});

import { formatAbsProviderConfig, formatAbsResourceInstance } from "@landform/addrs";
import { ModuleValues } from "@landform/analysis";
import { dynamicUnknown, string } from "@landform/cty";
import { languageOf } from "@landform/dialect";
import { functionTable } from "@landform/lang";
import { describe, expect, it } from "vitest";
import { loadFiles, tofu } from "../../testing/engine-fixture.js";
import { valueOfData } from "../../testing/value-of-data.js";
import { BaseObjects } from "./base-objects.js";

function schemaOf(required, ...optional) {
  const attributes = new Map([
    ...required.map((name) => [name, { type: string, required: true }]),
    ...optional.map((name) => [name, { type: string, optional: true }]),
  ]);
  return { block: { attributes, blockTypes: new Map() } };
}

const resourceTypes = new Map([
  ["aws_queue", schemaOf(["name"], "id", "arn", "region")],
  ["aws_topic", schemaOf(["name"], "id", "arn")],
  ["aws_bucket", schemaOf(["bucket"], "id")],
  ["aws_disk", schemaOf(["vm_id", "size"], "id", "arn")],
]);
const providerSchema = schemaOf([], "profile", "region", "endpoints");
const schemas = { get: () => ({ provider: providerSchema, resourceTypes, dataSources: resourceTypes }) };
const provider = { module: [], provider: { hostname: tofu.registryHost, namespace: "hashicorp", type: "aws" } };
const functions = functionTable({ dialect: languageOf(tofu), baseDirectory: "." });
const arn = (name, account = 1) => `arn:aws:sqs:north:${account}:${name}`;

/** A base with the `stored` attributes at `TYPE.base`. `settings` are those of the stage's provider. */
async function baseWith({ type = "aws_queue", mode = "managed", stored, source = "", settings }) {
  const config = await loadFiles({ "main.tf": source });
  const surroundings = { dialect: tofu, workspace: "dev", rootDirectory: ".", functions };
  const instances = new Map([[undefined, { current: stored && { attributesJson: JSON.stringify(stored) } }]]);
  const resources = new Map([["base", { module: [], resource: { mode, type, name: "base" }, provider, instances }]]);
  const base = { name: "dev", state: { resources }, values: new ModuleValues(config, surroundings, () => undefined) };
  const all = { profile: null, region: null, endpoints: null, ...settings };
  return new BaseObjects(base, schemas, new Map(settings && [[formatAbsProviderConfig(provider), valueOfData(all)]]));
}

const changeOf = (type, before) => ({
  address: { module: [], resource: { mode: "managed", type, name: "stage" }, key: undefined },
  provider,
  change: { before: valueOfData(before) },
});
const nameOf = (object) => object && formatAbsResourceInstance(object.address);
const configured = (line) => `provider "aws" {\n${line}\n}\n`;

describe("an existing object of the stage is the base's", () => {
  const withArn = { id: "7f3a", arn: arn("jobs"), name: "jobs" };
  const named = { id: "jobs", name: "jobs", region: "north" };
  const disk = { id: "vol-7f3a", vm_id: "vm-1", size: "10" };
  const profiles = { source: configured('profile = "dev"'), settings: { profile: "preview" } };
  const emulator = configured('endpoints = "localhost:1"');

  it.each([
    ["both have one ARN", true, { stored: withArn }, withArn],
    ["the name beside the ARN has changed", true, { stored: withArn }, { ...withArn, name: "tasks" }],
    ["another profile has found that ARN", true, { stored: withArn, ...profiles }, withArn],
    [
      "the ARN is from the same emulator",
      true,
      { stored: withArn, source: emulator, settings: { endpoints: "localhost:1" } },
      withArn,
    ],
    [
      "the ARN is from another emulator",
      false,
      { stored: withArn, source: emulator, settings: { endpoints: "localhost:2" } },
      withArn,
    ],
    ["its ARN has another account", false, { stored: withArn }, { ...withArn, arn: arn("jobs", 2) }],
    ["both have one name in one region", true, { stored: named }, named],
    ["its ID is another form of that name", true, { stored: named }, { ...named, id: "north/jobs" }],
    ["it does not record its region", true, { stored: named }, { id: "north/jobs", name: "jobs" }],
    ["its region differs", false, { stored: named }, { ...named, region: "south" }],
    ["its name differs", false, { stored: named }, { ...named, id: "tasks", name: "tasks" }],
    ["another profile has found that name", false, { stored: named, ...profiles }, named],
    ["the same profile has", true, { stored: named, ...profiles, settings: { profile: "dev" } }, named],
    ["the stage's provider is not configured yet", true, { stored: named, ...profiles, settings: undefined }, named],
    ["the base only reads it", false, { stored: named, mode: "data" }, named],
    ["the base has no current object", false, {}, named],
    ["both have one generated ID", true, { type: "aws_disk", stored: disk }, { ...disk, size: "20" }],
    ["that ID is under another parent", false, { type: "aws_disk", stored: disk }, { ...disk, vm_id: "vm-2" }],
    ["its generated ID differs", false, { type: "aws_disk", stored: disk }, { ...disk, id: "vol-9c1d" }],
    ["neither has an ID", false, { type: "aws_disk", stored: { ...disk, id: "" } }, { ...disk, id: "" }],
  ])("if %s: %s", async (_, isShared, base, before) => {
    const { type = "aws_queue" } = base;
    expect(nameOf((await baseWith(base)).heldBy(changeOf(type, before)))).toBe(isShared ? `${type}.base` : undefined);
  });

  it("only if the types are equal", async () => {
    expect((await baseWith({ stored: named })).heldBy(changeOf("aws_topic", named))).toBeUndefined();
  });
});

describe("a new object takes the name of the base's", () => {
  const stored = { id: "jobs", name: "jobs", region: "north" };
  const profile = (name) => ({ source: configured('profile = "dev"'), settings: { profile: name } });

  it.each([
    { rule: "with equal arguments", after: {}, inPlan: true, inApply: true },
    { rule: "not with another name", after: { name: "jobs-pr-1" }, inPlan: false, inApply: false },
    { rule: "not with an unknown name", after: { name: dynamicUnknown }, inPlan: false, inApply: false },
    { rule: "not in another region", after: { region: "south" }, inPlan: false, inApply: false },
    { rule: "in the provider's default region", after: { region: dynamicUnknown }, inPlan: false, inApply: true },
    { rule: "with the same profile", base: profile("dev"), inPlan: true, inApply: true },
    { rule: "not with another profile", base: profile("preview"), inPlan: false, inApply: false },
    { rule: "not with another type", type: "aws_topic", inPlan: false, inApply: false },
    { rule: "not if IDs are generated", base: { stored: { ...stored, id: "7f3a" } }, inPlan: false, inApply: false },
  ])("$rule", async ({ type = "aws_queue", base, after, inPlan, inApply }) => {
    const objects = await baseWith({ stored, ...base });
    const value = valueOfData({ name: "jobs", region: "north", ...after });
    const takes = (isFinal) => objects.namedBy(changeOf(type, null), value, isFinal) !== undefined;
    expect([takes(false), takes(true)]).toEqual([inPlan, inApply]);
  });
});

describe("an object that the base imports", () => {
  const importing = (type, id) => `resource "${type}" "old" {}\nimport {\nto = ${type}.old\nid = "${id}"\n}\n`;
  const taken = async (base, type, after) =>
    nameOf((await baseWith(base)).namedBy(changeOf(type, null), valueOfData(after), false));

  it.each([
    ["aws_queue", "jobs", { name: "jobs" }, "aws_queue.old"],
    ["aws_queue", arn("jobs"), { name: "jobs" }, "aws_queue.old"],
    ["aws_bucket", "logs", { bucket: "logs" }, "aws_bucket.old"],
    ["aws_queue", "jobs", { name: "tasks" }, undefined],
    ["aws_queue", "shop/jobs", { name: "jobs" }, undefined],
    ["aws_disk", "jobs", { name: "jobs" }, undefined],
  ])("as %s %s, and a new one with %j", async (type, id, after, want) => {
    expect(await taken({ source: importing(type, id) }, type, after)).toBe(want);
  });

  it("is recognized by its ARN", async () => {
    const objects = await baseWith({ source: importing("aws_queue", arn("jobs")) });
    const held = (id) => nameOf(objects.heldBy(changeOf("aws_queue", { id, arn: id, name: "jobs" })));
    expect([held(arn("jobs")), held(arn("jobs", 2))]).toEqual(["aws_queue.old", undefined]);
  });

  it("is in the account of its provider", async () => {
    const source = configured('profile = "dev"') + importing("aws_queue", "jobs");
    const withProfile = (profile) => taken({ source, settings: { profile } }, "aws_queue", { name: "jobs" });
    expect([await withProfile("dev"), await withProfile("preview")]).toEqual(["aws_queue.old", undefined]);
  });

  it("is in the region that the state has, once it is imported", async () => {
    const base = { source: importing("aws_queue", "jobs"), stored: { id: "jobs", name: "jobs", region: "north" } };
    const inRegion = (region) => taken(base, "aws_queue", { name: "jobs", region });
    expect([await inRegion("north"), await inRegion("south")]).toEqual(["aws_queue.base", undefined]);
  });
});

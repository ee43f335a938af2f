import { stringValue } from "@landform/cty";
import { codeEntry, encodeRecord } from "@landform/plan/marks";
import { compareStates, withMoves } from "@landform/plan/state-view";
import { describe, expect, it } from "vitest";
import { marksWith } from "../../../../../tests/support/marks-notation.js";
import { loadText } from "../../../../language/config/src/testing/load-text.js";
import { attribute, blockOf, nested, nestedType, plainValue } from "../../../../language/schema/src/testing.js";
import { MarksKeeper } from "../marks/marks-keeper.js";
import { knownSecrets, viewerFor } from "./known-secrets.js";
import { readerOf, snapshot, version } from "./testdata/memory-history.mjs";

const [plain, secret] = [attribute("optional"), attribute("optional sensitive")];
const members = { key: secret, size: plain };
const block = blockOf({
  ...members,
  label: plain,
  list: nested("list", members),
  map: nested("map", members),
  typed: { nestedType: nestedType("single", members) },
});
const schemas = { resourceTypes: new Map([["test_a", { block }]]), dataSources: new Map([["test_a", { block }]]) };
const providers = { get: () => () => {}, knownSchemas: () => schemas };
const source = `variable "k" { sensitive = true }
  resource "test_a" "coded" { label = var.k }
  resource "test_a" "source" {}
  resource "test_a" "user" { label = test_a.source.key }
  output "coded" { value = { key = var.k, size = 1 } }`;
const { root } = (await loadText({ "main.tf": source })).value;

/** The hidden values in the differences between `versions`, which are newest first. */
async function hiddenIn(versions, { showsValues = true, project, history, ...given } = {}) {
  const reader = await readerOf({ writes: versions, project: { root, providers, ...project }, ...given });
  Object.assign(reader.history, history);
  const read = await Promise.all(versions.map(async (each) => (await reader.read(each)).value.contents));
  const differences = read.slice(1).flatMap((from, index) => withMoves(compareStates(from, read[index])));
  const viewer = await viewerFor(reader, differences, { showsValues });
  const values = differences.flatMap((each) => viewer.change(each).values());
  return values
    .filter(({ before, after }) => (after ?? before).hiddenAs)
    .map(({ path }) => path || "(all)")
    .join(" ");
}

const adding = (entries, options?) => hiddenIn([version(2, entries), version(1)], options);
const values = { key: "a", size: "b" };

describe("a view of versions hides", () => {
  it("what today's schema calls sensitive, at any depth", async () => {
    const own = (key) => ({ ...values, key });
    const object = { ...values, list: [own("x")], map: { key: own("y") }, typed: own("z") };
    expect(await adding({ b: object })).toBe("key list[0].key map.key.key typed.key");
  });

  it("it also in an object that is gone", async () => {
    expect(await hiddenIn([version(2, { "output.o": { value: 1 } }), version(1, { b: values })])).toBe("key");
  });

  it("nothing for a type without a schema, and loads none for addresses", async () => {
    expect(await adding({ "test_other.b": values })).toBe("");
    expect(await adding({ b: values }, { showsValues: false, project: { providers: undefined } })).toBe("");
  });

  it.each([
    [{ coded: { label: "a", size: "b" } }, "label"],
    [{ user: { label: "a", size: "b" } }, "label"],
    [{ "output.coded": { value: values } }, "key"],
  ])("what today's code marks in %j", async (entries, want) => {
    expect(await adding(entries)).toBe(want);
  });

  const applied = [codeEntry("test_a.coded", ["label"]), codeEntry("output.coded", ["key"])];

  it.each([
    ["only what was marked since the record", { code: applied }, true, ""],
    ["all that was marked since", {}, true, "label key"],
    ["all of that if the record is incomplete", { code: applied, isComplete: false }, true, "label (all)"],
    ["all of that in a project without marks", { code: applied }, false, "label key"],
  ])("%s", async (_, recorded, hasKeeper, want) => {
    const marks = encodeRecord({ latest: marksWith(recorded), version: { lineage: "l", serial: 2 }, spans: [] });
    const project = hasKeeper ? { ownMarks: { current: new MarksKeeper() } } : {};
    const entries = { coded: { label: "a", size: "b" }, "output.coded": { value: values } };
    expect(await adding(entries, { marks, project })).toBe(want);
  });

  it("the sensitive outputs of other states, which it first looks for", async () => {
    const stateReads = new Map();
    const outputs = new Map([
      ["key", { value: stringValue("s3cr3t-1"), sensitive: true }],
      ["keys", { value: plainValue(["s3cr3t-2"]), sensitive: true }],
      ["zone", { value: stringValue("eu-west-1"), sensitive: false }],
    ]);
    const findSecrets = async () => void stateReads.set("data.terraform_remote_state.r", outputs);
    const object = { x: "s3cr3t-1", y: "s3cr3t-2", z: "eu-west-1" };
    expect(await adding({ b: object }, { project: { stateReads }, findSecrets })).toBe("x y");
  });

  it("everything on a server without a record, and nothing on request", async () => {
    const history = { hasUnmarkedSecrets: true };
    expect(await adding({ b: values }, { history })).toBe("key size");
    expect(await adding({ b: values }, { project: { showSensitive: true } })).toBe("");
  });

  it("at each address of an object what is marked at another", async () => {
    const object = (label, ...sensitive) => ({ id: "1", label, sensitive });
    const versions = [
      version(4, { d: object("w", "label") }),
      version(3, { c: object("w") }),
      version(2, { b: object("w") }),
      version(1, { b: object("z") }),
    ];
    expect(await hiddenIn(versions)).toBe("label");
  });
});

describe("what a viewer is told", () => {
  const address = "data.terraform_remote_state.r";
  const config = { backend: "s3", config: { key: "net" }, workspace: null };
  const outputs = (...flags) =>
    new Map(flags.map((sensitive, index) => [`o${index}`, { value: plainValue(1), sensitive }]));

  it.each([
    ["it is read today, and has these plain outputs", {}, true],
    ["its workspace is spelled out", { earlier: { workspace: "default" } }, true],
    ["it has a sensitive output", { read: outputs(false, true) }, false],
    ["it has lost an output", { names: ["o0", "gone"] }, false],
    ["it was another state", { earlier: { config: { key: "db" } } }, false],
    ["it was another workspace", { earlier: { workspace: "prod" } }, false],
    ["it has not been read today", { read: null }, false],
    ["the current state lacks it", { today: {} }, false],
  ])("about a remote state, if %s", async (_, given, want) => {
    const { today = { [address]: config }, read = outputs(false), names = ["o0"], earlier } = given;
    const stateReads = new Map(read ? [[address, read]] : []);
    const known = await knownSecrets(await readerOf({ stored: snapshot(1, today), project: { stateReads } }), []);
    expect(known.isPlainRead({ address, json: JSON.stringify({ ...config, ...earlier }) }, names)).toBe(want);
  });

  it("about a schema", async () => {
    const stored = snapshot(1, { b: {}, "test_other.b": {}, "data.test_a.b": values });
    const reader = await readerOf({ stored, project: { providers } });
    const { contents } = reader.current;
    const [object, other, data] = ["test_a.b", "test_other.b", "data.test_a.b"].map((each) =>
      contents.entries.get(each),
    );
    const { isInSchema, pathsOf } = await knownSecrets(reader, [object.provider]);
    expect(["key", "list", "removed"].map((name) => isInSchema(object, name))).toEqual([true, true, false]);
    expect([isInSchema(other, "key"), pathsOf(data, values, contents)]).toEqual([false, []]);
  });

  it("about keys", async () => {
    const keeper = new MarksKeeper();
    keeper.concealKeys(["k"]);
    const { isKey } = await knownSecrets(await readerOf({ project: { ownMarks: { current: keeper } } }), []);
    const withoutMarks = await knownSecrets(await readerOf({}), []);
    expect([isKey("k", "a.b"), isKey("plain", "a.b"), withoutMarks.isKey("k", "a.b")]).toEqual([true, false, false]);
  });
});

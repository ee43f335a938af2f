import { describe, expect, it } from "vitest";
import { marksWith, stateWith } from "../../../../../tests/support/marks-notation.js";
import { keysEntry } from "../marks/version-marks.js";
import { HidingRules, isRemoteState } from "./hiding-rules.js";
import { contentsOf } from "./read-state.js";
import { formatSteps } from "./value-parts.js";

/** A version has no record unless it has `marks`. */
function versionOf({ marks = { isComplete: false }, ...entries }) {
  const version = { lineage: "l", serial: 1 };
  const file = { ...version, terraformVersion: "1.11.4", state: stateWith(entries) };
  return contentsOf(file, { latest: marksWith(marks), version, spans: [] });
}

/** The rules for `versions`, of which the last is the current one, and the first of them. */
function rulesFor({ versions, known }) {
  const all = versions.map(versionOf);
  const rules = new HidingRules(all.slice(0, -1), all.at(-1), { values: [], isPlainRead: () => false, ...known });
  return [rules, all[0]];
}

const secret = "s3cr3t-1";
const holder = { key: secret, copy: secret, sensitive: ["key"] };
const plain = { key: secret, copy: secret };
const sensitiveOutput = { "output.key": { value: secret, sensitive: true } };
const recorded = (entries, marks = {}) => ({ ...entries, marks });
const remote = "data.terraform_remote_state.r";

describe("the secret places of a.b", () => {
  const user = { "a.b": { url: `pg://${secret}@db`, size: 1 } };
  const both = new Set(["a.b", "a.c"]);
  const rotated = { key: "new", sensitive: ["key"] };
  /** Versions of `a.b` with a record, and then one without the object. */
  const untilRemoved = (...objects) => [...objects.map((object) => recorded({ "a.b": object })), recorded({})];

  it.each([
    { title: "a mark and its copy", versions: [{ "a.b": { ...holder, size: 1 } }], want: "copy key" },
    {
      title: "a mark of another version",
      versions: [{ "a.b": { key: "old", copy: "old" } }, { "a.b": holder }],
      want: "copy key",
    },
    { title: "a mark in a version with a record", versions: [recorded({ "a.b": holder })], want: "key" },
    {
      title: "a place in a record",
      versions: [recorded({ "a.b": plain }, { objects: { "a.b": ["key"] } })],
      want: "key",
    },
    {
      title: "a mark that came after the record",
      versions: [recorded({ "a.b": plain }), { "a.b": holder }],
      want: "copy key",
    },
    {
      title: "a copy of a value whose place was marked later",
      versions: untilRemoved(
        { input: ["secret"], result: ["secret"] },
        { input: ["new"], result: [], sensitive: ["input.0"] },
      ),
      want: "input[0] result[0]",
    },
    { title: "that copy without a record", versions: [{ "a.b": plain }, { "a.b": rotated }], want: "copy key" },
    {
      title: "that copy inside a text",
      versions: untilRemoved({ key: secret, url: `pg://${secret}@db`, size: 1 }, rotated),
      want: "key url",
    },
    {
      title: "that copy if only a record has the place",
      versions: [recorded({ "a.b": plain }), recorded({ "a.b": { key: "new" } }, { objects: { "a.b": ["key"] } })],
      want: "copy key",
    },
    {
      title: "that copy beside a mark that all versions have",
      versions: untilRemoved(
        { ...plain, pin: "p1", sensitive: ["pin"] },
        { key: "new", pin: "p1", sensitive: ["key", "pin"] },
      ),
      want: "copy key pin",
    },
    {
      title: "that copy at its earlier address",
      versions: [recorded({ "a.b": plain }), recorded({ "a.c": rotated })],
      known: { aliases: new Map([["a.b", both]]) },
      want: "copy key",
    },
    {
      title: "that copy of a text in which a member was marked later",
      versions: untilRemoved({ doc: "k=old", copy: "k=old" }, { doc: { k: "new" }, sensitive: ["doc.k"] }),
      want: "copy doc doc.k",
    },
    {
      title: "that copy if it outlasts the value",
      versions: untilRemoved({ key: secret }, { copy: secret }, rotated),
      want: "copy key",
    },
    {
      title: "that copy beside the mark, without a record",
      versions: [{ "a.b": plain }, { "a.b": { ...rotated, copy: secret } }],
      want: "copy key",
    },
    {
      title: "a text that stays plain beside the later mark",
      versions: untilRemoved(
        { key: "web-1", name: "web-1", arn: "arn:web-1" },
        { ...rotated, name: "web-1", arn: "arn:web-1" },
      ),
      want: "key",
    },
    {
      title: "a text that moves to a plain place",
      versions: untilRemoved({ key: "web-1" }, { ...rotated, name: "web-1" }),
      want: "key",
    },
    {
      title: "a number that stays plain",
      versions: untilRemoved({ key: 0, size: 0 }, { ...rotated, size: 0 }),
      want: "key",
    },
    {
      title: "a plain value that has replaced the secret",
      versions: [recorded({ "a.b": rotated }), recorded({ "a.b": { key: "web-1", name: "web-1" } })],
      want: "key",
    },
    {
      title: "the other members of a map that gains a secret",
      versions: untilRemoved(
        { tags: { name: "web-1" }, name: "web-1" },
        { tags: { key: "new" }, sensitive: ["tags.key"] },
      ),
      want: "tags.key",
    },
    ...["", null, true].map((key) => ({
      title: `${JSON.stringify(key)} before the mark`,
      versions: untilRemoved({ key, other: key }, rotated),
      want: "key",
    })),
    {
      title: "a word inside a longer one",
      versions: untilRemoved({ key: "postgres", engine: "postgresql" }, rotated),
      want: "key",
    },
    {
      title: "the earlier value of another object's mark",
      versions: [recorded({ ...user, "a.c": plain }), recorded({ ...user, "a.c": rotated })],
      want: "",
    },
    {
      title: "a mark of today's code",
      versions: [{ "a.b": plain }],
      known: { pathsOf: () => [["key"]] },
      want: "copy key",
    },
    { title: "a mark of a missing attribute", versions: [{ "a.b": { size: 1, sensitive: ["key"] } }], want: "" },
    {
      title: "a mark of the whole object",
      versions: [recorded({ "a.b": { size: 1, sensitive: [""] } })],
      want: "(all)",
    },
    {
      title: "a mark at its other address",
      versions: [{ "a.b": { key: "old" } }, { "a.c": { key: "new", sensitive: ["key"] } }],
      known: { aliases: new Map([["a.b", both]]) },
      want: "key",
    },
    {
      title: "a text where another version marks a member",
      versions: [{ "a.b": { doc: "k=old" } }, { "a.b": { doc: { k: "new" }, sensitive: ["doc.k"] } }],
      want: "doc doc.k",
    },
    ...["", {}].map((doc) => ({
      title: `the empty value ${JSON.stringify(doc)} there`,
      versions: [{ "a.b": { doc } }, { "a.b": { doc: { k: "new" }, sensitive: ["doc.k"] } }],
      want: "doc.k",
    })),
    { title: "a known value", versions: [recorded(user)], known: { values: [7, secret] }, want: "url" },
    {
      title: "the elements of a known collection",
      versions: [{ "a.b": { whole: "eu-w-1", part: "arn:eu-w-1", short: "eu-w1", word: "postgres" } }],
      known: { values: [["eu-w-1", "eu-w1", "postgres"]] },
      want: "whole",
    },
    {
      title: "a known value in the key of a map",
      versions: [
        { "a.b": { [secret]: 1, tags: { [secret]: 1, x: 2 }, words: { postgres: 1 }, other: { "key-17": 1 } } },
      ],
      known: { values: [secret, "postgres"] },
      want: "tags",
    },
    { title: "an earlier value, without a record", versions: [user], known: { earlierValues: [secret] }, want: "url" },
    {
      title: "an earlier value, with a record",
      versions: [recorded(user)],
      known: { earlierValues: [secret] },
      want: "",
    },
    {
      title: "an earlier value, with a record of 0.11",
      versions: [recorded(user, { isOfOlderRelease: true })],
      known: { earlierValues: [secret] },
      want: "url",
    },
    { title: "a sensitive output", versions: [{ ...user, ...sensitiveOutput }], want: "url" },
    { title: "a sensitive output, with a record", versions: [recorded({ ...user, ...sensitiveOutput })], want: "" },
    {
      title: "a sensitive output that came after the record",
      versions: [recorded(user), { ...user, ...sensitiveOutput }],
      want: "url",
    },
    { title: "a plain output", versions: [{ ...user, "output.key": { value: secret } }], want: "" },
    { title: "another object's mark", versions: [{ "a.b": plain, "a.c": holder }], want: "" },
    { title: "another object's mark, once a.b is gone", versions: [{ ...user, "a.c": holder }, {}], want: "url" },
    { title: "the same with a record", versions: [recorded({ ...user, "a.c": holder }), {}], want: "" },
    { title: "the same if the mark came later", versions: [recorded(user), { "a.c": holder }], want: "url" },
    {
      title: "a secret that has left it for a marked place",
      versions: [recorded(user), recorded({ "a.b": { size: 1 }, "a.c": holder })],
      want: "url",
    },
    { title: "that text if it stays too", versions: [recorded(user), recorded({ ...user, "a.c": holder })], want: "" },
    {
      title: "that text if it had its mark then",
      versions: [
        { ...user, "a.c": holder },
        { "a.b": { size: 1 }, "a.c": holder },
      ],
      want: "",
    },
    {
      title: "a mark of the object that has its ID today",
      versions: [recorded({ "a.b": { ...plain, id: "1" } }), recorded({ "a.c": { ...rotated, id: "1" } })],
      want: "copy key",
    },
    {
      title: "that mark if several have the ID",
      versions: [{ "a.b": { ...plain, id: "-" } }, { "a.c": { ...rotated, id: "-" }, "a.d": { id: "-" } }],
      want: "",
    },
    {
      title: "another object's plain word, collection or missing member",
      versions: [
        { "a.b": { word: "postgres", zone: "eu-west-1", doc: "k=value-1" } },
        { "a.c": { word: "postgres", zones: ["eu-west-1"], doc: "k=value-1", sensitive: ["word", "zones", "doc.k"] } },
      ],
      want: "",
    },
  ])("with $title", (given) => {
    const paths = rulesFor(given)[0].secretPaths("a.b");
    expect([...new Set(paths.map((steps) => formatSteps(steps) || "(all)"))].sort().join(" ")).toBe(given.want);
  });

  it("include the whole of an output that has a secret key", () => {
    const [rules] = rulesFor({ versions: [{ "output.o": { value: { [secret]: 1 } } }], known: { values: [secret] } });
    expect(rules.secretPaths("output.o")).toEqual([[]]);
  });
});

describe("a value may be derived from a secret", () => {
  const on = (...dependencies) => ({ "a.b": { dependencies } });
  const reading = (outputs) => ({ ...on(remote), [remote]: { outputs } });
  const readsOnly = (...want) => ({ isPlainRead: (_, names) => names.join() === want.join() });
  const marksKey = (key, path = "key") => ({ "a.c": { key, sensitive: [path] } });
  const output = { "output.o": { value: 1 } };

  it.each([
    {
      title: "after an unmarked copy",
      versions: [{ ...on("a.x", "a.c"), "a.c[0]": {}, "a.c[1]": holder }],
      want: true,
    },
    {
      title: "after it, through another object",
      versions: [{ ...on("a.d"), "a.d": { dependencies: ["a.c"] }, "a.c": holder }],
      want: true,
    },
    {
      title: "not with a record",
      versions: [recorded({ ...on("a.c"), "a.c": plain }), { "a.c": holder }],
      want: false,
    },
    { title: "not beside a copy", versions: [{ ...on("a.x"), "a.c": holder }], want: false },
    { title: "not after a marked secret", versions: [{ ...on("a.c"), ...marksKey(secret) }], want: false },
    {
      title: "not after a mark that leads into a text",
      versions: [{ ...on("a.c"), ...marksKey(secret, "key.x") }],
      want: false,
    },
    {
      title: "after a secret that was marked later",
      versions: [{ ...on("a.c"), "a.c": { key: "old" } }, marksKey("new")],
      want: true,
    },
    {
      title: "not after its empty place",
      versions: [{ ...on("a.c"), "a.c": { key: "" } }, marksKey("new")],
      want: false,
    },
    {
      title: "not after its missing place",
      versions: [{ ...on("a.c"), "a.c": { size: 1 } }, marksKey("new")],
      want: false,
    },
    { title: "after a holder that only another version has", versions: [on("a.c"), {}, { "a.c": holder }], want: true },
    { title: "after a remote state with secrets", versions: [reading({ zone: 1 })], want: true },
    { title: "not after a plain one", versions: [reading({ zone: 1 })], known: readsOnly("zone"), want: false },
    { title: "not after one without outputs", versions: [reading(null)], known: readsOnly(), want: false },
    { title: "after one that is gone", versions: [on(remote)], known: readsOnly(), want: true },
    { title: "not after another data source", versions: [{ ...on("data.a.c"), "data.a.c": {} }], want: false },
    {
      title: "in an output beside a copy",
      versions: [{ ...output, "a.b": {}, "a.c": holder }],
      address: "output.o",
      want: true,
    },
    {
      title: "not in an output beside plain objects",
      versions: [{ ...output, "a.b": {} }],
      address: "output.o",
      want: false,
    },
  ])("$title", ({ address = "a.b", want, ...given }) => {
    const [rules, version] = rulesFor(given);
    expect(rules.isDerived(version.entries.get(address), version)).toBe(want);
  });
});

describe("the key of an instance", () => {
  const instance = (key = "k3y-001") => ({ [`a.b["${key}"]`]: { dependencies: ["a.c"] } });
  const holding = { ...instance(), "a.c": holder };
  const lost = { isComplete: false, isLost: true };

  it.each([
    { title: "is plain by default", versions: [instance(), {}], want: false },
    { title: "is secret if the caller says so", versions: [instance()], known: { isKey: () => true }, want: true },
    { title: "is plain if it does not", versions: [instance()], known: { isKey: () => false }, want: false },
    { title: "is secret if it is a known value", versions: [instance()], known: { values: ["k3y-001"] }, want: true },
    {
      title: "is secret if any record has it",
      versions: [instance(), recorded({}, { keys: ["k3y-001"] })],
      want: true,
    },
    { title: "is secret after a lost record", versions: [recorded(instance(), lost), {}], want: true },
    { title: "is plain while its object exists", versions: [recorded(instance(), lost), instance()], want: false },
    { title: "is plain if it is a word", key: "green", versions: [recorded(instance("green"), lost), {}], want: false },
    {
      title: "is secret if it came from a copy",
      versions: [recorded(instance(), { code: [keysEntry("a.b")] }), {}],
      want: true,
    },
    { title: "is secret after a holder", versions: [holding, {}], want: true },
    {
      title: "is plain after a holder, with a record",
      versions: [recorded(holding, { objects: { "a.c": ["copy"] } }), {}],
      want: false,
    },
    {
      title: "is secret after a holder, with a record of 0.11",
      versions: [recorded(holding, { objects: { "a.c": ["copy"] }, isOfOlderRelease: true }), {}],
      want: true,
    },
  ])("$title", ({ key = "k3y-001", want, ...given }) => {
    const [rules, version] = rulesFor(given);
    expect(rules.isSecretKey(key, "a.b", version.entries.get(`a.b["${key}"]`), version)).toBe(want);
  });
});

describe("an output", () => {
  const output = (value = ["plain", secret], more?) => ({ "output.o": { value, ...more } });

  it.each([
    { title: "if the last apply has left that value", versions: [output(), recorded(output())], want: true },
    { title: "not without a record", versions: [output(), output()], want: false },
    { title: "not if it has changed", versions: [output(), recorded(output("new"))], want: false },
    { title: "not if it is gone", versions: [output(), recorded({})], want: false },
    { title: "not if it is sensitive", versions: [recorded(output("x", { sensitive: true }))], want: false },
    { title: "not if it is concealed", versions: [recorded(output(), { outputs: { o: [] } })], want: false },
    { title: "not if it has a known value", versions: [recorded(output())], known: { values: [secret] }, want: false },
    { title: "not if it is an object", versions: [recorded({ "a.b": {} })], address: "a.b", want: false },
  ])("has been printed $title", ({ address = "output.o", want, ...given }) => {
    const [rules, version] = rulesFor(given);
    expect(rules.isPrintedOutput(version.entries.get(address))).toBe(want);
  });

  it.each([
    { title: "beside an unmarked copy", version: { "a.b": holder }, want: ["[1]"] },
    { title: "beside a copy in a key", version: { "a.b": { ...holder, copy: { [secret]: 1 } } }, want: ["[1]"] },
    { title: "in its own key", version: { "a.b": holder, ...output({ [secret]: 1 }) }, want: [""] },
    { title: "nowhere with a record", version: recorded({ "a.b": holder }), want: [] },
    { title: "nowhere without a copy", version: { "a.b": { ...holder, copy: "", [secret]: 1 } }, want: [] },
    { title: "nowhere beside a data source", version: { "data.a.b": holder }, want: [] },
  ])("has a provider's copy $title", ({ version, want }) => {
    const [rules, current] = rulesFor({ versions: [{ ...output(), ...version }] });
    expect(rules.pathsFromCopies(current.entries.get("output.o")).map(formatSteps)).toEqual(want);
  });
});

it.each([
  ["data.terraform_remote_state.net", true],
  ["module.m.data.terraform_remote_state.net", true],
  ["module.data.terraform_remote_state.net.a", false],
  ["my_data.terraform_remote_state.net", false],
])("%s is a remote state: %s", (block, want) => {
  expect(isRemoteState(block)).toBe(want);
});

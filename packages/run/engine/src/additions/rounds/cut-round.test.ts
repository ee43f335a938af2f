// @module-tag long
import { emptyState } from "@landform/state";
import { describe, expect, it } from "vitest";
import { applied, formatState, planned } from "../../testing/engine-fixture.js";
import { TestCloud } from "../../testing/test-provider.js";

const object = (name: string, ...lines: string[]) =>
  `resource "test_object" "${name}" {\n name = "${name}"\n${lines.join("\n")}\n}\n`;
const createsFirst = "lifecycle { create_before_destroy = true }";
const triggeredBy = (name: string) => `lifecycle { replace_triggered_by = [test_object.${name}] }`;
const unknownCount = "count = test_object.source.result.count";
const source = (version: number, ...lines: string[]) =>
  object("source", `value = { count = 1, v = ${version} }`, ...lines);
const user = (...lines: string[]) => object("user", unknownCount, ...lines);

/** `round` applies one round of a configuration, and returns the calls that it has made. */
function project() {
  const options = { cloud: new TestCloud(), priorState: emptyState, allowDeferral: true };
  const round = async (text: string, followsRound = false) => {
    const files = { "main.tf": text, "m/main.tf": `variable "id" {}\n${object("inner", "value = var.id")}` };
    const { state, log, diagnostics } = await applied(files, { ...options, followsRound });
    options.priorState = state;
    return log.join(", ") + diagnostics;
  };
  return { options, round, twoRounds: async (text: string) => [await round(text), await round(text, true)] };
}

describe("an edit that makes the keys of an existing object unknown", () => {
  it.each([
    {
      name: "a trigger waits",
      config: (v) => source(v) + object("release", `value = ${v}`) + user(triggeredBy("release")),
      want: ["update source", "destroy user, update release, create user"],
    },
    {
      name: "a trigger that is the source taints",
      config: (v) => source(v) + user(triggeredBy("source")),
      want: ["update source", "destroy user, create user"],
    },
    {
      name: "a trigger on an attribute that stays does not taint",
      config: (v) => source(v) + user(triggeredBy("source.id")),
      want: ["update source", ""],
    },
    {
      name: "an unchanged dependent keeps its trigger",
      config: (v) => source(v) + user() + object("last", "depends_on = [test_object.user]", triggeredBy("source")),
      want: ["update source", "destroy last, create last"],
    },
    {
      name: "a parent is replaced after its child is destroyed",
      config: (v) => source(v) + object("parent", `fixed = ${v}`) + user("fixed = test_object.parent.id"),
      want: ["update source", "destroy user, destroy parent, create parent, create user"],
    },
    {
      name: "create_before_destroy waits for a module",
      config: (v) =>
        `${source(v) + object("cert", `fixed = ${v}`, createsFirst)}module "m" {\n source = "./m"\n ${unknownCount}\n id = test_object.cert.id\n}`,
      want: ["update source", "create cert, update inner, destroy cert"],
    },
    {
      name: "the old source outlives its use",
      config: (v) => source(v, `fixed = ${v}`, createsFirst) + user("value = test_object.source.id"),
      want: ["create source", "update user, destroy source"],
    },
    {
      name: "a deletion waits for its user",
      config: (v) => source(v) + (v === 1 ? object("old") + user("fixed = test_object.old.id") : user()),
      want: ["update source", "destroy user, destroy old, create user"],
    },
    {
      name: "a child of a replaced source goes first",
      config: (v) =>
        source(v, `fixed = ${v}`) +
        object("child", "fixed = test_object.source.id") +
        user("value = test_object.child.id"),
      want: ["destroy child, destroy source, create source, create child", "update user"],
    },
    {
      name: "a replacement waits for the value that may force it",
      config: (v) =>
        source(v) +
        `data "test_data" "d" {\n ${unknownCount}\n name = "d"\n}\n` +
        object("disk", "fixed = test_object.source.result.count", 'provisioner "local-exec" { command = "format" }'),
      want: ["update source", ""],
    },
    {
      name: "a deletion does not keep a read waiting",
      config: (v) =>
        [
          object("source", `count = ${3 - v}`, createsFirst),
          'data "test_data" "d" {\n name = "d"\n depends_on = [test_object.source]\n}\n',
          object("user", "for_each = toset([data.test_data.d.result])"),
        ].join(""),
      want: [expect.stringContaining("destroy source"), ""],
    },
    {
      name: "a second source waits for the value that may replace it",
      config: (v) =>
        source(v) +
        user() +
        object(
          "disk",
          "value = 1",
          "fixed = test_object.source.result.count",
          'provisioner "local-exec" { command = "format" }',
        ) +
        object("mount", "count = test_object.disk.result"),
      want: ["update source", ""],
    },
    {
      name: "a new object may need the name of one that waits",
      config: (v) => source(v) + user() + (v === 1 ? "" : object("reuser")),
      want: ["update source", "create reuser"],
    },
  ])("$name", async ({ config, want }) => {
    const { round, twoRounds } = project();
    await twoRounds(config(1));
    expect([...(await twoRounds(config(2))), await round(config(2))]).toEqual([...want, ""]);
  });

  it.each([
    ["a renamed block", (v) => `resource "test_object" "v${v}" { name = "old" }`, "create old"],
    ["shifted names", (v) => object("old", `fixed = ${v}`) + object("reuser", `fixed = ${v - 1}`), "create reuser"],
  ])("frees a name before the object that reuses it is created: %s", async (_, config, creation) => {
    const { options, round, twoRounds } = project();
    await twoRounds(source(1) + user() + config(1));
    options.cloud.failing.add("destroy old");
    expect((await twoRounds(source(2) + user() + config(2))).join()).not.toContain(creation);
    options.cloud.failing.clear();
    expect(await round(source(2) + user() + config(2))).toContain(creation);
  });

  it("replaces a suffix that a waiting replacement needs for its name", async () => {
    const { twoRounds } = project();
    const config = (v) =>
      [
        object("top", `value = { keep = "k", v = ${v} }`),
        'resource "test_suffix" "s" { keepers = test_object.top.result.keep }\n',
        source(v, "depends_on = [test_suffix.s]"),
        user(),
        `resource "test_object" "named" {\n name = "x-\${test_suffix.s.id}"\n fixed = ${v}\n${createsFirst}\n}\n`,
      ].join("");
    await twoRounds(config(1));
    const [, later] = await twoRounds(config(2));
    const [, created, destroyed] = /create (x-\w+), destroy (x-\w+)/.exec(later) ?? [];
    expect(destroyed).toBeDefined();
    expect(created).not.toBe(destroyed);
  });

  it("leaves a deferred import out of the state", async () => {
    const { options, round, twoRounds } = project();
    await twoRounds(source(1) + user());
    options.cloud.objects.set("x", { name: "other" });
    const config = `${source(2) + user() + object("found")}import {\n to = test_object.found\n id = "x"\n}`;
    await round(config);
    expect(formatState(options.priorState)).not.toContain("found");
    expect(await round(config)).toBe("update found");
  });

  it("refuses a taint that would skip a destroy-time provisioner", async () => {
    const { options, twoRounds } = project();
    const leaving = user(triggeredBy("source"), 'provisioner "local-exec" {\n when = destroy\n command = "leave"\n}');
    await twoRounds(source(1) + leaving);
    expect(await planned(source(2) + leaving, options)).toMatch(/error: .*Replacement cannot wait.*test_object\.user/);
  });
});

it.each([
  ["", 1],
  ["lifecycle { ignore_changes = [fixed] }", 0],
])("creates an object with a timestamp once: %j", async (lifecycle, index) => {
  const rounds = await project().twoRounds(source(1) + user() + object("always", "fixed = timestamp()", lifecycle));
  expect([rounds[index], rounds[1 - index]].map((calls) => calls.includes("always"))).toEqual([true, false]);
});

describe("a deferred deletion in the source of unknown keys", () => {
  const lookup = (line) =>
    `data "test_data" "region" {\n name = "eu"\n depends_on = [test_object.subnet]\n ${line}\n}\n`;
  const network = (keys) =>
    object("subnet", `for_each = toset(${JSON.stringify(keys)})`, "value = each.key") +
    object("mount", "for_each = toset([for each in test_object.subnet : each.result])");
  const alarm = object("alarm", "value = keys(test_object.mount)");

  it.each([
    { name: "is refused if a data source waits for it", reader: lookup(""), isRefused: true },
    { name: "waits if there is no data source", reader: "", isRefused: false },
    { name: "waits if the data source has no instance", reader: lookup("count = 0"), isRefused: false },
  ])("$name", async ({ reader, isRefused }) => {
    const { round, twoRounds } = project();
    await twoRounds(network(["a", "b"]) + alarm + reader);
    const result = await round(network(["a", "c"]) + reader).catch(String);
    expect(result.includes("landform apply -target=test_object.subnet")).toBe(isRefused);
    expect(result.includes("create subnet")).toBe(!isRefused);
  });
});

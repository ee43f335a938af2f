import { hasErrors } from "@landform/diagnostics";
import { attr, createProvider, defineProvider, withClient } from "@landform/provider-sdk";
import { emptyState } from "@landform/state";
import { describe, expect, test } from "vitest";
import { apply } from "../../operations/apply.js";
import { plan } from "../../operations/plan.js";
import { contextFor, formatDiagnostics, planRequest, terraform, tofu } from "../../testing/engine-fixture.js";
import { TestCloud } from "../../testing/test-provider.js";

const { defineResource } = withClient();
const computed = () => attr.string({ computed: true, useStateForUnknown: true });

/** A cloud in which a creation overwrites the object of the same type, account and name. */
function openCloud(dialect = tofu) {
  const objects = new Set();
  let serial = 0;
  const define = (type, results, { kind = type, schema, whenGone, ...more } = {}) => {
    const keyOf = ({ name, member }, account) => `${kind} ${account} ${name} ${member}`;
    return defineResource({
      type,
      ...more,
      schema: {
        name: attr.string({ required: true, onChange: "replace" }),
        parent: attr.string({ optional: true }),
        note: attr.string({ optional: true }),
        skip_destroy: attr.bool({ optional: true }),
        id: computed(),
        arn: attr.string({ optional: true, computed: true, useStateForUnknown: true }),
        self_link: computed(),
        ...schema,
      },
      create({ planned, config, client: account }) {
        objects.add(keyOf(planned, account));
        return { ...planned, arn: config.arn, self_link: null, id: planned.name, ...results(planned, account) };
      },
      update: ({ planned }) => planned,
      read: ({ prior, client }) => (objects.has(keyOf(prior, client)) ? prior : whenGone?.(prior)),
      delete: ({ prior, client }) => void objects.delete(keyOf(prior, client)),
    });
  };
  const withArn = ({ name }, account) => ({ arn: `arn:aws:sns:north:${account}:${name}` });
  const provider = createProvider(
    defineProvider({
      name: "test",
      version: "1.0.0",
      schema: { account: attr.string({ optional: true }), endpoint: attr.string({ optional: true }) },
      configure: ({ config }) => config.endpoint ?? config.account ?? "1",
      resources: [
        define("test_topic", withArn),
        define("test_topic_v2", withArn),
        define("test_default_topic", withArn),
        define("test_network", ({ name }, account) => ({ self_link: `https://cloud.test/${account}/${name}` })),
        define("test_group", ({ name }, account) => ({ id: `/subscriptions/${account}/resourceGroups/${name}` })),
        define("test_rule", () => ({}), { identity: { attributes: { name: "required" } } }),
        define("test_grant", () => ({}), {
          identity: { attributes: { name: "required" } },
          schema: { member: attr.string({ optional: true }) },
        }),
        define("test_topic_member", (...args) => ({ ...withArn(...args), id: "other" }), { kind: "test_topic" }),
        define("test_bucket", ({ name }) => withArn({ name }, "1")),
        define("test_server", () => withArn({ name: "i-123" }, "1")),
        define("test_policy", () => ({}), {
          schema: { note: attr.string({ required: true }) },
          whenGone: (prior) => ({ ...prior, note: "" }),
        }),
        define("test_plain", () => ({})),
        define("test_attachment", () => ({ id: `attachment-${++serial}` })),
        define("test_version", () => ({ arn: "arn:aws:secrets:north:1:parent" })),
        define("test_link", ({ parent }) => ({ id: parent })),
      ],
    }),
  );
  let state = emptyState;
  const standings = [];
  async function run(source, { rules = "", exact = false, ...request } = {}) {
    const files = { "main.tf": source, "landform.hcl": rules, "m/main.tf": block("topic", "a") + block("plain", "a") };
    const context = {
      ...(await contextFor(files, new TestCloud(), dialect)),
      exact,
      providers: { get: () => provider },
    };
    const planned = await plan(context, { ...planRequest, priorState: state, ...request });
    if (hasErrors(planned.diagnostics)) return planned.diagnostics;
    const onWalk = (standing) => standings.push(standing);
    const applied = await apply(context, { plan: planned.value, variables: new Map(), onWalk });
    state = applied.state;
    return [...planned.diagnostics, ...applied.diagnostics];
  }
  return {
    objects,
    standing: () => standings.at(-1)(),
    addresses: () => [...state.resources.keys()],
    text: async (...args) => formatDiagnostics(await run(...args)),
    summaries: async (...args) => (await run(...args)).map(({ summary }) => summary),
  };
}

const block = (type, label, rest = "", name = "x") =>
  `resource "test_${type}" "${label}" {\nname = "${name}"\n${rest}\n}\n`;
const refused = "Object is still declared at another address";
const warned = "Two addresses hold one object";
const lost = "Deletion removed an object that is still declared";
const otherAccount =
  'provider "test" {\nalias = "far"\nendpoint = "https://far.test"\n}\nprovider "test" {\nalias = "other"\naccount = "2"\n}\n';

describe("a plan", () => {
  test.each([
    ["topic", "topic", tofu],
    ["topic", "topic_v2", tofu],
    ["topic", "topic_member", tofu],
    ["network", "network", tofu],
    ["group", "group", tofu],
    ["rule", "rule", tofu],
    ["rule", "rule", terraform],
  ])("does not destroy a %s that a %s holds", async (first, second, dialect) => {
    const cloud = openCloud(dialect);
    const both = block(first, "a") + block(second, "b");
    await cloud.text(both);
    expect(await cloud.text(both)).toBe("");
    expect(await cloud.summaries(block(second, "b"))).toEqual([refused]);
    expect(await cloud.summaries(block(first, "a", "", "y") + block(second, "b"))).toEqual([refused]);
    expect(await cloud.summaries(both, { mode: "destroy", targets: [`test_${first}.a`] })).toContain(refused);
    expect(await cloud.text(both, { mode: "destroy" })).toBe("");
    expect(cloud.objects.size).toBe(0);
  });

  test("only warns if it is exact", async () => {
    const cloud = openCloud();
    await cloud.text(block("topic", "a") + block("topic", "b"));
    const text = await cloud.text(block("topic", "b"), { exact: true });
    expect(text).toContain(refused);
    expect(text).not.toContain("error:");
    expect(cloud.addresses()).toEqual(["test_topic.b"]);
  });

  test("prints a removed block that keeps the object", async () => {
    const cloud = openCloud();
    await cloud.text(block("topic", "a") + block("topic", "b"));
    const text = await cloud.text(block("topic", "b"));
    expect(text).toContain("destroy test_topic.a, but test_topic.b (main.tf line 1) is the same remote object");
    expect(await cloud.summaries(block("topic", "b") + text.slice(text.indexOf("removed {")))).not.toContain(refused);
    expect([cloud.addresses(), cloud.objects.size]).toEqual([["test_topic.b"], 1]);
  });

  test("prints a removed block that keeps all of a deleted module", async () => {
    const cloud = openCloud();
    const call = (name) => `module "${name}" { source = "./m" }\n`;
    await cloud.text(call("first") + call("copy"));
    const text = await cloud.text(call("first"));
    expect(text).toContain("from = module.copy\n");
    const summaries = await cloud.summaries(call("first") + text.slice(text.indexOf("removed {")));
    expect(summaries.filter((summary) => [refused, lost].includes(summary))).toEqual([]);
    expect([cloud.addresses().length, cloud.objects.size]).toEqual([2, 2]);
  });

  test("prints one command for the instances of a block that stays", async () => {
    const cloud = openCloud();
    await cloud.text(block("topic", "a", "count = 3"));
    const text = await cloud.text(block("topic", "a", "count = 1"));
    expect(text.split("\n").at(-1)).toBe("  landform state rm 'test_topic.a[1]' 'test_topic.a[2]'");
  });

  test("warns once, with both lines, if it creates or changes one of the two", async () => {
    const cloud = openCloud();
    const code = (note) => block("rule", "a", `note = "${note}"`) + block("rule", "b", `note = "${note}"`);
    expect(await cloud.text(code("one"))).toContain("test_rule.a (main.tf line 1) and test_rule.b (main.tf line 5)");
    expect(await cloud.summaries(code("two"))).toEqual([warned]);
    expect(await cloud.summaries(code("two") + block("rule", "c", "", "y"))).toEqual([]);
  });

  const parent = 'parent = "/subscriptions/1/resourceGroups/parent"';
  const target = 'arn = "arn:aws:sns:north:1:target"';
  test.each([
    ["one name in two accounts", block("rule", "a"), block("rule", "b", "provider = test.other")],
    ["one ARN at two endpoints", block("bucket", "a"), block("bucket", "b", "provider = test.far")],
    ["an equal id", block("plain", "a"), block("plain", "b", "provider = test.other")],
    ["the ARN of a parent", block("version", "a"), block("version", "b", "", "y")],
    ["the ID of a parent", block("link", "a", parent), block("link", "b", `${parent}\nprovider = test.other`)],
    [
      "an ARN that is an argument",
      block("plain", "a", target),
      block("plain", "b", `${target}\nprovider = test.other`),
    ],
    ["a default object", block("default_topic", "a"), block("topic", "b")],
    ["an object that is not deleted", block("topic_v2", "a", "skip_destroy = true"), block("topic", "b")],
  ])("accepts %s", async (_, first, second) => {
    const cloud = openCloud();
    expect(await cloud.text(otherAccount + first + second)).toBe("");
    expect(await cloud.text(otherAccount + second)).toBe("");
  });

  test("deletes one of two objects that have one identity and different values", async () => {
    const cloud = openCloud();
    const stays = block("grant", "b", 'member = "stays"');
    await cloud.text(block("grant", "a", 'member = "leaves"') + stays);
    expect(await cloud.summaries(stays)).toEqual([warned]);
    expect([...cloud.objects]).toEqual(["test_grant 1 x stays"]);
  });

  test.each([
    ["topic", "", warned],
    ["rule", "", warned],
    ["group", "", warned],
    ["server", "", refused],
    ["topic", "lifecycle { create_before_destroy = true }", refused],
  ])("replaces a shared %s only if that creates it again: %s", async (type, rest, want) => {
    const cloud = openCloud();
    const code = block(type, "a", rest) + block(type, "b");
    await cloud.text(code);
    expect(await cloud.summaries(code, { forceReplace: [`test_${type}.a`] })).toEqual([want]);
    expect(cloud.objects.size).toBe(1);
  });

  test("prints rules that allow the deletion, which the apply still checks across types", async () => {
    const cloud = openCloud();
    const stays = block("topic_member", "b");
    await cloud.text(block("topic", "a", 'for_each = toset(["*.x", "y"])') + stays);
    const rules = (await cloud.text(stays)).match(/lifecycle ".*/g);
    expect(await cloud.summaries(stays, { rules: rules[0] })).toEqual([refused]);
    expect(await cloud.summaries(stays, { rules: rules.join("\n") })).toEqual([warned, lost]);
  });

  test("accepts a moved block and a replacement under the same name", async () => {
    const cloud = openCloud();
    await cloud.text(block("rule", "a"));
    const moved = `${block("rule", "b")}moved {\nfrom = test_rule.a\nto = test_rule.b\n}`;
    expect(await cloud.text(moved)).toBe("");
    expect(await cloud.text(moved, { forceReplace: ["test_rule.b"] })).toBe("");
  });
});

describe("an apply", () => {
  test.each(["plain", "policy"])("blames no deletion for a %s that was absent before", async (type) => {
    const cloud = openCloud();
    const stays = block(type, "b", 'note = "read"');
    await cloud.text(block(type, "a", 'note = "read"') + stays);
    cloud.objects.clear();
    expect(await cloud.text(stays, { refresh: false })).toBe("");
  });

  test("finds a loss that the provider reports as an empty object", async () => {
    const cloud = openCloud();
    const stays = block("policy", "b", 'note = "read"');
    await cloud.text(block("policy", "a", 'note = "write"') + stays);
    expect(await cloud.text(stays)).toContain('test_policy.b has lost its "note" after test_policy.a was destroyed');
  });

  test.each(["plain", "attachment"])("finds that a deletion has hit another %s", async (type) => {
    const cloud = openCloud();
    await cloud.text(block(type, "a") + block(type, "b"));
    expect(await cloud.summaries(block(type, "b"))).toEqual([lost]);
    expect(cloud.standing().notRecreated).toEqual([`test_${type}.b`]);
    expect(cloud.addresses()).toEqual([]);
    expect(await cloud.text(block(type, "b"))).toBe("");
    expect(cloud.objects.size).toBe(1);
  });

  test.each(["topic", "attachment"])("finds that an old %s has taken its successor with it", async (type) => {
    const cloud = openCloud();
    const code = block(type, "a", "lifecycle { create_before_destroy = true }");
    await cloud.text(code);
    expect(await cloud.summaries(code, { forceReplace: [`test_${type}.a`] })).toEqual([lost]);
    expect(cloud.addresses()).toEqual([]);
    expect(await cloud.text(code)).toBe("");
    expect(cloud.objects.size).toBe(1);
  });
});

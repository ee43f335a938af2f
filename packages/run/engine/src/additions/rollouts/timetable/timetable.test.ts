import { describe, expect, it } from "vitest";
import { formatState, terraform } from "../../../testing/engine-fixture.js";
import { clusterCheck, counted, memberChecks, rolloutRule, single, TestFleet } from "../../../testing/fleet-fixture.js";

const nodes = (body = "value = var.v") => counted("n", body, "2");
const rule = (...listed: string[]) => rolloutRule("test_object.n", 1, listed);
const added = (name: string, body = "") => counted(name, body, 'var.v == "1" ? 0 : 1');
const data = (name: string, body: string) => `data "test_data" "${name}" {\n ${body}\n}\n`;
const provider = (region: string) => `provider "test" {\n alias = "b"\n region = ${region}\n}\n`;
const afterNodes = "depends_on = [test_object.n]";

describe("an object outside the members", () => {
  it.each([
    {
      when: "in the first wave, and not before its check, if it is unrelated",
      main: nodes() + single("x", "value = var.v") + clusterCheck,
      log: /^read cluster \| (update n0, update x|update x, update n0), read cluster \| update n1, read cluster$/,
    },
    {
      when: "before the first check that needs it",
      main: nodes() + added("key") + data("c", `name = join("", ["c"], test_object.key[*].name)\n ${afterNodes}`),
      log: /^create key0, read ckey0 \| update n0, read ckey0 \| update n1, read ckey0$/,
    },
    {
      when: "before the first check that only follows it",
      main: nodes() + added("key") + data("c", 'name = "c"\n depends_on = [test_object.n, test_object.key]'),
      log: /^create key0, read c \| update n0, read c \| update n1, read c$/,
    },
    {
      when: "after the first check, which sees its present value",
      main:
        nodes("value = test_object.t.result") + single("t", "value = var.v") + data("c", "name = test_object.t.value"),
      log: /^read 1 \| update t, update n0, read 2 \| update n1, read 2$/,
    },
    {
      when: "before the check that follows the last wave",
      main:
        nodes() +
        single("list", "value = test_object.n[*].result") +
        data("c", 'name = "c"\n depends_on = [test_object.list]'),
      log: /^read c \| update n0, read c \| update n1, update list, read c$/,
    },
    {
      when: "in the first wave, although only the check of a member needs it",
      main: nodes() + added("key") + memberChecks('h${count.index}${join("", test_object.key[*].id)}'),
      log: /^\| (update n0, create key0|create key0, update n0), read h0id3 \| update n1, read h1id3$/,
    },
  ])("changes $when", async ({ main, log }) => {
    const fleet = await TestFleet.create(main, rule("data.*"));
    expect(await fleet.roll("2")).toMatchObject({ log: expect.stringMatching(log), diagnostics: "" });
  });

  it("is destroyed in the first wave if nothing waits for that", async () => {
    const fleet = await TestFleet.create(nodes() + single("x", ""), rule());
    expect((await fleet.roll("2", { files: { "main.tf": nodes() } })).log).toMatch(/destroy x.* \| update n1$/);
  });

  it("waits for the last wave of its own rollout, and is listed there", async () => {
    const main =
      nodes("fixed = var.v") +
      counted("w", "fixed = var.v", "2") +
      single("x", 'fixed = join(",", test_object.n[*].id)') +
      single("y", "value = test_object.w[*].id");
    const fleet = await TestFleet.create(main, rule() + rolloutRule("test_object.w"));
    const { log, plan } = await fleet.roll("2");
    expect(log.match(/(create|update) \w+/g)?.join(", ")).toBe(
      "create n0, create n1, create x, create w0, create w1, update y",
    );
    expect(plan?.rollouts).toMatchObject([
      { afterLastWave: ["test_object.x"], goneDuringWaves: ["test_object.x"] },
      { afterLastWave: ["test_object.y"], goneDuringWaves: [] },
    ]);
  });

  it("changes with the first wave of the later rollout that needs it", async () => {
    const main =
      nodes() + single("t", "value = test_object.n[*].result") + counted("w", "value = test_object.t.result", "2");
    const fleet = await TestFleet.create(main, rule() + rolloutRule("test_object.w"));
    const { log, plan } = await fleet.roll("2");
    expect(log).toBe("| update n0 | update n1 | update t, update w0 | update w1");
    expect(plan?.rollouts?.map(({ afterLastWave }) => afterLastWave)).toEqual([[], []]);
  });

  it.each([
    {
      main: nodes("value = test_object.t.result"),
      body: "value = var.v",
      log: "| update t, notify x, update n0 | update n1",
    },
    {
      main: nodes(),
      body: "value = test_object.n[*].result",
      log: "| update n0 | update n1, update t, notify x",
    },
  ])("invokes its actions once, with its change: $log", async ({ main, body, log }) => {
    const trigger = "lifecycle {\n action_trigger {\n events = [after_update]\n actions = [action.test_notify.x]\n}\n}";
    const action = 'action "test_notify" "x" {\n config { text = "x" }\n}\n';
    const fleet = new TestFleet({
      "main.tf": action + main + single("t", `${body}\n${trigger}`),
      "landform.hcl": rule(),
    });
    const context = { dialect: { ...terraform, version: "1.14.0" } };
    await fleet.roll("1", { context });
    expect(await fleet.roll("2", { context })).toMatchObject({ log, diagnostics: "" });
  });
});

describe("a check gets its inputs", () => {
  it.each([
    {
      from: "a local value, as the objects are",
      main: `${nodes()}locals { all = join("", test_object.n[*].value) }\n${data("c", `name = local.all\n ${afterNodes}`)}`,
      log: "read 11 | update n0, read 21 | update n1, read 22",
    },
    {
      from: "a pending read, which is repeated with it",
      main:
        nodes() +
        data("in", `name = "in"\n ${afterNodes}`) +
        data("c", `name = "c\${data.test_data.in.name}"\n ${afterNodes}`),
      log: "read in, read cin | update n0, read in, read cin | update n1, read in, read cin",
    },
    {
      from: "a read of the first wave, which is not repeated after that",
      main:
        nodes("value = [var.v, data.test_data.in.result]") +
        single("t", "value = var.v") +
        data("in", 'name = "in"\n depends_on = [test_object.t]') +
        data("c", `name = "c\${data.test_data.in.name}"\n ${afterNodes}`),
      log: "read in, read cin | update t, read in, update n0, read cin | update n1, read cin",
    },
    {
      from: "a provider of its own, which is configured once",
      main: nodes() + provider('"eu"') + data("c", `provider = test.b\n name = "c"\n ${afterNodes}`),
      log: "configure eu, read c | update n0, read c | update n1, read c",
    },
  ])("from $from", async ({ main, log }) => {
    const fleet = await TestFleet.create(main, rule("data.test_data.c"));
    expect(await fleet.roll("2")).toMatchObject({ log, diagnostics: "" });
  });
});

describe("the result of a check", () => {
  it("is stored only from its last read", async () => {
    const main = nodes() + data("c", `name = join("", test_object.n[*].value)`);
    const fleet = await TestFleet.create(main, rule("data.*"));
    await fleet.roll("2", { failing: ["update n1"] });
    expect(formatState(fleet.state)).not.toContain("data of");
    await fleet.roll("2");
    expect(formatState(fleet.state)).toContain("data of 22");
  });

  it("is available to a member", async () => {
    const main = nodes() + clusterCheck + counted("a", "value = [var.v, data.test_data.cluster.result]", "2");
    const fleet = await TestFleet.create(main, rule("test_object.a", "data.*"));
    expect((await fleet.roll("2")).diagnostics).toBe("");
    expect((await fleet.roll("2")).log).toBe("");
  });
});

describe("an output and a condition on all members", () => {
  const condition = 'condition = length(distinct(test_object.n[*].result)) == 1\n error_message = "Mixed."';

  it("wait for the last wave", async () => {
    const main = `${nodes()}output "all" {\n value = test_object.n[*].result\n precondition {\n ${condition}\n}\n}\n${single("x", `lifecycle {\n precondition {\n ${condition}\n}\n}`)}`;
    const fleet = await TestFleet.create(main, rule());
    expect((await fleet.roll("2")).diagnostics).toBe("");
    await fleet.roll("3", { failing: ["update n1"] });
    expect(formatState(fleet.state)).toMatch(/output.all = \["2", "2"\]/);
  });
});

describe("a sibling that lists its peers", () => {
  const peers = (value: string, body = "") => nodes("fixed = var.v") + counted("a", `value = ${value}\n ${body}`, "2");

  it("fails if a peer that a later wave creates does not exist yet", async () => {
    const main = peers("test_object.n[*].id");
    const fleet = await TestFleet.create(main, rule("test_object.a"));
    fleet.taint("n[0]");
    const { log, diagnostics } = await fleet.roll("2", {
      files: { "main.tf": main.replaceAll("count = 2", "count = 3") },
    });
    expect(log).toBe("| destroy n0, create n0");
    expect(diagnostics).toContain("Value of a later member is not available");
  });

  it("needs no second apply if it ignores that argument", async () => {
    const main = peers("test_object.n[*].id", "secret = var.v\n lifecycle { ignore_changes = [value] }");
    const fleet = await TestFleet.create(main, rule("test_object.a"));
    expect((await fleet.roll("2")).diagnostics).toBe("");
  });
});

describe("what all members have lost", () => {
  it.each([
    { seed: "value = var.v", early: ["f0"] },
    { seed: "", early: ["f0", "f1"] },
  ])("is created early unless it depends on a seed of a later wave: $seed", async ({ seed, early }) => {
    const main = nodes() + single("n_seed", seed) + counted("f", "depends_on = [test_object.n_seed]", "2");
    const fleet = await TestFleet.create(main, rolloutRule("test_object.n*", 1, ["test_object.f"]));
    fleet.lose("f0", "f1");
    expect((await fleet.roll("2")).log.split("|")[1]?.match(/f\d/g)).toEqual(early);
  });

  it("is created in the first wave of its own rollout", async () => {
    const main = counted("w", "value = var.v", "2") + nodes() + counted("f", "", "2");
    const fleet = await TestFleet.create(main, rolloutRule("test_object.w") + rule("test_object.f"));
    fleet.lose("f0", "f1");
    const waves = (await fleet.roll("2")).log.split("|").slice(1);
    expect(waves.map((wave) => wave.match(/\w\d/g)?.sort().join(" "))).toEqual(["w0", "w1", "f0 f1 n0", "n1"]);
  });
});

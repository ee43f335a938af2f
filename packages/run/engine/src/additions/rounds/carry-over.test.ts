import { formatAbsResourceInstance } from "@landform/addrs";
import { describe, expect, it } from "vitest";
import { formatDiagnostics } from "../../testing/engine-fixture.js";
import { formatPlan } from "../../testing/format-plan.js";
import {
  countFromSource,
  createsFirst,
  cutOf,
  far,
  farProvider,
  projectWith,
  provisioner,
  resource,
  source,
  triggeredBy,
  user,
} from "../../testing/round-fixture.js";

const bySource = triggeredBy("test_site.source");

function instancesIn({ resources }) {
  return [...resources.values()].flatMap((stored) =>
    [...stored.instances].map(([key, instance]) => ({
      address: formatAbsResourceInstance({ ...stored, key }),
      ...instance,
    })),
  );
}

const instanceAt = (state, address) => instancesIn(state).find((instance) => instance.address === address);

describe("a trigger that fires while its object waits", () => {
  it.each([
    {
      rule: "taints the object, also one with a provisioner for its creation",
      history: (v) => source(v) + user(v, bySource, provisioner("create")),
      tainted: ["test_vm.user[0]"],
    },
    {
      rule: "taints an object whose provider waits",
      history: (v) => source(v) + farProvider(v) + resource("vm.user", far, bySource),
      tainted: ["test_vm.user"],
    },
    {
      rule: "taints only the instances whose own trigger fires",
      history: (v) =>
        resource("site.source", "count = 2", `value = [2, count.index * ${v}]`) +
        resource(
          "vm.user",
          `count = ${v === 1 ? 2 : "test_site.source[1].result[0]"}`,
          triggeredBy("test_site.source[count.index]"),
        ),
      tainted: ["test_vm.user[1]"],
    },
    {
      rule: "does not taint an instance that is going to be deleted",
      history: (v) => source(v) + farProvider(v) + resource("vm.user", far, `count = ${3 - v}`, bySource),
      tainted: ["test_vm.user[0]"],
    },
  ])("$rule", async ({ history, tainted }) => {
    const project = await projectWith(history);
    const diagnostics = await project.apply(2);
    const found = instancesIn(project.state).filter(({ current }) => current.status === "tainted");
    expect(found.map(({ address }) => address)).toEqual(tainted);
    expect(diagnostics).toMatchObject([
      {
        severity: "warning",
        summary: "Replacement waits for the next round",
        detail: expect.stringContaining("of test_vm.user, but a later round has to replace its objects (1)"),
        extra: { kind: "carriedReplacement" },
      },
    ]);
  });

  it("changes only the status: the deposed object and the provider's key stay", async () => {
    const project = await projectWith(
      (v) =>
        `provider "test" {\n alias = "by"\n for_each = toset(["eu"])\n}\n${source(v)}` +
        resource(
          "vm.user",
          'provider = test.by["eu"]',
          countFromSource(v === 3 ? 3 : 1),
          "lifecycle {\n create_before_destroy = true\n replace_triggered_by = [test_site.source]\n}",
        ),
    );
    project.cloud.failing.add("destroy user");
    await project.apply(2);
    const before = instanceAt(project.state, "test_vm.user[0]");
    expect([before.deposed.size, before.providerKey]).toEqual([1, "eu"]);
    await project.apply(3);
    const after = instanceAt(project.state, "test_vm.user[0]");
    expect(after).toEqual({ ...before, current: { ...before.current, status: "tainted" } });
  });

  it("says nothing of an object that is tainted already", async () => {
    const project = await projectWith((v) => source(v) + user(v, bySource));
    await project.apply(2);
    expect(await project.plan(3)).toMatchObject({ later: "user[*]", diagnostics: [] });
  });

  it("is an error if a taint would skip one of the provisioners", async () => {
    const project = await projectWith(
      (v) => source(v) + user(v, bySource, provisioner("create"), provisioner("destroy")),
    );
    const { diagnostics } = await project.plan(2);
    expect(formatDiagnostics(diagnostics)).toMatch(/^error: .*Replacement cannot wait for the next round.*-target.*$/);
  });
});

describe("a waiting object is not tainted", () => {
  it.each([
    {
      rule: "if its trigger does not fire",
      history: (v) => source(v) + user(v, triggeredBy("test_site.source.id"), provisioner("destroy")),
      later: "user[*]",
    },
    {
      rule: "if its trigger waits with it, in a module whose keys are unknown",
      history: (v) => ({
        "main.tf": `${source(v)}module "m" {\n source = "./m"\n ${countFromSource(v)}\n}\n`,
        "m/main.tf": resource("net.net", `value = ${v}`) + resource("vm.user", triggeredBy("test_net.net")),
      }),
      later: "module.m[*].net, module.m[*].user",
    },
    {
      rule: "if its block is gone",
      history: (v) =>
        source(v) +
        farProvider(v) +
        (v === 1
          ? resource("vm.user", far, bySource)
          : "removed {\n from = test_vm.user\n lifecycle { destroy = false }\n}\n"),
      later: "user",
      warnings: ["Resource will be removed from the state"],
    },
  ])("$rule", async ({ history, later, warnings = [] }) => {
    const round = await (await projectWith(history)).plan(2);
    expect(round.later).toBe(later);
    expect(round.diagnostics.map(({ summary }) => summary)).toEqual(warnings);
    expect(instancesIn(round.plan.priorState).filter(({ current }) => current.status !== "ready")).toEqual([]);
  });
});

describe("an old object of a source", () => {
  const shrinking = (v, ...lines) =>
    source(v, "depends_on = [test_net.net]") + user(v) + resource("net.net", `count = ${3 - v}`, ...lines);

  it.each([
    {
      rule: "outlives the round if create_before_destroy removes it while its user waits",
      history: (v) => shrinking(v, createsFirst),
      now: "update source",
      later: "net[1], user[*]",
    },
    {
      rule: "is deleted at once without create_before_destroy",
      history: (v) => shrinking(v),
      now: "delete net[1], update source",
      later: "user[*]",
    },
    {
      rule: "is destroyed at once if no existing object waits",
      history: (v) => source(v, `fixed = ${v}`, createsFirst) + (v === 1 ? "" : user(v)),
      now: "create-then-delete source",
      later: "user[*]",
    },
  ])("$rule", async ({ history, now, later }) => {
    expect(await cutOf(history)).toEqual({ now, later });
  });

  it("stays as a deposed object after its replacement, beside that of an earlier round", async () => {
    const project = await projectWith((v) => source(v, `fixed = ${v}`, createsFirst) + user(v));
    const { plan } = await project.plan(2);
    expect(formatPlan(plan).match(/^deferred test_site.*/gm)).toEqual([
      "deferred test_site.source deferred_prereq: - test_site.source (deposed)",
    ]);
    await project.apply(2);
    await project.apply(3);
    const { deposed } = instanceAt(project.state, "test_site.source");
    const versions = [...deposed].map(([key, { attributesJson }]) => [key, JSON.parse(attributesJson).fixed.value]);
    expect(Object.fromEntries(versions)).toEqual({ "00000001": 1, "00000002": 2 });
    expect(project.cloud.log).toEqual([]);
  });
});

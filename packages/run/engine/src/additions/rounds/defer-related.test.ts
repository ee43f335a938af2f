import { describe, expect, it } from "vitest";
import { terraform } from "../../testing/engine-fixture.js";
import { formatPlan } from "../../testing/format-plan.js";
import {
  cutOf,
  far,
  farProvider,
  passwordFrom,
  projectWith,
  RoundProject,
  random,
  resource,
  source,
  user,
} from "../../testing/round-fixture.js";

const added = (v, text) => (v === 1 ? "" : text);
const removed = (v, text) => (v === 1 ? text : "");
const usesNet = "value = test_net.net.id";

async function expectCut({ history, now, later, ...options }) {
  expect(await cutOf(history, options)).toEqual({ now, later });
}

describe("while an existing object waits", () => {
  it.each([
    {
      rule: "unrelated changes go ahead, and unchanged objects are not listed",
      history: (v) =>
        source(v) +
        user(v) +
        resource("net.net", `value = ${v}`) +
        resource("vm.same", "depends_on = [test_vm.user]") +
        (v === 1 ? resource("vm.old") : resource("dns.new")),
      now: "create new, delete old, update net, update source",
      later: "user[*]",
    },
    {
      rule: "a change to what it has used, or is going to use, waits",
      history: (v) =>
        source(v) +
        user(v, v === 1 ? usesNet : "value = test_dns.dns.id") +
        resource("net.net", `value = ${v}`) +
        resource("dns.dns", `value = ${v}`),
      now: "update source",
      later: "dns, net, user[*]",
    },
    {
      rule: "the deletion of what it has used waits",
      history: (v) => source(v) + user(v, removed(v, usesNet)) + removed(v, resource("net.net")),
      now: "update source",
      later: "net, user[*]",
    },
    {
      rule: "what depends on a waiting change waits too, also to be deleted",
      history: (v) =>
        source(v) +
        user(v, usesNet) +
        resource("net.net", `value = ${v}`) +
        (v === 1 ? resource("dns.old", usesNet) : resource("disk.new", usesNet)),
      now: "update source",
      later: "net, new, old, user[*]",
    },
    {
      rule: "a new object that it is going to use waits where a creation fires triggers",
      history: (v) => source(v) + user(v, added(v, usesNet)) + added(v, resource("net.net")),
      now: "update source",
      later: "net, user[*]",
    },
    {
      rule: "that new object goes ahead in Terraform, where a creation fires none",
      history: (v) => source(v) + user(v, added(v, usesNet)) + added(v, resource("net.net")),
      dialect: terraform,
      now: "create net, update source",
      later: "user[*]",
    },
    {
      rule: "a new object waits if it may take the name of that object, or of a source that changes",
      history: (v) => source(v) + user(v) + added(v, resource("vm.vm") + resource("site.site")),
      now: "update source",
      later: "site, user[*], vm",
    },
    {
      rule: "a source that is new or unchanged gives up no name",
      history: (v) =>
        user(v) +
        resource("net.net") +
        added(v, source(v, "depends_on = [test_net.net]") + resource("site.a") + resource("net.b")),
      now: "create a, create b, create source",
      later: "user[*]",
    },
    {
      rule: "forgetting an object of its type goes ahead",
      history: (v) =>
        source(v) +
        user(v) +
        resource("vm.kept", `count = ${2 - v}`, "lifecycle { destroy = false }") +
        (v === 1 ? resource("vm.old") : "removed {\n from = test_vm.old\n lifecycle { destroy = false }\n}\n"),
      now: "forget kept[0], forget old, update source",
      later: "user[*]",
    },
  ])("$rule", expectCut);
});

describe("a change that the next round could make needless or repeat", () => {
  it.each([
    {
      rule: "waits if only an unknown value forces its replacement",
      history: (v) =>
        source(v) +
        user(v) +
        resource("net.maybe", "fixed = test_site.source.result.region") +
        resource("dns.surely", `fixed = ${v}`),
      now: "delete-then-create surely, update source",
      later: "maybe, user[*]",
    },
    {
      rule: "waits if it changes in every plan",
      history: (v) => source(v) + user(v) + added(v, resource("net.net", "value = timestamp()")),
      now: "update source",
      later: "net, user[*]",
    },
  ])("$rule", expectCut);
});

describe("a provider that plans with unknown settings", () => {
  const withFar = (v, text) => source(v) + user(v) + farProvider(v) + text;

  it.each([
    {
      rule: "deletes nothing, and does not create an object that it has missed",
      history: (v) => withFar(v, resource("disk.missed", far) + removed(v, resource("net.old", far))),
      now: "update source",
      later: "missed, old, user[*]",
    },
    {
      rule: "creates new objects, and updates those that it has found",
      history: (v) => withFar(v, resource("net.found", far, `value = ${v}`) + added(v, resource("disk.new", far))),
      now: "create new, update found, update source",
      later: "user[*]",
    },
    {
      rule: "does not hold back an object that another provider has missed",
      history: (v) => withFar(v, `provider "test" { region = "r${v}" }\n${resource("disk.gone")}`),
      now: "create gone, update source",
      later: "user[*]",
    },
  ])("$rule", (row) => expectCut({ ...row, providersWait: false }));
});

describe("an ephemeral resource", () => {
  it.each([
    {
      rule: "keeps its users in one round",
      history: (v) =>
        source(v) +
        random("shared") +
        random("own") +
        user(v, passwordFrom("shared")) +
        added(
          v,
          resource(
            "net.both",
            'password = join("", [ephemeral.test_random.own.result, ephemeral.test_random.shared.result])',
          ) +
            random("other") +
            resource("dns.apart", passwordFrom("other")),
        ),
      now: "create apart, update source",
      later: "both, user[*]",
    },
    {
      rule: "waits once for a dependency whose keys are unknown",
      history: (v) => source(v) + user(v) + random("token", "depends_on = [test_vm.user]"),
      now: "update source",
      later: "ephemeral.token, user[*]",
    },
    {
      rule: "does not wait for a deletion if a source needs it",
      history: (v) =>
        source(v, passwordFrom("token")) +
        user(v) +
        random("token", "depends_on = [test_net.net]") +
        resource("net.net", `count = ${3 - v}`) +
        removed(v, resource("dns.old", "depends_on = [test_net.net, test_vm.user]")),
      now: "update source",
      later: "net[1], old, user[*]",
    },
  ])("$rule", expectCut);

  describe("in a repeated module", () => {
    const output = 'output "password" {\n value = ephemeral.test_random.key.result\n ephemeral = true\n}\n';
    const fromModule = "password = module.m[0].password";
    /** `inside` is a module with two instances, which each get a `size`. */
    const files = (outside, inside, size = "1") => ({
      "main.tf": `${outside}module "m" {\n source = "./m"\n count = 2\n size = ${size}\n}\n`,
      "m/main.tf": `variable "size" {}\n${random("key")}${output}${inside}`,
    });
    const sized = resource("vm.sized", "count = var.size", passwordFrom("key"));
    const firstSize = (v) => (v === 1 ? "1" : "[test_site.source.result.count, 1][count.index]");

    it.each([
      {
        rule: "makes its users wait for one outside the module",
        history: (v) => files(source(v) + user(v, fromModule), added(v, resource("net.new", passwordFrom("key")))),
        now: "update source",
        later: "module.m[0].new, module.m[1].new, user[*]",
      },
      {
        rule: "makes a user outside the module wait for one inside",
        history: (v) => files(source(v) + added(v, resource("net.new", fromModule)), sized, firstSize(v)),
        now: "update source",
        later: "module.m[0].sized[*], new",
      },
      {
        rule: "does not link the users in different instances",
        history: (v) => files(source(v), sized + added(v, resource("net.new", passwordFrom("key"))), firstSize(v)),
        now: "create module.m[1].new, update source",
        later: "module.m[0].new, module.m[0].sized[*]",
      },
    ])("$rule", expectCut);
  });

  it("is not opened before a dependency that waits has been created", async () => {
    const vault = resource("vm.vault") + random("token", "count = 2", "depends_on = [test_vm.vault]");
    const project = await projectWith((v) => source(v) + user(v) + added(v, vault));
    expect(formatPlan((await project.plan(2)).plan).match(/^deferred ephemeral.*/gm)).toEqual([
      "deferred ephemeral.test_random.token[0] deferred_prereq: <= ephemeral.test_random.token[0]",
      "deferred ephemeral.test_random.token[1] deferred_prereq: <= ephemeral.test_random.token[1]",
    ]);
    expect([await project.apply(2), project.cloud.log]).toEqual([[], []]);
  });
});

it("a first apply creates objects of the type of one that waits, since that has no name yet", async () => {
  const project = new RoundProject((v) => source(v) + user(v) + resource("vm.other"));
  expect(await project.plan(2)).toMatchObject({ now: "create other, create source", later: "user[*]" });
});

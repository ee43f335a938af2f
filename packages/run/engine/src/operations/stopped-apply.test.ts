import { describe, expect, it } from "vitest";
import { applied, contextFor, formatDiagnostics, planRequest } from "../testing/engine-fixture.js";
import { TestCloud } from "../testing/test-provider.js";
import { apply } from "./apply.js";
import { plan } from "./plan.js";

const object = (name: string, body = "") => `resource "test_object" "${name}" {\n name = "${name}"\n ${body}\n}\n`;
const createsFirst = "lifecycle { create_before_destroy = true }";

/** Apply `before` and then `after`, in which the calls in `failing` fail, and `stopsAt` brings an interrupt. */
async function standingAfter({ before = "", after, failing = [], stopsAt = "" }) {
  const cloud = new TestCloud();
  const { state: priorState } = await applied(before, { cloud });
  const context = await contextFor({ "main.tf": after }, cloud);
  const { value } = await plan(context, { ...planRequest, priorState });
  for (const call of failing) cloud.failing.add(call);
  const controller = new AbortController();
  const onEvent = ({ kind }) => kind === "applyDone" && cloud.log.at(-1) === stopsAt && controller.abort();
  let standing = () => ({});
  await apply(
    { ...context, parallelism: 1, signal: controller.signal, onEvent },
    { plan: value, variables: new Map(), onWalk: (now) => (standing = now) },
  );
  const lists = Object.entries(standing()).filter(([, names]) => names.length > 0);
  return lists.map(([kind, names]) => `${kind} ${names.join().replaceAll("test_object.", "")}`).join("; ");
}

describe("where an apply stands", () => {
  const chain = (version: number) =>
    object("a", `fixed = ${version}`) + object("b", "fixed = test_object.a.id") + object("c", `value = ${version}`);
  const first = (version: number) => object("a", `fixed = ${version}\n${createsFirst}`);
  const conditional = (value: string) =>
    object("a", `value = ${value}`) +
    object("b", "fixed = test_object.a.result.key") +
    object("c", "fixed = test_object.b.id");

  it.each([
    { before: chain(1), after: chain(2), failing: ["create a"], want: "notRecreated a,b; done c; failed a; skipped b" },
    { before: chain(1), after: chain(2), failing: ["destroy b"], want: "done c; failed b; skipped a" },
    { before: first(1), after: first(2), failing: ["destroy a"], want: "existTwice a; failed a" },
    { before: first(1), after: first(2), failing: ["create a"], want: "failed a" },
    { before: first(1), after: first(2), stopsAt: "create a", want: "existTwice a; skipped a" },
    {
      before: object("a", "fixed = 1"),
      after: object("a", "fixed = 2"),
      stopsAt: "destroy a",
      want: "notRecreated a; skipped a",
    },
    { before: chain(1), after: "", failing: ["destroy a"], want: "done b,c; failed a" },
    {
      after: `${object("a")}${object("b", 'lifecycle {\n precondition {\n condition = test_object.a.id == ""\n error_message = "No."\n}\n}')}`,
      want: "done a; failed b",
    },
    {
      before: conditional("{ key = 1 }"),
      after: conditional("{ key = 1, other = 2 }") + object("d"),
      failing: ["create d"],
      want: "done a,b,c; failed d",
    },
    {
      before: conditional("{ key = 1 }"),
      after: conditional("{ key = 2 }"),
      failing: ["destroy c"],
      want: "done a; failed c; skipped b",
    },
  ])("$want", async ({ want, ...run }) => {
    expect(await standingAfter(run)).toBe(want);
  });
});

describe("an argument that has changed since the plan", () => {
  async function appliedElsewhere(argument: string) {
    const context = await contextFor({ "main.tf": object("a", argument) }, new TestCloud());
    const { value } = await plan(context, planRequest);
    const moved = { ...context, directories: { cwd: "/other", root: "." } };
    return formatDiagnostics((await apply(moved, { plan: value, variables: new Map() })).diagnostics);
  }

  it.each([
    ["fixed = path.cwd", "fixed", '"/project"', '"/other"'],
    ["value = { a = 1, b = [path.cwd] }", "value.b[0]", '"/project"', '"/other"'],
    ['fixed = path.cwd == "/other" ? null : "x"', "fixed", '"x"', "null"],
    ["value = toset([path.cwd])", "value", '["/project"]', '["/other"]'],
    ["secret = path.cwd", "secret", "(sensitive value)", "(sensitive value)"],
    ["value = [sensitive(path.cwd)]", "value", "(sensitive value)", "(sensitive value)"],
  ])("%s", async (argument, name, planned, now) => {
    const text = await appliedElsewhere(argument);
    expect(text).toMatch(/^error: main\.tf:3,\S+ Argument changed between plan and apply/);
    expect(text).toContain(
      `${name} of test_object.a has another value than in the plan:\n\n  planned: ${planned}\n  now:     ${now}\n`,
    );
    expect(text).not.toMatch(/provider|error:.*error:/is);
  });
});

describe("deleted blocks with create_before_destroy", () => {
  const network = (version: number) => object("network", `fixed = ${version}`);
  const service = (count = 1) =>
    object("image", "fixed = test_object.network.id") +
    object("service", `count = ${count}\n depends_on = [test_object.image]\n${createsFirst}`);
  const user = (value: string) => object("user", `value = ${value}`);
  const replaced = "destroy image, destroy network, create network";

  it.each([
    { before: service(), after: "", want: `destroy service, ${replaced}` },
    { before: service(2), after: "", want: `destroy service, destroy service, ${replaced}` },
    {
      before: service() + user("test_object.service[0].id"),
      after: user("1"),
      want: `update user, destroy service, ${replaced}`,
    },
    {
      before: service() + user("test_object.service[0].id"),
      after: user("test_object.network.id"),
      want: `destroy service, ${replaced}, update user`,
    },
  ])("$want", async ({ before, after, want }) => {
    const cloud = new TestCloud();
    const { state: priorState } = await applied(network(1) + before, { cloud });
    const { log, diagnostics } = await applied(network(2) + after, { cloud, priorState });
    expect({ log: log.join(", "), diagnostics }).toEqual({ log: want, diagnostics: "" });
  });
});

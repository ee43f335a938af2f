import { describe, expect, it } from "vitest";
import { applied, formatState } from "../../testing/engine-fixture.js";
import { TestCloud } from "../../testing/test-provider.js";

const object = (name: string, ...lines: string[]) =>
  `resource "test_object" "${name}" {\n name = "${name}"\n${lines.join("\n")}\n}\n`;
const using = (name: string, used: string) => object(name, `value = test_object.${used}.id`);

/** Refuses to destroy `role` until `user` has been updated. */
class StrictCloud extends TestCloud {
  override does(what: string): boolean {
    const isInUse = what === "destroy role" && !this.log.includes("update user");
    return super.does(what) || isInUse;
  }
}

async function edit(before: string, after: string, { failing = [] as string[], rules = "" } = {}) {
  const cloud = new StrictCloud();
  const { state: priorState } = await applied(before, { cloud });
  for (const call of failing) cloud.failing.add(call);
  const { log, diagnostics, state } = await applied({ "main.tf": after, "landform.hcl": rules }, { cloud, priorState });
  const summaries = [...diagnostics.matchAll(/^\w+: (?:\S+: )?([\w ]+?)(?: \[|;)/gm)].map(([, summary]) => summary);
  return { calls: log.join(", "), summaries, diagnostics, hasRole: formatState(state).includes("test_object.role {") };
}

const inUse = object("role") + using("user", "role");
const conditional = (version: number) =>
  object("top", `value = { keep = "k", v = ${version} }`) + object("disk", "fixed = test_object.top.result.keep");

describe("a deletion that fails while its former user's update waits", () => {
  it.each([
    {
      name: "the block is removed",
      before: inUse,
      after: object("user"),
      calls: "destroy role, update user, destroy role",
    },
    {
      name: "the user moves to a new object",
      before: inUse,
      after: object("reuser") + using("user", "reuser"),
      calls: expect.stringMatching(/create reuser.*update user, destroy role$/),
    },
    {
      name: "its own dependency is deleted after it",
      before: object("group") + using("role", "group") + using("user", "role"),
      after: object("user"),
      calls: "destroy role, update user, destroy role, destroy group",
    },
    {
      name: "the changes behind the update follow the deletion",
      before: inUse,
      after: object("user") + using("later", "user"),
      calls: expect.stringMatching(
        /^destroy role, update user, (destroy role, create later|create later, destroy role)$/,
      ),
    },
    {
      name: "the apply has a conditional replacement",
      before: inUse + conditional(1),
      after: object("user") + conditional(2),
      calls: expect.not.stringContaining("disk"),
    },
  ])("is tried again: $name", async ({ before, after, calls }) => {
    expect(await edit(before, after)).toMatchObject({ calls, diagnostics: "", hasRole: false });
  });

  it("reports one error if the second attempt fails too", async () => {
    expect(await edit(inUse, object("user"), { failing: ["destroy role"] })).toMatchObject({
      calls: "destroy role, update user, destroy role",
      summaries: ["Destruction failed"],
      hasRole: true,
    });
  });

  it("repeats no other failed change", async () => {
    const result = await edit(inUse, object("user") + object("other"), { failing: ["create other"] });
    expect(result).toMatchObject({ summaries: ["Creation failed"], hasRole: false });
    expect(result.calls.match(/create other/g)).toHaveLength(1);
  });

  it("is not repeated if the update fails", async () => {
    const cloud = new TestCloud();
    const { state: priorState } = await applied(inUse, { cloud });
    cloud.failing.add("destroy role").add("update user");
    const { log, diagnostics } = await applied(object("user"), { cloud, priorState });
    expect(log).toEqual(["destroy role", "update user"]);
    expect(diagnostics).toMatch(/Destruction failed.*\n.*Update failed/);
  });

  it("names the update and the rule if the update needs another change that waits", async () => {
    const group = (version: number) => object("group", `value = ${version}`);
    const before = group(1) + using("role", "group") + using("user", "role");
    const after = group(2) + using("user", "group").replace(".id", ".result");
    const { calls, diagnostics } = await edit(before, after);
    expect(calls).toMatch(/^destroy role/);
    expect(diagnostics).toMatch(/The update of test_object\.user comes after the deletion of test_object\.role/);
    const rules = /lifecycle .*/.exec(diagnostics)?.[0];
    expect(await edit(before, after, { rules })).toMatchObject({
      calls: "update group, update user, destroy role",
      diagnostics: "",
    });
  });

  it("comes last from the start with a rule, although its block is gone", async () => {
    const rules = 'lifecycle "test_object.role" { create_before_destroy = true }';
    expect(await edit(inUse, object("user"), { rules })).toMatchObject({ calls: "update user, destroy role" });
  });
});

it("keeps Terraform's order for a deletion that succeeds", async () => {
  const cloud = new TestCloud();
  const { state: priorState } = await applied(inUse, { cloud });
  expect((await applied(object("user"), { cloud, priorState })).log).toEqual(["destroy role", "update user"]);
});

import { describe, expect, it } from "vitest";
import { applied } from "../../testing/engine-fixture.js";

const provider = (alias: string) => `
  provider "test" {
    alias  = "${alias}"
    region = test_object.cluster[0].id
  }`;

const object = (name: string, ...lines: string[]) => `
  resource "test_object" "${name}" {
    name = "${name}"
    ${lines.join("\n")}
  }`;

async function changes(before: string, after: string): Promise<readonly string[]> {
  const { state: priorState } = await applied(before);
  const { log, diagnostics } = await applied(after, { priorState, refresh: false });
  expect(diagnostics).toBe("");
  return [...new Set(log)].filter((line) => !line.startsWith("configure"));
}

describe.each([1, 2])("providers that are configured from a resource with %d instances", (count) => {
  const cluster = (line = "") => object("cluster", `count = ${count}`, line) + provider("a") + provider("b");
  const space = (line = "") => object("space", "provider = test.a", line);

  it.each([
    { edit: "value = 1", want: ["update cluster"] },
    { edit: "fixed = 1", want: ["destroy cluster", "create cluster"] },
  ])("replace their objects after $want", async ({ edit, want }) => {
    const log = await changes(cluster() + space(), cluster(edit) + space("fixed = 1"));
    expect(log).toEqual([...want, "destroy space", "create space"]);
  });

  it("destroy their objects in dependency order", async () => {
    const release = object("release", "provider = test.b", "value = test_object.space.id");
    const log = await changes(cluster() + space() + release, cluster("value = 1"));
    expect(log).toEqual(["update cluster", "destroy release", "destroy space"]);
  });
});

it("changes an instance that no provider needs after the destruction, as Terraform does", async () => {
  const clusters = (value) =>
    object("cluster", "count = 2", `value = ${value}`).replace('= "cluster"', "= count.index") + provider("a");
  const log = await changes(clusters(1) + object("space", "provider = test.a"), clusters(2));
  expect(log).toEqual(["update 0", "destroy space", "update 1"]);
});

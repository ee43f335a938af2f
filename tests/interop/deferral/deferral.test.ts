// @module-tag long
import { writeFileSync } from "node:fs";
import process from "node:process";
import type { PlanDocument } from "@landform/json-output";
import { serveForReattach } from "@landform/provider-protocol/serve";
import { afterAll, beforeEach, describe, expect, it } from "vitest";
import { useOwnFolders } from "../../own-folder.js";
import { runInProcess } from "../../run-tofu.js";
import { lazyProvider } from "./provider.js";

const cloud = new Set<string>();
const served = await serveForReattach(lazyProvider(cloud).open(), "hashicorp/lazy");
afterAll(served.stop);
beforeEach(() => cloud.clear());
useOwnFolders();

const block = (header: string, ...lines: readonly string[]) => `${header} {\n${lines.join("\n")}\n}\n`;
const object = (name: string, ...lines: readonly string[]) =>
  block(`resource "lazy_object" "${name}"`, `name = "${name}"`, ...lines);
const hostedOn = (host: string) =>
  block('resource "terraform_data" "host"', `input = "${host}"`) +
  block('provider "lazy"', "host = terraform_data.host.output");

describe.each(["terraform", "tofu"])("a provider that defers, over the plugin protocol (%s)", (program) => {
  const env = { PATH: process.env.PATH, LANDFORM_EXPERIMENTS: "deferral", TF_REATTACH_PROVIDERS: served.reattach };
  const run = (...argv: readonly string[]) => runInProcess([program, ...argv], env);

  async function succeed(...argv: readonly string[]): Promise<string> {
    const { code, stdout, stderr } = await run(...argv);
    expect({ code, stderr }).toEqual({ code: 0, stderr: "" });
    return stdout;
  }

  /** Save a plan and apply it. Returns what it deferred. */
  async function round(source: string, ...options: readonly string[]): Promise<readonly string[]> {
    writeFileSync("main.tf", source);
    const text = await succeed("plan", "-allow-deferral", "-out=plan", ...options);
    const json = await succeed("show", "-json", "plan");
    const { deferred_changes = [] }: PlanDocument = JSON.parse(json);
    expect(text + JSON.stringify(deferred_changes)).not.toContain("hunter2");
    await succeed("apply", "plan");
    return deferred_changes.map(({ reason, resource_change: { address, change } }) => {
      expect(text).toContain(`# ${address} was deferred`);
      return `${change.actions.join()} ${address}: ${reason}`;
    });
  }

  const stored = async () => (await succeed("state", "list")).split("\n").slice(0, -1);

  it.each([
    {
      call: "plan",
      source: object("a") + object("b", "needs = lazy_object.a.id") + object("c", "depends_on = [lazy_object.b]"),
      want: ["create lazy_object.b: resource_config_unknown", "create lazy_object.c: deferred_prereq"],
    },
    {
      call: "configure",
      source:
        hostedOn("x") + object("b", 'password = "hunter2"') + block('output "o"', "value = upper(lazy_object.b.id)"),
      want: ["create lazy_object.b: provider_config_unknown"],
    },
    {
      call: "read of a data source",
      source:
        object("a") + block('data "lazy_data" "d"', 'needs = "a"') + object("b", "password = data.lazy_data.d.id"),
      want: ["read data.lazy_data.d: absent_prereq", "create lazy_object.b: deferred_prereq"],
    },
    {
      call: "open",
      source:
        object("a") +
        block('ephemeral "lazy_token" "t"', 'needs = "a"') +
        object("b", "password = ephemeral.lazy_token.t.id"),
      want: ["read ephemeral.lazy_token.t: absent_prereq", "create lazy_object.b: deferred_prereq"],
    },
    {
      call: "import",
      source:
        object("a") +
        block('resource "lazy_object" "b"', 'name = "a"') +
        block("import", "to = lazy_object.b", 'id = "a"'),
      want: ["create lazy_object.b: absent_prereq"],
    },
  ])("converges in a second round after a deferred $call", async ({ source, want }) => {
    expect(await round(source)).toEqual(want);
    expect(await stored()).toHaveLength(1);
    expect(await round(source)).toEqual([]);
    expect(await stored()).toContain("lazy_object.b");
    await succeed("plan", "-detailed-exitcode");
  });

  const pair = object("a") + object("b", 'needs = "outside"', "depends_on = [lazy_object.a]");
  const deletions = ["delete lazy_object.a: deferred_prereq", "delete lazy_object.b: absent_prereq"];

  it.each([
    { plan: "normal", source: pair, options: [], want: ["no-op lazy_object.b: absent_prereq"], left: 2 },
    {
      plan: "refresh-only",
      source: pair,
      options: ["-refresh-only"],
      want: ["read lazy_object.b: absent_prereq"],
      left: 2,
    },
    { plan: "destroy", source: pair, options: ["-destroy"], want: deletions, left: 0 },
    { plan: "blocks removed", source: "", options: [], want: deletions, left: 0 },
  ])("keeps an object that cannot be read, and its dependencies: $plan", async ({ source, options, want, left }) => {
    cloud.add("outside");
    await round(pair);
    cloud.delete("outside");
    expect(await round(source, ...options)).toEqual(want);
    expect(await stored()).toEqual(["lazy_object.a", "lazy_object.b"]);
    cloud.add("outside");
    expect(await round(source, ...options)).toEqual([]);
    expect(await stored()).toHaveLength(left);
  });

  it("destroys with the provider arguments in the state when they are about to change", async () => {
    await round(hostedOn("x"));
    await round(hostedOn("x") + object("a"));
    expect(await round(hostedOn("y") + object("a"), "-destroy")).toEqual([]);
    expect([...cloud]).toEqual([]);
  });

  it("reports an error without -allow-deferral", async () => {
    writeFileSync("main.tf", object("b", 'needs = "a"'));
    expect(await run("plan")).toMatchObject({ code: 1, stderr: expect.stringContaining("a does not exist.") });
  });
});

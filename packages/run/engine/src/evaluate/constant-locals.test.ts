import { asString } from "@landform/cty";
import type { FileAccess } from "@landform/lang";
import { describe, expect, it } from "vitest";
import { plan } from "../operations/plan.js";
import { contextFor, planRequest } from "../testing/engine-fixture.js";
import { TestCloud } from "../testing/test-provider.js";

/** The files that a plan reads, in order. Validation reads a constant's files once, and so does the plan. */
async function reads(locals: string): Promise<readonly string[]> {
  const log: string[] = [];
  const files: FileAccess = {
    read: (path) => {
      log.push(path);
      return new TextEncoder().encode(path);
    },
    kindOf: () => "file",
    list: () => [],
    workingDirectory: () => "/project",
    homeDirectory: () => undefined,
  };
  const call = `module "m" {\n  source = "./m"\n  count = 2\n}`;
  const context = await contextFor({ "main.tf": call, "m/main.tf": `locals {\n${locals}\n}` }, new TestCloud());
  const { diagnostics } = await plan({ ...context, functionAccess: { files } }, planRequest);
  expect(diagnostics).toEqual([]);
  return log;
}

describe("local values of a module with two instances", () => {
  it.each([
    { locals: `a = file("a")`, want: ["a", "a"] },
    { locals: `a = file("a")\nb = "\${local.a}\${file("b")}"`, want: ["a", "b", "a", "b"] },
    { locals: `a = "\${path.module}\${file("a")}"`, want: ["a", "a", "a"] },
    { locals: `a = [file("a"), timestamp()]`, want: ["a", "a", "a"] },
    { locals: `a = path.module\nb = [local.a, file("b")]`, want: ["b", "b", "b"] },
  ])("$locals", async ({ locals, want }) => {
    expect(await reads(locals)).toEqual(want);
  });
});

describe("a local value whose file is written after validation", () => {
  it.each([
    { read: 'file("dist/a")', before: "old", want: "new" },
    { read: 'templatefile("dist/a", {})', before: "old", want: "new" },
    { read: "templatestring(local.template, {})", before: "old", want: "new" },
    { read: 'try(file("dist/a"), "none")', want: "new" },
    { read: 'fileexists("dist/a")', want: "true" },
    { read: 'join(",", fileset("dist", "*"))', want: "a" },
  ])("$read", async ({ read, before, want }) => {
    const cloud = new TestCloud();
    const text = () => (cloud.log.includes("configure build") ? "new" : before);
    const missing = { kind: "fileProblem", isMissing: true, message: "missing" };
    const files = {
      read: () => (text() ? Buffer.from(text()) : missing),
      kindOf: (path) => (path === "dist" ? "directory" : text() ? "file" : missing),
      list: () => (text() ? [{ name: "a", kind: "file" }] : []),
    };
    const config = {
      "main.tf": `provider "test" { region = "build" }
        resource "test_object" "build" {}
        module "m" {
          source     = "./m"
          depends_on = [test_object.build]
        }
        output "text" { value = module.m.text }`,
      "m/main.tf": `locals {
          template = "$\${file(\\"dist/a\\")}"
          read     = ${read}
          derived  = tostring(local.read)
        }
        output "text" { value = local.derived }`,
    };
    const context = { ...(await contextFor(config, cloud)), functionAccess: { files } };
    const { value, diagnostics } = await plan(context, planRequest);
    expect(diagnostics).toEqual([]);
    expect(asString(value.outputChanges[0].after)).toBe(want);
  });
});

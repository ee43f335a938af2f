import { DiagnosticList } from "@landform/diagnostics";
import { describe, expect, it } from "vitest";
import { parseAbsResourceInstance } from "./parse-resource.js";
import { formatTarget, namesInState, parseTarget, targetContains } from "./target.js";

describe("parseTarget", () => {
  it.each([
    ["aws_instance.web", "resource"],
    ["aws_instance.web[0]", "resourceInstance"],
    ["data.aws_ami.x", "resource"],
    ["module.a", "module"],
    ['module.a["k"].module.b', "module"],
    ['module.a[1].aws_instance.web["x\\ny$${z}"]', "resourceInstance"],
  ])("%s is a %s", (text, kind) => {
    const target = parseTarget(text);
    expect(target?.kind).toBe(kind);
    expect(target && formatTarget(target)).toBe(text);
  });

  it.each([
    ["aws_instance", "The address is incomplete. Write TYPE.NAME, as in aws_instance.web."],
    ["a b", expect.any(String)],
    ["module", "The module's name is missing. Write module.NAME."],
    ["aws_instance.web.id", 'Only an instance key, such as [0] or ["a"], can follow the resource\'s name.'],
    ["aws_instance.web[0].id", "The address ends at the name or its key. Remove the rest."],
    ["aws_instance[0].web", "A resource name is required."],
  ])("refuses %s", (text, detail) => {
    const diags = new DiagnosticList();
    expect(parseTarget(text, diags)).toBeUndefined();
    expect(diags.items.map((diagnostic) => diagnostic.detail)).toEqual([detail]);
  });
});

it("takes the prefix that references may have", () => {
  const target = parseTarget("module.a.resource.aws_instance.web[0]");
  expect(target && formatTarget(target)).toBe("module.a.aws_instance.web[0]");
});

describe("targetContains", () => {
  it.each([
    ["aws_instance.web", "aws_instance.web[3]", true],
    ["aws_instance.web[3]", "aws_instance.web[3]", true],
    ["aws_instance.web[3]", "aws_instance.web", false],
    ["module.a", "module.a[0].module.b.aws_instance.web", true],
    ["module.a.module.b", "module.a.module.b[1].aws_instance.web", true],
    ["module.a.module.b", "module.a[0].module.b.aws_instance.web", false],
    ["module.a[1]", "module.a[0].aws_instance.web", false],
    ["module.a.aws_instance.web", 'module.a["k"].aws_instance.web["x"]', false],
    ["module.a", "aws_instance.web", false],
    ["module.a", "module.b.aws_instance.web", false],
    ["module.a[1]", "module.a[1].aws_instance.web", true],
    ["aws_instance.web", "aws_instance.db", false],
  ])("%s contains %s: %s", (target, instance, want) => {
    const parsedTarget = parseTarget(target);
    const parsedInstance = parseAbsResourceInstance(instance);
    expect(parsedTarget && parsedInstance && targetContains(parsedTarget, parsedInstance)).toBe(want);
  });
});

describe("namesInState", () => {
  it.each([
    ["module.a.module.b", "module.a.module.b[1].aws_instance.web", true],
    ["module.a.module.b", "module.a[0].module.b.aws_instance.web", false],
    ["module.a.module.b", "module.a[0].module.b[1].module.c.aws_instance.web", true],
    ["module.a[1].module.b", "module.a[0].module.b[1].module.c.aws_instance.web", false],
    ["module.a.aws_instance.web", "module.a[0].aws_instance.web", false],
    ["module.a[0].module.b", "module.a[0].module.b[1].module.c.aws_instance.web", true],
    ["module.a.module.b[1]", "module.a[0].module.b[1].module.c.aws_instance.web", true],
    ["module.a.module.x", "module.a[0].module.b.module.c.aws_instance.web", false],
    ["aws_instance.web", "module.a.aws_instance.web", false],
  ])("%s stands for %s: %s", (target, instance, want) => {
    const parsedTarget = parseTarget(target);
    const parsedInstance = parseAbsResourceInstance(instance);
    expect(parsedTarget && parsedInstance && namesInState(parsedTarget, parsedInstance)).toBe(want);
  });
});

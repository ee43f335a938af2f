import { describe, expect, it } from "vitest";
import { filesInMemory } from "../../../../language/config/src/testing/load-text.js";
import { knowsBackend } from "./knows-backend.js";

const settings = (body) => ({ path: ["terraform"], body });
const resource = (body) => ({ path: ["resource", "test_a", "a"], body });
const setsBackend = 'terraform({ backend: { s3: { bucket: "b" } } });';
const importsMore = 'import { setUp } from "./set-up.ts";';
const notFound = [{ summary: "Unused" }, { summary: "Import not found" }];

/** `declarations` are those that the program `text` made before it failed. */
function knows(text, { declarations = [], diagnostics = [], lacksValue = false, beside = {} } = {}) {
  const sources = new Map([
    ["empty.ts", Buffer.from("")],
    ["main.tf.ts", Buffer.from(text)],
  ]);
  const request = { directory: ".", files: filesInMemory(beside) };
  return knowsBackend({ value: { declarations }, diagnostics }, { sources, lacksValue }, request);
}

describe("a program that sets the backend", () => {
  it.each([
    [[resource({}), settings({ backend: { s3: {} } })], true],
    [[settings({ cloud: {} })], true],
    [[], false],
    [[settings({ required_providers: { cloudflare: {}, hcloud: {} } })], false],
    [[resource({ name: "backend" })], false],
  ])("has said where the state is after declaring %j: %s", async (declarations, want) => {
    expect(await knows(setsBackend, { declarations })).toBe(want);
  });
});

it.each([
  ['terraform({ required_version: "1.9" });', true],
  ['resource("test_a", "backend", {});', true],
  ["myterraform({ backend });", true],
  ["terraform ({ cloud: {} });", false],
])("is sure that %j does not move the state: %s", async (text, want) => {
  expect(await knows(text)).toBe(want);
});

describe("code that was not read", () => {
  it.each([
    [importsMore, {}, false],
    ["import './set-up.ts';", {}, false],
    ['import{a}from"landforms";', {}, false],
    ["", { diagnostics: notFound, declarations: [resource({})] }, false],
    ['import { resource } from "landform"; import fs from "node:fs";', {}, true],
    [importsMore, { declarations: [resource({})], diagnostics: [{ summary: "Program failed" }] }, true],
    [importsMore, { lacksValue: true }, true],
  ])("cannot be behind %j with %j: %s", async (text, run, want) => {
    expect(await knows(text, run)).toBe(want);
  });

  it.each([
    [{ "a.tf": "", "b.tf": 'terraform {\n  backend "s3" {\n  }\n}' }, true],
    [{ "a.tofu": "terraform { cloud {} }" }, true],
    [{ "a.tf": "terraform {\n  backend  local{}\n}" }, true],
    [{ "a.tf": 'terraform {\n  # backend "s3" {}\n}' }, false],
    [{ "a.tf": 'locals {\n  cloud = "aws"\n}' }, false],
    [{ "a.tf.bak": "terraform { cloud {} }" }, false],
  ])("does not matter beside %j: %s", async (beside, want) => {
    expect(await knows(importsMore, { beside })).toBe(want);
  });
});

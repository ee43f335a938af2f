import { readdirSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { openRoots } from "../open-roots.js";
import { plainRun } from "../root.js";
import { quietEnv, rootsDirectory } from "../testdata/roots-directory.js";
import { stateWithObject } from "../testdata/state-with-object.js";
import { initRoots } from "./each-root.js";
import { readStates } from "./read-states.js";

const local = (name) =>
  `terraform {\n backend "local" {\n path = "../states/${name}.json"\n workspace_dir = "../states/${name}"\n }\n}\n`;

async function setUp(files, variables = []) {
  const { directory, write } = rootsDirectory(files);
  const units = { command: "state", args: [], print: () => {} };
  const errors = [];
  const run = plainRun((root, found) => errors.push(...found.map(({ summary }) => `${root}: ${summary}`)));
  const options = {
    directory,
    env: quietEnv,
    dialect: "tofu",
    variables,
    backendConfig: [],
    units,
    project: () => ({}),
  };
  const open = async () => (await openRoots(options)).value;
  const idIn = ({ state }) => [...state.resources.values()][0]?.instances.values().next().value.current.attributesJson;
  const readings = async (others = "read") => readStates(await open(), {}, run, others, idIn);
  const read = async (others) =>
    (await readings(others)).map(({ name, kind, value, reason }) =>
      [name, kind, value && JSON.parse(value).id, reason?.summary].filter(Boolean).join(" | "),
    );
  return {
    directory,
    write,
    errors,
    read,
    readings,
    init: async (given = {}) => initRoots(await open(), {}, given, run),
  };
}

describe("readStates", () => {
  const shop = {
    "shop/main.tf": local("shop"),
    "states/shop.json": stateWithObject("one"),
    "states/shop/prod/terraform.tfstate": stateWithObject("two"),
  };

  it.each([
    ["read", ["shop | read | one", "shop (workspace prod) | read | two"]],
    ["name", ["shop | read | one", "shop (workspace prod) | leftOut"]],
    ["ignore", ["shop | read | one"]],
  ])("needs no init, and writes nothing: %s", async (others, want) => {
    const { directory, read, errors } = await setUp(shop);
    const before = readdirSync(directory, { recursive: true });
    expect(await read(others)).toEqual(want);
    expect(readdirSync(directory, { recursive: true })).toEqual(before);
    expect(errors).toEqual([]);
  });

  it("says where it has read", async () => {
    const { readings } = await setUp(shop);
    const location = expect.stringMatching(/states.shop\.json$/);
    expect((await readings())[0].place).toEqual({ backend: "local", location, isInitialized: false });
  });

  it("takes a missing state for empty only after init, or without a backend", async () => {
    const { read, init, errors } = await setUp({ "new/main.tf": local("new"), "plain/main.tf": "" });
    expect(await read()).toEqual(["new | notRead | State is not read", "plain | read"]);
    expect(errors).toEqual(["new: State is not read"]);
    await init();
    expect(await read()).toEqual(["new | read", "plain | read"]);
  });

  it("uses the backend of init, and refuses one that has changed since", async () => {
    const { read, init, write } = await setUp({ ...shop, "states/other.json": stateWithObject("other") });
    await init({ backendConfig: ["path=../states/other.json"] });
    expect(await read("ignore")).toEqual(["shop | read | other"]);
    write({ "shop/main.tf": local("moved") });
    expect(await read("ignore")).toEqual([expect.stringContaining("notRead | Backend initialization required")]);
  });

  it.each(["read", "name"])("leaves out a default workspace that has no state: %s", async (others) => {
    const { "states/shop.json": _, ...files } = shop;
    const { read } = await setUp({ ...files, "landform.roots.hcl": 'root "shop" { workspace = "prod" }' });
    expect(await read(others)).toEqual(["shop | read | two"]);
  });

  it("names each state that cannot be read, and reads the others", async () => {
    const { read } = await setUp({
      ...shop,
      "states/shop/prod/terraform.tfstate": "{",
      "partial/main.tf": 'terraform {\n backend "s3" {}\n}',
    });
    expect((await read()).map((line) => line.split(" | ").slice(0, 2).join(" "))).toEqual([
      "partial notRead",
      "shop read",
      "shop (workspace prod) notRead",
    ]);
  });

  it("reads a backend with a variable only if it has a value", async () => {
    const files = { ...shop, "shop/main.tf": `variable "name" {}\n${local("${var.name}")}` };
    expect(await (await setUp(files)).read("ignore")).toEqual([expect.stringContaining("shop | notRead")]);
    const given = await setUp({ ...files, "shop/terraform.tfvars": 'name = "shop"' });
    expect(await given.read("ignore")).toEqual(["shop | read | one"]);
  });
});

// An inline program shares the variables around it with its caller, and with its own later runs.
import { open } from "landform";
import { known, output, resource, variable } from "landform/config";
import _ from "lodash";
import { expect, it } from "vitest";

const make = (name) => resource("terraform_data", name, {});
const applied = async (program, options = {}) => (await open({ program, ...options })).apply();

it.each([
  ["a queue", (names) => () => names.splice(0).map(make)],
  [
    "a set",
    (names, seen = new Set()) =>
      () => {
        for (const name of names) if (!seen.has(name) && seen.add(name)) make(name);
      },
  ],
  [
    "an iterator",
    (names, rest = names.values()) =>
      () => {
        for (const name of rest) make(name);
      },
  ],
  [
    "a counter, in a helper",
    (_names, subnets = { next: 0 }, allocate = () => subnets.next++) =>
      () =>
        output("o", `10.0.${allocate()}.0/24`),
  ],
  [
    "the cache of a package",
    (names, shared = _.once(() => make(names[0]))) =>
      () =>
        shared(),
  ],
  ["an order", (names) => () => output("o", names.reverse())],
])("refuses a program that changes %s around it, also at a second attempt", async (_name, create) => {
  const program = create(["a", "b", "c"]);
  await expect(applied(program)).rejects.toThrow("not repeatable");
  await expect(applied(program)).rejects.toThrow("not repeatable");
});

it("allows changes that the result does not depend on, and those of the caller", async () => {
  const settings = { size: 1, names: ["b", "a"], runs: 0 };
  const project = await open({
    program() {
      settings.runs++;
      output("o", [settings.size, ...settings.names.sort()]);
    },
  });
  settings.size = 2;
  expect(await project.apply()).toMatchObject({ outputs: { o: [2, "a", "b"] }, warnings: [] });
});

it.each([
  [() => () => make("a"), "returns a function"],
  [
    function* () {
      yield make("a");
    },
    "is a generator",
  ],
])("refuses %s", async (program, reason) => {
  await expect(applied(program)).rejects.toThrow(reason);
});

it.each([
  [() => ({ id: make("a").id }), ["The program's result is not used"]],
  [() => ({ stage: "dev" }), ["The program's result is not used"]],
  [() => make("a"), []],
  [() => ({ id: make("a").id, declared: output("o", 1) }), []],
])("warns if %s takes its result for outputs", async (program, want) => {
  expect((await applied(program)).warnings.map(({ summary }) => summary)).toEqual(want);
});

it.each([
  [true, "false", "Give it the type bool"],
  [1, "2", "Give it the type number"],
])("refuses text for a known variable that has only the default %s", async (fallback, text, reason) => {
  const program = () => output("o", known(variable("v", { default: fallback })));
  await expect(applied(program, { env: { TF_VAR_v: text } })).rejects.toThrow(reason);
  expect((await applied(program)).outputs.o).toBe(fallback);
});

class Part {}
class Database extends Part {}
Object.assign(Part.prototype, { tag: () => "mixed in" });

it("keeps the identity and the mixins of the classes around the program", async () => {
  const program = () => {
    const database = new Database();
    output("o", [
      database instanceof Database,
      database instanceof Part,
      new Part() instanceof Database,
      database.constructor === Database,
      database.tag(),
    ]);
  };
  expect((await applied(program)).outputs.o).toEqual([true, true, false, true, "mixed in"]);
});

const isProduction = () => variable("stage", { default: "prod" }) === "prod";
const outer = {
  get isLarge() {
    return isProduction();
  },
  get name() {
    return `${this.prefix}-1`;
  },
  prefix: "web",
};
class Sized {
  isLarge = isProduction();
}
class Service extends Sized {}

it.each([
  ["a getter", () => output("o", outer.isLarge)],
  ["a base class", () => output("o", new Service().isLarge)],
])("checks %s around the program", async (_name, program) => {
  await expect(applied(program)).rejects.toThrow("cannot compare");
});

it("reads the getters of the objects around the program, and of Node", async () => {
  const address = new URL("https://example.com/a");
  const { outputs } = await applied(() => output("o", [outer.name, address.pathname, new Set([1]).size]));
  expect(outputs.o).toEqual(["web-1", "/a", 1]);
});

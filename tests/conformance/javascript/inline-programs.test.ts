// @module-tag long
// An inline program shares the variables around it with its caller, and with its own later runs.
import { EventEmitter } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import path from "node:path";
import { runInThisContext } from "node:vm";
import { open } from "landform";
import { compute, known, output, resource, variable } from "landform/config";
import _ from "lodash";
import { expect, it, onTestFinished } from "vitest";

const make = (name) => resource("terraform_data", name, {});
const applied = async (program, options = {}) => (await open({ program, ...options })).apply();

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
      compute(make("a").id, () => new Database() instanceof Part),
    ]);
  };
  expect((await applied(program)).outputs.o).toEqual([true, true, false, true, "mixed in", true]);
});

class Named {
  #name = "base";
  name() {
    return this.#name;
  }
}
class Derived extends Named {
  name() {
    return `${super.name()} derived`;
  }
  extra() {
    return super.extra?.() ?? "none";
  }
}

it("makes instances that code without checks recognizes", async () => {
  const isDerived = _.partial((value) => value instanceof Derived);
  const isA = _.partial((value, type) => value instanceof type);
  const program = () => {
    class Inner extends Derived {}
    const [inner, derived] = [new Inner(), new Derived()];
    const kinds = [isDerived(inner), isA(inner, Named), isA(new Named(), Derived), derived instanceof Inner];
    output("o", [...kinds, inner.name(), inner.extra(), inner instanceof Inner]);
  };
  expect((await applied(program)).outputs.o).toEqual([true, true, false, false, "base derived", "none", true]);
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

const stage = () => variable("stage", { default: "prod" });
const sizeOf = (given) => (given === "prod" ? "large" : "small");

it.each([
  [
    "toString",
    (size, box = { toString: size }) =>
      () =>
        `${box}`,
  ],
  [
    "toString in a list",
    (size, box = { toString: size }) =>
      () =>
        [box].join(),
  ],
  [
    "toString for a built-in",
    (size, box = { toString: size }) =>
      () =>
        encodeURI(box),
  ],
  [
    "valueOf",
    (size, box = { valueOf: size }) =>
      () =>
        box + 1,
  ],
  [
    "toJSON",
    (size, box = { toJSON: size }) =>
      () =>
        JSON.stringify(box),
  ],
  [
    "toJSON of a member",
    (size, box = { toJSON: size }) =>
      () =>
        JSON.stringify({ list: [box] }),
  ],
  [
    "an iterator",
    (size, box = { [Symbol.iterator]: () => [size()].values() }) =>
      () => [...box],
  ],
  [
    "an iterator for a built-in",
    (size, box = { [Symbol.iterator]: () => [size()].values() }) =>
      () =>
        Array.from(box),
  ],
  [
    "a spread getter",
    (size, box = withGetter(size)) =>
      () => ({ ...box }),
  ],
  [
    "a getter of a value",
    (size, box = withGetter(size)) =>
      () =>
        box,
  ],
  [
    "a setter",
    (size, box = Object.defineProperty({}, "a", { set: size })) =>
      () =>
        (box.a = 1),
  ],
  [
    "a trap",
    (size, box = new Proxy({}, { get: size })) =>
      () =>
        box.size,
  ],
  [
    "the base of an inner class",
    (size, Base = withField(size)) =>
      () =>
        new (class extends Base {})().size,
  ],
])("checks %s around the program, which reads a stored reference", async (_name, create) => {
  const context = {};
  const read = create(() => sizeOf(context.stage));
  const program = () => {
    context.stage = stage();
    output("o", read());
  };
  await expect(applied(program)).rejects.toThrow("cannot compare");
  context.stage = "prod";
  expect((await applied(() => output("o", read()))).outputs.o).toEqual(read());
});

function withGetter(get) {
  return Object.defineProperty({}, "size", { get, enumerable: true });
}

function withField(size) {
  return class {
    size = size();
  };
}

it.each([
  ["bound", (size) => size.bind(undefined)],
  ["wrapped to run once", (size) => _.once(size)],
  ["wrapped by a package", (size) => _.partial(size)],
  [
    "a listener",
    (size, events = new EventEmitter().on("size", size)) =>
      () =>
        events.emit("size"),
  ],
])("refuses references in a function that is %s outside of the program", async (_name, wrap) => {
  const read = wrap(() => sizeOf(stage()));
  await expect(applied(() => output("o", read()))).rejects.toThrow(
    /code at inline-programs.test.ts:\d+ uses references/,
  );
});

it("finds a function of the program in a list that a package gets", async () => {
  const [web, database] = [() => "web", () => "database"];
  const program = () => {
    const own = () => "own";
    const kept = _.without([web, database, own], database, own).map((name) => name());
    output("o", [kept, _.identity(web) === web, _.concat([], own).includes(own)]);
  };
  expect((await applied(program)).outputs.o).toEqual([["web"], true, true]);
});

it("shows copies the state and the file of their originals", async () => {
  const directory = mkdtempSync(path.join(tmpdir(), "inline-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  writeFileSync(
    path.join(directory, "parts.mjs"),
    `const declared = [];
     const kinds = new Map();
     const library = { Base: class { constructor() { this.kind = kinds.get(new.target); } } };
     class Queue extends library.Base {
       static region = "east";
       static #zones = [];
       static { declared.push("Queue"); }
       static addZone(zone) { Queue.#zones.push(zone); }
       constructor() { super(); this.place = [Queue.region, ...Queue.#zones]; this.isOwn = kinds.has(Queue); }
     }
     function Old() {}
     Object.setPrototypeOf(Old.prototype, { inherited: true });
     kinds.set(Queue, "queue");
     Queue.region = "west";
     Queue.addZone("a");
     export const describe = () => [{ ...new Queue() }, declared, new Old().inherited, import.meta.url, "import.meta"];`,
  );
  const { describe } = createRequire(import.meta.url)(path.join(directory, "parts.mjs"));
  const want = structuredClone(describe());
  expect(want[0]).toEqual({ kind: "queue", place: ["west", "a"], isOwn: true });
  expect((await applied(() => output("o", describe()))).outputs.o).toEqual(want);
});

class Settings {
  region = "west";
  #zone = "a";
  readRegion = () => this?.region;
  zone() {
    return this.#zone;
  }
}

it.each([
  ["an assignment", (cache) => () => (cache ??= "loaded"), "cannot assign to the variables around it, such as cache"],
  [
    "a counter",
    (last = 0) =>
      () =>
        ++last,
    "such as last",
  ],
  [
    "outer arguments",
    () => runInThisContext("(function () { return () => arguments[0]; })")("a"),
    "does not compile apart",
  ],
  ["the this of an arrow function", () => new Settings().readRegion, 'cannot see the "this"'],
  [
    "a private member",
    (settings = new Settings()) =>
      () =>
        settings.zone(),
    "a private member",
  ],
])("refuses %s, also if the program catches the error", async (_name, create, reason) => {
  const read = create();
  const program = () => {
    try {
      output("o", read());
    } catch {
      output("o", "fallback");
    }
  };
  await expect(applied(program)).rejects.toThrow(reason);
});

const modeTests = `(function (a) { a = 2; return arguments[0]; })(1), (function () { return typeof this; })(),
  (() => { { function inner() {} } return typeof inner; })()`;

it.each(
  [
    `module.exports = function () { return [${modeTests}]; };`,
    `module.exports = () => [${modeTests}];`,
    `module.exports = { run() { return [${modeTests}]; } }.run;`,
  ].flatMap((source) => [source, `"use strict"; ${source}`]),
)("keeps a function strict or non-strict: %s", async (source) => {
  const directory = mkdtempSync(path.join(tmpdir(), "landform-strict-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  writeFileSync(path.join(directory, "helper.cjs"), source);
  const helper = createRequire(import.meta.url)(path.join(directory, "helper.cjs"));
  expect((await applied(async () => output("o", await helper()))).outputs.o).toEqual(await helper());
});

it.each([
  ["helper.mjs", "export const kinds ="],
  ["helper.cjs", "exports.kinds ="],
])("gives a function of %s the names of CommonJS only if it has them", async (name, start) => {
  const directory = mkdtempSync(path.join(tmpdir(), "landform-format-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  writeFileSync(path.join(directory, name), `${start} () => [typeof __dirname, typeof require, typeof module];`);
  const { kinds } = createRequire(import.meta.url)(path.join(directory, name));
  expect((await applied(() => output("o", kinds()))).outputs.o).toEqual(kinds());
});

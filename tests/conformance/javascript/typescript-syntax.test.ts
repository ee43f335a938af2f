// @module-tag release
// tsc is the oracle for the syntax of TypeScript that has an effect.

import path from "node:path";
import { beforeAll, describe, expect, it } from "vitest";
import { removeDirectory, temporaryDirectory, writeFiles } from "../../support/directories.mjs";
import { allInNode, compile, folderWith, ways } from "./run-modules.js";

const others = {
  "stage.ts": 'export enum Stage { Dev = "dev", Prod = "prod" } export const n = 4; export interface Shape {}',
  "barrel.ts": 'import { n, Shape } from "./stage"; export { Shape, n };',
  "marks.ts": `export const log: unknown[] = [];
    export const mark = (word) => (log.push("made " + word), (target, key, extra) => { log.push([word, typeof target, key, typeof extra === "object" ? Object.keys(extra) : extra]); });
    export const wrap = (_, __, member) => { const old = member.value; member.value = function () { return [old.call(this)]; }; };
    export const sealed = (base) => class extends base { isSealed = true; };`,
  "made.ts": 'import { sealed } from "./marks"; @sealed export default class { a = 1; }',
  "settings.ts": 'export let size = "small"; export const get = () => size;',
};

/** What the handler of each project returns after tsc has compiled it. All must have the same settings. */
function afterTsc(projects: readonly Record<string, string>[]) {
  const directory = temporaryDirectory({ "tsconfig.json": projects[0]["tsconfig.json"] });
  try {
    for (const [index, files] of projects.entries()) writeFiles(path.join(directory, `${index}`), files);
    compile(directory);
    return allInNode(
      directory,
      projects.map((_, index) => `${index}/main.js`),
    );
  } finally {
    removeDirectory(directory);
  }
}

const head = 'import { log, mark, sealed, wrap } from "./marks"; import { n, Shape, Stage } from "./stage";';

const cases = [
  ["enum Live { Prod = Stage.Prod, Dev = Stage.Dev }", "Live"],
  ["enum Size { a = n, b = a + 1, c = -1, d }", "Size"],
  ["class A { @wrap one(shape: Shape) { return 1; } }", "new A().one(1)"],
  ["@sealed class A { static make() { return new A(); } static first = A.name; }", "[A.make(), A.first]"],
  ['import Made from "./made";', "new Made()"],
  ["enum Port { a = n, b, c } namespace N { export const a = 1; }", "[Port, N]"],
  ["const zone = 1; namespace N { export const zone = 2; } namespace N { export const b = { zone }; }", "[zone, N]"],
  ["namespace N { export enum E { a = 1 } } namespace N { export enum E { b = 2 } export const c = E.a; }", "N"],
  ["namespace N { export namespace E { export const a = 1; } export enum E { b = 2, c = b + E.b } }", "N"],
  [
    `export namespace N { export let i = 0, unset: string; export const { a, b: [c = 3] } = { a: 1, b: [] }, stage = "dev";
      export function next(a) { for (i of [5]); return [++i, stage, a, c]; } export interface I {} }
      Object.assign(N, { stage: "prod" });`,
    "[N.next(7), Object.keys(N), N.i]",
  ],
  [
    `namespace A.B { export const v = 1; const hidden = 2; export const h = hidden; } function f() { return f.n; } namespace f { export const n = 2; }
      namespace A { export import w = A.B.v; import h = A.B.h; export const x = w + h; export class C { static c = C.name + x; } export namespace T { export type U = 1; } }
      namespace A { const x = 9; export const y = [x, C.c]; }`,
    "[A, f()]",
  ],
  ["namespace N { @sealed export class A {} }", "new N.A()"],
  [
    `@mark("a") @mark("b") abstract class A { constructor(@mark("c") public x: Shape) {} @mark("d") static s() {} @mark("e") f = 1;
      @mark("f") g: number; @mark("g") get h() { return 1; } @mark("h") m(@mark("i") p, @mark("j") q) {} }`,
    "[log, A.name]",
  ],
  [
    `class Base { args = {}; } Object.defineProperty(Base.prototype, "size", { set(value) { this.args.size = value; } });
      class Db extends Base { size = 20; #own = this.size; static kind = Db.name; unset: number; }`,
    "[Object.entries(new Db()), Db.kind]",
  ],
  ['abstract class A { @mark("a") declare f: number; @mark("b") abstract g: number; }', "log"],
  [
    "class A { accessor size = 1; static accessor kind: string; accessor #own = 2; own = this.#own; } const a = new A(); a.size++;",
    "[a.size, Object.entries(a), A.kind]",
  ],
  ['class Site { kind = "bucket"; constructor(public name: string, private n = 2) {} }', 'new Site("x")'],
  ['import * as all from "./barrel";', "Object.entries(all)"],
];

describe.each([
  { target: "es2022", cases },
  // An older target changes only the fields of classes.
  { target: "es2020", cases: cases.filter(([code]) => /class |Made/.test(code)) },
])("for $target", ({ target, cases }) => {
  const compilerOptions = { module: "commonjs", target, experimentalDecorators: true, noCheck: true };
  const filesFor = (code, value) => ({
    ...others,
    "tsconfig.json": JSON.stringify({ compilerOptions }),
    "main.ts": `${head}\n${code}\nexport const handler = () => JSON.stringify(${value});`,
  });

  let wanted = [];
  beforeAll(() => {
    wanted = afterTsc(cases.map(([code, value]) => filesFor(code, value)));
  });

  it.each(cases.map((each, index) => [...each, index]))("gives what tsc gives for %s", async (code, value, index) => {
    const want = wanted[index];
    expect(want).toHaveProperty("value");
    for (const run of Object.values(ways))
      expect(await run(folderWith(filesFor(code, value)), "main.ts")).toEqual(want);
  });
});

const fields = `import { log, mark } from "./marks";
  const k = "c";
  class Base { static table = "a"; static size = 1; static readonly = 2; static c = 3; }
  class A extends Base {
    static table: string; @mark("m") public static override readonly size?: number; static readonly; static [k]; declare static d;
    static
      bare
    static u = function () {}; static #r = () => 1; static K = class {}; static own = function own() {};
    h = () => 1; #q = async () => {}
    [k] = () => 1; cast = (() => 1) as unknown; inner = () => class { static s; f = () => 1 }
    names = [A.#r.name, this.#q.name]; v;
  }
  class Root { size = 2; set zone(_) { log.push("setter"); } }
  class Db extends Root { isKept = this.stage === "prod"; size = this.size * 2; zone = "a"; #own = this.stage; own = this.#own; unset; declare d;
    @mark("n") protected readonly [k]: number = (1, 2); f = () => 1; #g = () => 1; names = [this.f.name, this.#g.name]
    constructor(readonly stage: string) { super(); log.push(Object.entries(this)); } }
  class Queue { #name = this.name; constructor(private name: string) { log.push(this.#name); } }
  let next = 0; class Once { [\`a\${next++}\`]; [\`m\${next++}\`]() {} static [\`s\${next++}\`] = 1; [\`k\${next++}\`] = 1; }
  const made = ["x", "y"].map((key) => class { [key] = 1; });
  new Db("prod"); new Queue("q"); log.push([Once, Once, ...made].map((Each) => new Each()));
  const a = new A(), Inner = a.inner(), described = (object) => Object.entries(object).map(([key, value]) => [key, value?.name ?? value]);
  export const handler = () => JSON.stringify([[A, a, Inner, new Inner()].map(described), A.table, A.size, A.readonly, A.c, log]);`;

describe.each(["es2020", "es2022"])("class fields for %s", (target) => {
  it.each([true, false])("are those of tsc with useDefineForClassFields %s", async (useDefineForClassFields) => {
    const compilerOptions = { module: "commonjs", experimentalDecorators: true, noCheck: true };
    const settings = { compilerOptions: { ...compilerOptions, target, useDefineForClassFields } };
    const filesFor = (code) => ({ ...others, "tsconfig.json": JSON.stringify(settings), "main.ts": code });
    const projects = { decorated: filesFor(fields), plain: filesFor(fields.replaceAll(/@mark\("."\)/g, "")) };
    const wanted = afterTsc(Object.values(projects));
    for (const [index, [name, files]] of Object.entries(projects).entries()) {
      expect(wanted[index], name).toHaveProperty("value");
      for (const run of Object.values(ways))
        expect(await run(folderWith(files), "main.ts"), name).toEqual(wanted[index]);
    }
  });
});

it("lets null undo a setting of a base tsconfig.json", async () => {
  const files = {
    "base.json": '{ "compilerOptions": { "target": "es2022", "useDefineForClassFields": false } }',
    "tsconfig.json": '{ "extends": "./base.json", "compilerOptions": { "useDefineForClassFields": null } }',
    "main.ts": "class A { stage?: string; } export const handler = () => Object.keys(new A()).join();",
  };
  for (const run of Object.values(ways)) expect(await run(folderWith(files), "main.ts")).toEqual({ value: "stage" });
});

it("evaluates the computed name of a field for each class of a loop", async () => {
  const files = {
    "tsconfig.json": '{ "compilerOptions": { "target": "es2020" } }',
    "main.ts": `const made = []; for (const key of ["x", "y"]) made.push(class { [key] = 1; });
      export const handler = () => made.flatMap((Each) => Object.keys(new Each())).join();`,
  };
  expect(await ways.program(folderWith(files), "main.ts")).toEqual({ value: "x,y" });
});

it("moves a reference into a field that is defined in the constructor", async () => {
  const directory = folderWith({
    "tsconfig.json": '{ "compilerOptions": { "target": "es2020", "useDefineForClassFields": true } }',
    "main.ts": `import { resource } from "landform/config";
      class A { data = resource("terraform_data", this.name, { input: "x" }); text = this.data.output + "y"; constructor(readonly name: string) {} }
      export const handler = () => new A("a").text;`,
  });
  expect(await ways.program(directory, "main.ts")).toEqual({ value: "xy" });
});

it("gives the metadata of emitDecoratorMetadata to a program", async () => {
  const compilerOptions = { experimentalDecorators: true, emitDecoratorMetadata: true };
  const code = `const seen = []; Reflect.metadata = (key, value) => () => void seen.push([key, [value].flat().map(({ name }) => name)]);
    const none = () => {}; @none class A { constructor(size: number) {} @none zone: string; }
    export const handler = () => JSON.stringify(seen);`;
  const directory = folderWith({ "tsconfig.json": JSON.stringify({ compilerOptions }), "main.ts": code });
  expect(await ways.program(directory, "main.ts")).toEqual({
    value: '[["design:type",["String"]],["design:paramtypes",["Number"]]]',
  });
});

it("lets a file for CommonJS export a reference as its default", async () => {
  const directory = folderWith({
    "tsconfig.json": '{ "compilerOptions": { "module": "commonjs" } }',
    "a.ts":
      'import { resource } from "landform/config"; export default resource("terraform_data", "a", { input: "x" });',
    "main.ts": 'import a from "./a"; export const handler = () => a.output;',
  });
  expect(await ways.program(directory, "main.ts")).toEqual({ value: "x" });
});

it.each([
  ["5.9.3", {}, "prod"],
  ["6.0.0", {}, "none"],
  ["5.9.3", { extends: "./.terraform/types/tsconfig.json" }, "none"],
])("has the default target of TypeScript %s for %j", async (version, settings, value) => {
  const files = {
    "node_modules/typescript/package.json": JSON.stringify({ version }),
    "tsconfig.json": JSON.stringify(settings),
    "main.ts": `class A { stage = "prod"; } class B extends A { stage: string; } export const handler = () => new B().stage ?? "none";`,
  };
  for (const run of Object.values(ways)) expect(await run(folderWith(files), "main.ts")).toEqual({ value });
});

// What does not run when JavaScript would run it, and what one run could leave to the next.
import { mkdirSync, writeFileSync } from "node:fs";
import process from "node:process";
import { LandformError, open } from "landform";
import { beforeEach, describe, expect, it } from "vitest";
import { useOwnFolders } from "../../own-folder.js";

const head = `import { component, compute, dynamic, each, fn, map, module as call, output, resource, t, variable } from "landform/config";
const make = (name, input) => resource("terraform_data", name, { input }), late = make("late", "x").output;
const list = variable("list", { default: ["a", "b"] }), none = variable("none", { type: t.string, default: null });
`;

/** The output `o`, or the error. The program is line 4. */
async function outcome(program, directory = import.meta.dirname) {
  const files = { "main.tf.ts": head + program, "m/main.tf": 'variable "size" { default = 3 }' };
  try {
    const project = await open({ directory, files });
    const { outputs } = await project.apply().finally(() => project.close());
    return { value: JSON.parse(JSON.stringify(outputs.o ?? null)) };
  } catch (error) {
    if (!(error instanceof LandformError)) throw error;
    return { refusal: error.message, line: error.diagnostics[0]?.subject?.start.line };
  }
}

it.each([
  ['output("o", [{ a: none ?? undefined, b: late ?? undefined, c: none ?? null }])', [{ b: "x", c: null }]],
  ['output("o", fn.merge({ a: "kept" }, { a: none ?? undefined }))', { a: "kept" }],
  ['output("o", fn.keys(resource("terraform_data", "a", { for_each: { a: none ?? undefined, b: 1 } })))', ["b"]],
  ['output("o", make("a", none ?? undefined).output)', null],
  ['output("o", ((a = 1, { b = 2 } = {}) => [a, b])(late ?? undefined))', ["x", 2]],
  ['output("o", compute(none ?? undefined, (v) => typeof v))', "undefined"],
  ['compute(late, (v) => { if (v !== "x") throw new Error("no"); }); output("o", 1)', 1],
  ['const o = []; for (let i = 0; i < 2; i++) o.push(compute(late, (v) => v + i)); output("o", o)', ["x0", "x1"]],
  [
    'const n = {}; output("o", ["a", "b"].map((k) => { n[k] = k; return compute(late, (v) => v + n[k]); }))',
    ["xa", "xb"],
  ],
  ['output("o", compute(late, (v) => v + below)); const below = 1', "x1"],
  ['let one; output("o", map(list, (v) => `${v}${(one ??= make("one", 1)).output}`))', ["a1", "b1"]],
  ['output("o", map(list, (a) => map(list, (b) => compute([a, b], ([x, y]) => x + y)))[1])', ["ba", "bb"]],
  ['output("o", make("a", fn.merge({ a: none ?? undefined, b: 1 })).output)', { b: 1 }],
  [
    'output("o", resource("terraform_data", "a", { for_each: { k: 1 }, input: { a: each.value ?? undefined } }).k.output)',
    { a: 1 },
  ],
  [
    'output("o", new (class { p = "!"; a = compute(late, (v) => this.m(v)); b = 1; m(v) { return v + this.p; } })().a)',
    "x!",
  ],
  ['const f = () => 1, o = { g: function () {}, h() {} }; output("o", [f.name, o.g.name, o.h.name])', ["f", "g", "h"]],
  ['const o = { late, get id() { return this.late; }, m() {} }; output("o", o.id)', "x"],
  ['import * as os from "node:os"; output("o", os.missing?.() ?? 1)', 1],
  ['const p = crypto.subtle.digest("SHA-256", new Uint8Array(2e7)).then(() => output("o", 1))', 1],
  ['const say = () => console.log("slow"); setTimeout(() => say(), 9e6).unref(); output("o", 1)', 1],
  ['clearTimeout(setTimeout(() => make("a"), 9e6).unref()); output("o", 1)', 1],
  [
    'import z from "node:zlib"; z.createGunzip().on("data", (text) => output("o", String(text))).end(z.gzipSync("a"))',
    "a",
  ],
  [
    `import net from "node:net"; const server = net.createServer((peer) => { server.close(); setTimeout(() => peer.end("a"), 30); });
    server.listen(0, "127.0.0.1", () => net.connect(server.address().port, "127.0.0.1").on("data", (text) => output("o", String(text))))`,
    "a",
  ],
  [
    'import { pathToFileURL } from "node:url"; output("o", import.meta.url === pathToFileURL(process.argv[1]).href)',
    true,
  ],
])("gives the value of %s", async (program, value) => {
  expect(await outcome(program)).toEqual({ value });
});

it.each([
  ["JSON.stringify({ a: none ?? undefined })", "is undefined"],
  ["((a = 1) => a)(none ?? undefined)", "is undefined"],
  ["new (class { constructor(readonly a = 1) {} })(none ?? undefined)", "is undefined"],
  ["const { a = 1 } = { a: none ?? undefined }", "is undefined"],
  ["[none ?? undefined].filter((v) => v !== undefined)", "is undefined"],
  ['call("m", { source: "./m", size: none ?? undefined })', "is undefined"],
  ['compute(late, (v) => make("a", v))', "not inside of compute"],
  ['compute(late, () => { throw new Error("no"); })', "failed: no"],
  ["map(list, (v) => { compute(v, () => 1); return v; })", "is not used"],
  ["let i = 0; compute(late, (v) => v + i); i++", "reads i, which changes"],
  ["const all = []; compute(late, (v) => all.join(v)); all.push(1)", "reads all.join"],
  ["const c = { a: { n: 1 } }; compute(late, () => JSON.stringify(c)); c.a.n = 2", "reads c,"],
  ["let i = 0; function add(v) { return v + i; } compute(late, add); i++", "reads i,"],
  ["new (class { n = 0; add() { compute(late, () => this.n); this.n++; } })().add()", "reads this.n"],
  ['resource("terraform_data", "a", { input: { a: none ?? undefined } })', '"a" is undefined'],
  ["const o = { n: 1, m() { return this.n; } }; compute(late, () => o.m()); o.n++", "reads this.n through o.m"],
  [
    "const o = new (class { #n = 1; #m() { return this.#n; } get m() { return this.#m(); } up() { this.#n++; } })(); compute(late, () => o.m); o.up()",
    "reads this.#n",
  ],
  ["const [get, up] = ((n) => [() => n, () => n++])(0); compute(late, () => get()); up()", "reads n through get"],
  ["const o = new (class { n = 1; })(); compute(late, () => JSON.stringify(o)); o.n++", "reads o,"],
  ['compute(late, () => process.env.WHOLE_LATE); process.env.WHOLE_LATE = "a"', "reads process.env.WHOLE_LATE"],
  ["let got; compute(late, (v) => { got = v; })", "It changes got"],
  ["const all = []; compute(late, (v) => all.push(v))", "It changes all.push"],
  ["compute(late, () => { process.exitCode = 1; })", "exit code"],
  ['compute(late, () => { Promise.reject(new Error("no")); })', "work that failed"],
  ["let p = 100; map(list, () => (p += 10))", "another result each time"],
  ["let n = 0; map(list, (v) => { n += 1; return v; })", "changes a variable"],
  ["const all = []; dynamic(list, (v) => { all.push(1); return { v }; })", "changes a variable"],
  ['map(list, () => resource("terraform_data", "a", {}).id)', "cannot declare a resource"],
  ['setTimeout(() => make("a"), 9e6).unref()', "Remove unref"],
  ['import _ from "lodash"; await _.flow([async () => late, async (p) => (await p).length])()', "compute"],
  ['import * as os from "node:os"; output("o", { a: os.missing })', 'no export named "missing"'],
  ['process.on("exit", () => make("a"))', "comes after"],
  ['process.chdir("..")', "would move landform"],
])("refuses %s", async (program, reason) => {
  expect(await outcome(program)).toEqual({ refusal: expect.stringContaining(reason), line: 4 });
});

it("starts each run with the caller's environment and globals", async () => {
  const program = (word) =>
    `process.env.WHOLE_PROGRAMS ??= "${word}"; globalThis.wholePrograms ??= "${word}"; output("o", [process.env.WHOLE_PROGRAMS, wholePrograms])`;
  expect(await outcome(program("one"))).toEqual({ value: ["one", "one"] });
  expect(await outcome(program("two"))).toEqual({ value: ["two", "two"] });
  expect(process.env.WHOLE_PROGRAMS).toBeUndefined();
});

describe("with other files", () => {
  useOwnFolders();
  beforeEach(() => {
    mkdirSync("node_modules/pack", { recursive: true });
    writeFileSync(
      "node_modules/pack/index.js",
      `exports.all = (items, get) => Promise.all(items.map((item) => get(item)));
      exports.sorted = async (items, get) => (await exports.all(items, get)).sort();
      exports.count = () => (globalThis.packageCount = (global.packageCount ?? 0) + 1);`,
    );
    writeFileSync(
      "counter.ts",
      "let count = 0; export function name(v) { return v + count; } export const next = () => count++;",
    );
    writeFileSync("index.ts", 'export * from "./counter.js";');
  });

  it.each([
    ['import { all } from "pack"; output("o", await all([1, 2], async (n) => (n === 1 ? late : none)))', ["x", null]],
    ['import { name, next } from "./counter.js"; next(); output("o", compute(late, (v) => name(v)))', "x1"],
  ])("gives the value of %s", async (program, value) => {
    expect(await outcome(program, ".")).toEqual({ value });
  });

  it.each([
    ['import { name, next } from "./counter.js"; compute(late, (v) => name(v)); next()', "reads count through name"],
    ['import * as c from "./index.js"; compute(late, c.name); c.next()', "reads count through c.name"],
    [
      'import { sorted } from "pack"; const [a, b] = [make("a", "2"), make("b", "1")]; await sorted([0, 1], async (n) => `${[a, b][n].output}`)',
      "another result",
    ],
  ])("refuses %s", async (program, reason) => {
    expect(await outcome(program, ".")).toEqual({ refusal: expect.stringContaining(reason), line: 4 });
  });

  it("removes the globals that a package has set", async () => {
    const program = 'import { count } from "pack"; output("o", [count(), count()])';
    expect([await outcome(program, "."), await outcome(program, ".")]).toEqual([{ value: [1, 2] }, { value: [1, 2] }]);
  });
});

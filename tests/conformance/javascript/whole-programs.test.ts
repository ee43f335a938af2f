// What does not run when JavaScript would run it, and what one run could leave to the next.
import process from "node:process";
import { LandformError, open } from "landform";
import { expect, it } from "vitest";

const head = `import { component, compute, dynamic, each, fn, map, module as call, output, resource, t, variable } from "landform/config";
const make = (name, input) => resource("terraform_data", name, { input }), late = make("late", "x").output;
const list = variable("list", { default: ["a", "b"] }), none = variable("none", { type: t.string, default: null });
`;

/** The output `o`, or the error. The program is line 4. */
async function outcome(program) {
  const files = { "main.tf.ts": head + program, "m/main.tf": 'variable "size" { default = 3 }' };
  try {
    const project = await open({ directory: import.meta.dirname, files });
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

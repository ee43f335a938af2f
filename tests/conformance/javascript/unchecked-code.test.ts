// @module-tag long
// Code that landform does not check: the text of eval, and what a package runs by itself.
import { expect, it } from "vitest";
import { folderWith, inLandform, inNode, ways } from "./run-modules.js";

const library = {
  "node_modules/library/index.js": `
    exports.pick = (object, key) => object[key];
    exports.each = (list, callback) => list.map((item) => callback(item));
    const known = new Set(); exports.learn = (item) => void known.add(item.constructor); exports.knows = (type) => known.has(type);
    exports.boxed = (item) => ({ item, list: [item] });
    exports.Names = class { list = []; add(name) { this.list.push(name); return this; } toJSON() { return [...new Set(this.list)]; } };`,
};

it.each([
  'let size = 1; eval("size = 3"); return size;',
  'const performance = "high"; return eval("`tier-${performance}`");',
  'const flag = false; return (function () { eval("var flag = true"); return flag; })();',
  'try { return typeof eval("require")("node:os").EOL; } catch { return "absent"; }',
  'let n = 0; const ids = { get next() { return n++; } }; return [library.pick(ids, "next"), library.pick(ids, "next"), n];',
  "let n = 0; const next = () => ++n; library.each([{ get id() { return next(); } }], (item) => item); return n;",
  "const asked = []; const any = new Proxy(() => {}, { get: (_, key) => asked.push(key) }); return [any.a, asked];",
  "class A {} library.learn(A.prototype); return library.knows(A);",
  "function A() {} A.prototype.run = () => {}; library.learn(new A()); return library.knows(A);",
  "function A() {} library.learn(new A()); return library.knows(A);",
  "const f = () => {}, { item, list } = library.boxed(f); return [item === f, list.includes(f), new Set([f]).has(item)];",
])("gives what Node gives for %s", async (code) => {
  const directory = folderWith({
    ...library,
    "main.cjs": `const library = require("library"); exports.handler = () => String((() => { ${code} })());`,
  });
  const { value } = inNode(directory, "main.cjs");
  expect(value).toBeDefined();
  expect(await ways.program(directory, "main.cjs")).toEqual({ value });
});

const head = `import { resource } from "landform/config"; import * as library from "library";
  const [a, b] = ["a", "b"].map((name) => \`\${resource("terraform_data", name, { input: "same" }).output}\`);`;
const outcome = (code) => inLandform(folderWith(library), head, `(() => { ${code} })()`);

it.each([
  ['return eval("1 + 1");', 2],
  ["return JSON.stringify({ names: new library.Names().add(a) });", '{"names":["same"]}'],
  ["globalThis.stage = a; return library.each([1], () => stage);", ["same"]],
  ['return library.pick({ get id() { return a; } }, "id");', "same"],
  [
    'let made = 0; library.pick({ n: 1, get lazy() { made++; return resource("terraform_data", "c", {}); } }, "n"); return made;',
    0,
  ],
])("computes %s", async (code, value) => {
  expect(await outcome(code)).toEqual({ value });
});

it.each([["return JSON.stringify({ names: new library.Names().add(a).add(b) });", "another result"]])(
  "refuses %s",
  async (code, reason) => {
    expect(await outcome(code)).toEqual({ report: expect.stringContaining(reason) });
  },
);

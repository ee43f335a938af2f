// @module-tag long
import { mkdirSync, mkdtempDisposableSync, realpathSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import path from "node:path";
import { describe, expect, it } from "vitest";
import { archiveFiles } from "./archive-files.js";
import { Disk } from "./disk.js";
import { specifierFor } from "./link.js";
import { Trace } from "./trace.js";

function writeAll(directory, files) {
  for (const [name, content] of files) {
    mkdirSync(path.dirname(path.join(directory, name)), { recursive: true });
    writeFileSync(path.join(directory, name), content);
  }
}

const project = {
  "package.json": '{ "type": "module" }',
  "word.ts": 'export const word: string = "ok";',
  "parts/index.ts": 'export { word } from "../word";',
  "computed.cjs": 'Object.assign(exports, { ["wo" + "rd"]: "ok", "a-b": "ok" });',
  "transpiled.cjs": 'exports.__esModule = true; exports.default = "ok";',
  "counter.cjs": "exports.count = 0; exports.next = () => exports.count++;",
  "named.ts": 'export { word as renamed } from "./computed.cjs";',
  "all.ts": 'export * from "./computed.cjs";',
  "passed.ts": 'import { word } from "./computed.cjs"; export { word };',
  "data.json": '{ "word": "ok" }',
  "page.txt": "ok",
};

/** Link the project, and call the handler as a runtime would. */
async function linked(name, code) {
  using temporary = mkdtempDisposableSync(path.join(tmpdir(), "link-"));
  const [source, archive] = ["source", "archive"].map((each) => path.join(realpathSync(temporary.path), each));
  writeAll(source, Object.entries({ ...project, [name]: code }));
  const trace = new Trace(path.join(source, name), source, [], new Disk());
  await trace.addModule(trace.entry);
  const files = new Map(Array.from(archiveFiles(trace), ([place, { bytes }]) => [place, bytes]));
  writeAll(archive, files);
  const index = path.join(archive, files.has("index.mjs") ? "index.mjs" : "index.js");
  return { result: await createRequire(index)(index).handler(), text: String(files.get(name)) };
}

const handler = (imports, result) => `${imports}\nexport const handler = async () => ${result};`;

describe("TypeScript gets what a compiler would give it", () => {
  it.each([
    ['import { word } from "./word";', "word"],
    ['import { word } from "./parts";', "word"],
    ['import { word } from "./computed.cjs";', "({ word }).word"],
    ['import { "a-b" as word } from "./computed.cjs";', "word"],
    ['import * as all from "./computed.cjs";', "all.word"],
    ['import word from "./transpiled.cjs";', "word"],
    ['import { count, next } from "./counter.cjs"; next();', '[0, "ok"][count]'],
    ['import { word } from "./computed.cjs"; const own = (word: string) => word;', 'own("o") + word[1]'],
    ['import { renamed } from "./named";', "renamed"],
    ['import { word } from "./all";', "word"],
    ['import { word } from "./passed";', "word"],
    ['import { word } from "./data.json";', "word"],
    ['import page from "./page.txt";', "page"],
    ["", '(await import("./computed.cjs")).word'],
    ['const name = ["index"].join();', '(await import("./parts/" + name)).word'],
    ["", '__dirname && require("./computed.cjs").word'],
  ])("%s %s", async (imports, result) => {
    expect((await linked("main.ts", handler(imports, result))).result).toBe("ok");
  });

  it("also as CommonJS", async () => {
    expect((await linked("main.cts", handler('import word from "./transpiled.cjs";', "word"))).result).toBe("ok");
  });
});

describe("JavaScript", () => {
  it("that Node can run gets no edit", async () => {
    const code = handler('import all from "./computed.cjs";', "all.word");
    expect(await linked("main.js", code)).toEqual({ result: "ok", text: code });
  });

  it.each([
    ['import data from "./data.json";', "data.word"],
    ["", '(await import("./data.json")).default.word'],
  ])("may import JSON without an attribute: %s %s", async (imports, result) => {
    expect((await linked("main.js", handler(imports, result))).result).toBe("ok");
  });
});

it.each([
  ["a.js", "index.js", "import", "./a.js"],
  ["lib/a.js", "src/index.js", "import", "../lib/a.js"],
  [".landform/runtime.cjs", "index.js", "import", "./.landform/runtime.cjs"],
  ["100%#?.js", "index.js", "import", "./100%25%23%3F.js"],
  ["100%#?.js", "index.js", "require", "./100%#?.js"],
])("names %s from %s in an %s", (to, from, way, want) => expect(specifierFor(to, from, way)).toBe(`"${want}"`));

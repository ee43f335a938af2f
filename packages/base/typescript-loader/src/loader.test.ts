import { mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { describe, expect, it, onTestFinished } from "vitest";
import { createLoader, runUserCode } from "./index.js";

async function load(files: Record<string, string | Uint8Array>, timeoutMs = 60_000) {
  const directory = mkdtempSync(path.join(tmpdir(), "landform-loader-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(path.dirname(path.join(directory, name)), { recursive: true });
    writeFileSync(path.join(directory, name), text);
  }
  const loader = await createLoader({ modules: { "landform/answer": async () => ({ answer: 42 }) } });
  const { value, diagnostics } = await loader.load(path.join(directory, "main.ts"), { what: "The file", timeoutMs });
  const problems = diagnostics.map(({ summary, subject }) =>
    subject ? `${summary} at ${path.relative(directory, subject.filename)}:${subject.start.line}` : summary,
  );
  return { value, problems, diagnostics, loader };
}

describe("load", () => {
  it("compiles imports, enums and top-level await, and resolves landform's entries", async () => {
    const { value, problems } = await load({
      "main.ts": `import { answer } from "landform/answer";\nimport { Size } from "./size.js";\nexport default await Promise.resolve<number>(answer + Size.Large);`,
      "size.ts": "export enum Size { Small, Large }",
    });
    expect({ value, problems }).toEqual({ value: { default: 43 }, problems: [] });
  });

  it.each(["utf8", "utf16le"] as const)("reads %s with a byte order mark and CRLF", async (encoding) => {
    const saved = (...lines: readonly string[]) => Buffer.from(`\ufeff${lines.join("\r\n")}`, encoding);
    const files = {
      "tsconfig.json": saved("// Aliases", '{ "compilerOptions": { "paths": { "@name": ["./name.ts"] } } }'),
      "main.ts": saved('import { name } from "@name";', "export default name;"),
    };
    const { value } = await load({ ...files, "name.ts": saved('export const name: string = "é";') });
    expect(value).toEqual({ default: "é" });
    const { problems } = await load({ ...files, "name.ts": saved("export const name = 1;", "null.a;") });
    expect(problems).toEqual(["TypeScript code failed at name.ts:2"]);
  });

  it("caches two texts of one path in two files, so that processes cannot mix them", async () => {
    const cacheDirectory = mkdtempSync(path.join(tmpdir(), "landform-loader-"));
    onTestFinished(() => rmSync(cacheDirectory, { recursive: true }));
    for (const n of [1, 2, 1]) {
      const options = { what: "The file", timeoutMs: 60_000, source: Buffer.from(`export default ${n}`) };
      const { value } = await (await createLoader({ cacheDirectory })).load("main.ts", options);
      expect(value).toEqual({ default: n });
    }
    const entries = readdirSync(cacheDirectory, { recursive: true, withFileTypes: true });
    expect(entries.filter((entry) => entry.isFile())).toHaveLength(2);
  });

  it("keeps the meaning of the code that it instruments", async () => {
    const { value, problems } = await load({
      "main.ts": `export * from "./size.js";
        import { Size } from "./size.js";
        class Base { constructor(readonly a: number) {} }
        class Box extends Base {
          constructor(readonly b: number) { super(1); }
          async sum(Size = 5) { return hoisted() + Size; function hoisted() { return 10; } }
        }
        const twice = async (n: number) => n * 2;
        let total = Size.Large;
        outer: for (const n of [1, 2]) for (;;) { total += await twice(n); continue outer; }
        export const result = total + (await new Box(2).sum());`,
      "size.ts": "export enum Size { Small, Large }",
    });
    expect({ value, problems }).toMatchObject({ value: { result: 22, Size: { Large: 1 } }, problems: [] });
  });

  it.each([
    ["interface A {\n  a: 1;\n}\nthrow new Error('no');", "TypeScript code failed at main.ts:4"],
    ["import { fail } from './other';\nfail();", "TypeScript code failed at other.ts:2"],
    ["\nconst a = ;", "Invalid TypeScript syntax at main.ts:2"],
    ["import './broken';", "Invalid TypeScript syntax at broken.ts:3"],
    ["\nimport { a } from './missing';\na();", "Import not found at main.ts:2"],
    ["enum A { a }\nlet b, b;", "Invalid TypeScript syntax at main.ts:2"],
    ["enum A { a, b, c }\n\nimport { a } from './missing';\na();", "Import not found at main.ts:3"],
    ["enum A { a, b, c }\nimport { no } from './other';\nno();", "TypeScript code failed at main.ts:2"],
    ["const d = () => {};\n@d class A { @d m() {} }\nnull.a;", "TypeScript code failed at main.ts:3"],
    ["throw 'text';", "TypeScript code failed"],
  ])("reports %j", async (source, want) => {
    const other = "export function fail() {\n  null.a;\n}";
    expect((await load({ "main.ts": source, "other.ts": other, "broken.ts": "\n\nlet let" })).problems).toEqual([want]);
  });

  it("finds the line of a missing import under Node's default limit of frames", async () => {
    await load({ "main.ts": "export const startsBabel: boolean = true;" });
    const { stackTraceLimit } = Error;
    onTestFinished(() => void Object.assign(Error, { stackTraceLimit }));
    Error.stackTraceLimit = 10;
    const { problems } = await load({ "main.ts": "\nimport { a } from './missing';\na();" });
    expect(problems).toEqual(["Import not found at main.ts:2"]);
  });
});

describe("an exception", () => {
  it("lists the user's frames, at their lines before TypeScript has moved the code", async () => {
    const { diagnostics } = await load({
      "tsconfig.json": '{ "compilerOptions": { "target": "es2020" } }',
      "main.ts": 'import { Site } from "./site.js";\nconst port = () => new Site().port();\n\nport();',
      "site.ts": `export class Site {
        port() { return this.read().listener.port; }
        read() { return this.settings.missing.value; }

        settings = {};
      }`,
    });
    expect(diagnostics[0]?.subject?.start.line).toBe(3);
    expect(diagnostics[0]?.detail.replaceAll(/ \S+[/\\]/g, " ")).toBe(
      "The file failed: TypeError: Cannot read properties of undefined (reading 'value')\n\n" +
        "Called from:\n  site.ts line 2\n  main.ts line 2\n  main.ts line 4",
    );
  });
});

describe("imports", () => {
  const slow = "await new Promise((done) => setTimeout(done, 5));";
  it.each<[string, string, Record<string, string>, unknown]>([
    [
      "two at once both wait",
      'await Promise.all([1, 2].map(async () => (await import("./a.js")).size))',
      { "a.ts": `${slow} export const size = "large";` },
      ["large", "large"],
    ],
    [
      "files that load at once wait for what they share",
      'await (await import("./all.js")).all()',
      {
        "all.ts":
          'export const all = () => Promise.all(["a", "b"].map(async (n) => (await import("./" + n)).default));',
        "a.ts": 'import { size } from "./c.js"; export default size;',
        "b.ts": 'import { size } from "./c.js"; export default size;',
        "c.ts": `import "./all.js"; ${slow} export const size = "large";`,
      },
      ["large", "large"],
    ],
    [
      "a cycle does not wait, from whichever side it is entered",
      '(await Promise.all([import("./a.js"), import("./b.js")])).map((each) => each.other())',
      {
        "a.ts": 'import "./c.js"; import { b } from "./b.js"; export const a = 1, other = () => b;',
        "b.ts": 'import "./c.js"; import { a } from "./a.js"; export const b = 2, other = () => a;',
        "c.ts": slow,
      },
      [2, 1],
    ],
    [
      "a file that has failed fails again",
      '[await import("./a.js").catch(() => "no"), await import("./a.js").catch(() => "no"), await import("./b.cjs").catch(() => "no"), await import("./b.cjs").catch(() => "no")]',
      { "a.ts": 'export const a = 1; throw new Error("x");', "b.cjs": 'exports.a = 1; throw new Error("x");' },
      ["no", "no", "no", "no"],
    ],
    [
      "the source comes before what tsc has written",
      '[require("./a").size, require("./a.js").size, require("./b").size]',
      {
        "a.ts": 'export const size = "large";',
        "a.js": 'exports.size = "small";',
        "b/index.ts": 'export const size = "large";',
        "b/index.js": 'exports.size = "small";',
      },
      ["large", "large", "large"],
    ],
    [
      "JSON and main come before index.js",
      '[require("./a"), require("./b")]',
      {
        "a.json": '"json"',
        "a/index.js": 'module.exports = "index";',
        "b/package.json": '{ "main": "main.js" }',
        "b/main.js": 'module.exports = "main";',
        "b/index.js": 'module.exports = "index";',
      },
      ["json", "main"],
    ],
    [
      "a file that is deleted from the cache is loaded again",
      '[1, 2].map(() => (delete require.cache[require.resolve("./a")], ++require("./a").n))',
      { "a.json": '{ "n": 1 }' },
      [2, 2],
    ],
    [
      "clearing the cache does not repeat the main file",
      "(Object.keys(require.cache).forEach((id) => delete require.cache[id]), Object.keys(require.cache).length)",
      {},
      0,
    ],
    [
      "each query is an instance",
      '[(await import("./a.js?x")).next(), (await import("./a.js?y")).next(), (await import("./a.js?x")).next()]',
      { "a.ts": "let n = 0; export const next = () => ++n;" },
      [1, 1, 2],
    ],
    [
      "a namespace lists its names in order",
      '[Object.keys(await import("./a.js")), Object.keys(await import("./c.cjs")), Object.keys(await import("p"))]',
      {
        "a.ts": 'export function web() {} export * from "./b.js"; export const db = 1;',
        "b.ts": "export const api = 1;",
        "c.cjs": "exports.web = 1; exports.api = 1;",
        "node_modules/p/package.json": '{ "type": "module", "main": "index.js" }',
        "node_modules/p/index.js": "export const a = 1;",
      },
      [["api", "db", "web"], ["api", "default", "web"], ["a"]],
    ],
    [
      "a file starts after the statements that follow its import",
      'await ((started, names) => (names.push("next"), started.then((a) => a.default)))(import("./a.js"), require("./names.json"))',
      { "a.ts": 'export default [...require("./names.json")];', "names.json": "[]" },
      ["next"],
    ],
    ["an ES module has no this", "[typeof this, new (class { a = typeof this })().a]", {}, ["undefined", "object"]],
    ["a missing file has Node's code", 'await import("./a.js").catch(({ code }) => code)', {}, "ERR_MODULE_NOT_FOUND"],
    [
      "a required file has a parent",
      'module.require("./a.cjs")',
      { "a.cjs": "module.exports = !module.parent;" },
      false,
    ],
    [
      "standard decorators run otherwise",
      "((names) => { class A { @((_, { name }) => void names.push(name)) size() {} } return names; })([])",
      {},
      ["size"],
    ],
    [
      "experimental decorators run if they are asked for",
      "((names) => { class A { @((_, name) => void names.push(name)) size() {} } return names; })([])",
      { "tsconfig.json": '{ "compilerOptions": { "experimentalDecorators": true } }' },
      ["size"],
    ],
  ])("%s", async (_, expression, files, want) => {
    const { value, problems } = await load({ ...files, "main.ts": `export default ${expression};` }, 20_000);
    expect({ value, problems }).toEqual({ value: { default: want }, problems: [] });
  });
});

describe("runUserCode", () => {
  it.each([
    "while (true) {}",
    "await 1; for (;;);",
    "while (true) await 1;",
    "await 1; try { do {} while (true); } catch {}",
    "await new Promise(() => {});",
    "/^(a+)+$/.test('a'.repeat(80) + 'b');",
  ])("stops %s", async (body) => {
    const { value, loader } = await load({ "main.ts": `export async function run() { ${body} }` });
    const run = value?.run as () => Promise<void>;
    const { diagnostics } = await runUserCode(run, { what: "It", timeoutMs: 30, files: loader.files });
    expect(diagnostics.map(({ summary }) => summary)).toEqual(["TypeScript code timed out"]);
  });

  it.each([
    [async () => 1, []],
    [() => new Promise(() => {}), ["TypeScript code timed out"]],
  ])("does not count the time of landform's own work before %s", async (rest, want) => {
    const loader = await createLoader();
    const run = () => loader.share(() => new Promise((done) => setTimeout(done, 1200))).then(rest);
    const { diagnostics } = await runUserCode(run, { what: "It", timeoutMs: 1000 });
    expect(diagnostics.map(({ summary }) => summary)).toEqual(want);
  });
});

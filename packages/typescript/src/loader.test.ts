import { mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { describe, expect, it, onTestFinished } from "vitest";
import { createLoader, runUserCode } from "./index.js";

async function load(files: Record<string, string>, timeoutMs = 60_000) {
  const directory = mkdtempSync(path.join(tmpdir(), "landform-loader-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  for (const [name, text] of Object.entries(files)) writeFileSync(path.join(directory, name), text);
  const loader = await createLoader({ modules: { "landform/answer": async () => ({ answer: 42 }) } });
  const { value, diagnostics } = await loader.load(path.join(directory, "main.ts"), { what: "The file", timeoutMs });
  const problems = diagnostics.map(({ summary, subject }) =>
    subject ? `${summary} at ${path.relative(directory, subject.filename)}:${subject.start.line}` : summary,
  );
  return { value, problems, loader };
}

describe("load", () => {
  it("compiles imports, enums and top-level await, and resolves landform's entries", async () => {
    const { value, problems } = await load({
      "main.ts": `import { answer } from "landform/answer";\nimport { Size } from "./size.js";\nexport default await Promise.resolve<number>(answer + Size.Large);`,
      "size.ts": "export enum Size { Small, Large }",
    });
    expect({ value, problems }).toEqual({ value: { default: 43 }, problems: [] });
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
    ["throw 'text';", "TypeScript code failed"],
  ])("reports %j", async (source, want) => {
    const other = "export function fail() {\n  null.a;\n}";
    expect((await load({ "main.ts": source, "other.ts": other, "broken.ts": "\n\nlet let" })).problems).toEqual([want]);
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
});

// @module-tag long
// An archive as an asset: private files, the cache and equal bytes.
import { chmodSync, cpSync, readdirSync, statSync, utimesSync } from "node:fs";
import path from "node:path";
import process from "node:process";
import { expect, it } from "vitest";
import { bundled, head, program, withHandler } from "../../support/bundles.js";
import { sandbox } from "../../support/sandbox.js";

const apply = (box) => box.run(["apply", "-auto-approve", "-no-color"]);

it("takes a private file only by its own name, and keeps executable bits", async () => {
  const box = sandbox({
    "a.ts": 'export const handler = () => [__dirname + "/data", __dirname + "/.env"];',
    ".env": "",
    "data/.env.local": "",
    "data/terraform.tfstate.backup": "",
    "data/.terraform/a": "",
    "data/run": "",
    "more/b.txt": "",
    "more/.env": "",
    "node_modules/x/index.js": "",
  });
  chmodSync(path.join(box.directory, "data/run"), 0o700);
  const plain = await bundled(box, "a.ts");
  expect(plain.files.filter((name) => !/^(?:a\.|index|package|\.landform)/.test(name))).toEqual(["data/", "data/run"]);
  if (process.platform !== "win32")
    expect(statSync(path.join(plain.runtime.directory, "data/run")).mode & 0o100).toBe(0o100);
  const { files, warnings } = await bundled(box, "a.ts", { include: [".env", "more", "x"] });
  expect(files.filter((name) => !plain.files.includes(name))).toEqual([
    ".env",
    "more/",
    "more/b.txt",
    "node_modules/x/index.js",
  ]);
  expect(warnings).toEqual([]);
});

it("builds again after any change, and only then", async () => {
  const box = sandbox({
    "src/a.ts": 'import x from "x"; export const handler = () => x;',
    "node_modules/x/index.js": "module.exports = 1;",
  });
  const { archive } = await bundled(box, "src/a.ts");
  const { ino } = statSync(archive);
  expect(statSync((await bundled(box, "src/a.ts")).archive).ino).toBe(ino);
  const file = path.join(box.directory, "node_modules/x/index.js");
  const { atime, mtime } = statSync(file);
  box.write({ "node_modules/x/index.js": "module.exports = 2;" });
  utimesSync(file, atime, mtime);
  expect((await bundled(box, "src/a.ts")).result).toBe("2");
  box.write({ "src/node_modules/x/index.js": "module.exports = 3;", "b.ts": "export default 4;" });
  expect((await bundled(box, "src/a.ts")).result).toBe("3");
  box.write({ "tsconfig.json": '{ "compilerOptions": { "paths": { "x": ["./b.ts"] } } }' });
  const last = await bundled(box, "src/a.ts");
  box.write({ [path.relative(box.directory, last.archive)]: "damaged" });
  expect([last.result, (await bundled(box, "src/a.ts")).result]).toEqual(["4", "4"]);
});

it.each([undefined, 1])("builds again if the cache's record has the version %s", async (version) => {
  const box = sandbox({ "a.cjs": "exports.handler = () => 1;" });
  const { archive } = await bundled(box, "a.cjs");
  const [name] = readdirSync(path.dirname(archive)).filter((each) => each.endsWith(".json"));
  const file = `.terraform/assets/${name}`;
  const record = JSON.parse(box.read(file));
  expect(record.version).toBe(2);
  box.write({
    [file]: JSON.stringify({
      ...record,
      version,
      bundle: { ...record.bundle, foreign: { x86_64: ["a"], arm64: ["a"] } },
    }),
  });
  expect([(await bundled(box, "a.cjs")).warnings, JSON.parse(box.read(file)).version]).toEqual([[], 2]);
});

it("gives the same archive in another directory, where a saved plan is applied", async () => {
  const box = withHandler(
    "a.ts",
    'import made from "made"; export const handler = () => made(require(`${__dirname}/words/${made}`));',
  );
  box.write({ "main.tf.ts": program("code/a.ts") });
  const other = sandbox();
  cpSync(box.directory, other.directory, { recursive: true });
  expect(await box.run(["plan", `-out=${path.join(other.directory, "saved")}`])).toMatchObject({ code: 0 });
  expect(await other.run(["apply", "saved"], { env: { TZ: "Asia/Tokyo" } })).toMatchObject({ code: 0 });
  const archives = ({ directory }) =>
    readdirSync(path.join(directory, ".terraform/assets")).filter((name) => name.endsWith(".zip"));
  expect(archives(other)).toEqual(archives(box));
});

it.skipIf(process.platform === "darwin").each([{}, { "site/caf\u00e9.txt": "twin" }])(
  "refuses an asset whose path the engine would normalize, beside %j (needs a system other than macOS)",
  async (others) => {
    const box = sandbox({ "main.tf.ts": `${head}output("o", assets("site"));`, "site/cafe\u0301.txt": "", ...others });
    expect(await apply(box)).toMatchObject({ code: 1, stderr: expect.stringContaining("NFC") });
  },
);

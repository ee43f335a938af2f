import { randomBytes } from "node:crypto";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { packWithinLimits } from "./pack-within-limits.js";
import { readArchiveEntries } from "./read-archive.js";
import { writeArchive } from "./write-archive.js";

const most = { stateBytes: 100_000, unpackedBytes: 1_000_000, archiveEntries: 10 };
const uploaded = { "app/data": randomBytes(60_000), "app/stub.zip": "" };
const manyFiles = Object.fromEntries([..."abcdefgh"].map((name) => [`cache/${name}`, ""]));

it.each([
  { title: "nothing if all fits", written: { zeros: Buffer.alloc(500_000) }, want: [] },
  {
    title: "a new file, and no larger uploaded one",
    written: { "app/image": randomBytes(50_000) },
    want: ["app/image"],
  },
  { title: "a file that has grown", written: { "app/stub.zip": randomBytes(50_000) }, want: ["app/stub.zip"] },
  { title: "a new directory whole", written: { "dist/a": randomBytes(50_000), "dist/b": "" }, want: ["dist"] },
  { title: "only the largest", written: { a: randomBytes(20_000), b: randomBytes(30_000) }, want: ["b"] },
  { title: "what unpacks to too much", written: { zeros: Buffer.alloc(2_000_000) }, want: ["zeros"] },
  { title: "what has too many entries", written: manyFiles, want: ["cache"] },
])("leaves out $title", async ({ written, want }) => {
  const directory = mkdtempSync(path.join(tmpdir(), "landform-archive-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const files = { ...uploaded, kubeconfig: "small", ...written };
  for (const [name, content] of Object.entries(files)) {
    mkdirSync(path.dirname(path.join(directory, name)), { recursive: true });
    writeFileSync(path.join(directory, name), content);
  }
  const readOriginal = () =>
    writeArchive(async (add) => {
      for (const [name, content] of Object.entries(uploaded)) await add({ name: `./${name}` }, Buffer.from(content));
    });
  const { archive, omitted } = await packWithinLimits({ directory, isExcluded: () => false, readOriginal }, most);
  const packed = [];
  for await (const { kind, name } of readArchiveEntries(archive)) if (kind === "file") packed.push(name);
  expect(omitted).toEqual(want);
  expect(packed.sort()).toEqual(
    Object.keys(files)
      .filter((name) => !want.some((each) => name.startsWith(each)))
      .sort(),
  );
});

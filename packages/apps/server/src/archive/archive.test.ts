// @module-tag long
import { randomBytes } from "node:crypto";
import {
  mkdtempSync,
  readdirSync,
  readFileSync,
  readlinkSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { buffer } from "node:stream/consumers";
import { gzipSync } from "node:zlib";
import tar from "tar-stream";
import { expect, it, onTestFinished } from "vitest";
import { packDirectory } from "./pack-directory.js";
import { checkArchive } from "./read-archive.js";
import { unpackArchive } from "./unpack-archive.js";

const link = (name: string, linkname: string) => ({ name, type: "symlink", linkname });

async function tarOf(...headers) {
  const pack = tar.pack();
  for (const header of headers) pack.entry(header, header.type ? undefined : "text");
  pack.finalize();
  return buffer(pack);
}

const archiveOf = async (...headers) => gzipSync(await tarOf(...headers));

function parent() {
  const directory = mkdtempSync(path.join(tmpdir(), "landform-archive-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  return directory;
}

it.each([
  { header: { name: "../x" }, want: "outside" },
  { header: { name: "a/../../x" }, want: "outside" },
  { header: { name: "a\\..\\..\\x" }, want: "outside" },
  { header: { name: "/tmp/x" }, want: "outside" },
  { header: { name: "C:\\x" }, want: "outside" },
  { header: link("a", "/etc"), want: "points outside" },
  { header: link("a/b", "../../x"), want: "points outside" },
  { header: { name: "a", type: "link", linkname: "b" }, want: "no file, directory or symbolic link" },
  { header: { name: "a", type: "fifo" }, want: "no file, directory or symbolic link" },
])("refuses $header", async ({ header, want }) => {
  await expect(checkArchive(await archiveOf(header))).rejects.toThrow(want);
});

it("refuses damaged archives, and ones that unpack to too much", async () => {
  await expect(checkArchive(Buffer.from("plain text"))).rejects.toThrow("not a gzipped tar");
  await expect(checkArchive(Buffer.alloc(0))).rejects.toThrow("not a gzipped tar");
  await expect(checkArchive(gzipSync((await tarOf({ name: "a" })).subarray(0, 514)))).rejects.toThrow(
    "not a gzipped tar",
  );
  const pack = tar.pack();
  pack.entry({ name: "zeros", size: 2 ** 31 });
  const header = await new Promise((resolve) => pack.once("data", resolve));
  const bomb = Buffer.concat([gzipSync(header), ...Array(65).fill(gzipSync(Buffer.alloc(2 ** 24)))]);
  await expect(checkArchive(bomb)).rejects.toThrow("more than 1024 MiB");
});

it("lets no chain of links lead outside", async () => {
  const directory = parent();
  await unpackArchive(await archiveOf(link("d/root", ".."), link("up", "d/root/..")), `${directory}/first`);
  expect(readdirSync(`${directory}/first/up`)).toEqual(["root"]);
  const throughLink = await archiveOf(link("d/e/root", "../.."), link("d/e/root/up", "../.."), {
    name: "d/e/root/up/x",
  });
  await expect(unpackArchive(throughLink, `${directory}/second`)).rejects.toThrow("EEXIST");
  expect(readdirSync(directory)).toEqual(["first", "second"]);
});

it.each([{ name: "out/x" }, link("out/x", "y"), { name: "out/x", type: "directory" }])(
  "writes nothing through a job's link: %j",
  async (header) => {
    const outside = parent();
    const archive = await archiveOf(link("out", outside), header);
    await expect(unpackArchive(archive, parent(), { isFromJob: true })).rejects.toThrow("EEXIST");
    expect(readdirSync(outside)).toEqual([]);
  },
);

it("packs large and small files whole", async () => {
  const [source, target] = [parent(), parent()];
  const files = [0, 1, 300_000, 5, 1_000_000, 7].map((size, index) => [String(index), randomBytes(size)]);
  for (const [name, content] of files) writeFileSync(`${source}/${name}`, content);
  await unpackArchive(await packDirectory(source, () => false), target);
  for (const [name, content] of files) expect(readFileSync(`${target}/${name}`).equals(content), name).toBe(true);
});

it("packs what it unpacks, without excluded files", async () => {
  const directory = parent();
  const archive = await archiveOf(
    { name: "./bin/tool", mode: 0o4755 },
    { name: "skip/x" },
    { name: "größe" },
    link("tool", "bin/tool"),
  );
  await unpackArchive(archive, `${directory}/first`);
  symlinkSync("/etc", `${directory}/first/outside`);
  await unpackArchive(await packDirectory(`${directory}/first`, (name) => name === "skip"), `${directory}/second`, {
    isFromJob: true,
  });
  expect(readdirSync(`${directory}/second`)).toEqual(["bin", "größe", "outside", "tool"]);
  expect(readlinkSync(`${directory}/second/outside`)).toBe("/etc");
  expect(readFileSync(`${directory}/second/tool`, "utf8")).toBe("text");
  expect(statSync(`${directory}/second/tool`).mode & 0o7100).toBe(0o100);
});

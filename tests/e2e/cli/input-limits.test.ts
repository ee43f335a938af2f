// @module-tag long
import { createHash } from "node:crypto";
import { appendFileSync, readFileSync, truncateSync, writeFileSync } from "node:fs";
import path from "node:path";
import { describe, expect, it } from "vitest";
import { sandbox } from "../../support/sandbox.js";

const mebibyte = 2 ** 20;
type Box = ReturnType<typeof sandbox>;

/** A file that takes no room on the disk. */
function writeSparse(box: Box, name: string, size: number, start = ""): void {
  const file = path.join(box.directory, name);
  writeFileSync(file, start);
  truncateSync(file, size);
}

async function errorOf(box: Box, ...args: string[]): Promise<string> {
  const [command = "", ...rest] = args;
  const { code, stderr } = await box.run([command, "-no-color", ...rest]);
  expect(code).toBe(1);
  return stderr.replace(/\s+/g, " ");
}

/** A ZIP file of empty entries that announce these sizes, after `padding` bytes. */
function writeAnnouncing(box: Box, name: string, sizes: Record<string, number>, padding = 2): void {
  const headers = Object.entries(sizes).map(([entry, size]) => {
    const header = Buffer.alloc(46);
    header.writeUInt32LE(0x02014b50, 0);
    header.writeUInt16LE(8, 10);
    header.writeUInt32LE(size, 24);
    header.writeUInt16LE(entry.length, 28);
    return Buffer.concat([header, Buffer.from(entry)]);
  });
  const directory = Buffer.concat(headers);
  const end = Buffer.alloc(22);
  end.writeUInt32LE(0x06054b50, 0);
  end.writeUInt16LE(headers.length, 8);
  end.writeUInt16LE(headers.length, 10);
  end.writeUInt32LE(directory.length, 12);
  end.writeUInt32LE(padding, 16);
  writeSparse(box, name, padding, "PK");
  appendFileSync(path.join(box.directory, name), Buffer.concat([directory, end]));
}

describe("files of any size", () => {
  it("hashes a file above the limit for source files", async () => {
    const box = sandbox({ "main.tf": 'output "hash" { value = filemd5("image") }' });
    writeSparse(box, "image", 101 * mebibyte, "start");
    const hash = createHash("md5").update(readFileSync(path.join(box.directory, "image")));
    expect((await box.run(["plan"])).stdout).toContain(hash.digest("hex"));
  });

  it.each(["copy", "image"])("local_file copies a large source to %s", async (name) => {
    const box = sandbox({
      "main.tf": `resource "local_file" "a" {\nfilename = "${name}"\nsource = "image"\n}
        output "hash" { value = local_file.a.content_sha256 }`,
    });
    writeSparse(box, "image", 3 * mebibyte + 1, "start");
    const content = readFileSync(path.join(box.directory, "image"));
    await box.run(["init"]);
    const { stdout } = await box.run(["apply", "-auto-approve"]);
    expect(stdout).toContain(createHash("sha256").update(content).digest("hex"));
    expect(readFileSync(path.join(box.directory, name)).equals(content)).toBe(true);
    expect((await box.run(["plan", "-detailed-exitcode"])).code).toBe(0);
  });
});

describe("files past a limit", () => {
  it.each([
    { args: ["show", "big"], limit: 500 },
    { args: ["apply", "big"], limit: 500 },
    { args: ["plan", "-target-file=big"], limit: 100 },
    { args: ["plan"], name: ".terraform.lock.hcl", limit: 100 },
  ])("$args names the file and the limit", async ({ args, name = "big", limit }) => {
    const box = sandbox({ "main.tf": "" });
    writeSparse(box, name, limit * mebibyte + 1);
    expect(await errorOf(box, ...args)).toContain(`${name} is larger than the limit of ${limit} MiB`);
  });

  it.each(["show", "apply"])("%s refuses a plan by its ZIP directory", async (command) => {
    const box = sandbox({ "main.tf": "" });
    const entry = `the plan's entry "tfstate" is larger than the limit of 500 MiB`;
    const most = 500 * mebibyte;
    writeAnnouncing(box, "small", { tfplan: 1, tfstate: most + 1 });
    expect(await errorOf(box, command, "small")).toContain(entry);
    writeAnnouncing(box, "large", { tfplan: 1, tfstate: most + 1 }, 1500 * mebibyte);
    expect(await errorOf(box, command, "large")).toContain(entry);
    writeAnnouncing(box, "many", { tfplan: most, a: most, b: most, c: most, d: most });
    expect(await errorOf(box, command, "many")).toContain("unpacks to more than the limit of 2048 MiB");
  });
});

describe("nesting", () => {
  const nested = (depth: number) => `jsondecode("${"[".repeat(depth)}1${"]".repeat(depth)}")`;
  const data = (input: string) => `resource "terraform_data" "deep" { input = ${input} }\n`;

  it("reads back the deepest argument that it accepts, and refuses one level more", async () => {
    const box = sandbox({ "main.tf": data(nested(499)) });
    expect((await box.run(["apply", "-auto-approve"])).code).toBe(0);
    expect((await box.run(["plan", "-detailed-exitcode"])).code).toBe(0);
    const deeper = sandbox({ "main.tf": data(nested(500)) });
    expect(await errorOf(deeper, "plan")).toContain('In terraform_data.deep, "input" is nested too deeply');
  });

  it("refuses an argument that is known only in the apply before its change starts", async () => {
    const text = `"${"[".repeat(600)}\${length(terraform_data.first.id)}${"]".repeat(600)}"`;
    const box = sandbox({ "main.tf": `resource "terraform_data" "first" {}\n${data(`jsondecode(${text})`)}` });
    expect(await errorOf(box, "apply", "-auto-approve")).toContain("Value nested too deeply");
    expect((await box.run(["state", "list"])).stdout).toBe("terraform_data.first\n");
  });

  it("keeps an output out of the state if that could not be read with it", async () => {
    const box = sandbox({ "main.tf": `${data("1")}output "deep" { value = [${nested(1000)}] }` });
    expect(await errorOf(box, "apply", "-auto-approve")).toContain("deeper than the limit of 1,000 levels");
    expect((await box.run(["state", "list"])).stdout).toBe("terraform_data.deep\n");
  });
});

it.each(["init", "lint", "lint -all", "lint -recursive -fix"])(
  "%s refuses calls that multiply past the limit",
  async (line) => {
    const calls = (source: string) => ["a", "b"].map((name) => `module "${name}" { source = "${source}" }\n`).join("");
    const modules = Array.from({ length: 25 }, (_, at) => [`m${at}/main.tf`, calls(`../m${at + 1}`)]);
    const box = sandbox({ "main.tf": calls("./m0"), ...Object.fromEntries(modules), "m25/main.tf": "" });
    const error = await errorOf(box, ...line.split(" "));
    expect(error).toContain("more than the limit of 100,000 module calls");
    expect(error.match(/Error:/g)).toHaveLength(1);
  },
);

describe("random lengths", () => {
  it("refuses each that is past the limit in the plan", async () => {
    const blocks = [
      'resource "random_password" "a" { length = 1e9 }',
      'resource "random_string" "a" { length = 1e9 }',
      'resource "random_bytes" "a" { length = 1e9 }',
      'resource "random_pet" "a" { length = 1e9 }',
      'resource "random_id" "a" { byte_length = 1e9 }',
      'resource "random_shuffle" "a" {\ninput = ["a"]\nresult_count = 1e9\n}',
    ];
    const box = sandbox({ "main.tf": blocks.join("\n") });
    await box.run(["init"]);
    expect((await errorOf(box, "plan")).match(/must be at most 1048576/g)).toHaveLength(blocks.length);
  });

  it("draws a string of the greatest length", async () => {
    const box = sandbox({
      "main.tf": `resource "random_password" "a" { length = 1048576 }
        output "length" { value = nonsensitive(length(random_password.a.result)) }`,
    });
    await box.run(["init"]);
    expect((await box.run(["apply", "-auto-approve", "-no-color"])).stdout).toContain("length = 1048576\n");
  });
});

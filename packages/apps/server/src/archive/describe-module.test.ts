import { buffer } from "node:stream/consumers";
import { gzipSync } from "node:zlib";
import tar from "tar-stream";
import { expect, it } from "vitest";
import { describeModule } from "./describe-module.js";

async function archiveOf(files: Readonly<Record<string, string>>): Promise<Buffer> {
  const pack = tar.pack();
  for (const [name, text] of Object.entries(files)) pack.entry({ name }, text);
  pack.finalize();
  return gzipSync(await buffer(pack));
}

const files = {
  "./README.md": "# Größe",
  "variables.tf": `\uFEFF# Größe
variable "size" {
  description = <<-TEXT
    How many.
    At least one.
  TEXT
  type    = map(object({ a = optional(number) }))
  default = {}
}
variable "key" { sensitive = true }`,
  "outputs.tf.json": '{ "output": { "id": { "value": 1, "description": "The ID." } } }',
  "broken.tf": "resource {{",
  "modules/dns/main.tf": 'output "zone" { value = 1 }',
  "examples/full/main.tf": 'variable "other" {}',
};

it("describes the top of a module", async () => {
  expect(await describeModule(await archiveOf(files), ".")).toEqual({
    readme: "# Größe",
    inputs: [
      { name: "key", description: "", isSensitive: true },
      {
        name: "size",
        description: "How many.\nAt least one.",
        type: "map(object({ a = optional(number) }))",
        default: "{}",
        isSensitive: false,
      },
    ],
    outputs: [{ name: "id", description: "The ID.", isSensitive: false }],
    submodules: ["modules/dns"],
    invalidFiles: ["broken.tf"],
  });
});

it("describes a submodule", async () => {
  expect(await describeModule(await archiveOf(files), "modules/dns")).toMatchObject({
    readme: "",
    inputs: [],
    outputs: [{ name: "zone" }],
  });
});

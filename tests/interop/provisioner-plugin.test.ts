// @module-tag long
import { mkdirSync, symlinkSync } from "node:fs";
import path from "node:path";
import { platformOf } from "@landform/installer";
import { describe, expect, inject, it } from "vitest";
import { haveTerraform, normalized, type Sandbox, sandbox } from "../support/sandbox.js";
import { withoutExplanations } from "../support/without-explanations.js";
import { ourTerraform, type Program, realTerraform } from "./programs.js";

const fixtures = inject("fixtures");
const platform = platformOf(process);
const apply = ["apply", "-auto-approve", "-no-color"];
const echo = "terraform-provisioner-echo";

const provisioner = (body: string, type = "echo") => `provisioner "${type}" {\nmessage = "hi"\n${body}\n}`;
const resource = (body = "", type = "echo") => `resource "terraform_data" "a" {\n${provisioner(body, type)}\n}\n`;
const removed = (type: string) => `removed {\nfrom = terraform_data.a\n${provisioner("when = destroy", type)}\n}`;

interface Case {
  readonly name: string;
  /** Applied one after another. */
  readonly configs?: readonly string[];
  readonly plugins?: readonly string[];
  readonly files?: Readonly<Record<string, string>>;
  readonly shows: string;
}

const cases: readonly Case[] = [
  {
    name: "references in nested blocks, and the connection",
    configs: [
      `${resource('step { message = terraform_data.z.output }\nconnection {\nhost = "h"\nport = 22\nhttps = true\n}')}
      resource "terraform_data" "z" { input = "late" }`,
    ],
    shows: '"step":[{"message":"late"}]',
  },
  { name: "an unknown argument", configs: [resource("other = 1")], shows: "Unsupported argument" },
  { name: "a validation error", configs: [resource('mode = "invalid"')], shows: "Invalid mode" },
  { name: "warnings", configs: [resource('mode = "warn"')], shows: "Provisioned with doubts" },
  { name: "a failure", configs: [resource('mode = "fail"'), resource()], shows: "is tainted" },
  { name: "a sensitive argument", configs: [resource('mode = sensitive("x")')], shows: "output suppressed" },
  {
    name: "removed blocks",
    configs: [resource(), removed("absent"), removed("echo")],
    shows: 'unavailable provisioner "absent"',
  },
  { name: "a file that is not executable", files: { [`${echo}_v2`]: "#!/bin/sh\n" }, shows: "permission denied" },
  {
    name: "a plugin with the name of a built-in",
    configs: [resource("", "file")],
    plugins: [`terraform.d/plugins/${platform}/terraform-provisioner-file`],
    shows: "(file): config",
  },
  {
    name: "several versions",
    plugins: [echo, `${echo}_v1.9.0`, `home/.terraform.d/plugins/${echo}_v1.10.0_x4`],
    shows: "_v1.10.0_x4",
  },
  {
    name: "init -plugin-dir",
    files: { ".terraform/plugin_path": '["only"]' },
    plugins: [`${echo}_v2`, `only/${echo}_v1`],
    shows: "echo_v1",
  },
];

describe.skipIf(fixtures === "")("provisioner plugins (needs Go)", () => {
  it.skipIf(!haveTerraform).each(cases)("match terraform: $name (needs terraform)", async (one) => {
    const [ours, theirs] = await Promise.all([transcript(ourTerraform, one), transcript(realTerraform, one)]);
    expect(withoutExplanations(ours)).toBe(withoutExplanations(theirs));
    expect(ours.replaceAll("\n", " ")).toContain(one.shows);
  });

  it.each([
    { mode: "panic", error: "rpc error: code = Unavailable" },
    { mode: "panic-early", error: "Plugin did not respond" },
  ])("reports a crash: $mode", async ({ mode, error }) => {
    const { code, stderr } = await installed({ "main.tf": resource(`mode = "${mode}"`) }).run(apply);
    expect(code).toBe(1);
    expect(stderr).toContain(error);
    expect(stderr).toContain(`The ${echo} plugin crashed!`);
  });

  it("reports a missing schema", async () => {
    const { stderr } = await installed({ "main.tf": resource() }).run(apply, { env: { FIXTURE_SCHEMA: "missing" } });
    expect(stderr).toContain("missing provisioner schema");
  });

  it("streams output, and stops the plugin on an interrupt", async () => {
    const box = installed({ "main.tf": resource('mode = "wait"') });
    const { stderr } = await box.run(apply, {
      onStart: (child) =>
        child.stdout?.on("data", (chunk: Buffer) => chunk.includes("waiting") && child.kill("SIGINT")),
    });
    expect(stderr).toContain("Stopped on request");
    expect(box.read("terraform.tfstate")).toContain('"tainted"');
  });
});

function installed(files: Readonly<Record<string, string>>, plugins: readonly string[] = [echo]): Sandbox {
  const box = sandbox(files);
  for (const file of plugins.map((name) => path.join(box.directory, name))) {
    mkdirSync(path.dirname(file), { recursive: true });
    symlinkSync(path.join(fixtures, "provisioner"), file);
  }
  return box;
}

async function transcript(program: Program, { configs = [resource()], files = {}, plugins }: Case): Promise<string> {
  const box = installed(files, plugins);
  let text = "";
  for (const config of configs) {
    box.write({ "main.tf": config });
    const { code, stdout, stderr } = await program(box.directory, apply, { HOME: path.join(box.directory, "home") });
    text += `${stdout}${stderr}exit ${code}\n`;
  }
  return normalized(text, box.directory);
}

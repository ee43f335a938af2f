// @module-tag release

import { cpSync, createWriteStream, mkdtempSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { pipeline } from "node:stream/promises";
import { fileURLToPath } from "node:url";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { ZipFile } from "yazl";
import { removeDirectory } from "../support/directories.mjs";
import { haveTerraform } from "../support/sandbox.js";
import { type MotoServer, startMoto } from "../support/servers/moto.mjs";
import { haveAws, providerMirror } from "./real-services.js";
import { type RunningProviders, startProviders } from "./running-provider.js";
import { type Tool, toolIn } from "./tools.js";

const configuration = path.join(path.dirname(fileURLToPath(import.meta.url)), "aws-stack");

/**
 * One stack from its creation to its end, by our program. At most steps the real terraform plans the same from the same
 * state, and the two plans must be equal but for their time.
 */
describe.skipIf(!haveAws || !haveTerraform)(
  "a stack of AWS resources (needs the provider, moto_server and terraform)",
  { timeout: 900_000 },
  () => {
    const directory = mkdtempSync(path.join(tmpdir(), "landform-aws-"));
    let moto: MotoServer;
    let theirProvider: RunningProviders;
    let ours: Tool;
    let theirs: Tool;

    beforeAll(async () => {
      moto = await startMoto();
      writeFileSync(path.join(directory, "cli.tfrc"), mirrorConfig);
      const env = {
        TF_CLI_CONFIG_FILE: path.join(directory, "cli.tfrc"),
        AWS_ENDPOINT_URL: moto.url,
        XDG_CACHE_HOME: path.join(directory, "cache"),
      };
      theirProvider = await startProviders(providerMirror, ["aws"], env);
      ours = toolIn(path.join(directory, "ours"), "landform", env);
      theirs = toolIn(path.join(directory, "theirs"), "terraform", { ...env, ...theirProvider.env });
      for (const tool of [ours, theirs]) await writeStack(tool.directory);
      await ours.succeed("init");
    });
    afterAll(() => {
      theirProvider?.close();
      moto?.close();
      removeDirectory(directory);
    });

    async function expectEqualPlans(...options: readonly string[]): Promise<Plan> {
      cpSync(path.join(ours.directory, "terraform.tfstate"), path.join(theirs.directory, "terraform.tfstate"));
      const plan = await planOf(ours, options);
      expect(plan).toEqual(await planOf(theirs, options));
      return plan;
    }

    it("is created as planned", async () => {
      const plan = await expectEqualPlans();
      expect(countActions(plan)).toEqual({ create: 37, read: 2 });
      await ours.succeed("apply", "-no-color", "plan");
    });

    it("stays as it is", async () => {
      expect(countActions(await expectEqualPlans())).toEqual({ "no-op": 37 });
    });

    it("is changed, replaced where that cannot be, and takes back what its state forgot", async () => {
      await ours.succeed("state", "rm", ...imported.map(({ to }) => to));
      const blocks = imported.map(({ to, id }) => `import {\n  to = ${to}\n  id = ${id}\n}\n`).join("\n");
      for (const tool of [ours, theirs]) writeFileSync(path.join(tool.directory, "imports.tf"), blocks);
      const plan = await expectEqualPlans("-var=generation=2");
      expect(countActions(plan)).toMatchObject({ "delete,create": 4, "create,delete": 1, update: expect.any(Number) });
      expect(plan.resource_changes?.filter(({ change }) => change.importing !== undefined)).toHaveLength(3);
      await ours.succeed("apply", "-no-color", "plan");
    });

    it("imports with the command, and then has no changes", async () => {
      await ours.succeed("state", "rm", "aws_kms_alias.main");
      await ours.succeed("import", "-var=generation=2", "aws_kms_alias.main", "alias/stack");
      expect(countActions(await planOf(ours, ["-var=generation=2"]))).toEqual({ "no-op": 37 });
    });

    it("is destroyed", async () => {
      const options = ["-destroy", "-var=generation=2"];
      const plan = await expectEqualPlans(...options);
      expect(countActions(plan)).toMatchObject({ delete: 37 });
      await ours.succeed("apply", "-no-color", "plan");
      expect(JSON.parse(ours.read("terraform.tfstate"))).toMatchObject({ resources: [], outputs: {} });
    });
  },
);

const imported = [
  { to: 'aws_ssm_parameter.settings["plain"]', id: '"/stack/plain"' },
  { to: "aws_iam_role.lambda", id: '"stack-lambda"' },
  { to: "aws_dynamodb_table.items", id: '"stack-items"' },
];

const mirrorConfig = `provider_installation {\n  filesystem_mirror {\n    path = "${providerMirror}"\n  }\n}\n`;

async function writeStack(directory: string): Promise<void> {
  cpSync(configuration, directory, { recursive: true });
  await writeFunction(path.join(directory, "hello.zip"));
  // What is to be copied before there is a state.
  writeFileSync(path.join(directory, "terraform.tfstate"), "");
}

async function writeFunction(file: string): Promise<void> {
  const archive = new ZipFile();
  const source = Buffer.from('def handler(event, context):\n    return "hello"\n');
  archive.addBuffer(source, "hello.py", { mtime: new Date(2020, 0, 1), mode: 0o100644 });
  archive.end();
  await pipeline(archive.outputStream, createWriteStream(file));
}

interface Plan {
  readonly planned_values: {
    readonly root_module: { readonly resources?: { address: string; sensitive_values?: unknown }[] };
  };
  readonly resource_changes?: readonly {
    readonly address: string;
    readonly change: { readonly actions: readonly string[]; readonly importing?: unknown };
  }[];
  readonly relevant_attributes?: readonly unknown[];
}

async function planOf(tool: Tool, options: readonly string[]): Promise<Plan> {
  await tool.succeed("plan", "-no-color", "-out=plan", ...options);
  const plan: Plan & { timestamp?: unknown } = JSON.parse(await tool.succeed("show", "-json", "plan"));
  delete plan.timestamp;
  // terraform does not tell there what the schema of an object that replaces another says is sensitive.
  const replaced = plan.resource_changes?.filter(({ change }) => change.actions.length > 1) ?? [];
  for (const resource of plan.planned_values.root_module.resources ?? []) {
    if (replaced.some(({ address }) => address === resource.address)) delete resource.sensitive_values;
  }
  // terraform tells them in no order.
  const relevant = plan.relevant_attributes?.map((each) => JSON.stringify(each)).sort();
  return { ...plan, ...(relevant !== undefined && { relevant_attributes: relevant }) };
}

function countActions(plan: Plan): Readonly<Record<string, number>> {
  const counts: Record<string, number> = {};
  for (const { change } of plan.resource_changes ?? []) {
    const actions = change.actions.join(",");
    counts[actions] = (counts[actions] ?? 0) + 1;
  }
  return counts;
}

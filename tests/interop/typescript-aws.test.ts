// @module-tag long

import { cpSync, mkdtempSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { removeDirectory } from "../kit/directories.mjs";
import { haveMoto, startMoto } from "../kit/servers/moto.mjs";
import { repository } from "../support/library-program.js";
import { haveTerraform } from "../support/sandbox.js";
import { manualFiles, typeErrors } from "../support/typescript-manual.js";
import { unzip } from "../support/unzip.js";
import { haveAws, providerMirror } from "./real-services.js";
import { toolIn } from "./tools.js";

/** A copy of an example, with the settings that point the AWS provider at moto. */
async function onMoto(example: string) {
  const directory = mkdtempSync(path.join(tmpdir(), "landform-components-"));
  const moto = await startMoto();
  onTestFinished(() => {
    moto.close();
    removeDirectory(directory);
  });
  cpSync(path.join(repository, "examples", example), directory, { recursive: true });
  const cliConfig = path.join(directory, "cli.tfrc");
  writeFileSync(cliConfig, `provider_installation {\n  filesystem_mirror {\n    path = "${providerMirror}"\n  }\n}\n`);
  const env = {
    TF_CLI_CONFIG_FILE: cliConfig,
    AWS_ENDPOINT_URL: moto.url,
    AWS_ACCESS_KEY_ID: "test",
    AWS_SECRET_ACCESS_KEY: "test",
    AWS_EC2_METADATA_DISABLED: "true",
  };
  return { directory, env, ours: toolIn(directory, "landform", env) };
}

it.skipIf(!haveAws || !haveMoto)(
  "applies the network, the site and the queues (needs the provider and moto_server)",
  { tags: ["sampled"] },
  async () => {
    const { directory, ours } = await onMoto("typescript-aws");
    await ours.succeed("init");
    await ours.succeed("plan", "-out=saved");
    await ours.succeed("apply", "saved");
    const { outputs, resources } = JSON.parse(ours.read("terraform.tfstate"));
    expect(outputs.subnets.value).toEqual(["us-east-1a 10.0.0.0/24", "us-east-1b 10.0.1.0/24"]);
    const stored = (type, name) =>
      resources.filter((each) => each.type === type).map((each) => each.instances[0].attributes[name]);
    expect(stored("aws_s3_object", "source")).toEqual(["./site/img/dot.svg", "./site/index.html"]);
    expect(stored("aws_lambda_function", "function_name")).toEqual(["dev-mail-worker", "dev-orders-worker"]);
    const [archive] = stored("aws_lambda_function", "filename");
    await unzip(path.join(directory, archive), path.join(directory, "unzipped"));
    expect(ours.read("unzipped/summarize.mjs")).toContain("body.slice(0, 77)");

    writeFileSync(path.join(directory, "site", "index.html"), "changed");
    expect(await ours.succeed("plan", "-no-color")).toContain("0 to add, 1 to change, 0 to destroy");
  },
);

it.skipIf(!haveAws || !haveMoto || !haveTerraform)(
  "applies the components example and the manual's AWS file (skipped without the provider, moto_server and terraform)",
  async () => {
    const { directory, env, ours } = await onMoto("typescript-components");
    writeFileSync(path.join(directory, "network.tf.ts"), manualFiles()["aws/main.tf.ts"] ?? "");

    await ours.succeed("init");
    await ours.succeed("types");
    // The other example is checked here too, because writing the provider's types takes a while.
    cpSync(path.join(repository, "examples", "typescript-aws"), path.join(directory, "other"), { recursive: true });
    writeFileSync(
      path.join(directory, "other", "routes.tf.ts"),
      `import { blocks, count, resource, t, variable } from "landform/config";
      const names = variable("names", { type: t.list(t.string) });
      resource("aws_route_table", "a", { count: 1, vpc_id: names[count.index], route: blocks({ cidr_block: "0.0.0.0/0" }) });`,
    );
    expect(typeErrors(directory)).toBe("");
    await ours.succeed("apply", "-auto-approve");

    const { resources } = JSON.parse(ours.read("terraform.tfstate"));
    const stored = (type: string, name: string) =>
      resources.find((each: { type: string; name: string }) => each.type === type && each.name === name).instances[0]
        .attributes;
    const uploads = stored("aws_s3_bucket", "uploads");
    expect(stored("aws_lambda_function", "api").environment).toEqual([
      { variables: { UPLOADS_BUCKET: uploads.bucket, NOTES_TABLE: "notes" } },
    ]);
    expect(JSON.parse(stored("aws_iam_role_policy", "api").policy).Statement).toMatchObject([
      { Resource: uploads.arn },
      { Resource: `${uploads.arn}/*` },
      { Resource: stored("aws_dynamodb_table", "notes").arn },
      { Resource: expect.stringContaining("/aws/lambda/api") },
    ]);
    expect(stored("aws_security_group", "web").ingress).toHaveLength(2);

    await ours.succeed("synth");
    expect(await toolIn(directory, "terraform", env).succeed("plan", "-no-color")).toContain("No changes.");
  },
);

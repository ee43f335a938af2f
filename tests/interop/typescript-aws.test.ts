import { cpSync, mkdirSync, mkdtempSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { repository } from "../support/library-program.js";
import { haveMoto, startMoto } from "../support/moto-server.js";
import { removeDirectory } from "../support/remove-directory.js";
import { haveTerraform } from "../support/sandbox.js";
import { manualFiles, typeErrors } from "../support/typescript-manual.js";
import { haveAws, providerMirror } from "./real-services.js";
import { toolIn } from "./tools.js";

it.skipIf(!haveAws || !haveMoto || !haveTerraform)(
  "applies the components example and the manual's AWS file (skipped without the provider, moto_server and terraform)",
  async () => {
    const directory = mkdtempSync(path.join(tmpdir(), "landform-components-"));
    const moto = await startMoto();
    onTestFinished(() => {
      moto.close();
      removeDirectory(directory);
    });
    cpSync(path.join(repository, "examples", "typescript-components"), directory, { recursive: true });
    writeFileSync(path.join(directory, "network.tf.ts"), manualFiles()["aws/main.tf.ts"] ?? "");
    mkdirSync(path.join(directory, "node_modules"));
    symlinkSync(path.join(repository, "node_modules", "@types"), path.join(directory, "node_modules", "@types"));
    const cliConfig = path.join(directory, "cli.tfrc");
    writeFileSync(
      cliConfig,
      `provider_installation {\n  filesystem_mirror {\n    path = "${providerMirror}"\n  }\n}\n`,
    );
    const env = {
      TF_CLI_CONFIG_FILE: cliConfig,
      AWS_ENDPOINT_URL: moto.url,
      AWS_ACCESS_KEY_ID: "test",
      AWS_SECRET_ACCESS_KEY: "test",
      AWS_EC2_METADATA_DISABLED: "true",
    };
    const ours = toolIn(directory, "landform", env);

    await ours.succeed("init");
    await ours.succeed("types");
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

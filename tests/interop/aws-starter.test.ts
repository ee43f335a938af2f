// @module-tag release

import { execFileSync, spawnSync } from "node:child_process";
import { cpSync, mkdirSync, rmSync, symlinkSync } from "node:fs";
import path from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { codeBlocks, read } from "../manual/repository.js";
import { librarySandbox, repository, runProgram } from "../support/library-program.js";
import { haveTerraform, sandbox } from "../support/sandbox.js";
import { isOnPath } from "../support/servers/loopback.mjs";
import { haveMoto, startMoto } from "../support/servers/moto.mjs";
import { manualFiles, typeErrors } from "../support/typescript-manual.js";
import { unzip } from "../support/unzip.js";
import { aws6Mirror, haveAws6, overridingConfig } from "./real-services.js";
import { toolIn } from "./tools.js";

/** A copy of the starter that has this repository's packages, with its state bucket in moto. */
async function starterOnMoto() {
  const moto = await startMoto();
  onTestFinished(() => moto.close());
  await moto.ask("/acme-state", { method: "PUT" });
  const box = librarySandbox({
    "cli.tfrc": `provider_installation {\n  filesystem_mirror {\n    path = "${aws6Mirror}"\n  }\n}\n`,
    "functions/not-installed.d.ts": 'declare module "@aws-sdk/client-sqs";',
    // Unlike an installed package, a linked one would be transformed.
    "vitest.config.mjs": "export default { test: { server: { deps: { external: [/dist.lib/] } } } };",
    "site/app.mjs": "",
    "site/.well-known/security.txt": "",
    "site/.env.local": "",
    "site/.git/config": "",
    "network.tf.ts": manualFiles()["aws/main.tf.ts"],
    "test/links.ts": `import { asset } from "landform/config";
      import { lambda, queue, queueWorker, secret } from "../components/index.js";
      import type { Variables } from "../functions/show.js";
      const [code, use] = [asset("a.zip"), secret("a")];
      lambda("untyped", { code, link: { ANY: use }, environment: { OTHER: "a" } });
      lambda("unlinked", { code });
      lambda<Variables & { LEVEL?: string }>("a", { code, link: { NOTES_TABLE: [use, use] }, environment: { LEVEL: "a" } });
      // @ts-expect-error
      lambda<Variables>("a", { code, link: { NOTES_TABEL: use } });
      // @ts-expect-error
      lambda<Variables>("a", { code, link: {} });
      // @ts-expect-error
      lambda<Variables>("a", { code });
      // @ts-expect-error
      lambda<Variables>("a", { code, link: { NOTES_TABLE: use }, environment: { LEVEL: "a" } });
      // @ts-expect-error
      queueWorker<Variables>("a", { code, queue: queue("a") });`,
    "test/routes.ts": `import { blocks, count, resource, t, variable } from "landform/config";
      const names = variable("names", { type: t.list(t.string) });
      resource("aws_route_table", "a", { count: 1, vpc_id: names[count.index], route: blocks({ cidr_block: "0.0.0.0/0" }) });`,
  });
  const at = (...names) => path.join(box.directory, ...names);
  cpSync(path.join(repository, "examples", "aws-starter"), at(), { recursive: true });
  for (const name of [".bin", "@aws-sdk", "@types", "mime", "vitest"])
    symlinkSync(path.join(repository, "node_modules", name), at("node_modules", name));
  // The provider asks ACCOUNT.127.0.0.1 for a bucket's tags. That name does not resolve, so moto answers as a proxy.
  const proxy = { HTTP_PROXY: moto.url, NO_PROXY: "127.0.0.1" };
  const env = { ...moto.env, ...proxy, TF_CLI_CONFIG_FILE: at("cli.tfrc"), AWS_EC2_METADATA_DISABLED: "true" };
  return { box, at, env, ours: toolIn(at(), "landform", env) };
}

/** Replace the directory of the components with their packed tarball. */
async function installComponents({ box, at }) {
  expect(await box.run(["pack", "--offline", "./components"], { program: "npm" })).toMatchObject({ code: 0 });
  const installed = at("node_modules/@acme/components");
  mkdirSync(installed, { recursive: true });
  execFileSync("tar", ["-xf", at("acme-components-0.1.0.tgz"), "--strip-components=1", "-C", installed]);
  rmSync(at("components"), { recursive: true });
  box.write({
    "components/index.ts": 'export * from "@acme/components";',
    "test/mistake.ts": `import { queue } from "@acme/components";
      queue("kept", { overrides: { lifecycle: { prevent_destroy: true } } });
      // @ts-expect-error The package has the provider's types.
      queue("a", { overrides: { no_such_argument: 1 } });`,
  });
}

/** Run a function's archive with the variables that it was deployed with. */
async function invoke({ box, at, env }, { filename, function_name, environment }, event) {
  await unzip(at(filename), at(function_name));
  const program = `import { handler } from "./${function_name}/index.mjs";
    console.log(JSON.stringify(await handler(${JSON.stringify(event)}) ?? null));`;
  const variables = { ...env, AWS_REGION: "eu-west-1", NODE_NO_WARNINGS: "1", ...environment[0].variables };
  return JSON.parse((await runProgram(box, program, variables)).join());
}

it.skipIf(!haveAws6 || !haveMoto || !haveTerraform)(
  "checks, packs and applies the starter and the manual's AWS file (needs the provider, moto_server and terraform)",
  { timeout: 900_000 },
  async () => {
    const starter = await starterOnMoto();
    const { box, at, env, ours } = starter;
    await ours.succeed("init", "-all");
    await ours.succeed("types");
    expect.soft(await box.run(["test"], { program: "npm" })).toMatchObject({ code: 0 });
    await installComponents(starter);
    expect.soft(typeErrors(at())).toBe("");
    await ours.succeed("-root=@prod", "apply", "-auto-approve");

    const { resources } = JSON.parse(await ours.succeed("-root=@prod", "state", "pull"));
    const stored = (type, name) =>
      resources.find((each) => each.type === type && each.name === name).instances[0].attributes;
    expect(stored("aws_dynamodb_table", "notes_table")).toMatchObject({
      name: "notes-prod-notes",
      deletion_protection_enabled: true,
    });
    expect(JSON.parse(stored("aws_iam_role_policy", "submit_function").policy).Statement).toMatchObject([
      { Resource: expect.stringContaining("/aws/lambda/notes-prod-submit") },
      { Action: ["sqs:SendMessage"], Resource: [stored("aws_sqs_queue", "inbox_queue").arn] },
    ]);
    expect(stored("aws_security_group", "web").ingress).toHaveLength(2);
    const files = resources.flatMap(({ type, instances }) => (type === "aws_s3_object" ? instances[0].attributes : []));
    expect(Object.fromEntries(files.map(({ key, content_type }) => [key, content_type]))).toEqual({
      ".well-known/security.txt": "text/plain",
      "app.mjs": "text/javascript",
      "index.html": "text/html",
    });

    const call = (name, event) => invoke(starter, stored("aws_lambda_function", `${name}_function`), event);
    await call("store", { Records: [{ body: '{ "id": "1", "text": "hello" }' }] });
    expect(await call("show", { pathParameters: { id: "1" } })).toMatchObject({ statusCode: 200, body: "hello" });

    // The guide's rename must add nothing to the plan below.
    const renamed = read("examples/aws-starter/stack.ts").replace(
      'table("notes", {',
      'table("memos", { cloudName: "notes",',
    );
    box.write({
      "stack.ts": renamed,
      "moves.tf.ts": 'import { moved } from "landform/config";\nmoved({ from: "notes", to: "memos" });',
    });
    await ours.succeed("init");
    await ours.succeed("synth");
    box.write({ "cli.tfrc": overridingConfig(aws6Mirror, ["aws"]) });
    const terraform = toolIn(at(), "terraform", { ...env, TF_WORKSPACE: "notes-prod" });
    const plan = await terraform.succeed("plan", "-no-color", "-refresh=false", "-var-file=prod.tfvars");
    // moto adds settings to a distribution, and white space to a redrive policy. It drops the tags of CreateBucket.
    expect(plan.match(/\S+(?= (will|must) be )/g)).toEqual([
      "aws_cloudfront_distribution.site_cdn",
      "aws_s3_bucket.site_files",
      "aws_sqs_queue.inbox_queue",
    ]);
  },
);

it.skipIf(!isOnPath("actionlint"))("has a workflow that fits the action (needs actionlint)", () => {
  const workflow = read("examples/aws-starter/.github/workflows/landform.yml").replaceAll(/OWNER\/landform@\S+/g, "./");
  const box = sandbox({
    "action.yml": read("action.yml"),
    ".github/workflows/landform.yml": workflow,
    ".github/workflows/preview.yml": read("examples/aws-starter/.github/workflows/preview.yml"),
    ".github/workflows/guide.yml": codeBlocks("docs/guides/previews.md", "yaml").join(""),
    ".git/HEAD": "",
  });
  expect(spawnSync("actionlint", { cwd: box.directory, encoding: "utf8" })).toMatchObject({ status: 0, stdout: "" });
});

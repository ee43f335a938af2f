// @module-tag long
import { execFileSync } from "node:child_process";
import { existsSync, readdirSync, rmSync } from "node:fs";
import path from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { inProcessSandbox } from "../../support/in-process-sandbox.js";
import { haveTerraform } from "../../support/sandbox.js";
import { haveMoto, type MotoServer, startMoto } from "../../support/servers/moto.mjs";

const terragrunt = haveTerraform ? process.env.LANDFORM_TERRAGRUNT_1_0 : undefined;

const unit = (name) => ({
  [`live/${name}/terragrunt.hcl`]: 'include "root" { path = find_in_parent_folders("root.hcl") }',
  [`live/${name}/main.tf`]: 'resource "terraform_data" "it" {}\n',
});
const remoteState = (backend, config) =>
  `remote_state {\n backend = "${backend}"\n generate = { path = "backend.tf", if_exists = "overwrite" }\n config = {\n${config}\n}\n}`;
const idsIn = (state) => JSON.parse(state).resources.map(({ instances }) => instances[0].attributes.id);

/** A repository with these units, whose states are outside of it. */
function repository(program, units, env = {}) {
  const box = inProcessSandbox({ ...units, "live/.gitignore": ".terraform*\n.terragrunt-*\n" });
  box.write({ "live/root.hcl": remoteState("local", `path = "${box.directory}/\${path_relative_to_include()}.json"`) });
  const live = path.join(box.directory, "live");
  const git = (line) =>
    execFileSync("git", ["-c", "user.name=t", "-c", "user.email=t@example.test", ...line.split(" ")], { cwd: live });
  for (const line of ["init -q", "add -A", "commit -qm start"]) git(line);
  const runWith = (tool, line) =>
    box.run(["--non-interactive", `--working-dir=${live}`, ...line.split(" ")], {
      program: tool,
      env: { TG_TF_PATH: "terraform", ...env },
    });
  return {
    ...box,
    git,
    run: (line) => runWith(program, line),
    /** Create the objects that a case starts with. landform does that for both tools, because it is quicker. */
    seed: async () => expect((await runWith(undefined, "run --all -- apply")).code).toBe(0),
    ids: (name) => (existsSync(path.join(box.directory, `${name}.json`)) ? idsIn(box.read(`${name}.json`)) : []),
    remove: (name) => rmSync(path.join(live, name), { recursive: true }),
  };
}

let moto: MotoServer;
beforeAll(async () => {
  if (haveMoto) moto = await startMoto();
});
afterAll(() => moto?.close());

// The same expectations hold for both tools.
describe.each([
  { tool: "landform", program: undefined, bucket: "ours", skips: false },
  { tool: "Terragrunt (needs LANDFORM_TERRAGRUNT_1_0)", program: terragrunt, bucket: "theirs", skips: !terragrunt },
])("$tool", ({ program, bucket, skips }) => {
  it.skipIf(skips)("destroys a removed unit only with --filter-allow-destroy", { timeout: 180_000 }, async () => {
    const { run, seed, git, ids, remove, write } = repository(program, {
      ...unit("kept"),
      ...unit("hidden"),
      ...unit("retired"),
    });
    await seed();
    const kept = ["kept", "hidden"].map(ids);
    remove("retired");
    write({ "live/landform.roots.hcl": 'exclude = ["hidden"]' });
    for (const line of ["add -A", "commit -qm retire"]) git(line);
    const filtered = "run --all --filter [HEAD^1...HEAD]";
    expect([(await run(`${filtered} -- apply`)).code, ids("retired").length]).toEqual([0, 1]);
    expect((await run(`${filtered} --filter-allow-destroy -- plan -detailed-exitcode`)).code).toBe(2);
    expect((await run(`${filtered} --filter-allow-destroy -- apply`)).code).toBe(0);
    expect(["kept", "hidden", "retired"].map(ids)).toEqual([...kept, []]);
  });

  it.skipIf(skips)(
    "destroys from --out-dir only the removed units that the filters select",
    { timeout: 180_000 },
    async () => {
      const { run, seed, git, ids, remove } = repository(program, {
        ...unit("kept"),
        ...unit("retired"),
        ...unit("spared"),
      });
      await seed();
      for (const name of ["retired", "spared"]) remove(name);
      git("commit -qam retire");
      const filtered = "run --all --filter [HEAD^1...HEAD] --filter !spared --filter-allow-destroy --out-dir plans";
      for (const command of ["plan", "apply"]) expect((await run(`${filtered} -- ${command}`)).code).toBe(0);
      expect(["kept", "retired", "spared"].map((name) => ids(name).length)).toEqual([1, 0, 1]);
    },
  );

  it.skipIf(skips || !haveMoto)("migrates a state in S3 (needs moto_server)", { timeout: 180_000 }, async () => {
    await moto.ask(`/${bucket}`, { method: "PUT" });
    const { run, seed, write, remove } = repository(program, unit("queue"), {
      AWS_ENDPOINT_URL: moto.url,
      AWS_ACCESS_KEY_ID: "test",
      AWS_SECRET_ACCESS_KEY: "test",
      AWS_EC2_METADATA_DISABLED: "true",
    });
    const config = `bucket = "${bucket}"\nkey = path_relative_to_include()\nregion = "us-east-1"\nuse_path_style = true\nendpoints = { s3 = "${moto.url}" }`;
    write({ "live/root.hcl": remoteState("s3", config) });
    const authorization = "AWS4-HMAC-SHA256 Credential=test/20260101/us-east-1/s3/aws4_request";
    const ids = async (key) => idsIn(await moto.ask(`/${bucket}/${key}`, { headers: { authorization } }));
    await seed();
    const queue = await ids("queue");
    expect((await run("backend migrate --force queue jobs")).code).toBe(1);
    write(unit("jobs"));
    expect((await run("backend migrate --force queue jobs")).code).toBe(0);
    remove("queue");
    expect([(await run("run --all -- plan -detailed-exitcode")).code, await ids("jobs")]).toEqual([0, queue]);
  });
});

it("backend migrate keeps the objects of the destination, and can be repeated", { timeout: 120_000 }, async () => {
  const { run, ids, write } = repository(undefined, { ...unit("a"), ...unit("b") });
  await run("run --all -- apply");
  const [a, b] = [ids("a"), ids("b")];
  expect(await run("backend migrate a b --force")).toMatchObject({
    code: 1,
    stderr: expect.stringContaining("objects of its own"),
  });
  write(unit("c"));
  for (const said of ["Moved the state", "nothing to move"])
    expect(await run("backend migrate a c")).toMatchObject({ code: 0, stdout: expect.stringContaining(said) });
  expect(["a", "b", "c"].map(ids)).toEqual([[], b, a]);
});

it("backend migrate deletes the copies of the state, and names those of 0.7.0", { timeout: 120_000 }, async () => {
  const { run, write, directory } = repository(undefined, unit("a"));
  await run("run --all -- apply");
  const old = "copy-1-abcdef-plain-head";
  write({ [`a.json.copies/${old}`]: "{}", ...unit("b") });
  const moved = await run(`--working-dir=${directory}/live/a state mv terraform_data.it terraform_data.other`);
  expect(moved.stderr).toContain("-restore=2-");
  const { stdout, stderr } = await run("backend migrate a b");
  expect(stdout + stderr).toContain("1-abcdef");
  expect(readdirSync(path.join(directory, "a.json.copies"))).toEqual([".gitignore", old]);
});

it("backend migrate does not decrypt a state", async () => {
  const main = 'resource "terraform_data" "x" {}';
  const encryption = `terraform {\n encryption {
    key_provider "pbkdf2" "k" {\n passphrase = "this one is long enough"\n iterations = 200000\n }
    method "aes_gcm" "m" { keys = key_provider.pbkdf2.k }\n state { method = method.aes_gcm.m }\n }\n}`;
  const box = inProcessSandbox({ "a/main.tf": main, "a/key.tf": encryption, "b/main.tf": main });
  const run = (line) => box.run(line.split(" "), { dialect: "tofu" });
  expect(await run("-chdir=a apply -auto-approve")).toMatchObject({ code: 0 });
  expect(await run("backend migrate a b")).toMatchObject({
    code: 1,
    stderr: expect.stringContaining("Objects move to a state without encryption"),
  });
  box.write({ "b/key.tf": encryption });
  expect(await run("backend migrate a b")).toMatchObject({ code: 0 });
});

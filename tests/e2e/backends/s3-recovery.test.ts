// @module-tag long
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { lossyProxy } from "../../support/lossy-proxy.js";
import { sandbox } from "../../support/sandbox.js";
import { backendBlock } from "../../support/servers/loopback.mjs";
import { haveMoto, type MotoServer, startMoto } from "../../support/servers/moto.mjs";

const env = {
  AWS_ACCESS_KEY_ID: "a",
  AWS_SECRET_ACCESS_KEY: "b",
  LANDFORM_SNAPSHOT_INTERVAL: "0.2",
  TF_CLI_ARGS: "-no-color",
};
const encryption = `terraform {
  encryption {
    key_provider "pbkdf2" "k" {
      passphrase = "a long enough passphrase"
      iterations = 200000
    }
    method "aes_gcm" "m" { keys = key_provider.pbkdf2.k }
    state { method = method.aes_gcm.m }
  }
}
`;
/** The apply is killed while it creates `b`. */
const resources = `resource "terraform_data" "a" {}
resource "terraform_data" "b" {
  input = terraform_data.a.id
  provisioner "local-exec" { command = "kill -9 $PPID" }
}
`;
const migrate = "init -force-copy";

describe.skipIf(!haveMoto)("recovery on S3 (needs moto_server)", () => {
  let moto: MotoServer;
  beforeAll(async () => {
    moto = await startMoto();
    await moto.ask("/states", { method: "PUT" });
  });
  afterAll(() => moto?.close());

  const settings = (key: string, url = moto.url) => ({
    bucket: "states",
    key,
    region: "us-east-1",
    endpoints: { s3: url },
    use_path_style: true,
    use_lockfile: true,
    skip_credentials_validation: true,
    skip_requesting_account_id: true,
  });
  const s3 = (key: string, url?: string) => backendBlock("s3", settings(key, url));

  /** A fresh directory. */
  async function checkout(blocks: string) {
    const box = sandbox();
    const configure = (text: string) => box.write({ "main.tf": text + resources });
    const run = (command: string) => box.run(command.split(" "), { env, dialect: "tofu" });
    configure(blocks);
    expect((await run("init")).code).toBe(0);
    return { configure, run };
  }

  /** Also releases the lock, as its error advises. */
  async function killApply(blocks: string): Promise<void> {
    const { run } = await checkout(blocks);
    expect((await run("apply -auto-approve")).code).toBeNull();
    const [, id] = /force-unlock (\S+)/.exec((await run("plan")).stderr);
    expect((await run(`force-unlock -force ${id}`)).code).toBe(0);
  }

  async function keysBeside(key: string): Promise<readonly string[]> {
    return (await moto.ask(`/states?list-type=2&prefix=${key}.landform.`)).match(/(?<=<Key>)[^<]+/g) ?? [];
  }

  it.each([
    { policy: "only the state's key", key: "own", denied: /\.landform\./ },
    { policy: "no deletion of side objects", key: "kept", denied: /^DELETE .*\.landform\./ },
  ])("uses snapshots if the credentials allow $policy", async ({ key, denied }) => {
    const proxy = await lossyProxy(moto.url);
    proxy.refuse(denied, 403);
    await killApply(s3(key, proxy.url));
    expect((await keysBeside(key)).filter((name) => name.includes("journal"))).toEqual([]);
    const { code, stdout } = await (await checkout(s3(key, proxy.url))).run("plan");
    expect([code, stdout]).toEqual([0, expect.stringContaining("- terraform_data.b (create)")]);
  });

  it("encrypts the journal, and recovers it before a migration", async () => {
    await killApply(encryption + s3("secret"));
    const stored = await Promise.all((await keysBeside("secret")).map((key) => moto.ask(`/states/${key}`)));
    expect([/"sealed"/.test(stored.join()), /terraform_data/.test(stored.join())]).toEqual([true, false]);
    const box = await checkout(encryption + s3("secret"));
    box.configure(encryption);
    expect((await box.run(migrate)).stdout).toContain("- terraform_data.b (create)");
    expect((await box.run("state list")).stdout).toContain("terraform_data.a");
    expect(await keysBeside("secret")).toEqual([]);
  });

  it("encrypts a new workspace, also after another configuration has tried to read it", async () => {
    const reader = sandbox({
      "main.tf": `data "terraform_remote_state" "a" {
        backend   = "s3"
        workspace = "new"
        config    = ${JSON.stringify(settings("fresh"))}
        defaults  = { o = "none yet" }
      }
      output "o" { value = data.terraform_remote_state.a.outputs.o }`,
    });
    expect(await reader.run(["plan"], { env })).toMatchObject({
      code: 1,
      stderr: expect.stringContaining("workspace new"),
    });
    const box = await checkout(encryption + s3("fresh"));
    expect(await box.run("workspace new new")).toMatchObject({ code: 0, stderr: "" });
    expect(await box.run("plan")).toMatchObject({ code: 0, stderr: "" });
  });

  it("stops a migration that cannot look for the source's journal", async () => {
    await killApply(s3("unlisted"));
    const proxy = await lossyProxy(moto.url);
    const box = await checkout(s3("unlisted", proxy.url));
    // After a 400 the whole folder is listed, as directory buckets require.
    proxy.refuse(/prefix=unlisted|delimiter=/, 400);
    box.configure("");
    expect(await box.run(migrate)).toMatchObject({
      code: 1,
      stderr: expect.stringContaining("Failed to read the journal"),
    });
  });

  it("refuses a migration that would leave a pending journal behind, until it is resolved", async () => {
    await killApply(s3("pending"));
    const other = { version: 4, serial: 7, lineage: "other", resources: [] };
    await moto.ask("/states/pending", { method: "PUT", body: JSON.stringify(other) });
    const box = await checkout(s3("pending"));
    box.configure("");
    expect(await box.run(migrate)).toMatchObject({ code: 1, stderr: expect.stringContaining("a pending journal") });
    box.configure(s3("pending"));
    expect((await box.run("state recover -discard")).code).toBe(0);
    box.configure("");
    expect((await box.run(migrate)).code).toBe(0);
  });

  it("does not mix the journal in the destination of a migration into the copy", async () => {
    await killApply(s3("destination"));
    const box = await checkout("");
    await box.run("apply -auto-approve -target=terraform_data.a");
    box.configure(s3("destination"));
    const { code, stdout } = await box.run(migrate);
    expect([code, stdout]).toEqual([0, expect.stringContaining("An earlier run was interrupted")]);
    expect(await keysBeside("destination")).toEqual([]);
  });
});

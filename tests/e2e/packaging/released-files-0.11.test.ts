// @module-tag long
import { chmodSync, cpSync, readdirSync, readFileSync } from "node:fs";
import path from "node:path";
import { afterAll, beforeAll, beforeEach, describe, expect, it } from "vitest";
import { sandbox } from "../../support/sandbox.js";
import { haveMoto, startMoto } from "../../support/servers/moto.mjs";
import { clockAt, copyOf, stored } from "./stored-copy.js";

const eventsIn = (log: string) => log.trim().split("\n").join(" ");

it("applies a released plan with takes in its waves, although the rule is gone", async () => {
  const { run, read } = copyOf("takes");
  await run("apply waves.plan");
  expect(eventsIn(read("events"))).toBe("down0 down1 down2");
});

it("starts a rollout with the member that a release has recorded as failed", async () => {
  const { run, read } = copyOf("failed-member");
  await run("apply -auto-approve -var image=4");
  expect(eventsIn(read("events"))).toBe("down1 down0 down2");
});

it("deploys the build that a release has kept for a saved plan, although dev has built since", async () => {
  const { run, read, git } = copyOf("kept-builds");
  git("init -q");
  expect(read(".terraform/modules/app/package.txt")).toBe("dev 1");
  await run("apply -root=@prod prod.plan");
  expect(read("deployed")).toBe("prod 1");
});

describe.skipIf(!haveMoto)("on S3 (needs moto_server)", () => {
  let moto: Awaited<ReturnType<typeof startMoto>>;
  beforeAll(async () => {
    // The name of a copy on the machine depends on this address. `freePort` never chooses it.
    moto = await startMoto({ port: 32141 });
  });
  afterAll(() => moto.close());
  beforeEach(async () => {
    await moto.ask("/moto-api/reset", { method: "POST" });
    await moto.ask("/states", { method: "PUT" });
  });

  async function fillBucket(name: string): Promise<void> {
    const bucket = path.join(stored, name, "bucket");
    for (const key of readdirSync(bucket))
      await moto.ask(`/states/${key}`, { method: "PUT", body: readFileSync(path.join(bucket, key)) });
  }

  /** The bucket gives each version another ID and time. */
  const membersOf = (report: string) =>
    JSON.parse(report, (key, value) => {
      if (key === "format_version") return expect.stringMatching(/^1\./);
      if (key === "versions") return value.map(() => expect.any(String));
      return key === "id" || key === "time" ? expect.any(String) : value;
    });

  it("reads a released writer's note, and keeps the members of state history, state diff and uses", async () => {
    const { run, read } = copyOf("writer-notes", moto.env);
    const body = "<VersioningConfiguration><Status>Enabled</Status></VersioningConfiguration>";
    await moto.ask("/states?versioning=", { method: "PUT", body });
    for (const [index, note] of read("notes.txt").trim().split("\n").entries()) {
      const headers = { "x-amz-meta-landform-writer": note };
      await moto.ask("/states/app", { method: "PUT", headers, body: read(`versions/${index + 1}`) });
    }
    await run("init");
    const reports = {
      "history.json": "state history -json terraform_data.db",
      "diff.json": "state diff -json",
      "uses.json": "uses -json terraform_data.db",
    };
    for (const [file, command] of Object.entries(reports))
      expect(JSON.parse(await run(command)), command).toMatchObject(membersOf(read(file)));
  });

  it("restores a copy that a release has kept on the machine", async () => {
    await fillBucket("machine-copy");
    // A folder of copies is private, and lies outside of the checkout.
    const home = sandbox().directory;
    const folder = path.join(home, "landform", "state-copies-v1");
    cpSync(path.join(stored, "machine-copy", "copies"), folder, { recursive: true });
    chmodSync(folder, 0o700);
    const { run } = copyOf("machine-copy", { ...moto.env, XDG_STATE_HOME: home });
    await run("init");
    expect(await run("state list")).toBe("terraform_data.db\n");
    await run("state recover -restore=1-4dc915", 0, clockAt("2027-01-09T00:00:00Z"));
    expect(await run("state list")).toBe("terraform_data.app\nterraform_data.db\n");
  });

  it("recovers a released apply that was killed, by its heartbeat and its journal", async () => {
    await fillBucket("heartbeat");
    const { run, read } = copyOf("heartbeat", moto.env);
    await run("init");
    await run(`force-unlock -force ${JSON.parse(read("bucket/app.tflock")).ID}`);
    await run("plan -var slow=true");
    expect(await run("state list")).toContain("terraform_data.disk[0]");
  });
});

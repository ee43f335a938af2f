// @module-tag long
import { chmodSync, cpSync } from "node:fs";
import path from "node:path";
import { describe, expect, it } from "vitest";
import { sandbox } from "../../support/sandbox.js";
import { haveMoto } from "../../support/servers/moto.mjs";
import { membersOfHistory, useBucket } from "./stored-bucket.js";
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
  // The name of a copy on the machine depends on this port.
  const bucket = useBucket(32141);

  it("reads a released writer's note, and keeps the members of state history, state diff and uses", async () => {
    const { run, read } = copyOf("writer-notes", await bucket.fill("writer-notes"));
    await run("init");
    const reports = {
      "history.json": "state history -json terraform_data.db",
      "diff.json": "state diff -json",
      "uses.json": "uses -json terraform_data.db",
    };
    for (const [file, command] of Object.entries(reports))
      expect(JSON.parse(await run(command)), command).toMatchObject(membersOfHistory(read(file)));
  });

  it("restores a copy that a release has kept on the machine", async () => {
    const env = await bucket.fill("machine-copy");
    // A folder of copies is private, and lies outside of the checkout.
    const home = sandbox().directory;
    const folder = path.join(home, "landform", "state-copies-v1");
    cpSync(path.join(stored, "machine-copy", "copies"), folder, { recursive: true });
    chmodSync(folder, 0o700);
    const { run } = copyOf("machine-copy", { ...env, XDG_STATE_HOME: home });
    await run("init");
    expect(await run("state list")).toBe("terraform_data.db\n");
    await run("state recover -restore=1-4dc915", 0, clockAt("2027-01-09T00:00:00Z"));
    expect(await run("state list")).toBe("terraform_data.app\nterraform_data.db\n");
  });

  it("recovers a released apply that was killed, by its heartbeat and its journal", async () => {
    const { run, read } = copyOf("heartbeat", await bucket.fill("heartbeat"));
    await run("init");
    await run(`force-unlock -force ${JSON.parse(read("bucket/app.tflock")).ID}`);
    await run("plan -var slow=true");
    expect(await run("state list")).toContain("terraform_data.disk[0]");
  });
});

// @module-tag long
import { execFileSync } from "node:child_process";
import { cpSync, readdirSync, readFileSync } from "node:fs";
import path from "node:path";
import { gunzipSync } from "node:zlib";
import { describe, expect, it, onTestFinished } from "vitest";
import { inProcessSandbox } from "../../support/in-process-sandbox.js";
import { haveMoto } from "../../support/servers/moto.mjs";
import { havePostgres, startPostgres } from "../../support/servers/postgres.mjs";
import { membersOfHistory, useBucket } from "./stored-bucket.js";
import { clockAt, copyOf, stored } from "./stored-copy.js";

/** Its commands run in this process, so they can load no TypeScript and have no clock of their own. */
const quickCopyOf = (name: string, env = {}) => copyOf(name, env, inProcessSandbox());

/** A copy with the provider `box`, whose objects are the files in `cloud/`. */
function copyWithCloud(name: string, env = {}) {
  const copy = copyOf(name, env);
  cpSync(path.join(stored, "box-provider"), copy.directory, { recursive: true });
  return { ...copy, objects: () => readdirSync(path.join(copy.directory, "cloud")) };
}

/** The output lacks the secret in any case of its letters, and has the ordinary texts. */
function expectNoSecret(output: string, ...shown: string[]): void {
  expect(output).not.toMatch(/Five551x/i);
  for (const text of shown) expect(output).toContain(text);
}

/** The saved edit has removed the reference. Only the record says that `header` came from a secret, and that `zone` did not. */
async function expectMarksToHold({ run }: ReturnType<typeof copyOf>): Promise<void> {
  expectNoSecret(await run("plan"), "zone-1a", "zone-2b");
  expectNoSecret(await run("show edit.plan"), "zone-1a", "zone-2b");
  expectNoSecret(await run("apply edit.plan"));
  expectNoSecret(await run("state diff"), "zone-1a", "zone-2b");
}

describe("the records in a released state", () => {
  it("keep an object unconfirmed until it is replaced", async () => {
    const { run } = copyWithCloud("unconfirmed");
    await run("plan -detailed-exitcode -refresh=false", 2);
    expect(await run("apply -auto-approve", 1)).toContain("box_disk.data");
    await run("apply -auto-approve -replace=box_disk.data");
    await run("plan -detailed-exitcode");
  });

  // The cloud has `db`, and lacks `web`. Except in `journal`, a person has already discarded the create of `web`.
  it.each([
    { name: "journal", place: "a journal that no run has read" },
    { name: "recorded", place: "the state alone" },
    { name: "erased", place: "what remains of the journal, after another tool has erased the records" },
    { name: "pending", place: "a journal that waits, because another tool has written the state" },
  ])("stop the repetition of a killed create, which is in $place", async ({ name }) => {
    const { run, objects } = copyWithCloud(`killed-creates/${name}`);
    const [db] = objects();
    expect(await run("apply -auto-approve", 1)).toContain("box_server.db");
    expect(objects()).toEqual([db]);

    if (name === "journal") await run("state recover -discard box_server.web");
    await run(`import box_server.db ${db}`);
    await run("apply -auto-approve");
    expect(objects()).toEqual([db, expect.stringMatching(/^web-/)]);
  });

  it.skipIf(!havePostgres)("keep an object that only recovery has tainted (needs PostgreSQL)", async () => {
    const { url, close } = await startPostgres();
    onTestFinished(close);
    const dump = gunzipSync(readFileSync(path.join(stored, "recovered-taint", "database.sql.gz")));
    execFileSync("psql", ["-q", "-v", "ON_ERROR_STOP=1", url], { input: dump, stdio: "pipe" });
    const { run, objects } = copyWithCloud("recovered-taint", { PG_CONN_STR: url });
    const before = objects();

    await run("init");
    expect(await run("apply -auto-approve", 1)).toContain("box_server.db");
    await run("untaint box_server.db");
    await run("apply -auto-approve");
    expect(objects()).toEqual(before);
  });

  // The member's update took effect and then failed, so no plan changes it again.
  it("name a member of a rollout that may be down, also for a saved plan", async () => {
    const { run } = copyWithCloud("stuck-member");
    await run("plan -detailed-exitcode", 2);
    expect(await run("apply stuck.plan", 1)).toContain("box_server.node[1]");
    expect(await run("apply -auto-approve", 1)).toContain("box_server.node[1]");
    await run("apply -auto-approve -target=box_server.node[1]");
    await run("plan -detailed-exitcode");
  });
});

it.each(["file", "encrypted"])("reads the released record of marks beside a local state: %s", (name) =>
  expectMarksToHold(quickCopyOf(`marks/${name}`)),
);

it("keeps the released copy of a damaged state beside a newer copy", async () => {
  const { run, read, directory } = copyOf("damaged-state", clockAt("2027-01-10T00:00:00Z"));
  await run("state rm terraform_data.app");
  expect(await run("state history terraform_data.app")).toContain("state rm");
  const folder = "terraform.tfstate.copies";
  const copies = readdirSync(path.join(directory, folder)).map((name) => read(path.join(folder, name)));
  expect(copies).toContainEqual(expect.stringContaining("cut-off-here"));
});

// Only the states say that `reader` depends on `store`. `archive` is removed without being destroyed.
it("applies the released plans of a Stack, and destroys removed components in their order", async () => {
  const { run, read, git } = quickCopyOf("stack");
  git("init -q");
  await run("apply -root=shop@dev dev.plan");
  await run("apply -all all.plan");
  const events = read("shop/events");
  expect(events.match(/(?<=^down-).*/gm)).toEqual(["dev-reader", "dev-store", "prod-reader", "prod-store"]);
  expect(events.match(/(?<=^up-).*/gm)).toEqual(["dev-cache", "prod-cache"]);
  await run("plan -all -detailed-exitcode");
});

it("hides a secret in a released plan of many roots, although the roots file no longer has it", async () => {
  const { run, read, git } = quickCopyOf("roots-secret");
  git("init -q");
  expectNoSecret(await run("show -all all.plan"), "zone-1a");
  expectNoSecret(await run("apply -all all.plan"));
  expect(read("app/terraform.tfstate")).toContain("T-FIVE551X");
});

it("keeps the dependency that the separate plans of a released destroy have kept", async () => {
  const { run, git } = quickCopyOf("kept-dependency");
  git("init -q");
  expectNoSecret(await run("apply -all -root=app -with-dependencies -out-dir=plans"));
  expect(await run("-chdir=app state list")).toBe("");
  for (const root of ["network", "other"]) expect(await run(`-chdir=${root} state list`)).toBe("terraform_data.vpc\n");
});

it("leaves a released build to prod's saved plan when dev, which shares it, is destroyed", async () => {
  const { run, read, git } = quickCopyOf("shared-build");
  git("init -q");
  await run("destroy -root=@dev -auto-approve");
  await run("apply -root=@prod prod.plan");
  expect(read("deployed")).toBe("shared");
});

describe.skipIf(!haveMoto)("on S3 (needs moto_server)", () => {
  const bucket = useBucket(32142);

  it("reads the released record of marks in a fresh clone", async () => {
    const copy = quickCopyOf("marks/side-object", await bucket.fill("marks/side-object"));
    await copy.run("init");
    await expectMarksToHold(copy);
  });

  it("reads the released record of marks in the data directory, with recovery = false", async () => {
    await expectMarksToHold(quickCopyOf("marks/no-recovery", await bucket.fill("marks/no-recovery")));
  });

  it("hides a value whose mark a release has ended, also after another apply", async () => {
    const { run, read, write } = quickCopyOf("marks-history", await bucket.fill("marks-history"));
    await run("init");
    expectNoSecret(await run("state history terraform_data.client"), "zone-1a", "zone-2b");
    write({ "main.tf": read("main.tf").replace("zone-2b", "zone-3c") });
    await run("apply -auto-approve");
    expectNoSecret(await run("state history terraform_data.client"), "zone-1a", "zone-2b", "zone-3c");
  });

  it("keeps to a released freeze until the thaw, and keeps the members of state locks", async () => {
    const { run, read, git } = quickCopyOf("freeze", await bucket.fill("freeze"));
    git("init -q");
    /** Parses the report, which follows a line about the roots. */
    const locks = async (flags: string) => JSON.parse(/\{.*\}/s.exec(await run(`state locks -all ${flags}`))[0]);
    expect(await locks("-json")).toMatchObject({
      format_version: expect.stringMatching(/^1\./),
      locks: JSON.parse(read("locks.json")).locks.map((lock) => ({
        ...lock,
        workspace: "default",
        age_seconds: expect.any(Number),
      })),
    });

    const shortLease = { LANDFORM_LOCK_LEASE: "1" };
    expect(await run("-chdir=app apply -auto-approve -lock-timeout=10m", 1, shortLease)).toContain("INC-4711");
    const thawed = { status: "unlocked", changed: true };
    expect((await locks("-thaw -json")).locks).toMatchObject([thawed, thawed]);
    await run("apply -all -auto-approve");
  });

  it("reads released notes with a job and a move, and keeps the members of the reports on versions", async () => {
    const { run, read, git } = copyWithCloud("job-notes", await bucket.fill("job-notes"));
    git("init -q");
    const reports = {
      "history.json": "state history -json",
      "object-history.json": "state history -json box_server.main",
      "diff.json": "state diff -json",
      "timeline.json": "state history -all -since=24h -json",
    };
    for (const [file, command] of Object.entries(reports)) {
      const [report] = /\{.*\}/s.exec(await run(command));
      expect(JSON.parse(report), command).toMatchObject(membersOfHistory(read(file)));
    }
  });

  it("keeps the members of plan -timings -json", async () => {
    const { run, read } = copyWithCloud("job-notes", await bucket.fill("job-notes"));
    const messagesIn = (text: string, revive?) => text.match(/.+/g).map((line) => JSON.parse(line, revive));
    const released = messagesIn(read("timings.jsonl"), (key, value) => {
      if (key.endsWith("_seconds")) return expect.any(Number);
      return ["@message", "@timestamp", "tofu", "ui"].includes(key) ? expect.any(String) : value;
    });
    expect(messagesIn(await run("plan -timings -json"))).toMatchObject(released);
  });

  it("credits the job of a released apply that was killed with what the next job recovers", async () => {
    const { run } = quickCopyOf("killed-job", await bucket.fill("killed-job"));
    await run("init");
    const { locks } = JSON.parse(await run("state locks -json"));
    expect(locks).toMatchObject([
      { status: "locked", has_lease: true, last_heartbeat: expect.any(String), job: { actor: "user77" } },
    ]);

    await run(`force-unlock -force ${locks[0].id}`);
    await run("plan", 0, { GITLAB_CI: "true", CI_JOB_URL: "https://ci.example.test/jobs/78" });
    const { entries } = JSON.parse(await run("state history -json terraform_data.disk"));
    expect(entries[0].author.job_url).toBe("https://ci.example.test/jobs/77");
  });

  it("does not create a workspace that a released init has refused", async () => {
    const { run } = quickCopyOf("refused-workspace", await bucket.fill("refused-workspace"));
    expect(await run("apply -auto-approve", 1, { TF_WORKSPACE: "prdo" })).toContain("prdo");
    await run("apply -auto-approve", 0, { TF_WORKSPACE: "prod" });
  });
});

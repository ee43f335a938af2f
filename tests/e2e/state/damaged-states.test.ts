// @module-tag long
import { readdirSync } from "node:fs";
import { dialects } from "@landform/dialect";
import { openProject } from "@landform/project";
import { describe, expect, it, onTestFinished } from "vitest";
import { openStore } from "../../../packages/run/project/src/state/open-store.js";
import { buckets } from "../../oracles/history/buckets.mjs";
import { servers } from "../../support/backends.mjs";
import { inProcessSandbox } from "../../support/in-process-sandbox.js";

const data = (name, input) => `resource "terraform_data" "${name}" { input = ${input} }\n`;

/** Two applies. The second changes `db`, and adds `later`. */
async function applied(start) {
  const server = await start();
  onTestFinished(server.close);
  const box = inProcessSandbox({ "backend.tf": server.block("app") });
  const home = inProcessSandbox().directory;
  const env = { ...server.env, CI: "", XDG_STATE_HOME: home };
  async function run(line, code = 0, more = {}) {
    const { stdout, stderr, ...result } = await box.run([...line.split(" "), "-no-color"], {
      env: { ...env, ...more },
    });
    expect(result.code, `${line}\n${stdout}${stderr}`).toBe(code);
    return { stdout, all: stdout + stderr };
  }
  await run("init");
  const pulls = [];
  for (const text of [data("db", '"small"'), data("db", '"large"') + data("later", 1)]) {
    box.write({ "main.tf": text });
    await run("apply -auto-approve");
    pulls.push((await run("state pull")).stdout);
  }
  async function store(text) {
    const { value: project } = await openProject({ dialect: dialects.terraform, directory: box.directory, env });
    expect(await (await openStore(project, {})).value.store.write(Buffer.from(text))).toEqual([]);
  }
  const serialOf = (text) => JSON.parse(text).serial;
  const serial = async () => serialOf((await run("state pull")).stdout);
  const hasCopies = () => readdirSync(home, { recursive: true }).some((name) => name.includes(".copy-"));
  return { server, box, run, store, pulls, serials: pulls.map(serialOf), serial, hasCopies };
}

const undoIn = ({ all }) => /state recover -restore=\S+/.exec(all)[0].replaceAll("'", "");

// The oracle of incidents covers s3 and gcs.
describe.each(["oci", "oss", "cos"])("%s with versions", (name) => {
  it("goes back from damage, and from edits", async () => {
    const { box, run, store, pulls, serials, serial, hasCopies } = await applied(buckets[name]);
    await store(pulls[1].slice(0, 300));
    expect((await run("plan", 1)).all).toContain("state recover -restore=VERSION");
    expect((await run(`state diff ${serials[0]}`)).all).toMatch(/small -> large/);
    expect((await run(`state recover -restore=${serials[0]}`, 1)).all).toContain("terraform_data.later");
    expect((await run(`state recover -auto-approve -restore=${serials[1]}`)).all).toContain("kept as the version");

    // The kept versions have higher serials than a state that is put back by hand.
    await store(pulls[0]);
    await run(`state recover -restore=${serials[1]}`);
    expect(hasCopies()).toBe(false);
    expect(await serial()).toBe(serials[1] + 2);

    box.write({ "wrong.json": pulls[0].replace('"db"', '"theirs"') });
    const undo = undoIn(await run("state push -force wrong.json", 0, { CI: "true" }));
    expect((await run("state recover")).all).toContain("before state push");
    await run(undo);
    await run("plan -detailed-exitcode");
  });
});

it("restores a state that is at odds with its digest, or deleted beside it", async () => {
  const { server, run, pulls, serials } = await applied(buckets.oss);
  const [digest] = [...server.rows.keys()].filter((key) => key.endsWith("-md5"));
  const stale = server.rows.get(digest);
  await run("state rm terraform_data.later");
  server.rows.set(digest, stale);
  expect((await run("state history")).all).toContain("does not match its recorded checksum");
  await run(`state recover -restore=${serials[1]}`, 1);
  await run(`state recover -auto-approve -restore=${serials[1]}`);
  server.objects.clear();
  await run(`state recover -auto-approve -restore=${serials[1]}`);
  expect(JSON.parse((await run("state pull")).stdout).resources).toEqual(JSON.parse(pulls[1]).resources);
});

it("restores a state that is at odds with the MD5 in its metadata", async () => {
  const { server, run, serials } = await applied(buckets.cos);
  const [key] = [...server.objects.keys()].filter((each) => each.endsWith(".tfstate"));
  const object = server.objects.get(key);
  server.objects.set(key, { ...object, body: object.body.subarray(0, 100) });
  expect((await run("plan", 1)).all).toContain("state recover -restore=VERSION");
  await run(`state recover -auto-approve -restore=${serials[1]}`);
  await run("plan -detailed-exitcode");
});

it("hides what the newest readable version marks", async () => {
  const box = inProcessSandbox();
  const key = data("key", 'sensitive("planted-secret")');
  for (const [index, text] of [data("db", '"planted-secret"'), data("db", 2), key, key + data("db", 3)].entries()) {
    box.write({ "main.tf": text });
    await box.run(["apply", "-auto-approve"]);
    box.write({ [`${index}.json`]: box.read("terraform.tfstate") });
  }
  box.write({ "main.tf": "", "terraform.tfstate": "junk" });
  const { stdout } = await box.run(["state", "diff", "0.json", "1.json"]);
  expect([stdout.includes("terraform_data.db"), stdout.includes("planted")]).toEqual([true, false]);
});

it("hides a secret key among the objects that a restore would forget", async () => {
  const box = inProcessSandbox();
  const apply = async (root) => expect((await box.run([`-chdir=${root}`, "apply", "-auto-approve"])).code).toBe(0);
  box.write({
    "db/main.tf": 'output "token" {\n value = "planted-secret"\n sensitive = true\n}',
    "app/main.tf": data("db", 1),
  });
  await apply("db");
  await apply("app");
  box.write({
    "app/first.json": box.read("app/terraform.tfstate"),
    "app/keyed.tf": `data "terraform_remote_state" "db" {
        backend = "local"
        config = { path = "../db/terraform.tfstate" }
      }
      resource "terraform_data" "keyed" { for_each = toset([data.terraform_remote_state.db.outputs.token]) }`,
  });
  await apply("app");
  const { stderr } = await box.run(["-chdir=app", "state", "recover", "-restore=first.json"]);
  expect(stderr).toContain('terraform_data.keyed["(sensitive value 1)"]');
  expect(stderr).not.toContain("planted");
});

it("keeps a copy and the damaged bytes in a bucket without versions", async () => {
  const { run, store, hasCopies } = await applied(servers.oci);
  const undo = undoIn(await run("state rm terraform_data.later"));
  expect(hasCopies()).toBe(true);
  await store("junk");
  expect((await run("state recover")).all).toContain(undo);
  expect((await run(`${undo} -auto-approve`)).all).toContain("The damaged state is kept in");
  await run("plan -detailed-exitcode");
});

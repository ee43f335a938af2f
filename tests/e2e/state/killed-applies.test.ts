// @module-tag long
import { describe, expect, it, onTestFinished } from "vitest";
import { servers } from "../../support/backends.mjs";
import { sandbox } from "../../support/sandbox.js";
import { havePostgres } from "../../support/servers/postgres.mjs";
import { toolIn } from "../../support/shared-state.js";

const resources = (command: string, name = "b") => `resource "terraform_data" "a" {}
resource "terraform_data" "${name}" {
  input = terraform_data.a.id
  provisioner "local-exec" { command = "${command}" }
}
`;
const refusal = "Object of an interrupted run would be replaced";

/** An apply is killed in the provisioner of `b`, once its journal has that object. Returns another machine. */
async function afterKill(backend: string, settings = {}) {
  const server = await servers[backend]();
  onTestFinished(() => server.close());
  const env = { ...server.env, LANDFORM_LOCK_LEASE: "1", ...settings };
  const [killed, box] = ["sleep 1.5; kill -9 $PPID", "true"].map((command) =>
    sandbox({ "backend.tf": server.block("app"), "main.tf": resources(command) }),
  );
  for (const each of [killed, box]) await toolIn(each, env).ok("init");
  expect((await killed.run(["apply", "-auto-approve"], { env, dialect: "terraform", onStart() {} })).code).toBeNull();
  return { box, ...toolIn(box, env) };
}

it.each(["auto", "snapshots", "off"])("keeps the lock of an apply whose remote journal is %s", async (journal) => {
  const { run, ok } = await afterKill("oci", { LANDFORM_REMOTE_JOURNAL: journal });
  const { code, text } = await run("plan", "-lock-timeout=2s");
  expect([code, text]).toEqual([1, expect.stringContaining("It has gone silent")]);
  await ok("force-unlock", "-force", /force-unlock (\S+)/.exec(text)[1]);
  expect(await ok("plan", "-no-color")).toContain(journal === "off" ? "2 to add" : "An earlier run was interrupted");
  await ok("state", "recover", "-discard");
  await ok("apply", "-auto-approve");
});

describe.skipIf(!havePostgres)("an object that recovery has tainted on pg (needs PostgreSQL)", () => {
  it("stays through other changes and a move, until it is untainted", async () => {
    const { box, run, ok } = await afterKill("pg");
    expect(await ok("plan", "-out=saved")).toContain(refusal);
    expect(await run("apply", "saved")).toMatchObject({ code: 1, text: expect.stringContaining(refusal) });
    box.write({ "more.tf": 'resource "terraform_data" "more" {}' });
    await ok("apply", "-auto-approve", "-target=terraform_data.more");
    await ok("state", "mv", "terraform_data.b", "terraform_data.c");
    box.write({ "main.tf": resources("true", "c") });
    expect((await run("apply", "-auto-approve")).text).toContain("untaint terraform_data.c");
    await ok("untaint", "terraform_data.c");
    await ok("taint", "terraform_data.c");
    expect(await ok("apply", "-auto-approve")).toContain("1 added, 0 changed, 1 destroyed");
  });

  it("is replaced on request, and a successor that fails needs none", async () => {
    const { box, run, ok } = await afterKill("pg");
    box.write({ "main.tf": resources("false") });
    await ok("plan", "-replace=terraform_data.b", "-out=saved");
    expect((await run("apply", "saved")).text).toContain("local-exec provisioner error");
    box.write({ "main.tf": resources("true") });
    expect(await ok("apply", "-auto-approve")).toContain("1 added, 0 changed, 1 destroyed");
  });
});

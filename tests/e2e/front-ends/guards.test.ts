// @module-tag long
// Each guard of a run, on each front end. `one-run.test.ts` does the same for the options of a plan.
import path from "node:path";
import { newLockInfo } from "@landform/backends";
import { dialects } from "@landform/dialect";
import { open, openAll } from "landform";
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { volumeWithFile } from "../../support/lost-file.js";
import { sandbox } from "../../support/sandbox.js";
import { startOci } from "../../support/servers/oci.mjs";
import { openBackendIn } from "../../support/store-contract.js";
import { type FrontEnd, type FrontEndName, frontEnds } from "./front-ends.js";
import { type Bucket, createWorld, type World } from "./world.js";

interface Row {
  readonly guard: string;
  /** The front ends that the guard cannot apply to, each with the reason. */
  readonly except?: Partial<Record<FrontEndName, string>>;
  /** Runs once. Each front end starts from its result. */
  readonly prepare: (world: World) => void | Promise<void>;
  readonly test: (world: World, frontEnd: FrontEnd, name: FrontEndName) => Promise<void>;
}

const app = { root: "app@dev" };
const stage = { root: "app@pr-1" };
const object = (name: string, body = "") => `resource "terraform_data" "${name}" {\n${body}\n}`;
const runs = (command: string) => `provisioner "local-exec" { command = "${command}" }`;
const failed = (text: string | RegExp) => ({ ok: false, text: expect.stringMatching(text) });
const succeeded = (text: string | RegExp = "") => ({ ok: true, text: expect.stringMatching(text) });
const denied = failed('Denied by policy "closed"');
const secret = "hunter2-hunter2";

const because = (reason: string, ...names: FrontEndName[]) => Object.fromEntries(names.map((name) => [name, reason]));
const noSavedPlan = because("It saves no plan, and plans again after the merge.", "ci apply");
const noDestroy = because("It has no destroy mode.", "ci apply");
const ownLock = because("The server locks a workspace before a job starts. See tests/e2e/server.", "server");
const noRootsFile = {
  ...because("Without a root's name, the roots file gives it nothing.", "one root", "open"),
  ...because("A workspace has no roots file.", "server"),
};
const needsCode = because(
  "It runs only a root that has code.",
  "one root",
  "-root",
  "open",
  "open({ root })",
  "server",
);

const input = (name: string, root: string) => `input "${name}" {\n root = "${root}"\n output = "name"\n}`;

/** The root `app`, whose variable gets an output of `network`. */
const appOnNetwork = (world: World) => ({
  ...world.rootsFile(`root "app" {\n${input("network", "network")}\n}`),
  ...world.root("network", object("net"), 'output "name" { value = terraform_data.net.id }'),
  ...world.root("app", 'variable "network" {}', object("a", "input = var.network")),
});

const newObject = (world: World) => world.commit(world.root("app", object("a")));

async function holdLock(world: World) {
  const backend = await openBackendIn(sandbox({ "main.tf": world.bucket.block("app") }), world.env);
  const { locking } = (await backend.open("dev")).value;
  await locking.tryLock({ ...newLockInfo("OperationTypeApply", dialects.terraform), who: "other@runner" });
}

const openRoot = ({ directory, env }: World, root: string) => open({ directory, env, root });

/** The provisioner may have run, so the create is not safe to repeat. */
function killCreate(world: World) {
  world.commit(world.root("app", object("a", runs("exit 0"))));
  const objects = { "terraform_data.a": [{ kind: "unknownCreate", action: "create" }] };
  const state = { version: 4, serial: 1, lineage: "l", resources: [], landform_records: { version: 1, objects } };
  world.storeState(app.root, JSON.stringify(state));
}

function denyingPolicy({ outside }: World) {
  outside.write({ "deny.ts": 'export default { name: "closed", check: ({ deny }) => deny("Closed.") };' });
  return path.join(outside.directory, "deny.ts");
}

async function deployStage(world: World) {
  world.commit({
    ...world.rootsFile('root "app" { on_demand = { "pr-*" = "dev" } }'),
    ...world.root("app", object("a")),
  });
  await (await openRoot(world, stage.root)).apply();
}

async function destroyNetwork(world: World) {
  await world.deploy(appOnNetwork(world));
  await (await openRoot(world, "network@dev")).destroy();
}

const readsVault = ({ bucket }: World, more = "") => `data "terraform_remote_state" "vault" {
  backend   = "oci"
  workspace = "dev"
  config    = ${JSON.stringify(bucket.settings("vault"))}
  ${more}
}`;

const removal = 'removed {\n from = "old"\n destroy = true\n}';

const rows: readonly Row[] = [
  {
    guard: "a held lock stops an apply",
    except: ownLock,
    prepare: newObject,
    async test(world, { apply }) {
      await holdLock(world);
      expect(await apply(app)).toEqual(failed("locked by other@runner"));
      expect(world.objects(app.root)).toEqual([]);
    },
  },
  {
    guard: "a freeze stops an apply",
    except: ownLock,
    async prepare(world) {
      newObject(world);
      await (await openRoot(world, app.root)).state.freeze("An incident");
    },
    async test(world, { apply }) {
      expect(await apply(app)).toEqual(failed("Reason: An incident"));
      expect(world.objects(app.root)).toEqual([]);
    },
  },
  {
    guard: "a lock or a policy that comes after the plan stops a saved plan",
    except: noSavedPlan,
    prepare: newObject,
    async test(world, { save, applySaved }, name) {
      expect(await save(app)).toEqual(succeeded());
      expect(await applySaved({ ...app, policy: denyingPolicy(world) })).toEqual(denied);
      if (!(name in ownLock)) {
        await holdLock(world);
        expect(await applySaved(app)).toEqual(failed("locked by other@runner"));
      }
      expect(world.objects(app.root)).toEqual([]);
    },
  },
  {
    guard: "a killed create is not repeated",
    prepare: killCreate,
    async test(world, { apply }) {
      expect(await apply(app)).toEqual(failed(/may (already exist|have been created)/));
      expect(world.objects(app.root)).toEqual([]);
    },
  },
  {
    guard: "a person can have a killed create repeated",
    except: because("Nobody answers a job. A person runs state recover.", "ci apply"),
    prepare: killCreate,
    async test(world, { apply }) {
      expect(await apply({ ...app, allowsUnknownCreates: true })).toEqual(succeeded());
      expect(world.objects(app.root)).toEqual(["a"]);
    },
  },
  {
    guard: "an unconfirmed object fails an apply, and is recorded",
    async prepare(world) {
      const volume = (generation) => world.root("app", volumeWithFile(`${world.outside.directory}/note`, generation));
      await world.deploy(volume(1));
      world.commit(volume(2));
    },
    async test(world, { apply }) {
      expect(await apply(app)).toEqual(failed("Objects were lost with a replaced object"));
      expect(world.state(app.root)).toContain("unconfirmed");
    },
  },
  {
    guard: "a policy stops an apply",
    prepare: newObject,
    async test(world, { apply }) {
      expect(await apply({ ...app, policy: denyingPolicy(world) })).toEqual(denied);
      expect(world.objects(app.root)).toEqual([]);
    },
  },
  {
    guard: "a policy in HCL stops the change whose value the plan did not know",
    prepare: (world) => world.commit(world.root("app", object("a"), object("b", "input = terraform_data.a.id"))),
    async test(world, { apply }) {
      const enforce = 'enforce {\n condition = attrs.input == null || attrs.input == "x"\n error_message = "No ID."\n}';
      world.outside.write({ "late.policy.hcl": `resource_policy "terraform_data" "late" {\n${enforce}\n}` });
      const policy = path.join(world.outside.directory, "late.policy.hcl");
      expect(await apply({ ...app, policy })).toEqual(
        failed(/Denied by policy "resource_policy.terraform_data.late".*No ID/s),
      );
      expect(world.objects(app.root)).toEqual(["a"]);
    },
  },
  {
    guard: "a policy stops a destroy",
    except: noDestroy,
    prepare: (world) => world.deploy(world.root("app", object("a"))),
    async test(world, { apply }) {
      expect(await apply({ ...app, destroys: true, policy: denyingPolicy(world) })).toEqual(denied);
      expect(world.objects(app.root)).toEqual(["a"]);
    },
  },
  {
    guard: "a missing output stops an apply",
    except: noRootsFile,
    prepare: (world) => world.commit(appOnNetwork(world)),
    async test(world, { apply }) {
      expect(await apply(app)).toEqual(failed("Missing output"));
      expect(world.objects(app.root)).toEqual([]);
    },
  },
  {
    guard: "a missing output does not stop a destroy",
    except: { ...noRootsFile, ...noDestroy },
    prepare: destroyNetwork,
    async test(world, { apply }) {
      expect(await apply({ ...app, destroys: true })).toEqual(succeeded());
      expect(world.objects(app.root)).toEqual([]);
    },
  },
  {
    guard: "a missing output does not stop a saved destroy",
    except: { ...noRootsFile, ...noDestroy },
    prepare: destroyNetwork,
    async test(world, { save, applySaved }) {
      expect(await save({ ...app, destroys: true })).toEqual(succeeded());
      expect(await applySaved(app)).toEqual(succeeded());
      expect(world.objects(app.root)).toEqual([]);
    },
  },
  {
    guard: "a destroy names the dependents that it leaves",
    except: { ...noRootsFile, ...noDestroy },
    prepare: (world) => world.deploy(appOnNetwork(world)),
    async test(_, { apply }) {
      expect(await apply({ root: "network@dev", destroys: true })).toEqual(succeeded("not selected: app@dev"));
    },
  },
  {
    guard: "a destroy ends a stage",
    except: { ...noRootsFile, ...noDestroy },
    prepare: deployStage,
    async test(world, { apply }) {
      expect(world.objects(stage.root)).toEqual(["a"]);
      expect(await apply({ ...stage, destroys: true })).toEqual(succeeded());
      expect(world.state(stage.root)).toBeUndefined();
    },
  },
  {
    guard: "a saved destroy ends a stage",
    except: { ...noRootsFile, ...noDestroy },
    prepare: deployStage,
    async test(world, { save, applySaved }) {
      expect(await save({ ...stage, destroys: true })).toEqual(succeeded());
      expect(world.objects(stage.root)).toEqual(["a"]);
      expect(await applySaved(stage)).toEqual(succeeded());
      expect(world.state(stage.root)).toBeUndefined();
    },
  },
  {
    guard: "a removed root is destroyed only if its block says so",
    except: needsCode,
    async prepare(world) {
      await world.deploy({
        ...world.root("app"),
        ...world.root("old", object("o")),
        ...world.root("kept", object("k")),
      });
      world.commit({ old: null, kept: null, ...world.rootsFile(removal) });
    },
    async test(world, { apply }) {
      expect(await apply({})).toEqual(succeeded());
      expect([world.objects("old@dev"), world.objects("kept@dev")]).toEqual([[], ["k"]]);
    },
  },
  {
    guard: "a removed root outlives a former user that is unfinished",
    except: needsCode,
    async prepare(world) {
      const userOf = (root: string) => `root "app" {\n${input("host", root)}\n}`;
      const host = (root: string) =>
        world.root(root, object(root), `output "name" { value = terraform_data.${root}.id }`);
      const user = ['variable "host" {}', object("a", "input = var.host")];
      await world.deploy({ ...world.rootsFile(userOf("old")), ...host("old"), ...world.root("app", ...user) });
      // The key is unknown until the new host exists, so this object waits for the second round, in which it fails.
      const late = object("late", `for_each = toset([var.host])\n${runs("exit 1")}`);
      world.commit({
        old: null,
        ...world.rootsFile(userOf("new"), removal),
        ...host("new"),
        ...world.root("app", ...user, late),
      });
    },
    async test(world, { apply }) {
      expect(await apply({})).toEqual(failed("local-exec provisioner error"));
      expect(world.objects("old@dev")).toEqual(["old"]);
    },
  },
  {
    guard: "a renamed root is not created twice",
    except: because("A workspace keeps its state, whatever its directory is called.", "server"),
    async prepare(world) {
      const objects = [object("a", 'input = "one"'), object("b", 'input = "two"')];
      await world.deploy(world.root("app", ...objects));
      world.commit({ app: null, ...world.root("service", ...objects) });
    },
    async test(world, { apply }) {
      expect(await apply({ root: "service@dev" })).toEqual(failed("Objects would be created twice"));
      expect(world.objects("service@dev")).toEqual([]);
    },
  },
  {
    guard: "a saved plan hides another root's secret",
    except: noSavedPlan,
    async prepare(world) {
      await world.deploy(world.root("vault", `output "token" {\n value = "${secret}"\n sensitive = true\n}`));
      const token = "data.terraform_remote_state.vault.outputs.token";
      const value = `["shown", ${token}]`;
      const user = object("a", `input = ${value}\n${runs(`echo \${${token}}`)}`);
      const keyed = object("keyed", `for_each = toset([${token}])`);
      const late = readsVault(world, "depends_on = [terraform_data.a]").replace('"vault" {', '"late" {');
      const outputs = `output "copy" { value = ${value} }\noutput "late" { value = ${token.replace("vault", "late")} }`;
      world.commit(world.root("app", readsVault(world), user, keyed, late, outputs));
    },
    async test(world, own, name) {
      // The library follows secrets only on request, but it must keep hiding what the command has hidden.
      const command = { open: "one root", "open({ root })": "-root" }[name];
      const saved = await (command ? frontEnds[command](world) : own).save(app);
      const applied = await own.applySaved(app);
      expect([saved, applied]).toEqual([succeeded(), succeeded("shown")]);
      expect(saved.text + applied.text).not.toContain(secret);
      expect(world.state(app.root)).toContain(secret);
    },
  },
];

let bucket: Bucket;
beforeAll(async () => {
  bucket = await startOci();
});
afterAll(() => bucket.close());

describe.each(rows.map((row) => [row.guard, row] as const))("%s", (_, { except = {}, prepare, test }) => {
  let world: World;
  let restore: () => void;
  const cleanUps: (() => void)[] = [];
  beforeAll(async () => {
    world = createWorld(bucket, (cleanUp) => cleanUps.push(cleanUp));
    await prepare(world);
    // This initializes every root.
    await openAll({ directory: world.directory, env: world.env });
    restore = world.snapshot();
  });
  afterAll(() => {
    for (const cleanUp of cleanUps) cleanUp();
  });

  for (const [name, start] of Object.entries(frontEnds).filter(([each]) => !(each in except))) {
    it(name, () => {
      restore();
      return test(world, start(world), name);
    });
  }
});

it("the server hides a secret output that it reads only during the apply", async () => {
  const world = createWorld(bucket, onTestFinished);
  await world.deploy(world.root("vault", `output "token" { value = "${secret}" }`));
  const copy = 'output "copy" { value = ["shown", data.terraform_remote_state.vault.outputs.token] }';
  world.commit(world.root("app", object("a"), readsVault(world, "depends_on = [terraform_data.a]"), copy));
  const ending = await frontEnds.server(world).apply({ ...app, secretOutputs: ["token"] });
  expect(ending).toEqual(succeeded(/Apply complete.*copy = /s));
  expect(ending.text).not.toContain(secret);
});

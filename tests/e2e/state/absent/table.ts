// Everything that a command reads and could find absent. Each cell stops the command, or says why it may go on.
import { execFileSync } from "node:child_process";
import { globSync, readdirSync } from "node:fs";
import path from "node:path";
import { zipOf } from "../../../support/archives.js";
import { platform } from "../../../support/provider-mirror.js";
import { unzip } from "../../../support/unzip.js";
import { remoteState, resource, s3, state, stateWithZone, type World } from "./world.js";

export const conditions = ["missing", "denied", "truncated", "stale", "later"] as const;

interface Cell {
  readonly damage: (world: World) => unknown;
  /** Why the command may go on. Without a reason, it must fail before any change. */
  readonly isSafeBecause?: string;
  readonly says: RegExp;
  /** Replaces the row's command. */
  readonly command?: string;
  /** Replaces the row's place. */
  readonly place?: string;
}

interface Row extends Record<(typeof conditions)[number], Cell> {
  readonly name: string;
  /** What the cells damage. A command that stops must leave it as it is, also if it is missing. */
  readonly place: string;
  readonly prepare: (world: World) => unknown;
  readonly command: string;
  readonly isReadByTerraform?: true;
}

const stops = (damage: Cell["damage"], says: RegExp, more = {}): Cell => ({ damage, says, ...more });
const goesOn = (damage: Cell["damage"], says: RegExp, isSafeBecause: string, more = {}): Cell => ({
  damage,
  says,
  isSafeBecause,
  ...more,
});

const removing = (place: string) => (world: World) => world.remove(place);
const denying = (place: string) => (world: World) => world.deny(place);
const truncating = (place: string, count?: number) => (world: World) => world.truncate(place, count);
const writing = (place: string, text: string) => (world: World) => world.write({ [place]: text });
const editing = (place: string, from: string | RegExp, to: string) => (world: World) => world.edit(place, from, to);
const raisingVersion = (place: string) => editing(place, /"version": ?\d+/, '"version":9');

/** Write the files, and run the commands. */
const having =
  (files: Readonly<Record<string, string>>, ...commands: string[]) =>
  (world: World) => {
    world.write(files);
    return world.ok(...commands);
  };

const apply = "apply -auto-approve";
const [a, b] = [resource("a"), resource("b")];
const denial = /permission denied|AccessDenied|403/i;
const malformed = /Unsupported state file format|pars|JSON/;
const laterFormat = /version 9/;
const addsOne = /1 added, 0 changed, 0 destroyed/;

function ownState(name: string, place: string, backend: string): Row {
  return {
    name,
    place,
    isReadByTerraform: true,
    prepare: having({ "main.tf": backend + a + b, [place]: state() }, "init"),
    command: apply,
    missing: goesOn(removing(place), /2 added/, "every root starts without one, and the plan shows each create"),
    denied: stops(denying(place), denial),
    truncated: stops(truncating(place), malformed),
    stale: stops(
      async (world) => {
        await world.ok("plan -out=plan");
        world.edit(place, /"serial": ?3/, '"serial":2');
      },
      /Saved plan is stale/,
      { command: "apply plan" },
    ),
    later: stops(raisingVersion(place), laterFormat),
  };
}

const prod = "s3:env:/prod/app";
const selectedWorkspace: Row = {
  name: "the selected workspace",
  place: prod,
  isReadByTerraform: true,
  prepare: having({ "main.tf": s3("app") + a, [prod]: state(), "s3:env:/dev/app": state() }),
  command: "TF_WORKSPACE=prod init",
  missing: stops(removing(prod), /workspace "prod" does not exist/),
  denied: stops(denying(prod), denial),
  truncated: stops(writing(".terraform/environment", "pr"), /workspace "pr" does not exist/, { command: "init" }),
  stale: stops(
    async (world) => {
      await world.ok("init", "workspace select prod");
      world.remove(prod);
    },
    /workspace "prod" does not exist/,
    { command: "init" },
  ),
  later: stops(raisingVersion(prod), laterFormat),
};

const upstream = "s3:env:/prod/network";
const network = (zone: string) => `${s3("network")}output "zone" { value = "${zone}" }\n`;
const disk = (zone: string) => `${s3("app")}resource "terraform_data" "disk" { input = "in \${${zone}}" }\n`;
const zoneVariable = 'variable "zone" { default = "none" }\n';
const readsZone = remoteState('"prod"') + disk('try(data.terraform_remote_state.network.outputs.zone, "none")');

/** `app` reads the output of `network`, whose workspace is `prod`. */
function upstreamWorkspace(name: string, files: Record<string, string>, init: string, command: string): Row {
  return {
    name: `another root's workspace, ${name}`,
    place: upstream,
    async prepare(world) {
      const states = { [upstream]: stateWithZone(), "s3:env:/prod/app": state({ resources: [] }) };
      world.env.TF_WORKSPACE = "prod";
      await having({ "network/main.tf": network("a"), ...states, ...files }, init)(world);
      // Terraform would create the workspace that it reads, and take it for empty.
      if (world.isReference) world.denials.push(/^PUT env:\/prod\/network/);
    },
    command,
    missing: stops(removing(upstream), /workspace new prod/),
    denied: stops(denying(upstream), denial),
    truncated: stops(truncating(upstream), malformed),
    stale: goesOn(
      writing("network/main.tf", network("b")),
      /"in a"/,
      "its state says what exists, while its code is not applied",
    ),
    later: stops(raisingVersion(upstream), laterFormat),
  };
}

const linked = {
  "app/main.tf": zoneVariable + disk("var.zone"),
  "landform.roots.hcl": 'root "network" {}\nroot "app" {\ninput "zone" {\nroot = "network"\noutput = "zone"\n}\n}\n',
};
const units = {
  "network/terragrunt.hcl": "",
  "app/main.tf": zoneVariable + disk("var.zone"),
  "app/terragrunt.hcl": `dependency "network" { config_path = "../network" }
inputs = { zone = try(dependency.network.outputs.zone, "none") }\n`,
};

const local = "terraform.tfstate";
const output: Row = {
  name: "an output",
  place: local,
  isReadByTerraform: true,
  prepare: having({ "main.tf": 'output "zone" { value = "a" }', [local]: stateWithZone() }),
  command: "output -raw zone",
  missing: stops(editing(local, '"zone"', '"other"'), /Output "zone" not found/),
  denied: stops(denying(local), denial),
  truncated: stops(truncating(local), malformed),
  stale: goesOn(editing("main.tf", '"a"', '"b"'), /^a$/, "the command shows what was applied"),
  later: stops(editing(local, '"string"', '"hologram"'), /Invalid output value type/),
};

const record = ".terraform/terraform.tfstate";
const backendRecord: Row = {
  name: "the record of the backend",
  place: record,
  isReadByTerraform: true,
  prepare: having({ "main.tf": s3("app") + a, "s3:app": state() }, "init"),
  command: apply,
  missing: stops(removing(record), /Backend initialization required/),
  denied: stops(denying(record), denial),
  truncated: stops(truncating(record), /invalid syntax/),
  stale: stops(writing("main.tf", s3("other") + a), /Backend initialization required/),
  later: stops(raisingVersion(record), laterFormat),
};

const begun = (name: string) => ({ action: "create", address: `terraform_data.${name}` });
/** Its provisioner may have run, so an apply does not repeat an interrupted create. */
const provisionedB = b.replace("{}", '{\nprovisioner "local-exec" { command = "exit 0" }\n}');
const mayExist = /Objects may already exist/;
const unreadableJournal = /journal of an interrupted run cannot be read/;

/** A killed apply was creating `name`. */
function journalOf(name: string, start = {}): string {
  const lines = [
    { kind: "start", version: 1, lineage: "l", serial: 3, pid: 2 ** 30, ...start },
    { kind: "begin", ...begun(name) },
    { kind: "end", address: begun(name).address },
  ];
  return lines.map((line) => `${JSON.stringify(line)}\n`).join("");
}
const withoutEnd = (journal: string) => journal.replace(/.*\n$/, "");

const journal = "terraform.tfstate.journal";
const journalFile: Row = {
  name: "a journal file",
  place: journal,
  prepare: having({ "main.tf": a + provisionedB, [local]: state(), [journal]: withoutEnd(journalOf("b")) }),
  command: apply,
  missing: goesOn(removing(journal), addsOne, "an apply deletes its journal once the state has everything"),
  denied: stops(denying(journal), unreadableJournal),
  truncated: stops(writing(journal, journalOf("b").slice(0, -9)), mayExist, { place: "main.tf" }),
  stale: goesOn(writing(journal, withoutEnd(journalOf("a", { serial: 2 }))), addsOne, "the state has its object"),
  later: stops(raisingVersion(journal), unreadableJournal),
};

const batch = "s3:app.landform.journal-ab12-0-0-1";
const batchOf = (name: string, start = {}) =>
  withoutEnd(journalOf(name, { pid: undefined, run: "ab12", position: 1, records: 1, ...start }));
const journalInBackend: Row = {
  name: "a journal beside a remote state",
  place: batch,
  async prepare(world) {
    await having({ "main.tf": s3("app") + a + provisionedB, "s3:app": state() }, "init")(world);
    world.write({ [batch]: batchOf("b") });
  },
  command: apply,
  missing: goesOn(removing(batch), addsOne, "an apply deletes its journal once the state has everything"),
  denied: stops(denying(batch), unreadableJournal),
  truncated: stops(writing(batch, `${batchOf("b", { records: 2 })}{"kind":"obj`), mayExist, { place: "main.tf" }),
  stale: goesOn(writing(batch, batchOf("a", { serial: 2 })), addsOne, "the state has its object"),
  later: stops(raisingVersion(batch), unreadableJournal),
};

/** A member of the state that says that a create has no known result. */
function stateMember(member: string, listing: (name: string) => object, damaged: object): Row {
  const storing = (value?: object) => writing(local, state({ [member]: value }));
  return {
    name: `the state's ${member}`,
    place: local,
    prepare: having({ "main.tf": a + b, [local]: state({ [member]: listing("b") }) }),
    command: apply,
    missing: goesOn(storing(), addsOne, "a state has it only while something is unsettled"),
    denied: stops(denying(local), denial),
    truncated: stops(storing(damaged), /is damaged/),
    stale: goesOn(storing(listing("a")), addsOne, "the state has its object"),
    later: stops(storing({ ...listing("b"), version: 9 }), /later version/),
  };
}

const marks = "s3:app.landform.marks";
const password = "vq7plx29tmzr4kd8";
const client = (url: string) => `resource "terraform_data" "client" { input = "${url}" }\n`;
const hidingOldValue = (damage: Cell["damage"]) =>
  goesOn(damage, new RegExp(`^(?!.*${password}).*1 to change`), "the plan hides the old value");
const marksRecord: Row = {
  name: "the record of marks",
  place: marks,
  async prepare(world) {
    const outputs = { password: { value: password, type: "string", sensitive: true } };
    const files = {
      "s3:network": state({ resources: [], outputs }),
      "main.tf": s3("app") + remoteState('"default"'),
      "client.tf": client("app:${data.terraform_remote_state.network.outputs.password}@db"),
    };
    await having(files, "init", apply)(world);
    world.write({ "client.tf": client("app@db") });
  },
  command: "plan",
  missing: hidingOldValue(removing(marks)),
  denied: hidingOldValue(denying(marks)),
  truncated: hidingOldValue(truncating(marks)),
  stale: hidingOldValue(editing("s3:app", /"serial": ?\d+/, '"serial":99')),
  later: hidingOldValue(raisingVersion(marks)),
};

const lock = "s3:app.tflock";
const lockOf = (more = {}) =>
  JSON.stringify({ ID: "x", Operation: "OperationTypeApply", Info: "", Created: new Date(), ...more });
const isLocked = /Error acquiring the state lock/;
const stateLock: Row = {
  name: "a state's lock",
  place: lock,
  isReadByTerraform: true,
  async prepare(world) {
    await having({ "main.tf": s3("app") + a + b, "s3:app": state() }, "init")(world);
    world.write({ [lock]: lockOf() });
  },
  command: apply,
  missing: goesOn(removing(lock), addsOne, "only one run can create it"),
  denied: stops(denying(lock), isLocked),
  truncated: stops(truncating(lock), isLocked),
  stale: stops(writing(lock, lockOf({ Created: "2020-01-01T00:00:00Z" })), isLocked),
  later: stops(writing(lock, lockOf({ Version: "9.0.0", Format: 9 })), isLocked),
};

const heartbeat = "s3:app.landform.heartbeat";
const lockHeartbeat: Row = {
  name: "the heartbeat of an expired lock",
  place: lock,
  async prepare(world) {
    await stateLock.prepare(world);
    world.write({
      [lock]: lockOf({ Info: "landform run x, with a lease of 1s" }),
      [heartbeat]: JSON.stringify({ version: 2, lockId: "x", time: 1, leaseMs: 1000, mayHaveBegun: false }),
    });
  },
  command: apply,
  missing: stops(removing(heartbeat), isLocked),
  denied: stops(denying(heartbeat), isLocked),
  truncated: stops(truncating(heartbeat), isLocked),
  stale: stops(editing(heartbeat, '"x"', '"earlier"'), isLocked),
  later: stops(raisingVersion(heartbeat), isLocked),
};

const providerLock = ".terraform.lock.hcl";
const requiring = (version: string) =>
  `terraform {\nrequired_providers {\nx = { source = "example.com/acme/x", version = "${version}" }\n}\n}\n`;
const providerPackage = `plugins/example.com/acme/x/1.0.0/${platform}/terraform-provider-x`;
const dependencyLockFile: Row = {
  name: "the dependency lock file",
  place: providerLock,
  isReadByTerraform: true,
  prepare: having({ "main.tf": requiring("1.0.0"), [providerPackage]: "" }, "init -plugin-dir=plugins"),
  command: apply,
  missing: stops(removing(providerLock), /Inconsistent dependency lock file/),
  denied: stops(denying(providerLock), /lock|read/i),
  truncated: stops(truncating(providerLock, 8), /Unterminated|Unclosed|Invalid|Missing/),
  stale: stops(writing("main.tf", requiring("2.0.0")), /Inconsistent dependency lock file/),
  later: stops(editing(providerLock, "hashes", "signatures = []\nhashes"), /Unsupported argument/),
};

const calling = (world: World, tag: string) =>
  `module "m" { source = "git::file://${world.directory}/module?ref=${tag}" }\n`;

/** A root that calls `v1` of a module in Git, whose `v2` has one more object. */
async function prepareModule(world: World, ...commands: string[]) {
  const git = (...words: string[]) =>
    execFileSync("git", ["-c", "user.name=a", "-c", "user.email=a@example.com", ...words], {
      cwd: path.join(world.directory, "module"),
      stdio: "ignore",
    });
  for (const [tag, text] of Object.entries({ v1: a, v2: a + b })) {
    world.write({ "module/main.tf": text });
    for (const line of ["init", "add .", `commit -m ${tag}`, `tag ${tag}`]) git(...line.split(" "));
  }
  await having({ "main.tf": calling(world, "v1") }, "init", ...commands)(world);
}
const callingV2 = (world: World) => world.write({ "main.tf": calling(world, "v2") });

const manifest = ".terraform/modules/modules.json";
const moduleManifest: Row = {
  name: "the list of installed modules",
  place: manifest,
  isReadByTerraform: true,
  prepare: prepareModule,
  command: apply,
  missing: stops(removing(manifest), /Module not installed/),
  denied: stops(denying(manifest), denial),
  truncated: stops(truncating(manifest), /manifest/i),
  stale: stops(callingV2, /Module source has changed/),
  later: goesOn(editing(manifest, "{", '{"Format":9,'), addsOne, "each entry is compared with its module call"),
};

const moduleLock = ".landform.lock.hcl";
const moduleLockFile: Row = {
  name: "the module lock file",
  place: moduleLock,
  prepare: (world) => prepareModule(world, "modules lock"),
  command: "init -lockfile=readonly",
  missing: goesOn(removing(moduleLock), /initialized/, "a root locks its modules only by committing that file"),
  denied: stops(denying(moduleLock), denial),
  truncated: stops(truncating(moduleLock, 8), /Unterminated|Unclosed|Invalid|Missing/),
  stale: stops(callingV2, /lock/i),
  later: stops(editing(moduleLock, "format_version = 1", "format_version = 9"), /Unsupported module lock file/),
};

const savedPlan: Row = {
  name: "a saved plan",
  place: "plan",
  isReadByTerraform: true,
  prepare: having({ "main.tf": a + b, [local]: state() }, "plan -out=plan"),
  command: "apply plan",
  missing: stops(removing("plan"), /no such file/),
  denied: stops(denying("plan"), denial),
  truncated: stops(truncating("plan"), /zip|plan file/),
  stale: stops((world) => world.ok(apply), /Saved plan is stale/),
  later: stops(async (world) => {
    const unpacked = path.join(world.directory, "unpacked");
    await unzip(path.join(world.directory, "plan"), unpacked);
    const entries = readdirSync(unpacked, { recursive: true, withFileTypes: true })
      .filter((entry) => entry.isFile())
      .map((entry) => path.relative(unpacked, path.join(entry.parentPath, entry.name)))
      .map((name) => ({ name, content: world.read(path.join("unpacked", name)) }));
    // The message starts with the tag of its version, and then the number.
    entries.find(({ name }) => name === "tfplan").content[1] = 9;
    world.write({ plan: zipOf(entries) });
  }, laterFormat),
};

const generated = "generated.tf";
/** Do something to that file in the unit's working copy. */
const inWorkingCopy = (damage: (place: string) => Cell["damage"]) => (world: World) =>
  damage(globSync(`.terragrunt-cache/*/*/${generated}`, { cwd: world.directory })[0])(world);
const generating = (text: string) =>
  `generate "a" {\npath = "${generated}"\nif_exists = "overwrite"\ncontents = ${JSON.stringify(text)}\n}\n`;
const isRegenerated = "every command generates it again";
const generatedFile: Row = {
  name: "a file that a unit generates",
  place: local,
  prepare: having({ "terragrunt.hcl": generating(a), "main.tf": "" }, "init"),
  command: apply,
  missing: goesOn(inWorkingCopy(removing), addsOne, isRegenerated),
  denied: stops(inWorkingCopy(denying), denial),
  truncated: goesOn(inWorkingCopy(truncating), addsOne, isRegenerated),
  stale: goesOn(writing("terragrunt.hcl", generating(a + b)), /2 added/, isRegenerated),
  later: goesOn(
    inWorkingCopy((place) => writing(place, "hologram {}\n")),
    addsOne,
    isRegenerated,
  ),
};

const stacks = "infra/cdktf.out";
const stackFile = `${stacks}/stacks/shop/cdk.tf.json`;
const stackWith = (...names: string[]) =>
  JSON.stringify({ resource: { terraform_data: Object.fromEntries(names.map((name) => [name, {}])) } });
const isSynthesized = "the command runs the app again";
const appStack: Row = {
  name: "a stack of a CDKTF app further down",
  place: `${stacks}/stacks/shop/terraform.tfstate`,
  prepare: having(
    {
      "infra/cdktf.json": '{ "app": "cp -r .next/. cdktf.out" }',
      "infra/.next/manifest.json": '{ "stacks": { "shop": { "workingDirectory": "stacks/shop" } } }',
      "infra/.next/stacks/shop/cdk.tf.json": stackWith("a"),
    },
    "-chdir=infra init -all",
  ),
  command: `${apply} -all`,
  missing: goesOn(removing(stackFile), addsOne, isSynthesized),
  denied: stops(denying(stackFile), /Failed to synthesize/),
  truncated: goesOn(truncating(stackFile), addsOne, isSynthesized),
  stale: goesOn(writing(stackFile, stackWith("a", "b")), addsOne, isSynthesized),
  later: goesOn(writing(stackFile, '{ "hologram": {} }'), addsOne, isSynthesized),
};

export const table: readonly Row[] = [
  ownState("a local state", local, ""),
  ownState("a remote state", "s3:app", s3("app")),
  selectedWorkspace,
  {
    ...upstreamWorkspace("alone", { "app/main.tf": readsZone }, "-chdir=app init", `-chdir=app ${apply}`),
    isReadByTerraform: true,
  },
  upstreamWorkspace("with -all", { "app/main.tf": readsZone }, "init -all", `${apply} -all -root=app`),
  upstreamWorkspace("through an input with -all", linked, "init -all", `${apply} -all -root=app`),
  upstreamWorkspace("through an input with -root", linked, "init -all", `-root=app ${apply}`),
  upstreamWorkspace("as a unit's dependency", units, "-chdir=app init", `-chdir=app ${apply}`),
  output,
  backendRecord,
  journalFile,
  journalInBackend,
  stateMember("landform_journal", (name) => ({ version: 1, unresolved: [begun(name)] }), { version: 1 }),
  stateMember(
    "landform_records",
    (name) => ({ version: 1, objects: { [begun(name).address]: [{ kind: "unknownCreate", action: "create" }] } }),
    { version: 1 },
  ),
  marksRecord,
  stateLock,
  lockHeartbeat,
  dependencyLockFile,
  moduleManifest,
  moduleLockFile,
  savedPlan,
  generatedFile,
  appStack,
];

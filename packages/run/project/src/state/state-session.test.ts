import { existsSync, mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { stringValue } from "@landform/cty";
import { invariant } from "@landform/diagnostics";
import type { Dialect } from "@landform/dialect";
import { dialects } from "@landform/dialect";
import { emptyState, readStateFile, type State } from "@landform/state";
import { describe, expect, it, vi } from "vitest";
import { useOwnFolders } from "../../../../../tests/own-folder.js";
import { initProject } from "../init/init-project.js";
import { openProject } from "../open-project.js";
import { stateMismatches } from "../plan/plan-metadata.js";
import { withBackend } from "../project.js";
import { applyPlan, importIntoState, planProject } from "../run-operation.js";
import { JournalWriter } from "./journal/journal-text.js";
import { recoverState } from "./journal/recover-state.js";
import { adoptPending, findPending } from "./journal/resolve-pending.js";
import type { StateOptions } from "./state-options.js";
import { StateSession } from "./state-session.js";

useOwnFolders();

const variables = new Map();

async function open(options: StateOptions = {}, dialect: Dialect = dialects.tofu) {
  const { value: project } = await openProject({ dialect, directory: "." });
  const { value: session } = await StateSession.open(project, { writesUnlocked: true, ...options });
  invariant(session !== undefined, "the state can be opened");
  return { project, session };
}

async function planned(source: string, options?: StateOptions) {
  writeFileSync("main.tf", source);
  const { project, session } = await open(options);
  const { value: plan } = await planProject(project, session, { variables });
  invariant(plan !== undefined, "the configuration is valid");
  return { project, session, plan, apply: () => applyPlan(project, session, plan, { variables }) };
}

/** An apply that has journaled all its changes and written no snapshot. */
async function unsavedApply(source: string, options?: StateOptions): Promise<StateSession> {
  const { session, apply } = await planned(source, options);
  vi.spyOn(session, "checkpoint").mockReturnValue();
  vi.spyOn(session, "save").mockResolvedValue({ diagnostics: [] });
  await apply();
  return session;
}

const resource = (name: string, input = name) => `resource "terraform_data" "${name}" { input = "${input}" }\n`;
const moved = (from: string, to: string) => `moved {\nfrom = terraform_data.${from}\nto = terraform_data.${to}\n}\n`;
const addresses = async (options?: StateOptions) => [...(await open(options)).session.manager.state.resources.keys()];

const withOutput = (text: string): State => ({
  ...emptyState,
  outputs: new Map([["o", { value: stringValue(text), sensitive: false }]]),
});

it("raises the serial once in a short apply, as OpenTofu does", async () => {
  const { session } = await open();
  session.startApply(emptyState);
  session.checkpoint(() => withOutput("first"));
  session.countChange();
  await session.save(withOutput("last"));
  expect(session.manager.serial).toBe(1);
});

it.each([dialects.tofu, dialects.terraform])(
  "gives each snapshot of an apply its own serial: $name",
  async (dialect) => {
    const { session } = await open({}, dialect);
    session.startApply(emptyState);
    for (const [index, text] of ["first", "second"].entries()) {
      session.checkpoint(() => withOutput(text));
      await vi.waitFor(() => expect(session.manager.serial).toBe(index + 1), { timeout: 30_000 });
    }
    session.countChange();
    await session.save(withOutput("last"));
    expect(JSON.parse(readFileSync("terraform.tfstate", "utf8"))).toMatchObject({ serial: 3 });
  },
);

it.each([dialects.tofu, dialects.terraform])(
  "gives serial 1 to a first apply that creates nothing: $name",
  async (dialect) => {
    const { plan } = await planned(resource("a"));
    const { session } = await open({}, dialect);
    const journal = session.startApply(emptyState);
    for (const { address } of plan.changes) {
      await journal?.begin({ address, action: "create" });
      journal?.end({ address, action: "create" });
    }
    await session.save(emptyState);
    expect([session.manager.serial, existsSync("terraform.tfstate.backup")]).toEqual([1, false]);
  },
);

it("does not save the imports and moves of a plan that is rejected", async () => {
  await (await planned(resource("old"))).apply();
  const imported = `${resource("a")}import {\nto = terraform_data.a\nid = "x"\n}\n`;
  const failing = 'output "o" { value = tonumber(terraform_data.a.id) }';
  const { session, apply } = await planned(resource("new") + moved("old", "new") + imported + failing);
  expect((await apply()).diagnostics).toMatchObject([{ summary: "Cannot apply incomplete plan" }]);
  await session.close();
  expect(await addresses()).toEqual(["terraform_data.old"]);
});

it.each(["complete", "partial"])("accepts the errored.tfstate of a local state with a %s journal", async (journal) => {
  await (await planned(resource("old"))).apply();
  const { project, session, plan } = await planned(resource("old") + resource("a") + resource("b"), {
    local: { backupPath: "blocked/backup" },
  });
  const format = vi.spyOn(JournalWriter.prototype, "format");
  // The journal ends after the first change.
  vi.spyOn(session, "checkpoint").mockImplementation(() => {
    writeFileSync("blocked", "");
    if (journal === "partial")
      format.mockImplementation(() => {
        throw new Error("the disk is full");
      });
  });
  await applyPlan(project, session, plan, { variables });
  await session.close();
  format.mockRestore();
  if (journal === "partial") await open();
  const { session: next } = await open();
  const { value: file } = readStateFile(readFileSync("errored.tfstate"), dialects.tofu);
  invariant(file !== undefined, "the errored state can be read");
  expect(next.manager.replace(file, { force: next.completesRecovery(file) })).toBeUndefined();
});

it.each([
  { state: "can", created: 1 },
  { state: "cannot", created: 0 },
])("starts $created changes without a journal file if the state $state be written", async ({ state, created }) => {
  const { session, apply } = await planned(resource("a"));
  const diskFull = { severity: "error", summary: "no space left on device", detail: "" } as const;
  if (state === "cannot") vi.spyOn(session.manager, "persist").mockResolvedValue([diskFull]);
  const format = vi.spyOn(JournalWriter.prototype, "format").mockImplementation(() => {
    throw new Error(diskFull.summary);
  });
  const result = await apply();
  format.mockRestore();
  expect(result.state.resources.size).toBe(created);
  expect(result.diagnostics.map(({ summary }) => summary)).toContain("Failed to write the journal");
});

it("finishes an apply whose journal cannot be deleted", async () => {
  const { session, apply } = await planned(resource("a"));
  vi.spyOn(session, "countChange").mockImplementation(() => {
    rmSync("terraform.tfstate.journal");
    mkdirSync("terraform.tfstate.journal");
  });
  expect((await apply()).diagnostics).toEqual([]);
});

describe("a second interrupt", () => {
  it("keeps an object that is created while the state is being saved", async () => {
    await (await planned("")).apply();
    const { project, session, plan } = await planned(resource("a"));
    const persist = session.manager.persist.bind(session.manager);
    vi.spyOn(session.manager, "persist").mockImplementationOnce((options) => applying.then(() => persist(options)));
    let exiting: Promise<unknown> | undefined;
    const onEvent = () => {
      exiting ??= Promise.all([session.saveLatest(), session.close()]);
    };
    const applying = applyPlan(project, session, plan, { variables, onEvent });
    expect((await applying).diagnostics).toMatchObject([{ summary: "State session is closed" }]);
    await exiting;
    expect(await addresses()).toEqual(["terraform_data.a"]);
  });

  it("does not replace the final state with an earlier checkpoint", async () => {
    const { session } = await open({}, dialects.terraform);
    session.startApply(emptyState);
    session.checkpoint(() => withOutput("first"));
    const saved = await Promise.all([session.save(withOutput("last")), session.saveLatest()]);
    expect(saved.flatMap(({ diagnostics }) => diagnostics)).toEqual([]);
    expect(JSON.parse(readFileSync("terraform.tfstate", "utf8"))).toMatchObject({ outputs: { o: { value: "last" } } });
  });
});

describe("the journal of an unsaved apply", () => {
  it("reports each unfinished create until its object is imported", async () => {
    const { project, session: killed, plan } = await planned(resource("a") + resource("b"));
    const journal = killed.startApply(plan.priorState);
    for (const { address } of plan.changes) await journal?.begin({ address, action: "create" });
    await killed.close();
    const reported = [];
    for (const { address } of plan.changes) {
      await importIntoState(project, (await open()).session, address, "id", { variables });
      const { diagnostics } = await StateSession.open(project, { writesUnlocked: true });
      reported.push(diagnostics.flatMap(({ detail }) => detail.match(/terraform_data\.\w/g)));
    }
    expect(reported).toEqual([["terraform_data.b"], []]);
  });

  it("is only a reminder of unfinished creates to a reader, once it has been recovered", async () => {
    const { project, session: killed, plan } = await planned(resource("a"));
    const [change] = plan.changes;
    invariant(change !== undefined, "an object is to be created");
    await killed.startApply(plan.priorState)?.begin({ address: change.address, action: "create" });
    await killed.close();
    const warnings = async () => (await open({ writesUnlocked: false })).session.journalWarnings;
    expect(await warnings()).toMatchObject([{ summary: "The state may be incomplete" }]);
    const { session } = await open();
    expect(await warnings()).toMatchObject([
      { summary: "An earlier run was interrupted", detail: expect.stringContaining("terraform_data.a (create)") },
    ]);
    await importIntoState(project, session, change.address, "id", { variables });
    expect(await warnings()).toEqual([]);
  });

  it("does not leave a moved object at its old address too", async () => {
    await (await planned(resource("old") + resource("other"))).apply();
    const source = resource("new", "changed") + resource("other") + moved("old", "new");
    await (await unsavedApply(source)).close();
    const { plan } = await planned(source);
    expect(plan.changes.map(({ change }) => change.action)).toEqual(["no-op", "no-op"]);
  });

  it.each([
    { last: "the request", lines: 2, deposed: 0, says: "may have been created" },
    { last: "the deposed object", lines: 3, deposed: 0, says: "may have been created" },
    { last: "the new object", lines: 4, deposed: 1, says: "still running when the apply stopped" },
  ])("recovers a create_before_destroy replacement that ends after $last", async ({ lines, deposed, says }) => {
    const source = (version: number) =>
      `resource "terraform_data" "a" {\ntriggers_replace = ${version}\nlifecycle { create_before_destroy = true }\n}`;
    await (await planned(source(1))).apply();
    const { project } = await open();
    await (await unsavedApply(source(2))).close();
    const file = "terraform.tfstate.journal";
    writeFileSync(file, `${readFileSync(file, "utf8").split("\n", lines).join("\n")}\n`);
    const { value: session, diagnostics } = await StateSession.open(project, { writesUnlocked: true });
    expect(diagnostics).toMatchObject([{ detail: expect.stringContaining(says) }]);
    const instance = session?.manager.state.resources.get("terraform_data.a")?.instances.get(undefined);
    expect(instance?.deposed.size).toBe(deposed);
  });

  it("is reported as incomplete if it is cut off", async () => {
    const { project } = await planned(resource("a"));
    await (await unsavedApply(resource("a"))).close();
    const file = "terraform.tfstate.journal";
    writeFileSync(file, readFileSync(file).subarray(0, -5));
    const { diagnostics } = await StateSession.open(project, { writesUnlocked: true });
    expect(diagnostics[0]?.summary).toBe("The journal of an interrupted run is incomplete");
  });

  const pending = async () =>
    (await findPending((await open({ recovers: false })).session)).value?.objects.map(({ address }) => address);
  const moveTo = (file: string, changedBackend: "copyStates" | "forget") => {
    writeFileSync("backend.tf", `terraform {\nbackend "local" { path = "${file}" }\n}`);
    return initProject({ dialect: dialects.tofu, changedBackend });
  };

  it("is only listed if the state is deleted, even if it was the first apply", async () => {
    await (await unsavedApply(resource("a"))).close();
    rmSync("terraform.tfstate");
    expect([await addresses(), await pending()]).toEqual([[], ["terraform_data.a"]]);
  });

  it("survives the deletion of the data directory", async () => {
    await (await unsavedApply(resource("a"))).close();
    rmSync(".terraform", { recursive: true, force: true });
    expect(await addresses()).toEqual(["terraform_data.a"]);
  });

  it("is found in the data directory, where earlier releases kept it", async () => {
    await (await unsavedApply(resource("a"))).close();
    mkdirSync(".terraform/journal", { recursive: true });
    renameSync("terraform.tfstate.journal", ".terraform/journal/default.jsonl");
    expect([await addresses(), existsSync(".terraform/journal")]).toEqual([["terraform_data.a"], false]);
  });

  it("does not advise adopting objects that all conflict, and refuses to", async () => {
    await (await unsavedApply(resource("a"))).close();
    await (await planned(resource("a"), { journal: false })).apply();
    const { project, session } = await open({ recovers: false });
    const { diagnostics } = await StateSession.open(project, { writesUnlocked: true });
    expect(diagnostics.map(({ detail }) => detail.match(/-adopt|-discard/g))).toEqual([["-discard"]]);
    expect((await adoptPending(session)).diagnostics).toMatchObject([{ summary: "Cannot adopt object" }]);
  });

  it("follows a migration while it is pending", async () => {
    await (await unsavedApply(resource("a"))).close();
    rmSync("terraform.tfstate");
    await (await planned(resource("b"))).apply();
    expect((await moveTo("moved.tfstate", "copyStates")).diagnostics).toMatchObject([
      { summary: "An earlier run was interrupted" },
    ]);
    expect([await addresses(), await pending()]).toEqual([["terraform_data.b"], ["terraform_data.a"]]);
  });

  it("is named by -reconfigure, which leaves it with its state", async () => {
    await moveTo("first.tfstate", "forget");
    await (await unsavedApply(resource("a"))).close();
    expect((await moveTo("second.tfstate", "forget")).diagnostics).toMatchObject([
      {
        summary: "Journals stay with the previous backend",
        detail: expect.stringContaining("- first.tfstate.journal"),
      },
    ]);
    expect((await moveTo("first.tfstate", "forget")).diagnostics).toEqual([]);
    expect(await addresses()).toEqual(["terraform_data.a"]);
  });

  it("is recovered only into its own state file", async () => {
    await (await unsavedApply(resource("a"), { local: { statePath: "dev.tfstate" } })).close();
    expect(await addresses()).toEqual([]);
    expect(await addresses({ local: { statePath: "prod.tfstate" } })).toEqual([]);
    expect(await addresses({ local: { statePath: "./dev.tfstate" } })).toEqual(["terraform_data.a"]);
  });

  it("is recovered before its state is migrated", async () => {
    await (await unsavedApply(resource("a"))).close();
    writeFileSync("backend.tf", 'terraform {\nbackend "local" { path = "moved.tfstate" }\n}');
    const { diagnostics } = await initProject({ dialect: dialects.tofu, changedBackend: "copyStates" });
    expect(diagnostics).toMatchObject([{ summary: "An earlier run was interrupted" }]);
    expect(await addresses()).toEqual(["terraform_data.a"]);
  });

  it.each(["begun", "finished"])("keeps a first plan stale after a migration, with a create %s", async (create) => {
    const { session: killed, plan } = await planned(resource("a"));
    const journal = killed.startApply(plan.priorState);
    if (create === "finished") await (await unsavedApply(resource("a"))).close();
    else for (const { address } of plan.changes) await journal?.begin({ address, action: "create" });
    await killed.close();
    const { project } = await open({ writesUnlocked: false });
    writeFileSync("backend.tf", 'terraform {\nbackend "local" { path = "moved.tfstate" }\n}');
    // The second init is that of a new checkout, which finds the local file again.
    for (let run = 0; run < 2; run++) {
      await initProject({ dialect: dialects.tofu, changedBackend: "copyStates" });
      rmSync(".terraform/terraform.tfstate");
      const { value: session } = await StateSession.open(
        withBackend(project, { kind: "planned", backend: plan.backend }),
        {},
      );
      expect(session && stateMismatches(plan, session)).toMatchObject([{ summary: "Saved plan is stale" }]);
      expect(session?.manager.state.resources.size).toBe(0);
    }
  });

  it("is recovered before -reconfigure offers to copy the local state", async () => {
    await (await unsavedApply(resource("a"))).close();
    writeFileSync("backend.tf", 'terraform {\nbackend "local" { path = "moved.tfstate" }\n}');
    await initProject({ dialect: dialects.tofu, changedBackend: "forget" });
    expect(JSON.parse(readFileSync("terraform.tfstate", "utf8"))).toMatchObject({ resources: [{ name: "a" }] });
  });

  it("is kept when another backend has an older copy of its state", async () => {
    await (await planned(resource("a"))).apply();
    await (await planned(resource("b"))).apply();
    await (await unsavedApply(resource("c"))).close();
    const { session: copy } = await open({ local: { statePath: "terraform.tfstate.backup" } });
    const target = { file: "terraform.tfstate.journal", backend: "other" };
    expect((await recoverState({ ...(await copy.journalPlaces()), target })).diagnostics).toMatchObject([
      { detail: expect.stringContaining("another backend configuration") },
    ]);
    expect(await addresses()).toEqual(["terraform_data.c"]);
  });

  it.runIf(process.platform === "linux")("is left alone until its run has ended (needs Linux)", async () => {
    const running = await unsavedApply(resource("a"));
    const { session } = await open();
    expect(session.manager.state.resources.size).toBe(0);
    expect(session.journalWarnings).toMatchObject([{ summary: "The state may be incomplete" }]);
    await running.close();
    expect(await addresses()).toEqual(["terraform_data.a"]);
  });

  it("is kept, with an error, if the recovered state cannot be saved", async () => {
    await (await planned(resource("a"))).apply();
    const { project } = await open();
    await (await unsavedApply(resource("b"))).close();
    const opened = await StateSession.open(project, { writesUnlocked: true, local: { backupPath: "main.tf/backup" } });
    expect(opened).toMatchObject({ value: undefined, diagnostics: [{ severity: "error" }] });
    expect(await addresses()).toEqual(["terraform_data.b"]);
  });
});

// @module-tag long

import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { setImmediate } from "node:timers/promises";
import { formatAbsResourceInstance, parsePattern } from "@landform/addrs";
import { LocalBackend } from "@landform/backends";
import { stringValue } from "@landform/cty";
import { type Diagnostic, invariant } from "@landform/diagnostics";
import { dialects } from "@landform/dialect";
import { emptyState } from "@landform/state";
import { afterEach, describe, expect, it, vi } from "vitest";
import { useOwnFolders } from "../../../../../../tests/own-folder.js";
import { MemoryStateServer } from "../../../../../../tests/support/memory-state-server.js";
import { openProject } from "../../open-project.js";
import { stateMismatches } from "../../plan/plan-metadata.js";
import { applyPlan, planProject } from "../../run-operation.js";
import type { StateOptions } from "../state-options.js";
import { StateSession } from "../state-session.js";
import { BatchWriter } from "./batch-writer.js";
import { adoptPending, discardPending, findPending } from "./resolve-pending.js";
import { RunJournal } from "./run-journal.js";

useOwnFolders();
afterEach(() => void vi.restoreAllMocks());

const variables = new Map();
const parallelism = 2;
const locked: StateOptions = { lock: { operation: "test", timeoutMs: 0 } };
const counted = (count: number, more = "") => `resource "terraform_data" "a" {\ncount = ${count}\n${more}\n}\n`;
const encrypted = `terraform {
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

/** Each session is on another machine: there is no journal file. */
async function open(server: MemoryStateServer, options = locked) {
  vi.spyOn(LocalBackend.prototype, "open").mockResolvedValue({ value: server.connect(), diagnostics: [] });
  const { value: project } = await openProject({ dialect: dialects.tofu, env: { LANDFORM_SNAPSHOT_INTERVAL: "0" } });
  const { value: session, diagnostics } = await StateSession.open(project, { ...options, journal: false });
  invariant(session !== undefined, JSON.stringify(diagnostics));
  return { project, session, diagnostics };
}

/** `crashes` is what a kill before each write would have left, and the creates that had started by then. */
async function apply(server: MemoryStateServer, source: string, onStart?: (count: number) => void, options = locked) {
  writeFileSync("main.tf", source);
  const { project, session } = await open(server, options);
  const { value: plan } = await planProject(project, session, { variables });
  invariant(plan !== undefined, "the configuration is valid");
  const started: string[] = [];
  const crashes: { left: MemoryStateServer; started: readonly string[] }[] = [];
  server.beforeChange = () => crashes.push({ left: server.copy(), started: [...started] });
  const { diagnostics } = await applyPlan(project, session, plan, {
    variables,
    parallelism,
    onEvent(event) {
      if (event.kind !== "applyStart" || event.action !== "create") return;
      started.push(formatAbsResourceInstance(event.address));
      onStart?.(started.length);
    },
  });
  await session.close();
  server.beforeChange = undefined;
  return { crashes, started, diagnostics };
}

const kinds = (diagnostics: readonly Diagnostic[]) => diagnostics.flatMap(({ extra }) => extra?.kind ?? []);

async function recover(server: MemoryStateServer) {
  const { session, diagnostics } = await open(server);
  await session.close();
  const instances = [...(session.manager.state.resources.get("terraform_data.a")?.instances ?? [])];
  return {
    diagnostics,
    objects: new Map(instances.map(([key, { current }]) => [`terraform_data.a[${key}]`, current?.attributesJson])),
    unknown: diagnostics.flatMap(({ extra }) => (extra?.kind === "interruptedRun" ? extra.unknown : [])),
  };
}

/** What a kill leaves at the first write after four of six creates have started. */
async function killedHalfway(server: MemoryStateServer, more = ""): Promise<MemoryStateServer> {
  const { crashes } = await apply(server, counted(6) + more);
  return crashes.find(({ started }) => started.length >= 4)?.left ?? expect.unreachable();
}

describe.each([
  { carrier: "side objects", sideFailure: undefined, mostUnknown: 2 * parallelism },
  { carrier: "snapshots", sideFailure: "denied" as const, mostUnknown: 12 },
])("a journal in $carrier", ({ sideFailure, mostUnknown }) => {
  const newServer = () => Object.assign(new MemoryStateServer(), { sideFailure });

  it.each([
    { change: "creates", before: "", lifecycle: "" },
    { change: "replacements", before: counted(12), lifecycle: "" },
    {
      change: "replacements that create first",
      before: counted(12),
      lifecycle: "lifecycle { create_before_destroy = true }",
    },
  ])("loses none of the $change, wherever the run is killed", async ({ before, lifecycle }) => {
    const server = newServer();
    if (before !== "") await apply(server, before);
    const { crashes, diagnostics } = await apply(server, counted(12, `triggers_replace = "new"\n${lifecycle}`));
    expect(diagnostics).toEqual([]);
    expect([server.objects.size, server.text.includes("landform_journal")]).toEqual([0, false]);
    expect(crashes.length).toBeGreaterThan(2);
    for (const { left, started } of crashes) {
      const { objects, unknown, diagnostics: warnings } = await recover(left);
      const created = unknown.filter(({ action }) => action !== "delete").map(({ address }) => address);
      expect(started.filter((name) => !objects.get(name)?.includes('"new"') && !created.includes(name))).toEqual([]);
      expect(created.length).toBeLessThanOrEqual(mostUnknown);
      expect([left.objects.size, kinds(warnings).includes("journalFailure")]).toEqual([0, false]);
    }
  });

  it("names unknown creates on every machine until something is applied, without writing again", async () => {
    const left = await killedHalfway(newServer());
    const { session: reader } = await open(left, {});
    expect(reader.journalWarnings).toMatchObject([{ summary: "The state may be incomplete" }]);
    const { unknown } = await recover(left);
    const recovered = left.state;
    expect(unknown).not.toEqual([]);
    expect((await recover(left)).unknown).toEqual(unknown);
    expect(left.state).toBe(recovered);
    await apply(left, counted(6));
    expect((await recover(left)).diagnostics).toEqual([]);
  });

  it("is encrypted as the state is", async () => {
    const left = await killedHalfway(newServer(), encrypted);
    expect(left.text + Buffer.concat([...left.objects.values()]).toString()).not.toContain("terraform_data");
    expect((await recover(left)).unknown).not.toEqual([]);
  });

  it("starts nothing new and writes errored.tfstate once the lock is lost", async () => {
    const server = newServer();
    const { started, diagnostics } = await apply(server, counted(8), () => {
      server.lock = undefined;
    });
    expect([started.length, kinds(diagnostics), existsSync("errored.tfstate")]).toEqual([
      parallelism,
      ["lockLost"],
      true,
    ]);
  });

  it("does not overwrite the state of a run that took no lock", async () => {
    const other = newServer();
    await apply(other, counted(1));
    const server = newServer();
    const { diagnostics } = await apply(server, counted(2), () => {
      server.state = other.state;
    });
    expect([kinds(diagnostics), server.text]).toEqual([["stateConflict"], other.text]);
  });

  it("lets a live run go on after a plan without a lock has recovered its journal", async () => {
    const server = newServer();
    writeFileSync("main.tf", counted(1));
    const { project, session } = await open(server, { writesUnlocked: true });
    const { value: plan } = await planProject(project, session, { variables });
    const [change] = plan?.changes ?? [];
    invariant(plan !== undefined && change !== undefined, "an object is to be created");
    const operation = { address: change.address, action: "create" } as const;
    const journal = session.startApply(plan.priorState);
    await journal?.begin(operation);
    expect((await recover(server)).unknown).toHaveLength(1);
    const { serial } = JSON.parse(server.text);
    journal?.end(operation);
    const outputs = new Map([["o", { value: stringValue("new"), sensitive: false }]]);
    expect((await session.save({ ...plan.priorState, outputs })).diagnostics).toEqual([]);
    await session.close();
    expect(JSON.parse(server.text).serial).toBeGreaterThan(serial);
  });
});

describe("a journal in a distant store", () => {
  /** Each change also keeps its slot for long enough that a batch is written meanwhile. */
  function moveAway() {
    vi.spyOn(BatchWriter.prototype, "roundTripMs", "get").mockReturnValue(60_000);
    const { begin } = RunJournal.prototype;
    vi.spyOn(RunJournal.prototype, "begin").mockImplementation(async function (operation) {
      await begin.call(this, operation);
      for (let turn = 0; turn < 2; turn++) await setImmediate();
    });
  }

  it.each([
    { change: "creates", before: 0, lifecycle: "" },
    { change: "replacements", before: 8, lifecycle: "" },
    { change: "replacements that create first", before: 8, lifecycle: "lifecycle { create_before_destroy = true }" },
  ])("keeps the order of $change and loses none, wherever the run is killed", async ({ before, lifecycle }) => {
    const server = new MemoryStateServer();
    await apply(server, counted(before));
    const source = counted(8, `triggers_replace = "new"\n${lifecycle}`);
    const near = await apply(server.copy(), source);
    moveAway();
    const far = await apply(server, source);
    expect([far.started, far.diagnostics, (await recover(server)).diagnostics]).toEqual([near.started, [], []]);
    const listed: number[] = [];
    for (const { left, started } of far.crashes) {
      const { objects, unknown } = await recover(left);
      const created = unknown.filter(({ action }) => action !== "delete").map(({ address }) => address);
      expect(started.filter((name) => !objects.get(name)?.includes('"new"') && !created.includes(name))).toEqual([]);
      listed.push(unknown.length);
    }
    expect(Math.max(...listed)).toBe(2 * parallelism);
  });

  it.each([1, 3])("runs %i at once, in order, and reports nothing after an interrupt", async (parallelism) => {
    moveAway();
    const server = new MemoryStateServer();
    writeFileSync("main.tf", counted(20));
    const { project, session } = await open(server);
    const plan = (await planProject(project, session, { variables })).value ?? expect.unreachable();
    const stop = new AbortController();
    const started: unknown[] = [];
    let ended = 0;
    let mostAtOnce = 0;
    await applyPlan(project, session, plan, {
      variables,
      parallelism,
      signal: stop.signal,
      onEvent(event) {
        if (event.kind === "applyStart") started.push(event.address.key);
        if (event.kind === "applyDone" && ++ended === 7) stop.abort();
        mostAtOnce = Math.max(mostAtOnce, vi.mocked(RunJournal.prototype.begin).mock.calls.length - ended);
      },
    });
    await session.close();
    const { objects, diagnostics } = await recover(server);
    expect([mostAtOnce, started, diagnostics]).toEqual([parallelism, [...Array(objects.size).keys()], []]);
    expect(objects.size).toBeLessThan(7 + parallelism);
  });
});

describe("side objects", () => {
  const edited = (server: MemoryStateServer, change: object) =>
    Buffer.from(JSON.stringify({ ...JSON.parse(server.text), ...change }));

  it.each([
    { turn: "written", state: (left) => edited(left, { serial: 4 }) },
    { turn: "replaced under the same serial", state: (left) => edited(left, { resources: [] }) },
    { turn: "started anew", state: (left) => edited(left, { lineage: "other", serial: 1, resources: [] }) },
    { turn: "deleted", state: () => undefined },
  ] satisfies { turn: string; state: (left: MemoryStateServer) => Uint8Array | undefined }[])(
    "are listed, and nothing changes, if another tool has $turn the state",
    async ({ state }) => {
      const server = new MemoryStateServer();
      await apply(server, 'resource "terraform_data" "base" {}');
      const left = await killedHalfway(server, 'resource "terraform_data" "base" {}');
      left.state = state(left);
      const before = left.state;
      const { objects, unknown, diagnostics } = await recover(left);
      expect([objects.size, unknown.length, left.state]).toEqual([0, 4, before]);
      expect(diagnostics[0]?.detail).toMatch(/-adopt":\n +- terraform_data\.a\[0\]\n/);
      expect((await recover(left)).diagnostics).toEqual(diagnostics);
    },
  );

  it("of a first apply are not added to a state that has been deleted", async () => {
    const left = Object.assign(await killedHalfway(new MemoryStateServer()), { state: undefined });
    expect([(await recover(left)).objects.size, left.state]).toEqual([0, undefined]);
  });

  it("are adopted and discarded on request", async () => {
    const left = await killedHalfway(new MemoryStateServer());
    left.state = edited(left, { serial: 4 });
    const { session } = await open(left, { ...locked, recovers: false });
    expect(await adoptPending(session, [parsePattern("terraform_data.b")])).toMatchObject({
      diagnostics: [{ severity: "error" }],
    });
    expect((await adoptPending(session, [parsePattern("terraform_data.a[1]")])).value).toEqual(["terraform_data.a[1]"]);
    expect((await findPending(session)).value?.objects).toMatchObject([{ address: "terraform_data.a[0]" }]);
    expect((await discardPending(session)).value?.unknown).toHaveLength(2);
    await session.close();
    const { objects, diagnostics } = await recover(left);
    expect([[...objects.keys()], diagnostics, left.objects.size]).toEqual([["terraform_data.a[1]"], [], 0]);
  });

  it.each([
    { plan: "may not write", options: { ...locked, onlyPlans: true } },
    { plan: "has no lock", options: { onlyPlans: true } },
  ])("are recovered in memory by a plan that $plan, which can then be applied", async ({ options }) => {
    const left = Object.assign(await killedHalfway(new MemoryStateServer()), { deniesWrite: "lock" in options });
    const before = left.text;
    const { project, session } = await open(left, options);
    const plan = (await planProject(project, session, { variables })).value ?? expect.unreachable();
    await session.close();
    expect([plan.changes.filter(({ change }) => change.action === "create").length, left.text]).toEqual([4, before]);
    left.deniesWrite = false;
    const overtaken = Object.assign(left.copy(), { state: edited(left, { serial: 1 }) });
    expect(stateMismatches(plan, (await open(overtaken)).session)).toMatchObject([{ summary: "Saved plan is stale" }]);
    expect(stateMismatches(plan, (await open(left)).session)).toEqual([]);
  });

  it.each([
    { damage: "cut off", change: (bytes: Uint8Array) => bytes.subarray(0, -10) },
    { damage: "missing", change: () => undefined },
  ])("are reported as incomplete if one is $damage", async ({ change }) => {
    const left = await killedHalfway(new MemoryStateServer());
    const [name, bytes] = [...left.objects].find(([key]) => key.startsWith("journal")) ?? expect.unreachable();
    const changed = change(bytes);
    if (changed === undefined) left.objects.delete(name);
    else left.objects.set(name, changed);
    expect(kinds((await recover(left)).diagnostics)).toContain("journalFailure");
  });

  it("keep on record the objects that another tool has created a second time", async () => {
    const left = await killedHalfway(new MemoryStateServer());
    const other = new MemoryStateServer();
    await apply(other, counted(6));
    left.state = other.state;
    const { unknown } = await recover(left);
    expect(unknown.filter(({ action }) => action === "replace")).not.toEqual([]);
    expect((await recover(left)).unknown).toEqual(unknown);
  });

  it("are not written if they cannot be deleted", async () => {
    const server = Object.assign(new MemoryStateServer(), { deniesDelete: true });
    expect((await recover(await killedHalfway(server))).unknown).not.toEqual([]);
    await apply(server, counted(0));
    expect([[...server.objects.keys()], (await recover(server)).diagnostics]).toEqual([["heartbeat"], []]);
  });

  it("do not make every plan stale if the run that recovers them cannot delete them", async () => {
    const left = Object.assign(await killedHalfway(new MemoryStateServer()), { deniesDelete: true });
    await recover(left);
    const recovered = left.text;
    await recover(left);
    expect(left.text).toBe(recovered);
  });

  it("are reported if the snapshot refers to them and the credentials may not list them", async () => {
    const server = new MemoryStateServer();
    const stop = new AbortController();
    writeFileSync("main.tf", counted(1));
    const { project, session } = await open(server, { ...locked, signal: stop.signal });
    const { value: plan } = await planProject(project, session, { variables });
    const address = plan?.changes[0]?.address ?? expect.unreachable();
    await session.startApply(session.manager.state)?.begin({ address, action: "create" });
    session.checkpoint(() => session.manager.state);
    stop.abort();
    await session.close();
    server.sideFailure = "denied";
    const before = server.text;
    expect((await discardPending((await open(server, { recovers: false })).session)).value).toBeUndefined();
    expect(server.text).toBe(before);
    expect(kinds((await recover(server)).diagnostics)).toContain("journalFailure");
  });

  it("do not pass for none if they may not be listed, but leave a plan quiet", async () => {
    const server = new MemoryStateServer();
    server.sideFailure = "denied";
    const { crashes } = await apply(server, counted(1));
    expect((await recover(server)).diagnostics).toEqual([]);
    const { session } = await open(crashes.at(-1).left, { ...locked, recovers: false });
    expect(kinds((await findPending(session)).diagnostics)).toEqual(["journalDenied"]);
    expect(session.manager.journal).toBeDefined();
    expect((await discardPending(session)).diagnostics).toMatchObject([{ severity: "warning" }, { severity: "error" }]);
    expect(session.manager.journal).toBeUndefined();
    await session.close();
  });

  it("hold an object that is larger than one of them", async () => {
    const { crashes } = await apply(new MemoryStateServer(), counted(1, 'input = format("%500000s", "x")'));
    const left = crashes.findLast((crash) => !crash.left.text.includes("terraform_data"))?.left ?? expect.unreachable();
    expect((await recover(left)).objects.size).toBe(1);
  });

  it("give way to snapshots, with a warning, if they fail during the run", async () => {
    const server = new MemoryStateServer();
    const { started, diagnostics } = await apply(server, counted(6), () => {
      server.sideFailure = "failed";
    });
    expect([started.length, diagnostics]).toMatchObject([
      6,
      [{ severity: "warning", extra: { kind: "journalFailure" } }],
    ]);
    server.sideFailure = undefined;
    const { objects, unknown } = await recover(server);
    expect([objects.size, unknown]).toEqual([6, []]);
  });
});

it("writes an errored.tfstate that cannot replace a later run's state, however often it has retried", async () => {
  const server = new MemoryStateServer();
  await apply(server, counted(1));
  const { serial } = JSON.parse(server.text);
  const write = vi.fn(async () => [{ severity: "error", summary: "Failed to save state", detail: "" } as const]);
  const store = { ...server.connect(), write };
  vi.spyOn(server, "connect").mockReturnValueOnce(store);
  const { session } = await open(server);
  for (let retry = 0; retry < 5; retry++) await session.save(emptyState);
  await session.close();
  expect(JSON.parse(readFileSync("errored.tfstate", "utf8")).serial).toBe(serial + 2);
});

import { writeFileSync } from "node:fs";
import { setImmediate } from "node:timers/promises";
import { LocalBackend } from "@landform/backends";
import { dialects } from "@landform/dialect";
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { useOwnFolders } from "../../../../../tests/own-folder.js";
import { otherLock } from "../../../../../tests/support/locking-run.js";
import { MemoryStateServer } from "../../../../../tests/support/memory-state-server.js";
import { openProject } from "../open-project.js";
import { applyPlan, planProject } from "../run-operation.js";
import { StateSession } from "./state-session.js";

useOwnFolders();
// No confirmation grows old, and no heartbeat or batch falls due, unless a test says so.
beforeEach(() => void vi.useFakeTimers({ toFake: ["Date", "performance", "setTimeout", "clearTimeout"] }));
afterEach(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
});

const variables = new Map();

/**
 * Apply a configuration of `count` objects. `log` has "> NAME" for each request and "< NAME" for its answer, and a
 * name that repeats is numbered. `hooks[NAME]` runs before the server handles that request, and may answer in its place.
 */
async function apply(server: MemoryStateServer, count: number, hooks = {}) {
  const log = [];
  const counts = new Map();
  const arrivals = new Map();
  const arrival = (name) => arrivals.getOrInsertComputed(name, () => Promise.withResolvers());
  const record = (service, method, nameOf) => {
    const request = service[method];
    service[method] = async (...args) => {
      const kind = nameOf(...args);
      counts.set(kind, (counts.get(kind) ?? 0) + 1);
      const name = counts.get(kind) === 1 ? kind : `${kind} #${counts.get(kind)}`;
      log.push(`> ${name}`);
      arrival(name).resolve();
      const answer = (await hooks[name]?.((other) => arrival(other).promise)) ?? (await request(...args));
      // A request that does not wait for this answer overtakes it.
      for (let turn = 0; turn < 5; turn++) await setImmediate();
      log.push(`< ${name}`);
      return answer;
    };
  };
  const store = server.connect();
  const objectName = (name) => name.replace(/^journal-0+-.*/, "nothing").replace(/^journal-\w+-(\d+)-.*/, "batch $1");
  for (const method of ["read", "write"]) record(store, method, () => method);
  for (const method of ["tryLock", "holder", "unlock"]) record(store.locking, method, () => method);
  for (const method of ["put", "delete"]) record(store.sideObjects, method, (name) => `${method} ${objectName(name)}`);
  vi.spyOn(LocalBackend.prototype, "open").mockResolvedValue({ value: store, diagnostics: [] });

  writeFileSync("main.tf", `resource "terraform_data" "a" { count = ${count} }`);
  const { value: project } = await openProject({ dialect: dialects.tofu, env: {} });
  const options = { lock: { operation: "test", timeoutMs: 0 }, journal: false };
  const { value: session } = await StateSession.open(project, options);
  const { value: plan } = await planProject(project, session, { variables });
  const onEvent = ({ kind }) => kind === "applyStart" && log.push("> change", "< change");
  const { diagnostics } = await applyPlan(project, session, plan, { variables, onEvent });
  await session.close();
  const requests = log.filter((line) => line.startsWith(">")).map((line) => line.slice(2));
  return { log, requests, plan, summaries: diagnostics.map(({ summary }) => summary) };
}

async function serverWithOneObject(): Promise<MemoryStateServer> {
  const server = new MemoryStateServer();
  await apply(server, 1);
  return server;
}

describe("an apply that adds an object", () => {
  it("makes each request only after the answers that it relies on", async () => {
    const { log } = await apply(await serverWithOneObject(), 2);
    const chains = [
      ["tryLock", "put heartbeat", "put heartbeat #2", "put heartbeat #3", "holder", "put batch 0", "change"],
      ["tryLock", "read", "delete nothing", "put batch 0"],
      ["holder", "holder #2", "change", "holder #3", "write"],
      ["change", "put batch 1", "write", "delete batch 0", "delete batch 1", "unlock"],
      ["write", "delete heartbeat", "unlock"],
    ];
    for (const chain of chains)
      expect(log.filter((line) => chain.includes(line.slice(2)))).toEqual(
        chain.flatMap((name) => [`> ${name}`, `< ${name}`]),
      );
    expect(new Set(log.map((line) => line.slice(2)))).toEqual(new Set(chains.flat()));
  });

  it.each([
    ["put heartbeat #2", "read"],
    ["put heartbeat #3", "delete nothing"],
    ["put batch 0", "holder #2"],
    ["put batch 1", "holder #3"],
    ["delete batch 0", "delete heartbeat"],
  ])("sends %s and %s in one round trip", async (first, second) => {
    const hooks = { [first]: (arrivalOf) => arrivalOf(second), [second]: (arrivalOf) => arrivalOf(first) };
    const { log } = await apply(await serverWithOneObject(), 2, hooks);
    const both = log.filter((line) => [first, second].includes(line.slice(2)));
    expect(both.map(([direction]) => direction)).toEqual([">", ">", "<", "<"]);
  });

  it("does not write the state if the lock was forced open during the change", async () => {
    const server = await serverWithOneObject();
    const { requests, summaries } = await apply(server, 2, {
      "holder #3": () => void Object.assign(server, { lock: otherLock }),
    });
    expect(summaries).toContain("State lock lost");
    expect(requests).not.toContain("write");
  });

  it("confirms the lock again if the last batch has taken a second", async () => {
    const server = await serverWithOneObject();
    const delay = async (arrivalOf) => {
      await arrivalOf("holder #3");
      await setImmediate();
      server.lock = otherLock;
      vi.setSystemTime(Date.now() + 1000);
    };
    const { requests, summaries } = await apply(server, 2, { "put batch 1": delay });
    expect(summaries).toContain("State lock lost");
    expect(requests).not.toContain("write");
  });

  it("tries one deletion, and stores no batch, if deleting is denied", async () => {
    // The change waits for a snapshot, which a timer starts.
    vi.useRealTimers();
    const server = Object.assign(await serverWithOneObject(), { deniesDelete: true });
    const { requests, summaries } = await apply(server, 2);
    expect([summaries, requests.filter((name) => /nothing|put batch/.test(name))]).toEqual([[], ["delete nothing"]]);
  });
});

it("tries no deletion in an apply without changes", async () => {
  const { requests } = await apply(await serverWithOneObject(), 1);
  expect(requests.filter((name) => name.startsWith("delete"))).toEqual(["delete heartbeat"]);
});

describe("a lock that is taken anew", () => {
  it("costs no second read if side objects are denied", async () => {
    const server = Object.assign(await serverWithOneObject(), { sideFailure: "denied" });
    const { requests } = await apply(server, 1);
    expect(requests.filter((name) => /^(read|tryLock)/.test(name))).toEqual(["tryLock", "tryLock #2", "read"]);
  });

  it("is followed by a new read, because another run may have written in between", async () => {
    const server = await serverWithOneObject();
    const other = server.copy();
    await apply(other, 2);
    const { plan, summaries } = await apply(server, 2, {
      "put heartbeat #2": () => ({ kind: "denied", message: "refused" }),
      "tryLock #2": () => void Object.assign(server, { state: other.state }),
    });
    expect([summaries, plan.changes.map(({ change }) => change.action)]).toEqual([[], ["no-op", "no-op"]]);
  });
});

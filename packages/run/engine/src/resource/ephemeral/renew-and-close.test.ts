import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { configuredInstance } from "../../../../../../tests/support/configured-instance.js";
import { pass, sleep } from "../../../../../../tests/support/fake-clock.js";
import { formatDiagnostics, terraform, tofu } from "../../testing/engine-fixture.js";
import { OpenObjects } from "./open-objects.js";

const start = Date.UTC(2030, 0);
const at = (seconds: number) => new Date(start + seconds * 1000);
const refusal = (summary: string) => [{ severity: "error", summary, detail: "" }];

/** Open leases whose provider answers with the members that `renew` and `close` give. A renewal raises the handle by one. */
async function leases({ dialect = tofu, renew = async () => ({}), close = async () => ({}) } = {}) {
  const [calls, events] = [[], []];
  const note = (call: string, { typeName, private: [handle] }) =>
    calls.push(`${(Date.now() - start) / 1000}s ${call} ${typeName} ${handle}`);
  const provider = {
    async renewEphemeral(request) {
      note("renew", request);
      return { diagnostics: [], private: Uint8Array.of(request.private[0] + 1), ...(await renew()) };
    },
    async closeEphemeral(request) {
      note("close", request);
      return { diagnostics: [], ...(await close()) };
    },
  };
  const emit = ({ kind, action }) => events.push(`${action} ${kind}`);
  const source = 'ephemeral "test_lease" "e" {}';
  const instance = await configuredInstance("ephemeral.test_lease.e", source, { dialect, provider, emit });
  const objects = new OpenObjects();
  return {
    calls,
    events,
    open: (handle: number, renewAt?: Date) => objects.add({ instance, private: Uint8Array.of(handle), renewAt }),
    /** Close all, and let a minute pass. */
    async closeAll() {
      const [diagnostics] = await Promise.all([objects.close(), pass(60)]);
      return formatDiagnostics(diagnostics);
    },
    objects,
  };
}

describe("open objects", () => {
  beforeEach(() => vi.useFakeTimers({ now: start }));
  afterEach(() => vi.useRealTimers());

  it("are closed once, the last first, and leave no timer", async () => {
    const { open, objects, calls } = await leases();
    open(1, at(30));
    open(2);
    expect(await objects.close()).toEqual([]);
    expect(await objects.close()).toEqual([]);
    expect(calls).toEqual(["0s close test_lease 2", "0s close test_lease 1"]);
    expect(vi.getTimerCount()).toBe(0);
  });

  it("are renewed when the provider asks for it, each time with the latest handle", async () => {
    const times = [at(12)];
    const { open, closeAll, calls } = await leases({ renew: async () => ({ renewAt: times.shift() }) });
    open(1, at(5));
    await pass(20);
    expect(await closeAll()).toBe("");
    expect(calls).toEqual(["5s renew test_lease 1", "12s renew test_lease 2", "20s close test_lease 3"]);
  });

  it.each([
    { when: "in the past", renewAt: at(-5), want: ["0s renew test_lease 1"] },
    { when: "too far ahead for a timer", renewAt: at(365 * 86_400), want: [] },
  ])("may be due $when", async ({ renewAt, want }) => {
    const { open, calls } = await leases();
    open(1, renewAt);
    await pass(3600);
    expect(calls).toEqual(want);
  });

  it("are closed after a renewal that is under way, and not renewed again", async () => {
    const renew = () => sleep(3).then(() => ({ renewAt: at(5) }));
    const { open, closeAll, calls } = await leases({ renew, close: () => sleep(4).then(() => ({})) });
    open(1, at(1));
    await pass(2);
    expect(await closeAll()).toBe("");
    expect(calls).toEqual(["1s renew test_lease 1", "4s close test_lease 2"]);
  });

  it.each([
    { dialect: terraform, kind: "ephemeralFailed" },
    { dialect: tofu, kind: "ephemeralDone" },
  ])("report the provider's errors, after $kind in $dialect.name", async ({ dialect, kind }) => {
    const renew = async () => ({ diagnostics: refusal("Not renewed") });
    const close = async () => ({ diagnostics: refusal("Not closed") });
    const { open, closeAll, events } = await leases({ dialect, renew, close });
    open(1, at(1));
    await pass(2);
    expect((await closeAll()).split("\n")).toEqual([
      "error: main.tf:1,28-28: Not renewed [ephemeral.test_lease.e]",
      "error: main.tf:1,28-28: Not closed [ephemeral.test_lease.e]",
    ]);
    expect(events).toEqual(["renew ephemeralStart", `renew ${kind}`, "close ephemeralStart", `close ${kind}`]);
  });

  it("report a call without errors as done", async () => {
    const { open, closeAll, events } = await leases({ dialect: terraform });
    open(1);
    await closeAll();
    expect(events).toEqual(["close ephemeralStart", "close ephemeralDone"]);
  });

  it("get ten seconds each to close", async () => {
    const renew = async () => ({ diagnostics: refusal("Not renewed") });
    const { open, closeAll, calls } = await leases({ renew, close: () => sleep(3600) });
    open(1);
    open(5, at(1));
    await pass(2);
    const timedOut =
      "error: Closing ephemeral resource timed out; The provider did not close ephemeral.test_lease.e within 10s. Anything that it opened, such as a lease, may still be active.";
    expect((await closeAll()).split("\n")).toEqual([
      "error: main.tf:1,28-28: Not renewed [ephemeral.test_lease.e]",
      timedOut,
      timedOut,
    ]);
    expect(calls).toEqual(["1s renew test_lease 5", "2s close test_lease 6", "12s close test_lease 1"]);
  });
});

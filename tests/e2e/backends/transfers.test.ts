// @module-tag long
import { randomBytes } from "node:crypto";
import { readFile } from "node:fs/promises";
import { setImmediate } from "node:timers/promises";
import { gzipSync } from "node:zlib";
import { dialects } from "@landform/dialect";
import { initProject, openBackend } from "@landform/project";
import { afterAll, afterEach, beforeAll, describe, expect, it, onTestFinished, vi } from "vitest";
import { servers } from "../../support/backends.mjs";
import { sandbox } from "../../support/sandbox.js";
import { haveAzurite } from "../../support/servers/azurite.mjs";
import { haveFakeGcs } from "../../support/servers/gcs.mjs";
import { startLink } from "../../support/servers/link.mjs";
import { haveMoto } from "../../support/servers/moto.mjs";
import { havePostgres } from "../../support/servers/postgres.mjs";

const stateBytes = 3 * 2 ** 20;

vi.mock("../../../packages/base/diagnostics/src/limits.js", async (original) => {
  const { limits, ...others } = await original();
  return { ...others, limits: { ...limits, stateBytes: 3 * 2 ** 20 } };
});

const stateOf = (bytes: number) => {
  const outputs = { a: { type: "string", value: randomBytes(bytes / 2).toString("hex") } };
  return Buffer.from(JSON.stringify({ version: 4, terraform_version: "1.5.7", serial: 1, lineage: "a", outputs }));
};
const [small, large] = [stateOf(100), stateOf(2 ** 21)];

afterEach(() => void vi.useRealTimers());

/** Let virtual time pass, and the sockets be served. */
async function pass(ms: number): Promise<void> {
  await vi.advanceTimersByTimeAsync(ms);
  for (let turns = 0; turns < 3; turns++) await setImmediate();
}

/** The seconds until `work` has ended. Time passes only while `isWaiting`. */
async function secondsOf(work: Promise<unknown>, isWaiting = () => true): Promise<number> {
  const started = performance.now();
  let hasEnded = false;
  void work.finally(() => {
    hasEnded = true;
  });
  while (!hasEnded && isWaiting()) await pass(100);
  await work;
  return (performance.now() - started) / 1000;
}

describe.for([
  { name: "http" },
  { name: "oci" },
  { name: "oss" },
  { name: "cos" },
  { name: "s3", needs: "moto_server", isInstalled: haveMoto },
  { name: "gcs", needs: "fake-gcs-server", isInstalled: haveFakeGcs },
  { name: "azurerm", needs: "Azurite", isInstalled: haveAzurite },
  { name: "consul", needs: "LANDFORM_CONSUL", isInstalled: Boolean(process.env.LANDFORM_CONSUL) },
  { name: "pg", needs: "PostgreSQL", isInstalled: havePostgres },
])("$name", ({ name, needs, isInstalled = true }) => {
  describe.skipIf(!isInstalled)(needs ? `(needs ${needs})` : "(stand-in)", () => {
    let server: { close(): void };
    beforeAll(async () => {
      server = await servers[name]();
    });
    afterAll(() => server?.close());

    /** A store that holds `state`, behind a link. From here on, time is virtual. */
    async function storeWith(state: Buffer, timeoutSeconds = 60) {
      const link = await startLink(server, `t${randomBytes(4).toString("hex")}`);
      onTestFinished(link.close);
      const { directory } = sandbox({ "main.tf": link.block });
      const env = { ...link.env, LANDFORM_BACKEND_TIMEOUT: String(timeoutSeconds) };
      const notices = [];
      const onNotice = (notice) => notices.push(notice.summary);
      const { value: project } = await initProject({ dialect: dialects.terraform, directory, env, onNotice });
      const { value: store } = await (await openBackend(project)).value.open("default");
      await store.read();
      expect(await store.write(state)).toEqual([]);
      vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout", "performance"], now: Date.now() });
      vi.advanceTimersByTime(3_600_000);
      return { store, link, notices };
    }

    it("reads a state that arrives slowly, without a warning", async () => {
      const { store, link, notices } = await storeWith(large);
      link.before = (piece) => pass(piece.length / 16);
      const read = store.read();
      expect(await secondsOf(read, () => false)).toBeGreaterThan(60);
      expect([(await read).diagnostics, notices, large.equals((await read).value)]).toEqual([[], [], true]);
    });

    it.skipIf(process.platform !== "linux")("writes a state that leaves slowly (needs Linux)", async () => {
      const { store, link } = await storeWith(small, 120);
      // Virtual time must not run ahead of the client's look at this file.
      link.before = (piece) => readFile("/proc/net/tcp").then(() => pass(piece.length / 12));
      const written = store.write(large);
      expect(await secondsOf(written, () => false)).toBeGreaterThan(160);
      expect(await written).toEqual([]);
    });

    it("repeats a download that stalls", async () => {
      const { store, link, notices } = await storeWith(large);
      let [pieces, isStalled] = [0, false];
      const stalled = new Promise<void>((resolve) => {
        link.before = (_, direction) => {
          isStalled = direction === "down" && ++pieces === 10;
          if (isStalled) resolve();
          return isStalled ? "hold" : undefined;
        };
      });
      const read = store.read();
      await stalled;
      await secondsOf(read, () => isStalled);
      expect([(await read).diagnostics, notices]).toEqual([[], ["The state backend is not answering"]]);
    });

    it(`${name === "http" ? "does not repeat" : "repeats"} an upload that stalls`, async () => {
      const { store, link } = await storeWith(small);
      let [pieces, isStalled] = [0, false];
      const stalled = new Promise<void>((resolve) => {
        link.before = (piece, direction) => {
          isStalled = direction === "up" && piece.length > 10_000 && ++pieces === 1;
          if (isStalled) resolve();
          return isStalled ? "hold" : undefined;
        };
      });
      const written = store.write(stateOf(11_000));
      await stalled;
      await secondsOf(written, () => isStalled);
      expect(await written).toHaveLength(name === "http" ? 1 : 0);
    });

    it("ends a silent outage after the timeout, and hardly waits in the calls that clean up", async () => {
      const { store, link } = await storeWith(small);
      link.before = () => "hold";
      const written = store.write(small);
      expect(await secondsOf(written)).toBeLessThan(61);
      expect(await written).toMatchObject([{ severity: "error" }]);
      expect(await secondsOf(store.write(small).then(() => store.read()))).toBeLessThan(11);
    });

    it("gives up on a download that always breaks off", async () => {
      const { store, link } = await storeWith(large);
      let pieces = 0;
      link.before = (_, direction) => (direction === "down" && ++pieces % 5 === 0 ? "cut" : undefined);
      const read = store.read();
      await secondsOf(read);
      expect((await read).diagnostics).toMatchObject([{ severity: "error" }]);
    });

    it("refuses a state over the limit, without fetching it twice", async () => {
      // Only just over it: the sockets' buffers may take a whole download before the client hangs up.
      const { store, link } = await storeWith(stateOf(stateBytes + 1000));
      let received = 0;
      link.before = (piece) => {
        received += piece.length;
      };
      expect((await store.read()).diagnostics[0].summary).toContain("The state is larger than the limit of 3 MiB");
      expect(received).toBeLessThan(2 * stateBytes);
    });

    if (name === "consul")
      it("refuses a state that unpacks to more than the limit", async () => {
        const { store } = await storeWith(gzipSync(Buffer.alloc(stateBytes + 1)));
        expect((await store.read()).diagnostics[0].summary).toContain("The state is larger than the limit");
      });
  });
});

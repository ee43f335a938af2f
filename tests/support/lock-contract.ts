import { randomBytes } from "node:crypto";
import { setTimeout } from "node:timers/promises";
import { type Backend, newLockInfo } from "@landform/backends";
import { dialects } from "@landform/dialect";
import { HttpClient } from "@landform/http";
import type { LockAttempt, StateLocking } from "@landform/state";
import pg from "pg";
import { assert, describe, expect, it, vi } from "vitest";
import { forbidStandardError } from "./standard-error.js";

export interface LockSubject {
  /** Make empty storage called `name`, of letters and digits. Each call of the result opens it as a new process would. */
  prepare(name: string): () => Promise<Backend>;
  readonly workspace?: string;
  /** Every holder has the same ID, so a takeover could release the wrong lock. */
  readonly hasFixedId?: boolean;
}

type Contend = (locking: StateLocking) => Promise<LockAttempt>;

const lock: Contend = (locking) => locking.tryLock(newLockInfo("test", dialects.terraform));
const unlocked = { kind: "unlocked" };

/** A rival may be waiting for the delayed run. Any order of the two must be safe, so no result depends on this time. */
const longestDelayMs = 5000;

/** Run `slow`, and delay its request with this index while `rival` runs. Undefined if it makes no such request. */
async function overtake<T>(index: number, slow: () => Promise<T>, rival: () => Promise<T>) {
  let count = 0;
  let overtaking: Promise<T> | undefined;
  const delayed = (send) =>
    async function (...request) {
      if (count++ === index) {
        overtaking = rival();
        await Promise.race([overtaking, setTimeout(longestDelayMs, undefined, { ref: false })]);
      }
      return send.apply(this, request);
    };
  const [send, query] = [delayed(HttpClient.prototype.send), delayed(pg.Client.prototype.query)];
  const spies = [
    vi.spyOn(HttpClient.prototype, "send").mockImplementation(send),
    vi.spyOn(pg.Client.prototype, "query").mockImplementation(query),
  ];
  const result = await slow().finally(() => {
    for (const spy of spies) spy.mockRestore();
  });
  return { results: [result, await (overtaking ?? rival())], wasDelayed: overtaking !== undefined };
}

/** Test what `StateLocking` promises on every backend. */
export function describeLockContract({ prepare, workspace = "default", hasFixedId = false }: LockSubject): void {
  async function threeRuns(): Promise<StateLocking[]> {
    const open = prepare(`lock${randomBytes(4).toString("hex")}`);
    const connect = async () => {
      const { value: store, diagnostics } = await (await open()).open(workspace);
      assert(store?.locking, JSON.stringify(diagnostics));
      return store.locking;
    };
    return [await connect(), await connect(), await connect()];
  }

  async function idOf(locking: StateLocking): Promise<string> {
    const attempt = await lock(locking);
    assert(attempt.kind === "locked", JSON.stringify(attempt));
    return attempt.id;
  }

  /** Two runs contend, once for each request of the first. Exactly one must get the lock, and keep it. */
  async function raceAtEachRequest([slow, rival]: StateLocking[], setUp: () => Promise<Contend>): Promise<void> {
    for (let index = 0, wasDelayed = true; wasDelayed; index++) {
      const contend = await setUp();
      const race = await overtake(
        index,
        () => contend(slow),
        () => contend(rival),
      );
      const kinds = race.results.map(({ kind }) => kind);
      expect(kinds.toSorted(), `request ${index}: ${JSON.stringify(race.results)}`).toEqual(["held", "locked"]);
      const winner = kinds.indexOf("locked");
      expect(await [slow, rival][winner].unlock(race.results[winner].id), `request ${index}`).toEqual(unlocked);
      expect(race.wasDelayed || index > 0, "no request was seen").toBe(true);
      wasDelayed = race.wasDelayed;
    }
  }

  describe("the lock contract", { timeout: 180_000 }, () => {
    it("keeps others out until it is released by its ID", async () => {
      forbidStandardError();
      const [first, second] = await threeRuns();
      const id = await idOf(first);
      expect(await lock(second)).toMatchObject({ kind: "held" });
      expect(await first.unlock("11111111-2222-3333-4444-555555555555")).toMatchObject({ kind: "failed" });
      expect(await lock(second)).toMatchObject({ kind: "held" });
      expect(await first.unlock(id)).toEqual(unlocked);
      expect(await second.unlock(await idOf(second))).toEqual(unlocked);
    });

    it("goes to one of two runs, whichever request is delayed", async () => {
      await raceAtEachRequest(await threeRuns(), async () => lock);
    });

    it("goes to one of two runs that take it over, whichever request is delayed", async ({ skip }) => {
      const [dead, ...others] = await threeRuns();
      const endsByItself = dead.endsWithConnection === true || dead.endsWithProcess === true;
      skip(dead.holder === undefined || endsByItself || hasFixedId, "no run takes this kind of lock over");
      await raceAtEachRequest(others, async () => {
        const id = await idOf(dead);
        return async (locking) => {
          await locking.unlock(id, { isTakeover: true });
          return lock(locking);
        };
      });
    });
  });
}

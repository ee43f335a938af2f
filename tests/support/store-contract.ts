import { randomBytes } from "node:crypto";
import { type Backend, newLockInfo } from "@landform/backends";
import { dialects } from "@landform/dialect";
import { initProject, openBackend } from "@landform/project";
import { maxSideObjectBytes, type SnapshotDetails, type StateStore } from "@landform/state";
import { assert, describe, expect, it } from "vitest";
import { describeLockContract } from "./lock-contract.js";
import { haveTerraform, type Sandbox, sandbox } from "./sandbox.js";
import { forbidStandardError } from "./standard-error.js";

type Environment = Readonly<Record<string, string>>;

export interface ContractSubject {
  /** A root module with a locking backend. Each `name` (letters and digits) must give separate, empty storage. */
  configure(name: string): { readonly files: Readonly<Record<string, string>>; readonly env?: Environment };
  /** For a backend that the usual Terraform lacks. */
  readonly terraform?: { readonly program: string; readonly needs: string; readonly isInstalled: boolean };
  /** The service has no conditional writes, so `StateManager` guards them. */
  readonly lacksConditions?: boolean;
}

/** Initialize a directory and open its backend, as a new process would. */
export async function openBackendIn({ directory }: Sandbox, env: Environment = {}): Promise<Backend> {
  const { value: project, diagnostics } = await initProject({ dialect: dialects.terraform, directory, env });
  expect(diagnostics.filter(({ severity }) => severity === "error")).toEqual([]);
  const { value: backend } = await openBackend(project);
  assert(backend);
  return backend;
}

/** Test the lock of a backend that a root module configures. */
export function describeLockOf({ configure }: ContractSubject): void {
  const prepare = (name: string) => {
    const { files, env } = configure(name);
    const here = sandbox(files);
    return () => openBackendIn(here, env);
  };
  describeLockContract({ prepare });
}

const done = (value?: unknown) => ({ kind: "done", value });
const snapshot = (serial: number) =>
  Buffer.from(JSON.stringify({ version: 4, terraform_version: "1.5.7", serial, lineage: "é", resources: [] }));
const conflict = [{ extra: { kind: "stateConflict" } }];
const stored = async (store: StateStore) => Buffer.from((await store.read()).value ?? []);

/** Test what `StateStore` promises of a store with conditional writes, side objects and a readable lock. */
export function describeStoreContract(subject: ContractSubject): void {
  const { terraform = { program: "terraform", needs: "terraform", isInstalled: haveTerraform } } = subject;

  async function setUp() {
    const { files, env = {} } = subject.configure(`contract${randomBytes(4).toString("hex")}`);
    const here = sandbox(files);
    const open = async (workspace = "default") => {
      const { value: store, diagnostics } = await (await openBackendIn(here, env)).open(workspace);
      assert(store?.sideObjects && store.locking?.holder, JSON.stringify(diagnostics));
      return { store, side: store.sideObjects, locking: store.locking };
    };
    return { here, env, open, backend: await openBackendIn(here, env) };
  }

  describeLockOf(subject);

  describe("the store contract", () => {
    it("replaces only the snapshot that it last read or wrote, or says that it cannot", async () => {
      forbidStandardError();
      const { open } = await setUp();
      const [{ store: first }, { store: second }, { store: unread }] = [await open(), await open(), await open()];
      await first.read();
      await second.read();
      expect(await first.write(snapshot(1))).toEqual([]);
      expect(first.writesConditionally === true).toBe(subject.lacksConditions !== true);
      if (subject.lacksConditions) return;
      expect(await second.write(snapshot(2))).toMatchObject(conflict);
      expect(await first.write(snapshot(3))).toEqual([]);
      expect(await second.write(snapshot(4))).toMatchObject(conflict);
      expect(await stored(second)).toEqual(snapshot(3));
      expect(await second.write(snapshot(5))).toEqual([]);
      expect(await first.write(snapshot(6))).toMatchObject(conflict);
      expect(await first.write(snapshot(7), { isForced: true } as SnapshotDetails)).toEqual([]);
      expect(await unread.write(snapshot(8))).toEqual([]);
      expect(await stored(first)).toEqual(snapshot(8));
    });

    it("keeps side objects for each workspace, and deletes them with it", async () => {
      const { open, backend } = await setUp();
      const [{ side }, { side: other }] = [await open("w"), await open()];
      const large = randomBytes(maxSideObjectBytes);
      expect([await side.list(), await side.get("a"), await side.delete("a")]).toEqual([done([]), done(), done()]);
      for (const [name, data] of [
        ["a", snapshot(1)],
        ["a", large],
        ["b-1", snapshot(2)],
      ] as const)
        expect(await side.put(name, data)).toEqual(done());
      expect(await other.put("c", snapshot(3))).toEqual(done());
      const read = await (await open("w")).side.get("a");
      expect(read.kind === "done" && large.equals(read.value ?? Buffer.alloc(0))).toBe(true);
      expect(await side.list()).toEqual(
        done(
          expect.toBeOneOf([
            ["a", "b-1"],
            ["b-1", "a"],
          ]),
        ),
      );
      expect([await side.delete("a"), await side.list()]).toEqual([done(), done(["b-1"])]);
      expect((await backend.workspaces()).value).toEqual(["default", "w"]);
      expect(await backend.deleteWorkspace("w", { force: true })).toEqual([]);
      expect([await side.list(), await other.list()]).toEqual([done([]), done(["c"])]);
    });

    it.skipIf(!terraform.isInstalled)(`hides side objects from Terraform (needs ${terraform.needs})`, async () => {
      const { here, env, open } = await setUp();
      for (const workspace of ["default", "w"])
        expect(await (await open(workspace)).side.put("a", snapshot(1))).toEqual(done());
      const { stdout, stderr } = await here.run(["workspace", "list"], { program: terraform.program, env });
      expect(stdout, stderr).toBe("* default\n  w\n\n");
    });

    it("shows its lock to others, who can release it by its ID", async () => {
      const { open } = await setUp();
      const [{ locking: first }, { locking: second }] = [await open(), await open()];
      expect(await second.holder?.()).toEqual(done());
      const attempt = await first.tryLock(newLockInfo("test", dialects.terraform));
      assert(attempt.kind === "locked", JSON.stringify(attempt));
      const holder = { id: attempt.id };
      const info = newLockInfo("test", dialects.terraform);
      expect(await second.tryLock(info)).toMatchObject({ kind: "held", holder });
      expect(await second.unlock(info.id)).toMatchObject({ kind: "failed" });
      for (const locking of [first, second]) expect(await locking.holder?.()).toMatchObject(done(holder));
      // A live holder may lock again at any moment.
      const takeOver = async () => {
        expect(await second.unlock(attempt.id)).toEqual({ kind: "unlocked" });
        return second.tryLock(info);
      };
      let taken = await takeOver();
      for (let tries = 0; tries < 3 && taken.kind !== "locked"; tries++) taken = await takeOver();
      assert(taken.kind === "locked", JSON.stringify(taken));
      expect(await first.holder?.()).toMatchObject(done({ id: taken.id }));
      expect(await first.unlock(attempt.id)).toMatchObject({ kind: "failed" });
      expect(await second.unlock(taken.id)).toEqual({ kind: "unlocked" });
      expect(await second.holder?.()).toEqual(done());
    });
  });
}

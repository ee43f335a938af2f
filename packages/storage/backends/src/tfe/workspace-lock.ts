import { setTimeout } from "node:timers/promises";
import type { LockAttempt, LockInfo, LockStatus, StateLocking, StoreResult, UnlockResult } from "@landform/state";
import { memberAt } from "../json-document.js";
import { type ApiResource, textOf } from "./json-api.js";
import { lockOfWorkspace, reasonsFor, startOfReason } from "./lock-reason.js";
import { isTfeError, type TfeError } from "./tfe-client.js";
import type { TfeConnection } from "./tfe-connection.js";

/** How long to wait, each time, for the server to process the last state version. It refuses to unlock until then. */
const pendingDelaysMs = [200, 500, 1000, 2000, 4000, 8000, 15_000, 30_000];

/** The lock of a workspace. Its ID is `ORGANIZATION/WORKSPACE`, whoever holds it. */
export class WorkspaceLock implements StateLocking {
  /** Set during an upload and after a failed one: the lock then stays, so that nobody plans from an outdated state. */
  isStateOutdated = false;
  readonly #connection: TfeConnection;
  readonly #path: string;
  readonly #actions: string;
  readonly #id: string;
  #isHeld = false;
  #isLost = false;
  #startOfReason = "";

  constructor(workspace: ApiResource, connection: TfeConnection) {
    this.#connection = connection;
    this.#path = `workspaces/${workspace.id}`;
    this.#actions = `${this.#path}/actions`;
    this.#id = `${connection.settings.organization}/${textOf(workspace, "name")}`;
  }

  async tryLock(info: LockInfo): Promise<LockAttempt> {
    this.#startOfReason = startOfReason(info);
    const response = await this.#requestLock(info);
    if (!isTfeError(response)) return this.#hold();
    if (response.status !== 409) return { kind: "failed", message: response.message };
    const workspace = await this.#connection.client.resource("GET", this.#path);
    // After a lost answer, the retry conflicts with the run's own lock.
    if (this.#statusOf(workspace) === "held") return this.#hold();
    const holder = isTfeError(workspace) ? undefined : lockOfWorkspace(workspace, this.#id);
    const message = `workspace already locked (lock ID: "${this.#id}")`;
    return { kind: "held", message, retryLater: true, ...(holder && { holder }) };
  }

  async #requestLock(info: LockInfo): ReturnType<TfeConnection["client"]["call"]> {
    const request = (reason: string) => this.#connection.client.call("POST", `${this.#actions}/lock`, { reason });
    const [long, short] = reasonsFor(info);
    const response = await request(long);
    return isTfeError(response) && response.status === 422 && long !== short ? request(short) : response;
  }

  #hold(): LockAttempt {
    this.#isHeld = true;
    return { kind: "locked", id: this.#id, diagnostics: [] };
  }

  readonly holder = async (): Promise<StoreResult<LockInfo | undefined>> => {
    const workspace = await this.#connection.client.resource("GET", this.#path);
    if (isTfeError(workspace)) return { kind: "failed", message: workspace.message };
    return { kind: "done", value: lockOfWorkspace(workspace, this.#id) };
  };

  readonly confirm = async (): Promise<LockStatus> => {
    const status = this.#statusOf(await this.#connection.client.resource("GET", this.#path));
    this.#isLost ||= status === "lost";
    return status;
  };

  #statusOf(workspace: ApiResource | TfeError): LockStatus {
    if (isTfeError(workspace)) return "unknown";
    if (memberAt(workspace.attributes, "locked") === false) return "lost";
    const reason = textOf(workspace, "locked-reason");
    if (reason === "") return "unknown";
    return reason.startsWith(this.#startOfReason) ? "held" : "lost";
  }

  async unlock(id: string, { isThaw = false } = {}): Promise<UnlockResult> {
    if (id !== this.#id) return failed(`the ID of this workspace's lock is "${this.#id}", not "${id}"`);
    // Whoever froze the workspace needs no right to force its lock.
    if (isThaw && (await this.#release([])).kind === "unlocked") return { kind: "unlocked" };
    if (!this.#isHeld) return this.#forceUnlock();
    if (this.#isLost) return { kind: "unlocked" };
    if (this.isStateOutdated)
      return failed(
        `the workspace stays locked because its state could not be uploaded. Run "force-unlock ${id}" before you push the state or try again.`,
      );
    return this.#release(pendingDelaysMs);
  }

  async #release([delayMs, ...later]: readonly number[]): Promise<UnlockResult> {
    const response = await this.#connection.client.call("POST", `${this.#actions}/unlock`);
    if (!isTfeError(response)) {
      this.#isHeld = false;
      return { kind: "unlocked" };
    }
    if (delayMs === undefined || !response.message.includes("state version is still pending"))
      return failed(response.message);
    await setTimeout(delayMs);
    return this.#release(later);
  }

  async #forceUnlock(): Promise<UnlockResult> {
    const response = await this.#connection.client.call("POST", `${this.#actions}/force-unlock`);
    if (!isTfeError(response)) return { kind: "unlocked" };
    return failed(response.status === 409 ? "workspace already unlocked" : response.message);
  }
}

function failed(message: string): UnlockResult {
  return { kind: "failed", message };
}

import {
  type AddressPattern,
  isProviderSourceError,
  type Provider,
  parseAbsResourceInstance,
  parsePattern,
  parseProviderSource,
  parseTarget,
} from "@landform/addrs";
import { type Diagnostic, DiagnosticList, type DiagnosticSink } from "@landform/diagnostics";
import {
  actOnLockOf,
  adoptPending,
  discardAddresses,
  discardCopies,
  discardPending,
  findLocking,
  findPending,
  findReceivedSecrets,
  freezeReasonProblems,
  type LockAction,
  listCopies,
  moveObjects,
  type PendingRecovery,
  type Project,
  parseRemoval,
  pullState,
  pushState,
  readPushedState,
  removeInstances,
  replaceProvider,
  type StateCopy,
  type StateEdit,
  type StateLock,
  type StateOperation,
  type StateSession,
  setStatus,
  taintProblems,
} from "@landform/project";
import { describeLock, type State, type StateDifference, type StoredObject } from "@landform/state";
import { isReadOnlyMode } from "@landform/system";
import type { Call } from "./call.js";
import { type CallOptions, callKeys, searchKeys } from "./options.js";
import { followingSecrets, type Runner } from "./runner.js";
import type { SearchOutcome, SearchSettings } from "./search.js";
import { type StateResource, storedAddresses, storedResources } from "./stored-values.js";

/** The options of `state recover -restore`. */
interface RestoreOptions extends CallOptions {
  /** Go on although objects are forgotten, or a damaged state is replaced. */
  readonly autoApprove?: boolean | undefined;
  /** Only return what would change. */
  readonly dryRun?: boolean | undefined;
  /** `false`: take no lock, as under a freeze. */
  readonly lock?: boolean | undefined;
  /** A file for the state that is replaced. */
  readonly backupPath?: string | undefined;
}

const restoreKeys = [...callKeys, "autoApprove", "dryRun", "lock", "backupPath"];

/** Reads and edits the state of the project's workspace. Edits lock it and keep a backup, as the command line does. */
export class ProjectState {
  readonly #runner: Runner;

  /** Use `project.state`. */
  constructor(runner: Runner) {
    this.#runner = runner;
  }

  /** The addresses of all resource instances, in order. */
  list(options: CallOptions = {}): Promise<readonly string[]> {
    return readState(this.#runner, options, async ({ manager }, project) => storedAddresses(manager.state, project));
  }

  /** All resource instances with their attributes. Needs their providers, whose schemas say what is sensitive. */
  resources(options: CallOptions = {}): Promise<readonly StateResource[]> {
    return readState(this.#runner, options, ({ manager }, project, call) =>
      storedResources(manager.state, project, call),
    );
  }

  /** Search this workspace's state, as `state list` does. */
  search(options: SearchSettings & CallOptions = {}): Promise<SearchOutcome> {
    const read: UseState<SearchOutcome> = async ({ manager }, project, call) => {
      const [{ queryOf, searchOutcome }, { searchProject }] = await Promise.all([
        import("./search.js"),
        import("@landform/project/search"),
      ]);
      const query = queryOf(call, options, project.env);
      if (isReadOnlyMode(project.env)) await findReceivedSecrets(project, manager.state);
      return searchOutcome(call, call.take(await searchProject({ project, state: manager.state }, query)), options);
    };
    return readState(this.#runner, options, read, [...callKeys, ...searchKeys]);
  }

  /** The state file as decrypted text, with sensitive values; undefined if there is none. */
  pull(options: CallOptions = {}): Promise<string | undefined> {
    return readState(this.#runner, options, async (session, project) => pullState(project, session));
  }

  /** Replace the state. Without `force`, one with another lineage or an older serial is refused. */
  push(state: string | Uint8Array, options: CallOptions & { readonly force?: boolean } = {}): Promise<void> {
    return this.#runner.queueChange(options, [...callKeys, "force"], async (call) => {
      if (typeof state !== "string" && !(state instanceof Uint8Array))
        call.fail("Invalid argument", "The state must be the text or the bytes of a state file.");
      const project = await this.#runner.loadForState(call, "edit");
      const read = await readPushedState(project, Buffer.from(state));
      if (read.kind !== "read") return call.fail("Error reading source state", read.message);
      call.check(read.diagnostics);
      return this.#runner.withState(call, project, "state-push", async (session) =>
        call.check(await pushState(session, read.file, options.force === true)),
      );
    });
  }

  /** Give a module, resource or instance another address. */
  move(from: string, to: string, options: CallOptions = {}): Promise<void> {
    return this.#locked("state-mv", options, async (session, project, call) => {
      const move = { source: parsed(call, parseTarget, from), destination: parsed(call, parseTarget, to) };
      const moved = await moveObjects(session, session, { ...move, dryRun: false, owners: { project } });
      call.check(moved.diagnostics);
    });
  }

  /** Forget modules, resources, instances or what a pattern matches, without destroying them. Returns the addresses of the instances. */
  async remove(addresses: string | readonly string[], options: CallOptions = {}): Promise<readonly string[]> {
    const edit = await this.#edit("state-rm", options, (state, { dialect }, call) => {
      const targets = [addresses].flat().map((text) => parsed(call, parseRemoval, text));
      return removeInstances(state, targets, dialect);
    });
    return edit.removed;
  }

  /** Make the next plan replace a resource instance. */
  taint(address: string, options: CallOptions = {}): Promise<void> {
    return this.#setStatus(address, "tainted", options);
  }

  untaint(address: string, options: CallOptions = {}): Promise<void> {
    return this.#setStatus(address, "ready", options);
  }

  /** Assign the resources of one provider to another, both by source address. Returns the addresses of the resources. */
  async replaceProvider(from: string, to: string, options: CallOptions = {}): Promise<readonly string[]> {
    const edit = await this.#edit("state-replace-provider", options, (state, project, call) =>
      replaceProvider(state, providerAt(from, project, call), providerAt(to, project, call)),
    );
    return edit.affected;
  }

  /** Add what an interrupted run has recorded if the state is the one that it left, as every operation that locks does. Returns the warnings. */
  recover(options: CallOptions = {}): Promise<readonly Diagnostic[]> {
    return this.#locked("state-recover", options, async (_session, _project, call) => call.warnings);
  }

  /** What interrupted runs have recorded and the state lacks. Changes nothing. */
  pending(options: CallOptions = {}): Promise<PendingRecovery> {
    return readState(this.#runner, options, async (session, _, call) => call.take(await findPending(session)));
  }

  /** Add the pending objects that these addresses or patterns match, or all, unless they have a conflict. Returns their addresses. */
  adopt(addresses?: string | readonly string[], options: CallOptions = {}): Promise<readonly string[]> {
    return this.#locked("state-resolve", options, async (session, _, call) => {
      const patterns = addresses === undefined ? undefined : patternsOf(call, addresses);
      return call.take(await adoptPending(session, patterns));
    });
  }

  /**
   * Add the finished changes that any plan would add, and forget all else that is pending. In the result, `recoverable` is
   * what was added. The objects themselves are left as they are.
   */
  discard(options: CallOptions = {}): Promise<PendingRecovery> {
    return this.#locked("state-resolve", options, async (session, _, call) => call.take(await discardPending(session)));
  }

  /** Forget the records that these addresses or patterns match, and return their addresses. The objects are left as they are. */
  discardAt(addresses: string | readonly string[], options: CallOptions = {}): Promise<readonly string[]> {
    return this.#locked("state-resolve", options, async (session, _, call) => {
      return call.take(await discardAddresses(session, patternsOf(call, addresses))).addresses;
    });
  }

  /** The states from before the last edits, newest first. */
  copies(options: CallOptions = {}): Promise<readonly StateCopy[]> {
    return this.#runner.call(options, callKeys, async (call) => {
      const project = await this.#runner.loadForState(call, "read");
      const list = async (session: StateSession) => call.take(await listCopies(session));
      return this.#runner.withState(call, project, "read", list, { acceptsDamage: true });
    });
  }

  /**
   * Replace the state, even a damaged one. `version` is a serial, the ID of a version or of one of `copies`, or a file.
   * Returns the addresses that change.
   */
  restore(version: string | number, options: RestoreOptions = {}): Promise<readonly StateDifference[]> {
    return this.#runner.queueChange(options, restoreKeys, async (call) => {
      const { autoApprove, dryRun, lock, backupPath } = options;
      const name = typeof version === "number" ? String(version) : version;
      call.checkString("The version", name);
      if (backupPath !== undefined) call.checkString("backupPath", backupPath);
      const project = await this.#runner.loadForState(call, "edit");
      const { restoreVersion } = await import("@landform/project/history");
      const approve = autoApprove === true ? async () => true : "To restore it anyway, set the option autoApprove.";
      const restore = async (session: StateSession) =>
        call.take(await restoreVersion(project, session, name, { dryRun, approve })).differences;
      const access = { lock: lock !== false, isDryRun: dryRun, backupPath };
      return this.#runner.withState(call, project, "state-restore", restore, access);
    });
  }

  /** Delete the copies with these IDs, or all. Returns their IDs. */
  discardCopies(ids?: string | readonly string[], options: CallOptions = {}): Promise<readonly string[]> {
    return this.#locked("state-resolve", options, async (session, _, call) =>
      call.take(await discardCopies(session, ids === undefined ? undefined : [ids].flat())),
    );
  }

  /** Release the lock that a run has left behind. Make sure that the run has ended, or two could write the state. */
  forceUnlock(id: string, options: CallOptions = {}): Promise<void> {
    // Not queued: an operation of this project may be waiting for that lock.
    return this.#runner.call(options, callKeys, async (call) => {
      call.checkString("The lock ID", id);
      const { locking, outlivesProcess } = call.take(await findLocking(await this.#runner.loadForState(call, "read")));
      const fail = (detail: string): never => call.fail("Failed to unlock state", detail);
      if (!outlivesProcess) fail("The lock of a local state ends with the process that holds it.");
      const result = await locking.unlock(id);
      if (result.kind === "failed") fail(`${result.message}${result.holder ? `\n${describeLock(result.holder)}` : ""}`);
    });
  }

  /** Who holds the lock. It never tries to take it. */
  showLock(options: CallOptions = {}): Promise<StateLock> {
    return this.#actOnLock({ kind: "read" }, options);
  }

  /** Stop all applies, also those of other tools, until `thaw`. Returns the freeze, which may be an earlier one. */
  freeze(reason: string, options: CallOptions = {}): Promise<StateLock> {
    return this.#actOnLock({ kind: "freeze", reason }, options);
  }

  /** End a freeze. Any other lock stays, and is returned. */
  thaw(options: CallOptions = {}): Promise<StateLock> {
    return this.#actOnLock({ kind: "thaw" }, options);
  }

  #actOnLock(action: LockAction, options: CallOptions): Promise<StateLock> {
    // Not queued: an operation of this project may hold the lock.
    return this.#runner.call(options, callKeys, async (call) => {
      checkLockAction(call, action);
      const { options: settings, environment } = this.#runner.settings;
      const project = await this.#runner.loadForState(call, "read");
      const isDeclared = environment?.root.settings.workspace !== undefined;
      const wait = { timeoutMs: settings.lockTimeoutMs ?? 0, signal: call.signal };
      return call.take(await actOnLockOf(project, action, { ...wait, isDeclared })).lock;
    });
  }

  async #setStatus(text: string, status: StoredObject["status"], options: CallOptions): Promise<void> {
    await this.#edit(status === "tainted" ? "taint" : "untaint", options, (state, { dialect }, call) => {
      const address = parsed(call, parseAbsResourceInstance, text);
      call.check(taintProblems(address, text, status));
      return setStatus(state, address, status, false, dialect);
    });
  }

  #edit<Edit extends StateEdit>(
    operation: StateOperation,
    options: CallOptions,
    change: (state: State, project: Project, call: Call) => Edit,
  ): Promise<Edit> {
    return this.#locked(operation, options, async (session, project, call) => {
      const edit = change(session.manager.state, project, call);
      call.check(edit.diagnostics);
      if (edit.state !== undefined) call.check(await session.saveEdit(edit.state));
      return edit;
    });
  }

  #locked<T>(operation: StateOperation, options: CallOptions, use: UseState<T>): Promise<T> {
    return this.#runner.queueChange(options, callKeys, async (call) => {
      const project = await this.#runner.loadForState(call, "edit");
      return this.#runner.withState(call, project, operation, (session) => use(session, project, call));
    });
  }
}

type UseState<T> = (session: StateSession, project: Project, call: Call) => Promise<T>;

/** Call `use` with the stored state, without a lock and without waiting for other operations. */
export function readState<T>(
  runner: Runner,
  options: CallOptions,
  use: UseState<T>,
  keys: readonly string[] = callKeys,
): Promise<T> {
  return runner.call(options, keys, async (call) => {
    const loaded = await followingSecrets(await runner.loadForState(call, "read"));
    // Reading must not bring back the workspace of a destroyed stage.
    const isStage = runner.settings.environment?.root.settings.isStage;
    const project = isStage ? { ...loaded, backendAccess: { ...loaded.backendAccess, readOnly: true } } : loaded;
    return runner.withState(call, project, "read", (session) => use(session, project, call));
  });
}

export function checkLockAction(call: Call, action: LockAction): void {
  if (action.kind !== "freeze") return;
  call.checkString("The reason", action.reason);
  call.check(freezeReasonProblems(action.reason));
}

/** Parse an address that the caller gave. */
export function parsed<T>(call: Call, parse: (text: string, diags: DiagnosticSink) => T | undefined, text: string): T {
  call.checkString("An address", text);
  const diags = new DiagnosticList();
  const value = parse(text, diags);
  return value ?? call.fail(`Invalid address "${text}"`, diags.items.map(({ detail }) => detail).join("\n\n"));
}

function providerAt(source: string, { dialect }: Pick<Project, "dialect">, call: Call): Provider {
  call.checkString("A provider's source address", source);
  const provider = parseProviderSource(source, dialect.registryHost);
  return isProviderSourceError(provider) ? call.fail(provider.summary, provider.detail) : provider;
}

function patternsOf(call: Call, texts: string | readonly string[]): readonly AddressPattern[] {
  return [texts].flat().map((text) => parsed(call, parsePattern, text));
}

import { devNull } from "node:os";
import path from "node:path";
import { newLockInfo } from "@landform/backends";
import { type Diagnostic, fileProblem, hasErrors, quoted } from "@landform/diagnostics";
import { commandOf, shellWord } from "@landform/dialect";
import type { Encryption } from "@landform/encryption";
import {
  contentDigest,
  type SideObjects,
  type State,
  type StateManager,
  type StoreResult,
  statesEqual,
} from "@landform/state";
import { replaceFile } from "@landform/system";
import type { Project } from "../project.js";
import { copyFiles } from "./copy-files.js";
import { type CopyHistory, historyInObjects, historyInVersions } from "./copy-history.js";
import { type CopyObjects, copiesIn, isComplete, newCopy } from "./copy-names.js";
import {
  correctHead,
  deleteCopies,
  findCopies,
  type OwnCopy,
  readHead,
  sideObjectsForCopies,
  writeCopy,
} from "./copy-objects.js";
import {
  currentProtection,
  describeLifetime,
  leadsTo,
  outdatedCopies,
  predecessorOf,
  surplusCopies,
} from "./copy-retention.js";
import type { OpenedStore, StoreOptions } from "./open-store.js";
import type { RecoverySettings } from "./recovery-settings.js";

export interface CopyOptions extends StoreOptions {
  /** The command, if it is one that keeps a copy of the state before it saves an edit. */
  readonly surgery?: string;
  /** The command that undoes an edit needs `-ignore-remote-version` too. */
  readonly ignoresRemoteVersion?: boolean;
}

interface CopyParts extends OpenedStore {
  readonly project: Project;
  readonly options: CopyOptions;
  readonly settings: RecoverySettings;
  readonly encryption: Encryption;
}

/** Keeps the state that a session is about to replace, so that a mistake can be undone. */
export class SessionCopies {
  /** Undefined if the store has no place for earlier states. */
  readonly history: CopyHistory | undefined;
  readonly #parts: CopyParts;
  readonly #manager: StateManager;
  readonly #objects: SideObjects | undefined;
  #undoCommand: string | undefined;
  /** The copy that this session has written. */
  #own: OwnCopy | undefined;
  /** The other copies, newest first. */
  #existing: readonly CopyObjects[] = [];

  constructor(parts: CopyParts, manager: StateManager) {
    const { store, stateFile } = parts;
    this.#parts = parts;
    this.#manager = manager;
    this.#objects = stateFile === undefined ? sideObjectsForCopies(store) : copyFiles(stateFile);
    this.history = store.versions
      ? historyInVersions(store.versions)
      : this.#objects && historyInObjects(this.#objects);
  }

  /** The command that restores the state which this session has replaced, once that is kept. */
  get undoCommand(): string | undefined {
    return this.#undoCommand;
  }

  /** Says how long `undoCommand` works, if it restores a copy that landform has written. */
  get undoLifetime(): string | undefined {
    return this.#own && describeLifetime(this.#own, this.#existing);
  }

  restoreCommand(id: string): string {
    return this.#command(`recover -restore=${shellWord(id)}`);
  }

  /** Write the file of `-backup` for a remote state; a local store does so itself. After an error, do not change the state. */
  async backUp(): Promise<readonly Diagnostic[]> {
    const file = this.#backupFile;
    if (file === undefined) return [];
    const { value: snapshot, diagnostics } = await this.#manager.encodeStored();
    try {
      if (snapshot !== undefined) await replaceFile(file, snapshot, { mode: 0o600 });
      return diagnostics;
    } catch (error) {
      const detail = `${fileProblem(error, file)}. The state is unchanged. Choose another path for -backup.`;
      return [{ severity: "error", summary: "Failed to write the backup", detail }];
    }
  }

  /** Call before `next` replaces the stored state. Only a failed `-backup` is an error. */
  async keep(next: State, operation = this.#parts.options.surgery): Promise<readonly Diagnostic[]> {
    const problems = await this.backUp();
    const { stored, lineage } = this.#manager;
    if (hasErrors(problems) || operation === undefined || stored === undefined) return problems;
    if (this.#parts.settings.stateCopies === "off") return this.#keepNone();
    if (!this.#wantsCopies || (stored.lineage === lineage && statesEqual(stored.state, next))) return [];
    const kept = await this.#store(stored.state, next, operation);
    if (kept.kind === "done") {
      this.#undoCommand = this.restoreCommand(kept.value);
      return this.#own === undefined ? [] : this.#prune(surplusCopies([this.#own.copy, ...this.#existing]));
    }
    const isDenied = kept.kind === "denied";
    // A refresh is an apply, which is quiet with the permissions that Terraform needs.
    if (this.#backupFile === undefined)
      return isDenied && operation === "refresh" ? [] : [notKept(kept.message, isDenied)];
    this.#undoCommand = this.#command("push -force", shellWord(this.#backupFile));
    return [];
  }

  /** Delete the copies with these IDs, or all, without reading them. Returns their IDs. An unknown ID is a failure. */
  async discard(ids?: readonly string[]): Promise<StoreResult<readonly string[]>> {
    if (ids !== undefined && this.#parts.store.versions !== undefined)
      return { kind: "failed", message: "Only the server can delete its state versions." };
    const found = await findCopies(this.#objects);
    if (found.kind !== "done") return found;
    const unknown = ids?.find((id) => !found.value.some((copy) => copy.id === id));
    if (unknown !== undefined) return { kind: "failed", message: noSuchCopy(unknown) };
    if (this.#objects === undefined) return { kind: "done", value: [] };
    const copies = found.value.filter(({ id }) => ids?.includes(id) ?? true);
    const deleted = await deleteCopies(this.#objects, copies);
    return deleted.kind === "done" ? { kind: "done", value: copies.map(({ id }) => id) } : deleted;
  }

  /** Call when the whole state has moved to another root. Deletes its copies, and names those of version 1. */
  async retire(): Promise<readonly Diagnostic[]> {
    const problems = await this.#delete(this.#existing.filter(({ label }) => label !== undefined));
    if (this.#existing.length === 0) return problems;
    const ids = this.#existing.map(({ id }) => id).join(", ");
    const detail = `These earlier states may hold secrets, and nothing will delete them: ${ids}. With the root's previous configuration, run "state recover -discard copies".`;
    return [...problems, { severity: "warning", summary: "Copies of the state stay with the previous root", detail }];
  }

  /** Call with the side objects that the session has listed at its start, so that `finish` needs no listing. */
  async noteExisting(sideObjects: StoreResult<readonly string[]>): Promise<void> {
    const listed = this.#parts.stateFile === undefined ? sideObjects : await this.#objects?.list();
    if (listed?.kind === "done") this.#existing = copiesIn(listed.value);
  }

  /** Call before unlocking. If the session has saved the state, deletes the copies that have expired or are not encrypted like it. */
  async finish(): Promise<readonly Diagnostic[]> {
    const { written } = this.#manager;
    if (written === undefined || this.#objects === undefined) return [];
    // The outputs that a refresh stores are not known beforehand.
    if (this.#own !== undefined) await correctHead(this.#objects, this.#own, contentDigest(this.#manager.state));
    if (this.#existing.length === 0) return [];
    if (written.hasNewEncryption) return this.#delete(this.#existing);
    const protection = await currentProtection(this.#objects, this.#parts.encryption.state);
    return protection === undefined ? [] : this.#prune(outdatedCopies(this.#existing, protection));
  }

  get #backupFile(): string | undefined {
    const { project, options, store } = this.#parts;
    const given = options.local?.backupPath;
    return given && given !== "-" && !store.writesUnchanged ? path.resolve(project.directory, given) : undefined;
  }

  /** Not if the backup or recovery is declined, nor for a state in memory, one that is written to another file, or a server's own job. */
  get #wantsCopies(): boolean {
    const { options, settings, store, stateFile } = this.#parts;
    if (settings.stateCopies === "declined" && store.versions === undefined) return false;
    const backup = options.local?.backupPath;
    if (backup === "-" || backup === devNull || options.journal === false) return false;
    if (store.writesUnchanged) return stateFile !== undefined;
    return store.versions !== undefined || store.sideObjects?.endWithState !== true;
  }

  /** Returns the ID of the copy. */
  async #store(previous: State, next: State, operation: string): Promise<StoreResult<string>> {
    const { store } = this.#parts;
    // Reading again finds the version that a recovery in this session has written.
    if (store.versions !== undefined && this.#manager.written !== undefined) await store.read();
    const version = store.versions?.lastRead();
    if (version !== undefined) return { kind: "done", value: version };
    if (this.#objects === undefined) return { kind: "failed", message: "this backend has no place for copies" };
    const found = await findCopies(this.#objects);
    if (found.kind !== "done") return found;
    this.#existing = found.value;
    const written = await this.#write(this.#objects, operation, contentDigest(previous), contentDigest(next));
    if (written.kind !== "done") return written;
    this.#own = written.value;
    return { kind: "done", value: written.value.copy.id };
  }

  /** Write the stored state as the next copy. `before` and `after` are those of its head. */
  async #write(objects: SideObjects, operation: string, before: string, after: string): Promise<StoreResult<OwnCopy>> {
    const { project, encryption } = this.#parts;
    const { value: snapshot } = await this.#manager.encodeStored();
    const protection = await currentProtection(objects, encryption.state);
    if (snapshot === undefined || protection === undefined)
      return { kind: "failed", message: "it cannot be encrypted" };
    const newest = this.#existing.find(isComplete);
    const read = newest?.label?.keys === protection.keys ? await readHead(objects, newest) : undefined;
    const last = read?.kind === "done" ? read.value : undefined;
    const { who, created } = newLockInfo(operation, project.dialect);
    const follows = predecessorOf(last, before, who);
    const label = { time: Math.floor(Date.now() / 1000), keys: protection.keys, follows };
    const copy = newCopy((this.#existing[0]?.number ?? 0) + 1, protection.isEncrypted, label);
    const unbrokenSince = last !== undefined && leadsTo(last, before) ? last.unbrokenSince : copy.number;
    const facts = { who, operation, created, before, after, unbrokenSince };
    // A refresh often runs on a schedule, so its copies would pile up unnoticed.
    return writeCopy(objects, copy, snapshot, facts, { mayStay: operation !== "refresh" });
  }

  async #delete(copies: readonly CopyObjects[]): Promise<readonly Diagnostic[]> {
    return this.#deletionProblems(await this.#remove(copies));
  }

  /** Like `#delete`, for what every run tries again. If these credentials may not, it is left to a run that may. */
  async #prune(copies: readonly CopyObjects[]): Promise<readonly Diagnostic[]> {
    const result = await this.#remove(copies);
    return result.kind === "denied" ? [] : this.#deletionProblems(result);
  }

  async #remove(copies: readonly CopyObjects[]): Promise<StoreResult<void>> {
    this.#existing = this.#existing.filter((copy) => !copies.includes(copy));
    return this.#objects === undefined ? { kind: "done", value: undefined } : deleteCopies(this.#objects, copies);
  }

  /** Earlier copies would hold the secret that is being removed. */
  async #keepNone(): Promise<readonly Diagnostic[]> {
    if (this.#parts.store.versions !== undefined) return [versionsRemain];
    this.#existing = [];
    return this.#deletionProblems(await this.discard());
  }

  #deletionProblems(result: StoreResult<unknown>): readonly Diagnostic[] {
    if (result.kind === "done") return [];
    const detail = `They cannot be deleted (${result.message}). With credentials that may delete them, run:\n  ${this.#command("recover -discard copies")}`;
    return [{ severity: "warning", summary: "Old copies of the state may remain", detail }];
  }

  /** A `state` command that reaches this state, whichever workspace is selected where it runs. */
  #command(words: string, argument?: string): string {
    const { project, options, store } = this.#parts;
    const { dialect, workspace } = project;
    const file = store.writesUnchanged ? options.local?.statePath : undefined;
    const needsWorkspace = workspace !== "default" && dialect.target?.root === undefined;
    return [
      ...(needsWorkspace ? [`TF_WORKSPACE=${shellWord(workspace)}`] : []),
      `${commandOf(dialect)} state ${words}`,
      ...(file === undefined ? [] : [`-state=${shellWord(file)}`]),
      ...(options.ignoresRemoteVersion === true ? ["-ignore-remote-version"] : []),
      ...(argument === undefined ? [] : [argument]),
    ].join(" ");
  }
}

/** The options for the store if no copies are wanted: a local state gets only a backup that `-backup` names. */
export function withoutImpliedBackup(options: CopyOptions): CopyOptions {
  return options.surgery === undefined ? options : { ...options, local: { backupPath: "-", ...options.local } };
}

export function noSuchCopy(id: string): string {
  return `This workspace has no copy ${quoted(id)}. Copies expire, and do not outlast a migration or a change of encryption. Run "state recover" without options to list them.`;
}

function notKept(reason: string, isDenied: boolean): Diagnostic {
  // The variable deletes the earlier copies, which would be denied too.
  const alternative = isDenied ? "recovery = false in landform.hcl" : "LANDFORM_STATE_COPIES=off";
  const detail = `The previous state cannot be kept (${reason}), so landform cannot undo this change. Use -backup=FILE to keep it in a file, or set ${alternative}.`;
  return { severity: "warning", summary: "No copy of the state is kept", detail };
}

const versionsRemain: Diagnostic = {
  severity: "warning",
  summary: "The backend keeps earlier states",
  detail: "LANDFORM_STATE_COPIES=off has no effect on the server's state versions. Delete those on the server.",
};

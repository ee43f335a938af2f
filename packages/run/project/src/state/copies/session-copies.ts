import { devNull } from "node:os";
import path from "node:path";
import { newLockInfo } from "@landform/backends";
import { type Diagnostic, fileProblem, hasErrors, once } from "@landform/diagnostics";
import { commandOf, shellWord } from "@landform/dialect";
import type { Encryption } from "@landform/encryption";
import { contentDigest, type State, type StateManager, type StoreResult, statesEqual } from "@landform/state";
import { isReadOnlyMode, replaceFile } from "@landform/system";
import type { Project } from "../../project.js";
import type { RecoverySettings } from "../journal/recovery-settings.js";
import type { OpenedStore, StoreOptions } from "../open-store.js";
import { type CopyFiles, copyFiles } from "./copy-files.js";
import { type CopyHistory, historyInObjects, historyInVersions, type StateCopy } from "./copy-history.js";
import { damageKept, damageNotKept, noSuchCopy, notKept, versionsRemain } from "./copy-messages.js";
import { type CopyObjects, copiesIn, isComplete, nameOf, newCopy } from "./copy-names.js";
import {
  type CopyHead,
  correctHead,
  damagedDigest,
  deleteCopies,
  readHead,
  sideObjectsForCopies,
  type WrittenCopy,
  writeCopy,
} from "./copy-objects.js";
import { CopyPlaces } from "./copy-places.js";
import {
  currentProtection,
  describeLifetime,
  leadsTo,
  mostCopies,
  outdatedCopies,
  predecessorOf,
  surplusCopies,
} from "./copy-retention.js";
import { editedVersions, type KeptVersion, versionInListing, versionOfRead } from "./kept-version.js";
import { deleteExpiredCopies, deleteMachineCopies, lineageOfCopies } from "./machine-copies.js";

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
  readonly #parts: CopyParts;
  readonly #manager: StateManager;
  /** A state's copies depend on its lineage, so this changes when the state is read or replaced. */
  #places = new CopyPlaces(undefined, undefined);
  #files: CopyFiles | undefined;
  /** What is left to do once the state is written. */
  #confirm: (() => Promise<readonly Diagnostic[]>) | undefined;
  /** The side objects that the session has listed at its start. */
  #sideObjects: StoreResult<readonly string[]> | undefined;
  #undoCommand: string | undefined;
  /** The copy that this session has written. */
  #own: WrittenCopy | undefined;
  /** The other copies, newest first. */
  #existing: readonly CopyObjects[] = [];

  constructor(parts: CopyParts, manager: StateManager) {
    this.#parts = parts;
    this.#manager = manager;
  }

  get history(): CopyHistory {
    const { versions } = this.#parts.store;
    if (versions !== undefined) return historyInVersions(versions);
    const inObjects = async (): Promise<CopyHistory> => {
      await this.#findCopiesOfLostState();
      return historyInObjects(this.#places);
    };
    return {
      list: async () => (await inObjects()).list(),
      read: async (id, current) => (await inObjects()).read(id, current),
    };
  }

  /** The versions of a bucket that stand in for the copies of recent edits, newest first. */
  async inBucket(): Promise<readonly StateCopy[]> {
    return this.#parts.settings.isDeclined ? [] : editedVersions(this.#parts.store, 2 * mostCopies);
  }

  /** Whether a bucket's last write is an edit that has replaced `state`. One state can have several IDs there. */
  async isBeforeLastEdit(state: State): Promise<boolean> {
    const { store } = this.#parts;
    const [version] = await editedVersions(store, 1);
    const read = version && (await store.history?.read(version.id));
    const decoded = read?.kind === "done" && read.value ? await this.#manager.decode(read.value) : undefined;
    return decoded?.value !== undefined && statesEqual(decoded.value.state, state);
  }

  /** Why the last use of `history` may have missed copies. */
  get unlisted(): string | undefined {
    return this.#parts.store.versions ? undefined : this.#places.unlisted?.message;
  }

  /** The command that restores the state which this session has replaced, once that is kept. */
  get undoCommand(): string | undefined {
    return this.#undoCommand;
  }

  /** Says where and how long `undoCommand` works, if it restores a copy that landform has written. */
  get undoLifetime(): string | undefined {
    if (this.#own === undefined) return undefined;
    const lifetime = describeLifetime(this.#own, this.#existing);
    return this.#parts.machineCopies
      ? `The copy is stored on this machine, so this works only for you, here. ${lifetime}`
      : lifetime;
  }

  restoreCommand(id: string): string {
    return this.#command(`recover -restore=${shellWord(id)}`);
  }

  /** Write the file of `-backup` for a remote state; a local store does so itself. After an error, do not change the state. */
  async backUp(): Promise<readonly Diagnostic[]> {
    const file = this.#backupFile;
    if (file === undefined || this.#parts.store.writesUnchanged) return [];
    const { value: snapshot, diagnostics } = await this.#manager.encodeStored();
    return snapshot === undefined ? diagnostics : writeBackup(file, snapshot);
  }

  /** Call before `next` replaces the stored state. It is an error if `-backup` fails, or a damaged state cannot be kept. */
  async keep(next: State, operation = this.#parts.options.surgery): Promise<readonly Diagnostic[]> {
    const problems = await this.backUp();
    const { stored, damage, lineage } = this.#manager;
    if (hasErrors(problems) || operation === undefined) return problems;
    if (damage !== undefined) return this.#keepDamaged(damage.bytes, next, operation);
    if (stored === undefined) return [];
    if (this.#parts.settings.stateCopies === "off") return this.#keepNone();
    if (!this.#wantsCopies || (stored.lineage === lineage && statesEqual(stored.state, next))) return [];
    const kept = await this.#store(stored.state, next, operation);
    const version = await this.#versionBeside(kept);
    if (version === undefined) return this.#offer(kept, operation);
    this.#confirm = async () => {
      if (this.#manager.stored === stored || !(await version.isKept())) return this.#offer(kept, operation);
      const copies = this.#own === undefined ? [] : [this.#own.copy];
      [this.#undoCommand, this.#own] = [this.restoreCommand(version.id), undefined];
      return this.#delete(copies);
    };
    return [];
  }

  /** Call after the write, and before `undoCommand`. If a bucket has kept the previous version, that replaces the copy. */
  async confirm(): Promise<readonly Diagnostic[]> {
    const confirm = this.#confirm;
    this.#confirm = undefined;
    return (await confirm?.()) ?? [];
  }

  /** Delete the copies with these IDs, or all, without reading them. Returns their IDs. An unknown ID is a failure. */
  async discard(ids?: readonly string[]): Promise<StoreResult<readonly string[]>> {
    if (ids !== undefined && this.#parts.store.versions !== undefined)
      return { kind: "failed", message: "Only the server can delete its state versions." };
    const found = copiesIn((await this.#places.list()).value);
    const { unlisted } = this.#places;
    const unknown = ids?.find((id) => !found.some((copy) => copy.id === id));
    if (unknown !== undefined) return unlisted ?? { kind: "failed", message: noSuchCopy(unknown) };
    const copies = found.filter(({ id }) => ids?.includes(id) ?? true);
    const deleted = await deleteCopies(this.#places, copies);
    if (deleted.kind !== "done") return deleted;
    if (ids === undefined && unlisted !== undefined) return unlisted;
    return { kind: "done", value: copies.map(({ id }) => id) };
  }

  /** Call when the workspace has been deleted. Its backend has dealt with the copies that it held. */
  async discardOnMachine(): Promise<readonly Diagnostic[]> {
    const files = this.#parts.machineCopies?.(this.#manager.lineage);
    return files === undefined ? [] : deleteMachineCopies(files);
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
    const { project, options, stateFile } = this.#parts;
    this.#sideObjects = sideObjects;
    // An edit deletes them at its end, so that a restore still finds the copy that it names.
    if (options.surgery === undefined && !isReadOnlyMode(project.env))
      await deleteExpiredCopies(project.env, stateFile);
    await this.#findCopies();
  }

  /** Call before unlocking. If the session has saved the state, deletes the copies that have expired or are not encrypted like it. */
  async finish(): Promise<readonly Diagnostic[]> {
    return [...(await this.confirm()), ...(await this.#tidy())];
  }

  async #tidy(): Promise<readonly Diagnostic[]> {
    const { written } = this.#manager;
    if (written === undefined) return [];
    if (this.#parts.options.surgery !== undefined) await deleteExpiredCopies(this.#parts.project.env);
    // The outputs that a refresh stores are not known beforehand.
    if (this.#own !== undefined) await correctHead(this.#places, this.#own, contentDigest(this.#manager.state));
    if (this.#existing.length === 0) return [];
    if (written.hasNewEncryption) return this.#delete(this.#existing);
    const protection = await currentProtection(this.#places, this.#parts.encryption.state);
    return protection === undefined ? [] : this.#prune(outdatedCopies(this.#existing, protection));
  }

  /** Find the copies of the state as the manager has it, which is the new one during a push. */
  async #findCopies(lineage = this.#manager.lineage): Promise<void> {
    const { store, stateFile, machineCopies } = this.#parts;
    this.#files = stateFile === undefined ? machineCopies?.(lineage) : copyFiles(stateFile);
    this.#places = new CopyPlaces(this.#files, sideObjectsForCopies(store));
    this.#existing = copiesIn((await this.#places.list(this.#sideObjects)).value);
  }

  readonly #findCopiesOfLostState = once(async (): Promise<void> => {
    const { project, machineCopies } = this.#parts;
    if (machineCopies !== undefined && this.#manager.lineage === "")
      await this.#findCopies(await lineageOfCopies(machineCopies, project.env));
  });

  get #backupFile(): string | undefined {
    const { project, options } = this.#parts;
    const given = options.local?.backupPath;
    return given && given !== "-" ? path.resolve(project.directory, given) : undefined;
  }

  /** Not if the backup or recovery is declined, nor for a state in memory, one that is written to another file, or a server's own job. */
  get #wantsCopies(): boolean {
    const { options, settings, store, stateFile } = this.#parts;
    if (settings.stateCopies === "declined" && store.versions === undefined) return false;
    const backup = options.local?.backupPath;
    if (backup === "-" || backup === devNull || options.journal === false || store.isInMemory) return false;
    if (store.writesUnchanged) return stateFile !== undefined;
    return store.versions !== undefined || store.sideObjects?.endWithState !== true;
  }

  /** Versions are listed only if there is no other undo, because Terraform makes no such request. */
  async #versionBeside(copy: StoreResult<string>): Promise<KeptVersion | undefined> {
    const { store } = this.#parts;
    const read = versionOfRead(store, this.#manager);
    return read ?? (copy.kind === "done" ? undefined : versionInListing(store, this.#manager));
  }

  /** Make `kept` the undo, or warn that there is none. */
  async #offer(kept: StoreResult<string>, operation: string): Promise<readonly Diagnostic[]> {
    if (kept.kind === "done") {
      this.#undoCommand = this.restoreCommand(kept.value);
      return this.#own === undefined ? [] : this.#prune(surplusCopies([this.#own.copy, ...this.#existing]));
    }
    // A refresh is an apply, which is quiet where a rule allows no copy.
    if (this.#backupFile === undefined || this.#parts.store.writesUnchanged)
      return kept.kind === "denied" && operation === "refresh" ? [] : [notKept(kept.message)];
    this.#undoCommand = this.#command("push -force", shellWord(this.#backupFile));
    return [];
  }

  async #keepDamaged(bytes: Uint8Array, next: State, operation: string): Promise<readonly Diagnostic[]> {
    const { store, settings } = this.#parts;
    const file = this.#backupFile;
    if (bytes.length === 0) return [];
    if (file !== undefined) {
      const problems = await writeBackup(file, bytes);
      return hasErrors(problems) ? problems : [damageKept(`in ${file}`)];
    }
    const keepCopy = async (): Promise<readonly Diagnostic[]> => {
      if (settings.stateCopies === "off") return [damageNotKept("LANDFORM_STATE_COPIES is off")];
      const facts = { operation, before: damagedDigest, after: contentDigest(next) };
      const written = await this.#write(bytes, facts);
      if (written.kind !== "done") return [damageNotKept(written.message)];
      return [damageKept(`in ${this.#files?.pathOf(nameOf(written.value.copy, 0))}`, true)];
    };
    const onServer = store.versions?.lastRead();
    if (onServer !== undefined) return [damageKept(`as the version ${onServer}`)];
    const version = await versionInListing(store, this.#manager);
    if (version === undefined || !(await version.isKept())) return keepCopy();
    this.#confirm = async () => {
      const kept = (await version.isKept()) ? [damageKept(`as the version ${version.id}`)] : await keepCopy();
      return kept.map((each) => ({ ...each, severity: "warning" }));
    };
    return [];
  }

  /** Returns the ID of the copy. */
  async #store(previous: State, next: State, operation: string): Promise<StoreResult<string>> {
    const { store } = this.#parts;
    // Reading again finds the version that a recovery in this session has written.
    if (store.versions !== undefined && this.#manager.written !== undefined) await store.read();
    const version = store.versions?.lastRead();
    if (version !== undefined) return { kind: "done", value: version };
    if (store.versions !== undefined) return { kind: "failed", message: "the server names no version" };
    const { value: snapshot } = await this.#manager.encodeStored();
    const facts = { operation, before: contentDigest(previous), after: contentDigest(next) };
    const written = await this.#write(snapshot, facts);
    if (written.kind !== "done") return written;
    this.#own = written.value;
    return { kind: "done", value: written.value.copy.id };
  }

  /** Write `snapshot` as the next copy. It is undefined if encrypting it has failed. */
  async #write(
    snapshot: Uint8Array | undefined,
    { operation, before, after }: Pick<CopyHead, "operation" | "before" | "after">,
  ): Promise<StoreResult<WrittenCopy>> {
    const { project, encryption } = this.#parts;
    await this.#findCopies();
    const protection = await currentProtection(this.#places, encryption.state);
    if (snapshot === undefined || protection === undefined)
      return { kind: "failed", message: "it cannot be encrypted" };
    // Damaged bytes are kept as they are, and may be plain text.
    const obstacle = this.#obstacle(protection.isEncrypted && before !== damagedDigest);
    if (obstacle !== undefined) return { kind: "denied", message: obstacle };
    const newest = this.#existing.find(isComplete);
    const read = newest?.label?.keys === protection.keys ? await readHead(this.#places, newest) : undefined;
    const last = read?.kind === "done" ? read.value : undefined;
    const { who, created } = newLockInfo(operation, project.dialect);
    const follows = predecessorOf(last, before, who);
    const label = { time: Math.floor(Date.now() / 1000), keys: protection.keys, follows };
    const copy = newCopy((this.#existing[0]?.number ?? 0) + 1, protection.isEncrypted, label);
    const unbrokenSince = last !== undefined && leadsTo(last, before) ? last.unbrokenSince : copy.number;
    const facts = { who, operation, created, before, after, unbrokenSince };
    return writeCopy(this.#places, copy, snapshot, facts);
  }

  /** Why a remote state must not be copied to this machine. `isEncrypted` says that an `encryption` block protects the copy. */
  #obstacle(isEncrypted: boolean): string | undefined {
    const { project, machineCopies, isEncryptedByBackend } = this.#parts;
    if (machineCopies === undefined) return undefined;
    if (project.env.CI) return "CI is set, and other jobs may use this machine";
    if (isEncryptedByBackend && !isEncrypted) return "only the backend encrypts it, so a copy would be plain text";
    return this.#places.hasFiles ? undefined : "neither XDG_STATE_HOME nor HOME names a folder outside the checkout";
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
    return deleteCopies(this.#places, copies);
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

async function writeBackup(file: string, snapshot: Uint8Array): Promise<readonly Diagnostic[]> {
  try {
    await replaceFile(file, snapshot, { mode: 0o600 });
    return [];
  } catch (error) {
    const detail = `${fileProblem(error, file)}. The state is unchanged. Choose another path for -backup.`;
    return [{ severity: "error", summary: "Failed to write the backup", detail }];
  }
}

/** The options for the store if no copies are wanted: a local state gets only a backup that `-backup` names. */
export function withoutImpliedBackup(options: CopyOptions): CopyOptions {
  return options.surgery === undefined ? options : { ...options, local: { backupPath: "-", ...options.local } };
}

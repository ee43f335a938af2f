export { asDamage, type Damage, isDamage } from "./damage.js";
export { newDeposedKey } from "./deposed-key.js";
export {
  contentDigest,
  differencesBetween,
  type Fingerprints,
  fingerprintsOf,
  normalizedFingerprintsOf,
  type StateDifference,
} from "./fingerprints.js";
export { formatIdentities } from "./format-identities.js";
export { isStateConflict } from "./guarded-writer.js";
export { foldByRun, type Write } from "./history/fold-by-run.js";
export {
  type Author,
  type HistoryEntry,
  type HistoryProblem,
  type HistoryResult,
  historyProblem,
  type StateHistory,
  type StoredVersion,
} from "./history/state-history.js";
export {
  decodeNote,
  encodeNote,
  infoWithNote,
  noteInInfo,
  noteMetadataName,
} from "./history/writer-note.js";
export type { ApplyJournal, ObjectChange, ProviderOperation } from "./journal/apply-journal.js";
export type { CarriedJournal, CarriedRun, OpenOperation } from "./journal/carried-journal.js";
export { readCarriedJournal } from "./journal/carried-journal-json.js";
export { followsJournal } from "./journal/follows-journal.js";
export {
  formatJournalRecord,
  type JournalRecord,
  journaledName,
  journalPosition,
  removesObject,
} from "./journal/journal-record.js";
export { moveRecords } from "./journal/move-records.js";
export { isLaterJournal, readJournal } from "./journal/read-journal.js";
export {
  type Discrepancies,
  mayHaveCreated,
  reconcileJournal,
  type UntrackedObject,
} from "./journal/reconcile-journal.js";
export { endUnknownCreate, type Replay, replayRecords } from "./journal/replay-journal.js";
export { identityOf, snapshotDigest } from "./journal/snapshot-digest.js";
export { indentJson } from "./json-layout.js";
export { frozenError, notAcquired } from "./lock-errors.js";
export {
  describeHolder,
  describeLock,
  formatLockInfoJson,
  type LockInfo,
  parseLockInfoJson,
  purposeOfLock,
} from "./lock-info.js";
export {
  freezeInfo,
  freezeOperation,
  freezeReason,
  infoWithJob,
  isFreeze,
  jobInInfo,
  type LockJob,
} from "./lock-purpose.js";
export { isMoveRefusal, type MovedInState, moveInState } from "./move-in-state.js";
export {
  decodeIdentity,
  decodeObject,
  encodeObject,
  identityType,
  isObjectError,
  type ObjectSchemas,
  unknownAsNull,
} from "./object-codec.js";
export { overrideStore } from "./override-store.js";
export { isEncryptedState, readStateFile } from "./read-state-file.js";
export { readRecords } from "./records/read-records.js";
export {
  type FailedUpdate,
  type HealthRecord,
  isDiscardable,
  isHealthRecord,
  type Unconfirmed,
} from "./records/record-kinds.js";
export { listRecords, replaceRecords, type StateRecords } from "./records/state-records.js";
export { isUnconfirmed, unconfirmedObjects } from "./records/unconfirmed-objects.js";
export { unknownCreatesIn, withUnknownCreates } from "./records/unknown-creates.js";
export { formatRecords, recordsMember } from "./records/write-records.js";
export type {
  CheckObjectResult,
  CheckResult,
  CheckStatus,
  DecodedObject,
  InstanceState,
  OutputState,
  ResourceState,
  State,
  StateFile,
  StoredObject,
} from "./state.js";
export {
  type EncryptionProblem,
  isEncryptionProblem,
  type StateEncryption,
} from "./state-encryption.js";
export { acquireStateLock, type LockOptions, type LockStep, releaseStateLock, tryLockOnce } from "./state-lock.js";
export { type MarksRecorder, StateManager } from "./state-manager.js";
export {
  type LockAttempt,
  type LockStatus,
  maxSideObjectBytes,
  type ReadOptions,
  type SideObjects,
  type SnapshotDetails,
  type StateLocking,
  type StateStore,
  type StateUse,
  type StateVersions,
  type StoreResult,
  stateConflict,
  type UnlockResult,
} from "./state-store.js";
export { instancesEqual, statesEqual } from "./states-equal.js";
export { emptyState, isEmptyState, WorkingState } from "./working-state.js";
export { formatStateFile, unstorableOutput, unstorableOutputs } from "./write-state-file.js";

import { type Diagnostic, hasErrors, type WithDiagnostics } from "@landform/diagnostics";
import type { Dialect } from "@landform/dialect";
import { asDamage, mayBeForeignState } from "./damage.js";
import { marksMember } from "./document.js";
import { readCarriedJournal, withCarriedJournal } from "./journal/carried-journal-json.js";
import { withMember } from "./layout.js";
import { readStateFile } from "./read-state-file.js";
import type { StateFile } from "./state.js";
import { type EncryptionProblem, isEncryptionProblem, type StateEncryption } from "./state-encryption.js";
import { formatStateFile } from "./write-state-file.js";

export interface DecodedSnapshot {
  readonly file: StateFile;
  /** The next write would encrypt it differently. */
  readonly isOldEncryption: boolean;
}

/** Decrypt and parse the bytes in a store. The value is undefined if there is no snapshot, and after an error. */
export async function decodeSnapshot(
  stored: Uint8Array | undefined,
  dialect: Dialect,
  encryption: StateEncryption | undefined,
): Promise<WithDiagnostics<DecodedSnapshot | undefined>> {
  if (stored === undefined || stored.length === 0) return { value: undefined, diagnostics: [] };
  const decrypted = (await encryption?.decrypt(stored)) ?? { plain: stored, isCurrent: true };
  if (isEncryptionProblem(decrypted)) {
    const isPlainState = readStateFile(stored, dialect).value !== undefined;
    const errors = encryptionErrors(decrypted);
    return isPlainState ? { value: undefined, diagnostics: errors } : undecodable(stored, errors);
  }
  const { value: file, diagnostics } = readStateFile(decrypted.plain, dialect);
  if (file === undefined || hasErrors(diagnostics)) return undecodable(decrypted.plain, diagnostics);
  const isOldEncryption = !decrypted.isCurrent;
  const journal = readCarriedJournal(decrypted.plain);
  if (journal === "unreadable") return { value: { file, isOldEncryption }, diagnostics: [...diagnostics, unreadable] };
  return { value: { file: journal === undefined ? file : { ...file, journal }, isOldEncryption }, diagnostics };
}

function undecodable(bytes: Uint8Array, problems: readonly Diagnostic[]): WithDiagnostics<undefined> {
  return { value: undefined, diagnostics: mayBeForeignState(bytes) ? problems : problems.map(asDamage) };
}

/** The bytes to store. `layout` is that of the envelope around an encrypted snapshot. */
export async function encodeSnapshot(
  file: StateFile,
  dialect: Dialect,
  encryption: StateEncryption | undefined,
  layout: "compact" | "indented",
): Promise<Uint8Array | EncryptionProblem> {
  const bare = formatStateFile(file, "indented", dialect);
  const text = file.marks === undefined ? bare : withMember(bare, marksMember, file.marks);
  const snapshot = Buffer.from(file.journal === undefined ? text : withCarriedJournal(text, file.journal));
  return encryption?.encrypt(snapshot, layout) ?? snapshot;
}

export function encryptionErrors({ message, diagnostics }: EncryptionProblem): readonly Diagnostic[] {
  return diagnostics ?? [{ severity: "error", summary: message, detail: "" }];
}

const unreadable: Diagnostic = {
  severity: "warning",
  summary: "The state may be incomplete",
  detail:
    'The state lists unfinished operations in its "landform_journal" member, which is damaged or was written by a later version of landform. Apply with that version. To give them up, delete that member from the output of "state pull", raise its serial, and run "state push".',
  extra: { kind: "unusableJournal" },
};

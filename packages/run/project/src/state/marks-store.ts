import { existsSync, mkdirSync, readFileSync } from "node:fs";
import path from "node:path";
import { type Diagnostic, fileProblem, type WithDiagnostics } from "@landform/diagnostics";
import {
  isEncryptedState,
  isEncryptionProblem,
  type SideObjects,
  type StateEncryption,
  type StoreResult,
} from "@landform/state";
import { writeInPlace } from "@landform/system";
import type { JournalTarget } from "./journal/find-journal.js";

/** Where the copy of a state's record is kept: in a side object if that is possible and allowed, else beside its journal file. */
export interface MarksPlaces {
  readonly sideObjects: SideObjects | undefined;
  /** The names of the side objects that exist. */
  readonly listed: readonly string[];
  readonly target: JournalTarget | undefined;
  readonly encryption: StateEncryption | undefined;
}

const marksName = "marks";
/** A record without marks has no member. Its name tells a role that may not read it that nothing needs hiding. */
const blankName = "no-marks";

function nameOf({ listed, sideObjects }: MarksPlaces, isBlank: boolean): string {
  // The server, whose side objects end with the state, denies them to no job.
  return isBlank && !listed.includes(marksName) && sideObjects?.endWithState !== true ? blankName : marksName;
}

export function marksFile({ file }: JournalTarget): string {
  return file.replace(/\.\w+$/, ".marks");
}

/** Stands for a record that exists and cannot be read. It decodes as a damaged one does. */
export const unreadableMarks = "unreadable\n";

interface ReadMarks extends WithDiagnostics<string | undefined> {
  /** The side object is listed, may have marks, and may not be read. The value is that of the file. */
  readonly isDenied: boolean;
  /** Only a fallback method has decrypted them, or they are in a file although a side object could have them. */
  readonly needsSaving?: boolean;
}

/** The value is undefined if there are none. */
export async function readMarks(places: MarksPlaces): Promise<ReadMarks> {
  const name = nameOf(places, true);
  const stored = places.listed.includes(name) ? await places.sideObjects?.get(name) : undefined;
  const isDenied = stored?.kind === "denied" && name === marksName;
  const failed = (reason: string) => ({
    value: unreadableMarks,
    isDenied,
    diagnostics: [marksWarning("read", reason)],
  });
  const read = stored === undefined || stored.kind === "denied" ? readFile(places) : stored;
  if (read.kind !== "done") return failed(read.message);
  const { value: bytes } = read;
  if (bytes === undefined) return { value: undefined, isDenied, diagnostics: [] };
  const decrypted = places.encryption && isEncryptedState(bytes) ? await places.encryption.decrypt(bytes) : undefined;
  if (decrypted && isEncryptionProblem(decrypted)) return failed(decrypted.message);
  const value = new TextDecoder().decode(decrypted?.plain ?? bytes);
  const needsSaving = decrypted?.isCurrent === false || (stored === undefined && places.sideObjects !== undefined);
  return { value, isDenied, needsSaving, diagnostics: [] };
}

/** Replace the marks, encrypted like the state. A failure is a warning. */
export async function writeMarks(places: MarksPlaces, text: string, isBlank = false): Promise<readonly Diagnostic[]> {
  const plain = Buffer.from(text);
  const bytes = await (places.encryption?.encrypt(plain, "compact") ?? plain);
  if (isEncryptionProblem(bytes)) return [marksWarning("saved", bytes.message)];
  const written = await writeBytes(places, nameOf(places, isBlank), bytes);
  return written.kind === "done" ? [] : [marksWarning("saved", written.message)];
}

function readFile({ target }: MarksPlaces): StoreResult<Uint8Array | undefined> {
  const file = target && marksFile(target);
  try {
    return { kind: "done", value: file && existsSync(file) ? readFileSync(file) : undefined };
  } catch (error) {
    return { kind: "failed", message: `${file}: ${fileProblem(error)}` };
  }
}

async function writeBytes(
  { sideObjects, target }: MarksPlaces,
  name: string,
  bytes: Uint8Array,
): Promise<StoreResult<void>> {
  const stored = await sideObjects?.put(name, bytes);
  if (stored !== undefined && stored.kind !== "denied") return stored;
  const file = target && marksFile(target);
  try {
    if (file) {
      mkdirSync(path.dirname(file), { recursive: true });
      await writeInPlace(file, bytes, { mode: 0o600 });
    }
    return { kind: "done", value: undefined };
  } catch (error) {
    return { kind: "failed", message: `${file}: ${fileProblem(error)}` };
  }
}

export function marksWarning(action: "read" | "saved", reason: string): Diagnostic {
  const effect =
    action === "read"
      ? "Old values are hidden, since any of them may be a secret."
      : "Until an apply saves it, a plan can show the old value of such a secret.";
  const detail = `The record of which values come from secrets cannot be ${action} (${reason}). ${effect}`;
  return { severity: "warning", summary: `Record of secret values is not ${action}`, detail };
}

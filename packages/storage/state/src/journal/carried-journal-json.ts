import { isRecord } from "@landform/diagnostics";
import { withMember } from "../layout.js";
import type { CarriedJournal, CarriedRun, OpenOperation } from "./carried-journal.js";
import { formatOperation } from "./journal-record.js";
import { readOperation } from "./read-journal.js";

const memberName = "landform_journal";
const version = 1;

/** Add the journal to the text of an indented state file. */
export function withCarriedJournal(stateText: string, journal: CarriedJournal): string {
  const { run, recovered } = journal;
  const member = JSON.stringify({
    version,
    run: run && { ...run, running: run.running.map(formatOperation), next: run.next.map(formatOperation) },
    recovered,
    // Version 1 requires this list. Its entries are records of the state now.
    unresolved: [],
  });
  return withMember(stateText, memberName, member);
}

/** The journal in a valid state file, if it has one. `unreadable`: it is damaged or of a later version. */
export function readCarriedJournal(snapshot: Uint8Array): CarriedJournal | "unreadable" | undefined {
  const bytes = Buffer.from(snapshot.buffer, snapshot.byteOffset, snapshot.byteLength);
  if (!bytes.includes(memberName)) return undefined;
  const member = topLevelMember(bytes.toString());
  if (member === undefined) return undefined;
  if (!isRecord(member) || member.version !== version) return "unreadable";
  if (readOperations(member.unresolved) === undefined) return "unreadable";
  if (member.run === undefined) return readRecovered(member.recovered);
  const run = readRun(member.run);
  return run === undefined ? "unreadable" : { run };
}

function topLevelMember(text: string): unknown {
  try {
    const document: unknown = JSON.parse(text);
    return isRecord(document) ? document[memberName] : undefined;
  } catch {
    return undefined;
  }
}

function readRecovered(value: unknown): CarriedJournal | undefined {
  if (!isRecord(value) || typeof value.run !== "string" || typeof value.serial !== "number") return undefined;
  const { position, batches, digest } = isRecord(value.reflects) ? value.reflects : {};
  const isExact = typeof position === "number" && typeof batches === "number" && typeof digest === "string";
  const { run, serial, note } = value;
  return {
    recovered: {
      run,
      serial,
      ...(typeof note === "string" && { note }),
      ...(isExact && { reflects: { position, batches, digest } }),
    },
  };
}

function readRun(value: unknown): CarriedRun | undefined {
  if (!isRecord(value)) return undefined;
  const { id, digest, position, batches } = value;
  const [running, next] = [readOperations(value.running), readOperations(value.next)];
  if (typeof id !== "string" || typeof position !== "number" || typeof batches !== "number") return undefined;
  return running && next && { id, position, batches, running, next, ...(typeof digest === "string" && { digest }) };
}

function readOperations(value: unknown): readonly OpenOperation[] | undefined {
  if (!Array.isArray(value)) return undefined;
  const operations = value.flatMap((item) => (isRecord(item) ? (readOperation(item) ?? []) : []));
  return operations.length === value.length ? operations : undefined;
}

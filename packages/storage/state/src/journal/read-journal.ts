import { parseAbsResourceInstance } from "@landform/addrs";
import { concealingMarks, indexStep } from "@landform/cty";
import { DiagnosticList } from "@landform/diagnostics";
import type { Dialect } from "@landform/dialect";
import { readStateFile } from "../read-state-file.js";
import type { JournaledObject, OpenOperation } from "./carried-journal.js";
import { type JournalRecord, journalVersion, type ObjectRecord, objectPrefix } from "./journal-record.js";

/** The records of a journal, up to the first line that is incomplete or damaged. None if the text is no journal. */
export function readJournal(text: string, dialect: Dialect): readonly JournalRecord[] {
  const records: JournalRecord[] = [];
  for (const line of text.split("\n").slice(0, -1)) {
    const record = readRecord(line, dialect);
    if (record === undefined || (records.length === 0 && record.kind !== "start")) break;
    records.push(record);
  }
  return records;
}

/** Whether `readJournal` finds nothing in `text` because a later release has written it. */
export function isLaterJournal(text: string): boolean {
  const { kind, version } = parseLine(text.split("\n", 1).join()) ?? {};
  return kind === "start" && typeof version === "number" && version > journalVersion;
}

type Fields = Readonly<Record<string, unknown>>;

function readRecord(line: string, dialect: Dialect): JournalRecord | undefined {
  const fields = parseLine(line);
  switch (fields?.kind) {
    case "start": {
      const { lineage, serial, digest, pid, backend, run, note, position, records, version = journalVersion } = fields;
      if (typeof lineage !== "string" || typeof serial !== "number" || version !== journalVersion) return undefined;
      return {
        kind: "start",
        lineage,
        serial,
        ...(typeof digest === "string" && { digest }),
        ...(typeof pid === "number" && { pid }),
        ...(typeof backend === "string" && { backend }),
        ...(typeof run === "string" && { run }),
        ...(typeof note === "string" && { note }),
        ...(typeof position === "number" && typeof records === "number" && { position, records }),
      };
    }
    case "saving": {
      const { serial, digest, isStored } = fields;
      if (typeof serial !== "number") return undefined;
      return {
        kind: "saving",
        serial,
        ...(typeof digest === "string" && { digest }),
        ...(isStored === true && { isStored }),
      };
    }
    case "begin":
      return readOperation(fields);
    case "gone":
    case "end": {
      const object = journaledObject(fields);
      return object && { kind: fields.kind, ...object };
    }
    case "object": {
      const record = storedObject(line.slice(objectPrefix.length, -1), dialect);
      const paths = isFields(fields.state) ? fields.state.concealed : undefined;
      if (record === undefined || !Array.isArray(paths)) return record;
      const concealed = paths.filter(isPath).map((steps) => ({ path: steps.map(indexStep), marks: concealingMarks() }));
      return { ...record, object: { ...record.object, concealed } };
    }
    default:
      return undefined;
  }
}

export function readOperation(fields: Fields): OpenOperation | undefined {
  const object = journaledObject(fields);
  return object && typeof fields.action === "string" ? { kind: "begin", action: fields.action, ...object } : undefined;
}

function parseLine(line: string): Fields | undefined {
  try {
    const value: unknown = JSON.parse(line);
    return isFields(value) ? value : undefined;
  } catch {
    return undefined;
  }
}

function isFields(value: unknown): value is Fields {
  return typeof value === "object" && value !== null;
}

function isPath(value: unknown): value is readonly (string | number)[] {
  return Array.isArray(value) && value.every((step) => typeof step === "string" || typeof step === "number");
}

function journaledObject({ address, deposed }: Fields): JournaledObject | undefined {
  if (typeof address !== "string") return undefined;
  const parsed = parseAbsResourceInstance(address, new DiagnosticList());
  return parsed && { address: parsed, ...(typeof deposed === "string" && { deposedKey: deposed }) };
}

/** The one object of the state file in the record. */
function storedObject(state: string, dialect: Dialect): ObjectRecord | undefined {
  const file = readStateFile(Buffer.from(state), dialect).value;
  for (const { module, resource, provider: config, instances } of file?.state.resources.values() ?? []) {
    for (const [key, { current, deposed, providerKey }] of instances) {
      const address = { module, resource, key };
      const provider = { config, ...(providerKey !== undefined && { key: providerKey }) };
      if (current !== undefined) return { kind: "object", address, object: current, provider };
      for (const [deposedKey, object] of deposed) return { kind: "object", address, deposedKey, object, provider };
    }
  }
  return undefined;
}

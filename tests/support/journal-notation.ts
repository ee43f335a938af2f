// A short notation for states and journals. Lists are separated by commas.
//   a, a[0], other.b    An address. The type is `test_a` unless it is given. `a/1` is the deposed object 00000001 of `a`.
//   a=7, a=7+note       The object with the ID 7 is there. The note is a second attribute.
//   create a            A provider call begins. So do `replace`, `update` and `delete`.
//   gone a, end a       The object is removed, and the call has ended.
//   saving 4            The snapshot with that serial is about to be written. With `saved`, it has been.
import { formatAbsResourceInstance, parseAbsResourceInstance } from "@landform/addrs";
import { DiagnosticList, invariant } from "@landform/diagnostics";
import { type JournalRecord, replayRecords, type State, type StateFile, type StoredObject } from "@landform/state";

export const provider = {
  config: { module: [], provider: { hostname: "registry.opentofu.org", namespace: "hashicorp", type: "test" } },
};

export function placeOf(text: string) {
  const [name, deposed] = text.split("/");
  const address = parseAbsResourceInstance(name.includes(".") ? name : `test_a.${name}`, new DiagnosticList());
  invariant(address !== undefined, `${name} is an address`);
  return { address, ...(deposed !== undefined && { deposedKey: deposed.padStart(8, "0") }) };
}

export function objectWith(attributes: Partial<StoredObject>): StoredObject {
  const plain = { schemaVersion: 0, sensitivePaths: [], dependencies: [], createBeforeDestroy: false };
  return { ...plain, status: "ready", private: Buffer.from([]), ...attributes };
}

export function recordOf(text: string): JournalRecord {
  const [word, argument] = text.split(" ");
  if (word === "gone" || word === "end") return { kind: word, ...placeOf(argument) };
  if (word === "saving") return { kind: "saving", serial: Number(argument) };
  if (word === "saved") return { kind: "saving", serial: Number(argument), isStored: true };
  if (argument !== undefined) return { kind: "begin", action: word, ...placeOf(argument) };
  const [place, id, note] = text.split(/[=+]/);
  const object = objectWith({ attributesJson: JSON.stringify({ id, note }) });
  return { kind: "object", ...placeOf(place), object, provider };
}

export const recordsOf = (text = "") => text.split(", ").filter(Boolean).map(recordOf);

export const stateOf = (text: string): State => replayRecords(recordsOf(text), undefined).state;

export function snapshotOf(serial: number, objects: string, lineage = "l"): StateFile {
  return { terraformVersion: "1.12.6", lineage, serial, state: stateOf(objects) };
}

function formatRecord(record: JournalRecord): string {
  if (record.kind === "start") return "start";
  if (record.kind === "saving") return `${record.isStored ? "saved" : "saving"} ${record.serial}`;
  const name = formatAbsResourceInstance(record.address).replace(/^test_a\./, "");
  const place = record.deposedKey === undefined ? name : `${name}/${Number(record.deposedKey)}`;
  if (record.kind !== "object") return `${record.kind === "begin" ? record.action : record.kind} ${place}`;
  return `${place}=${Object.values(JSON.parse(record.object.attributesJson)).join("+")}`;
}

export const formatRecords = (records: readonly JournalRecord[]) => records.map(formatRecord).join(", ");

/** The objects in alphabetical order. */
export function formatState({ resources }: State): string {
  const objects = [...resources.values()].flatMap(({ module, resource, instances }) =>
    [...instances].flatMap(([key, { current, deposed }]) =>
      [...(current ? [[undefined, current]] : []), ...deposed].map(([deposedKey, object]) =>
        formatRecord({ kind: "object", address: { module, resource, key }, deposedKey, object, provider }),
      ),
    ),
  );
  return objects.sort().join(", ");
}

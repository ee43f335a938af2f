import {
  type AbsResourceInstance,
  formatAbsProviderConfig,
  formatAbsResourceInstance,
  type Provider,
} from "@landform/addrs";
import { type Path, plainKey, valueToJson } from "@landform/cty";
import { isRecord, memoize } from "@landform/diagnostics";
import type { OutputState, ResourceState, StateFile, StoredObject } from "@landform/state";
import { parseExactly } from "@landform/state/exact-numbers";
import { marksAfter } from "../marks/marks-history.js";
import { type MarksRecord, marksOfVersion, noRecord } from "../marks/marks-record.js";
import { noMarks, placesOf, type VersionMarks } from "../marks/version-marks.js";
import type { Steps } from "./value-parts.js";

interface Entry {
  readonly address: string;
  /** With its secrets, so only a `StateViewer` may show it. */
  readonly json: string;
  /** The marks that the state itself has. */
  readonly sensitivePaths: readonly Steps[];
  /** The marks that are stored beside the state. */
  readonly concealedPaths: readonly Steps[];
}

/** Its address is `output.NAME`. */
interface StateOutput extends Entry {
  readonly kind: "output";
  readonly name: string;
}

export interface StateObject extends Entry {
  readonly kind: "managed" | "data";
  readonly instance: AbsResourceInstance;
  readonly provider: Provider;
  /** As the state has it, with the module and the alias. */
  readonly providerConfig: string;
  readonly isTainted: boolean;
  readonly dependencies: readonly string[];
}

export type StateEntry = StateOutput | StateObject;

export interface StateContents {
  /** By address. */
  readonly entries: ReadonlyMap<string, StateEntry>;
  /** Before Terraform 1.8, a state did not mark what a provider's schema calls sensitive. */
  readonly hasSchemaMarks: boolean;
  /** What the record beside the state says about this very version. */
  readonly marks: VersionMarks;
  /** What it says about any later one. */
  readonly laterMarks: Pick<VersionMarks, "objects" | "outputs" | "code">;
}

export const noContents: StateContents = {
  entries: new Map(),
  hasSchemaMarks: true,
  marks: { ...noMarks, isComplete: true },
  laterMarks: noMarks,
};

export function contentsOf(file: StateFile, record: MarksRecord = noRecord): StateContents {
  const { terraformVersion, state } = file;
  // Without a lineage, nothing ties a file to a version.
  const marks = file.lineage === "" ? { ...record.latest, isComplete: false } : marksOfVersion(record, file);
  const [major = 0, minor = 0] = terraformVersion.split(".").map(Number);
  const entries = [
    ...[...state.resources.values()].flatMap((resource) => objectsOf(resource, marks)),
    ...Array.from(state.outputs, ([name, output]) => outputOf(name, output, marks)),
  ];
  return {
    entries: new Map(entries.map((entry) => [entry.address, entry])),
    hasSchemaMarks: major > 1 || (major === 1 && minor >= 8),
    marks,
    laterMarks: marksAfter(record.spans, file),
  };
}

/** Parsed on demand, because few objects of a large state differ between two versions. */
export function storedValue(entry: StateEntry): unknown {
  return parsed(entry).value;
}

const parsed = memoize(({ kind, json }: StateEntry) => {
  const value = parseExactly(json);
  if (kind === "output" || !isRecord(value)) return { value };
  return { value: Object.fromEntries(Object.entries(value).map(([name, each]) => [name, withoutType(each)])) };
});

function outputOf(name: string, { value, sensitive }: OutputState, marks: VersionMarks): StateOutput {
  const json = valueToJson(value, value.type);
  return {
    kind: "output",
    name,
    address: `output.${name}`,
    json: typeof json === "string" ? json : "null",
    sensitivePaths: sensitive ? [[]] : [],
    concealedPaths: marks.outputs.has(name) ? [[]] : [],
  };
}

function objectsOf(
  { module, resource, provider, instances }: ResourceState,
  marks: VersionMarks,
): readonly StateObject[] {
  return [...instances].flatMap(([key, { current, deposed }]) => {
    const instance = { module, resource, key };
    const objectOf = (object: StoredObject, suffix: string): StateObject => ({
      kind: resource.mode === "data" ? "data" : "managed",
      address: formatAbsResourceInstance(instance) + suffix,
      instance,
      provider: provider.provider,
      providerConfig: formatAbsProviderConfig(provider),
      json: object.attributesJson ?? JSON.stringify(object.attributesFlat ?? {}),
      sensitivePaths: object.sensitivePaths.map(stepsOf),
      concealedPaths: placesOf(marks, instance).map(({ steps }) => steps),
      isTainted: object.status === "tainted",
      dependencies: object.dependencies,
    });
    const others = Array.from(deposed, ([name, object]) => objectOf(object, ` (deposed ${name})`));
    return current === undefined ? others : [objectOf(current, ""), ...others];
  });
}

/** A step that is no name or index leads nowhere, so that the whole value before it is hidden. */
function stepsOf(path: Path): Steps {
  return path.map((step) => plainKey(step) ?? -1);
}

/** An attribute of any type is stored together with its type. */
function withoutType(stored: unknown): unknown {
  if (!isRecord(stored) || Object.keys(stored).sort().join() !== "type,value") return stored;
  const { type, value } = stored;
  return Array.isArray(type) || type === (typeof value === "boolean" ? "bool" : typeof value) ? value : stored;
}

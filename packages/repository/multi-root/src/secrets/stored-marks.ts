import { createHash } from "node:crypto";
import { type AbsResourceInstance, formatAbsResourceInstance } from "@landform/addrs";
import { indexStep, type Path, plainKey } from "@landform/cty";
import { parseShape, shape } from "@landform/diagnostics";
import type { StateFile } from "@landform/state";

/**
 * A record beside a state that lists which of its values derive from other roots' secrets. It stores no values, and
 * only digests of addresses and keys, because a key may be secret.
 */
export interface StoredMarks {
  /**
   * Whether the record matches the current state. If not, another tool has written the state, and may have added
   * secrets.
   */
  readonly isCurrent: boolean;
  readonly objects: ReadonlyMap<string, readonly Path[]>;
  readonly keys: ReadonlySet<string>;
  readonly outputs: ReadonlySet<string>;
  /** Only in the copy of a saved plan: a root that the plan depends on had a secret output. */
  readonly hasSecretSource?: true | undefined;
  /** Only in the copy of a saved plan: the `RootLink`s that had secret outputs. Releases up to 0.10 do not store them. */
  readonly links?: readonly unknown[] | undefined;
}

/** Identifies one version of a state. The lineage is empty if there is no state. */
type Snapshot = Pick<StateFile, "lineage" | "serial">;

type Steps = readonly (string | number)[];

interface MarksDocument {
  readonly version: 1;
  /** `LINEAGE/SERIAL` of the state version for which the marks are complete. Empty if they are incomplete. */
  readonly snapshot: string;
  readonly objects: readonly { readonly paths: readonly Steps[]; readonly addresses: readonly string[] }[];
  readonly keys: readonly string[];
  readonly outputs: readonly string[];
  /** The `secretVariables` of the run that wrote the record. The record is outdated for a run that has more of them. */
  readonly variables?: readonly string[] | undefined;
  readonly hasSecretSource?: true | undefined;
  readonly links?: readonly unknown[] | undefined;
}

export function digestOf(text: string): string {
  return createHash("sha256").update(text).digest("base64url").slice(0, 12);
}

export function markedPaths({ objects }: StoredMarks, address: AbsResourceInstance): readonly Path[] {
  return (objects.size > 0 && objects.get(digestOf(formatAbsResourceInstance(address)))) || [];
}

/** The names of the outputs that are marked in a remote state data source. */
export function markedOutputs(marks: StoredMarks, address: AbsResourceInstance): readonly string[] {
  return markedPaths(marks, address)
    .map(stepsOf)
    .flatMap(([attribute, name]) => (attribute === "outputs" && typeof name === "string" ? name : []));
}

export function isMarkedKey({ keys }: StoredMarks, key: string): boolean {
  return keys.size > 0 && keys.has(digestOf(key));
}

export function hasMarks({ objects, keys, outputs }: StoredMarks): boolean {
  return objects.size + keys.size + outputs.size > 0;
}

export function encodeMarks(marks: StoredMarks, snapshot: Snapshot, variables?: readonly string[]): string {
  const { isCurrent, objects, keys, outputs, hasSecretSource, links } = marks;
  const entries = [...objects].map(([address, paths]) => ({ address, paths: outermostPaths(paths.map(stepsOf)) }));
  const document: MarksDocument = {
    version: 1,
    snapshot: isCurrent ? snapshotId(snapshot) : "",
    objects: [...Map.groupBy(entries, ({ paths }) => JSON.stringify(paths)).values()].map((group) => ({
      paths: group[0]?.paths ?? [],
      addresses: group.map(({ address }) => address).sort(),
    })),
    keys: [...keys].sort(),
    outputs: [...outputs].sort(),
    variables: variables?.toSorted(),
    hasSecretSource,
    links,
  };
  return `${JSON.stringify(document)}\n`;
}

/** Decode stored marks. A damaged or newer record counts as absent. `variables` are the caller's secret variables. */
export function decodeMarks(
  text: string | undefined,
  snapshot: Snapshot,
  variables: readonly string[] = [],
): StoredMarks {
  const document = text === undefined ? undefined : parseShape(text, isMarksDocument);
  const objects = (document?.objects ?? []).flatMap(({ paths, addresses }) => {
    const decoded = paths.map(pathOf);
    return addresses.map((address) => [address, decoded] as const);
  });
  const knowsVariables = variables.every((name) => document?.variables?.includes(name) ?? true);
  return {
    isCurrent: snapshot.lineage === "" || (document?.snapshot === snapshotId(snapshot) && knowsVariables),
    objects: new Map(objects),
    keys: new Set(document?.keys),
    outputs: new Set(document?.outputs),
    ...(document?.hasSecretSource === true && { hasSecretSource: true }),
    ...(Array.isArray(document?.links) && { links: document.links }),
  };
}

/**
 * Drop the paths that lie inside another one. A path into a marked map would spell out its key, which may be a secret.
 */
function outermostPaths(paths: readonly Steps[]): readonly Steps[] {
  const distinct = new Map(paths.map((steps) => [JSON.stringify(steps), steps]));
  return [...distinct.values()].filter(
    (steps) => !steps.some((_, end) => distinct.has(JSON.stringify(steps.slice(0, end)))),
  );
}

function snapshotId({ lineage, serial }: Snapshot): string {
  return `${lineage}/${serial}`;
}

function stepsOf(path: Path): Steps {
  return path.flatMap((step) => plainKey(step) ?? []);
}

function pathOf(steps: Steps): Path {
  return steps.map(indexStep);
}

function isMarksDocument(value: unknown): value is MarksDocument {
  const texts = shape.list(shape.text);
  const paths = shape.list(shape.list(shape.either(shape.text, shape.integer)));
  return shape.object({
    version: shape.oneOf(1),
    snapshot: shape.text,
    objects: shape.list(shape.object({ paths, addresses: texts })),
    keys: texts,
    outputs: texts,
    variables: shape.optional(texts),
  })(value);
}

import { parseShape, shape } from "@landform/diagnostics";
import { isSteps, periodsOf, spansOf, withSpans } from "./marks-history.js";
import { type MarksRecord, noRecord } from "./marks-record.js";
import { noMarks, type Version, type VersionMarks } from "./version-marks.js";

const texts = shape.list(shape.text);

/** Release 0.11 reads the members up to `links`, and ignores the others. */
const isDocument = shape.object({
  version: shape.oneOf(1),
  /** `LINEAGE/SERIAL` of the version for which the marks are complete. Empty if they are incomplete. */
  snapshot: shape.text,
  objects: shape.list(
    shape.object({ paths: shape.list(isSteps), addresses: texts, origins: shape.optional(shape.list(texts)) }),
  ),
  keys: texts,
  outputs: texts,
  variables: shape.optional(texts),
  hasSecretSource: shape.optional(shape.oneOf(true)),
  links: shape.optional(shape.list(shape.object({}))),
  outputOrigins: shape.optional(shape.list(texts)),
  code: shape.optional(texts),
  inputs: shape.optional(texts),
  isLost: shape.optional(shape.oneOf(true)),
  history: shape.optional(
    shape.object({
      version: shape.oneOf(1),
      lineage: shape.text,
      serial: shape.integer,
      periods: shape.list(
        shape.object({ lineage: shape.text, first: shape.integer, last: shape.integer, marks: shape.record(texts) }),
      ),
    }),
  ),
});

export function encodeRecord(record: MarksRecord): string {
  const { latest, version, spans, variables, inputs, hasSecretSource, links } = record;
  const byPlaces = Map.groupBy(latest.objects, ([, places]) => JSON.stringify(places));
  const outputs = [...latest.outputs.keys()].sort();
  const document = {
    version: 1,
    snapshot: latest.isComplete && version ? `${version.lineage}/${version.serial}` : "",
    objects: Array.from(byPlaces.values(), (group) => ({
      paths: group[0]?.[1].map(({ steps }) => steps),
      addresses: group.map(([address]) => address).sort(),
      origins: group[0]?.[1].map(({ secretLabels }) => secretLabels),
    })),
    keys: [...latest.keys].sort(),
    outputs,
    variables: variables?.toSorted(),
    hasSecretSource,
    links,
    outputOrigins: outputs.map((name) => latest.outputs.get(name)),
    code: latest.isOfOlderRelease ? undefined : [...latest.code].sort(),
    inputs: inputs?.toSorted(),
    isLost: latest.isLost || undefined,
    history: version && { version: 1, lineage: version.lineage, serial: version.serial, periods: periodsOf(spans) },
  };
  return `${JSON.stringify(document)}\n`;
}

/** If the text is damaged or of a later release, all marks count as lost. */
export function decodeRecord(text: string | undefined): MarksRecord {
  if (text === undefined) return noRecord;
  const document = parseShape(text, isDocument);
  if (document === undefined) return { ...noRecord, latest: { ...noMarks, isLost: true } };
  const { snapshot, history, variables, inputs = variables, hasSecretSource, links } = document;
  const objects = document.objects.flatMap(({ paths, addresses, origins }) => {
    const places = paths.map((steps, index) => ({ steps, secretLabels: origins?.[index] ?? [] }));
    return addresses.map((address) => [address, places] as const);
  });
  const latest: VersionMarks = {
    isComplete: snapshot !== "",
    isLost: document.isLost === true,
    isOfOlderRelease: document.code === undefined,
    objects: new Map(objects),
    keys: new Set(document.keys),
    outputs: new Map(document.outputs.map((name, index) => [name, document.outputOrigins?.[index] ?? []])),
    code: new Set(document.code),
  };
  const version = history ? { lineage: history.lineage, serial: history.serial } : versionIn(snapshot);
  const spans = history ? history.periods.flatMap(spansOf) : spansWithoutHistory(latest, version);
  return { latest, version, spans, variables, inputs, hasSecretSource, links };
}

function versionIn(snapshot: string): Version | undefined {
  const [, lineage, serial] = /^(.*)\/(\d+)$/s.exec(snapshot) ?? [];
  return lineage === undefined ? undefined : { lineage, serial: Number(serial) };
}

/** Release 0.11 has hidden the places of its one record in all earlier versions. */
function spansWithoutHistory(latest: VersionMarks, version: Version | undefined): MarksRecord["spans"] {
  if (version === undefined) return [];
  const { lineage, serial } = version;
  const earlier = withSpans([], { ...latest, isComplete: false }, { lineage, first: 0, last: serial - 1 });
  return withSpans(earlier, latest, { lineage, first: serial, last: serial });
}

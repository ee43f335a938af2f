import {
  complete,
  incompleteFrom,
  listMarks,
  marksInSpans,
  type Span,
  withinLimit,
  withSpans,
} from "./marks-history.js";
import { noMarks, type Version, type VersionMarks } from "./version-marks.js";

/** What is stored beside a state: the marks of its versions. */
export interface MarksRecord {
  readonly latest: VersionMarks;
  /** The version that has the `latest` marks. Undefined if that is not known. */
  readonly version: Version | undefined;
  readonly spans: readonly Span[];
  /** The `secretVariables` of the last run. */
  readonly variables?: readonly string[] | undefined;
  /** The variables that have taken a secret from outside the code. */
  readonly inputs?: readonly string[] | undefined;
  /** Only in the copy of a saved plan: a root that the plan depends on had a secret output. */
  readonly hasSecretSource?: true | undefined;
  /** Only in the copy of a saved plan: where secrets of other roots have entered. Releases up to 0.10 do not store them. */
  readonly links?: readonly unknown[] | undefined;
}

export const noRecord: MarksRecord = { latest: noMarks, version: undefined, spans: [] };

/** A version that the record does not know gets the latest places, since they stay true when another tool rotates a secret. */
export function marksOfVersion(record: MarksRecord, version: Version): VersionMarks {
  const { latest, spans } = record;
  if (version.lineage === "") return { ...latest, isComplete: true, isLost: false };
  if (record.version?.lineage === version.lineage && record.version.serial === version.serial) return latest;
  return marksInSpans(spans, version) ?? { ...latest, isComplete: false };
}

/** `record`, after a write that has turned the version `base` into `next`, which has `marks`. */
export function withVersion(record: MarksRecord, base: Version, next: Version, marks: VersionMarks): MarksRecord {
  const { lineage, serial } = next;
  const before = marksOfVersion(record, base);
  const recorded = record.version?.lineage === lineage ? record.version.serial : -1;
  const start = base.lineage === lineage ? base.serial : -1;
  let spans = incompleteFrom(record.spans, { lineage, serial: start + 1 });
  // Another tool has written these. People often mark a secret afterwards, so the new places count there too.
  const foreign = { lineage, first: recorded + 1, last: Math.min(start, serial - 1) };
  // An apply stores these on its way, and they mix old and new objects.
  const intermediate = { lineage, first: start + 1, last: serial - 1 };
  for (const each of [before, marks]) {
    spans = withSpans(spans, { ...each, isComplete: false }, foreign);
    spans = withSpans(spans, { ...each, isComplete: before.isComplete && marks.isComplete }, intermediate);
  }
  spans = withSpans(spans, marks, { lineage, first: serial, last: serial });
  const { variables, inputs } = record;
  return { latest: marks, version: { lineage, serial }, spans: withinLimit(spans, next), variables, inputs };
}

/** `record`, after a push. Returns it unchanged unless the pushed state takes a serial that had a record. */
export function withPushedVersion(record: MarksRecord, pushed: Version): MarksRecord {
  const { lineage, serial } = pushed;
  if (!record.spans.some((span) => span.lineage === lineage && span.last >= serial)) return record;
  const isComplete = record.latest.isComplete && record.version?.lineage !== lineage;
  return { ...record, latest: { ...record.latest, isComplete }, spans: incompleteFrom(record.spans, pushed) };
}

/** Whether two records say the same about the same latest version. Order, labels and history do not count. */
export function haveSameMarks(a: MarksRecord, b: MarksRecord): boolean {
  const summaryOf = ({ version, latest, variables, inputs }: MarksRecord): string =>
    JSON.stringify([version, listMarks(latest).toSorted(), variables?.toSorted(), inputs?.toSorted()]);
  return summaryOf(a) === summaryOf(b);
}

/** Whether a record has no marks, not even ended ones. */
export function isBlank({ latest, spans }: MarksRecord): boolean {
  return [...listMarks(latest), ...spans.map(({ mark }) => mark)].every((mark) => mark === complete);
}

/** The stored text could not be read or decoded. An edit must leave it alone, since another run may be able to use it. */
export function isUnusable({ latest, version }: MarksRecord): boolean {
  return latest.isLost && version === undefined;
}

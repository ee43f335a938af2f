// The marks of earlier versions. Few change in an apply, so each is kept once, with the range of serials that have it.

import { parseShape, shape } from "@landform/diagnostics";
import type { Place, Version, VersionMarks } from "./version-marks.js";

/** Serials of one lineage, both included. */
export interface SerialRange {
  readonly lineage: string;
  readonly first: number;
  readonly last: number;
}

export interface Span extends SerialRange {
  /** One member of a `VersionMarks`, as `KIND ID`. Only the kind can have spaces. */
  readonly mark: string;
}

export const complete = "record complete";
const lost = "record lost";
const older = "record older";

/** Beyond the marks of the latest version, a record keeps this many. */
const maxEndedSpans = 2000;

export const isSteps: (value: unknown) => value is Place["steps"] = shape.list(shape.either(shape.text, shape.integer));

/** Undefined if no span includes the version. */
export function marksInSpans(spans: readonly Span[], { lineage, serial }: Version): VersionMarks | undefined {
  const found = spans.filter((span) => span.lineage === lineage && span.first <= serial && serial <= span.last);
  return found.length === 0 ? undefined : marksIn(found);
}

/** The marks of all later versions together. */
export function marksAfter(spans: readonly Span[], { lineage, serial }: Version): VersionMarks {
  return marksIn(spans.filter((span) => span.lineage === lineage && span.last > serial));
}

function marksIn(found: readonly Span[]): VersionMarks {
  const byKind = Map.groupBy(found, ({ mark }) => kindOf(mark));
  const idsOf = (kind: string): readonly string[] => byKind.get(kind)?.map(({ mark }) => idOf(mark)) ?? [];
  const objects = new Map<string, Place[]>();
  for (const kind of byKind.keys()) {
    const steps = kind.startsWith("[") ? parseShape(kind, isSteps) : undefined;
    if (steps !== undefined)
      for (const id of idsOf(kind)) objects.getOrInsert(id, []).push({ steps, secretLabels: [] });
  }
  const isLost = found.some(({ mark }) => mark === lost);
  return {
    isComplete: !isLost && found.some(({ mark }) => mark === complete),
    isLost,
    isOfOlderRelease: found.some(({ mark }) => mark === older),
    objects,
    keys: new Set(idsOf("key")),
    outputs: new Map(idsOf("output").map((name) => [name, []])),
    code: new Set(idsOf("code")),
  };
}

/** `spans`, with `marks` added to all versions in `range`. */
export function withSpans(spans: readonly Span[], marks: VersionMarks, range: SerialRange): readonly Span[] {
  const { lineage, first, last } = range;
  if (first > last) return spans;
  const missing = new Set(listMarks(marks));
  const extended = spans.map((span) => {
    const touches = span.lineage === lineage && span.first <= last + 1 && span.last >= first - 1;
    if (!touches || !missing.delete(span.mark)) return span;
    return { ...span, first: Math.min(span.first, first), last: Math.max(span.last, last) };
  });
  return [...extended, ...Array.from(missing, (mark) => ({ ...range, mark }))];
}

/** `spans`, in which no version from this one on is complete. Their serials are used a second time. */
export function incompleteFrom(spans: readonly Span[], { lineage, serial }: Version): readonly Span[] {
  return spans.flatMap((span) => {
    if (span.mark !== complete || span.lineage !== lineage || span.last < serial) return span;
    return span.first < serial ? { ...span, last: serial - 1 } : [];
  });
}

/** Drop the oldest spans beyond the limit. The versions that had them count as lost, so they show less, and never more. */
export function withinLimit(spans: readonly Span[], latest: Version): readonly Span[] {
  const isOfLatest = ({ lineage }: Span): boolean => lineage === latest.lineage;
  const ended = spans.filter((span) => span.mark !== lost && !(isOfLatest(span) && span.last >= latest.serial));
  const dropped = new Set(
    ended.sort((a, b) => Number(isOfLatest(b)) - Number(isOfLatest(a)) || b.last - a.last).slice(maxEndedSpans),
  );
  const losses = Map.groupBy([...dropped, ...spans.filter(({ mark }) => mark === lost)], ({ lineage }) => lineage);
  return [
    ...spans.filter((span) => span.mark !== lost && !dropped.has(span)),
    ...Array.from(losses, ([lineage, all]) => ({
      lineage,
      first: all.reduce((least, { first }) => Math.min(least, first), Number.POSITIVE_INFINITY),
      last: all.reduce((most, { last }) => Math.max(most, last), 0),
      mark: lost,
    })),
  ];
}

/** The spans of one range, as a record stores them. */
export interface Period extends SerialRange {
  /** The IDs of each kind. */
  readonly marks: Readonly<Record<string, readonly string[]>>;
}

export function periodsOf(spans: readonly Span[]): readonly Period[] {
  const groups = Map.groupBy(spans, ({ lineage, first, last }) => `${first} ${last} ${lineage}`);
  return [...groups.values()].flatMap((group) =>
    group.slice(0, 1).map(({ lineage, first, last }) => {
      const byKind = Map.groupBy(group, ({ mark }) => kindOf(mark));
      const marks = Array.from(byKind, ([kind, all]) => [kind, all.map(({ mark }) => idOf(mark))]);
      return { lineage, first, last, marks: Object.fromEntries(marks) };
    }),
  );
}

export function spansOf({ lineage, first, last, marks }: Period): readonly Span[] {
  return Object.entries(marks).flatMap(([kind, ids]) =>
    ids.map((id) => ({ lineage, first, last, mark: `${kind} ${id}` })),
  );
}

/** The kind of an object's mark is its path, as JSON. */
export function listMarks(marks: VersionMarks): readonly string[] {
  const { isComplete, isLost, isOfOlderRelease, objects, keys, outputs, code } = marks;
  return [
    ...(isComplete ? [complete] : []),
    ...(isLost ? [lost] : []),
    ...(isOfOlderRelease ? [older] : []),
    ...[...objects].flatMap(([id, places]) => places.map(({ steps }) => `${JSON.stringify(steps)} ${id}`)),
    ...Array.from(keys, (id) => `key ${id}`),
    ...Array.from(outputs.keys(), (name) => `output ${name}`),
    ...Array.from(code, (id) => `code ${id}`),
  ];
}

function kindOf(mark: string): string {
  return mark.slice(0, mark.lastIndexOf(" "));
}

function idOf(mark: string): string {
  return mark.slice(mark.lastIndexOf(" ") + 1);
}

import { deflateRawSync, inflateRawSync } from "node:zlib";
import * as z from "zod/mini";
import { digestWith, type ReviewKey } from "./review-key.js";

const recordedRoot = z.object({
  name: z.string(),
  keyed: z.boolean(),
  digest: z.string(),
  /** The shown address and the digest of each change. Left out if the record would be too long. */
  changes: z.optional(z.array(z.tuple([z.string(), z.string()]))),
});

const startedRoot = z.object({
  name: z.string(),
  keyed: z.boolean(),
  isUnfinished: z.boolean(),
  /** The digest of its state's location. */
  state: z.optional(z.string()),
  /** Lists of the digests of paths that were unknown. */
  shapes: z.array(z.array(z.string())),
  /** For each change: the digest of its address, its action, its shape's index, and the digests of its result and origin. */
  results: z.array(z.tuple([z.string(), z.string(), z.number(), z.string(), z.string()])),
  /** For each object or output that changes: the digests of its address and of the value that was there. */
  priors: z.optional(z.array(z.tuple([z.string(), z.string()]))),
});

const reviewRecord = z.object({
  /** The repository and the pipeline. */
  scope: z.string(),
  pull: z.number(),
  head: z.string(),
  baseBranch: z.string(),
  /** The roots with changes. Absent unless the plan of `head` passed. */
  reviewed: z.optional(z.array(recordedRoot)),
  /** Why an earlier comment did not count, wholly or in part. Set by the job that has replaced it after the merge. */
  reason: z.optional(z.string()),
  /** The commit of the base branch that was merged for the plan. */
  base: z.optional(z.string()),
  /** Each root that was planned or removed, and the digest of its state's location or "". Left out if the record would be too long. */
  states: z.optional(z.array(z.tuple([z.string(), z.string()]))),
  /** Set once a job has accepted a plan of `commit`, before it changes anything. */
  apply: z.optional(
    z.object({
      commit: z.string(),
      isComplete: z.boolean(),
      roots: z.array(startedRoot),
      /** Some roots did not fit. */
      isShortened: z.optional(z.boolean()),
      /** The roots that an incomplete apply has finished. */
      finished: z.optional(z.array(z.string())),
      /** One job has applied the reviewed changes, without an approval of others. */
      isAsReviewed: z.optional(z.boolean()),
    }),
  ),
});

export type RecordedRoot = z.infer<typeof recordedRoot>;
export type StartedRoot = z.infer<typeof startedRoot>;
/** What was shown for a pull request, and how far its apply has come. The decision record on pull requests explains it. */
export type ReviewRecord = z.infer<typeof reviewRecord>;

const version = "1";
const recordLine = /^<!-- landform-record (\d+) (\S+) (\S+) (\S+) -->\n/;
/** An upper bound for all of that line but the encoded record. */
export const recordOverhead = 100;

/** The record in at most `room` characters, with as much detail as fits. Undefined if even the roots' digests do not. */
export function encodeRecord(record: ReviewRecord, room: number): string | undefined {
  const { reviewed, apply, states = [] } = record;
  const sizes = [...(reviewed ?? []).map(reviewedSize), ...(apply?.roots ?? []).map(startedSize)];
  for (let budget = sizes.reduce((sum, size) => sum + size, states.length); ; budget = Math.floor(budget * 0.7)) {
    // A rerun needs the details of a started apply, so these come first.
    const started = smallest(apply?.roots ?? [], startedSize, budget);
    const detailed = smallest(reviewed ?? [], reviewedSize, started.left).kept;
    const isShortened = started.kept.size < (apply?.roots.length ?? 0);
    const shortened: ReviewRecord = {
      ...record,
      ...(budget < states.length && { states: undefined }),
      ...(reviewed && {
        reviewed: reviewed.map((root) => (detailed.has(root) ? root : { ...root, changes: undefined })),
      }),
      ...(apply && { apply: { ...apply, roots: [...started.kept], ...(isShortened && { isShortened }) } }),
    };
    const encoded = deflateRawSync(JSON.stringify(shortened)).toString("base64");
    if (encoded.length <= room) return encoded;
    if (budget === 0) return undefined;
  }
}

const reviewedSize = ({ changes = [] }: RecordedRoot): number => changes.length + 1;
const startedSize = ({ results }: StartedRoot): number => results.length + 1;

function smallest<Root>(roots: readonly Root[], sizeOf: (root: Root) => number, budget: number) {
  const kept = new Set<Root>();
  let left = budget;
  for (const root of roots.toSorted((a, b) => sizeOf(a) - sizeOf(b))) {
    if (sizeOf(root) > left) break;
    kept.add(root);
    left -= sizeOf(root);
  }
  return { kept, left };
}

/** `text` after a hidden line with the encoded record and a signature of both. */
export function withRecord(encoded: string, text: string, key: ReviewKey): string {
  return `<!-- landform-record ${version} ${keyId(key)} ${signature(encoded, text, key)} ${encoded} -->\n${text}`;
}

export type OpenedRecord =
  | { readonly kind: "absent" | "unsupported" | "altered" }
  /** `unsigned`: it was not written with this key, so only the forge can say whether it has been changed. */
  | { readonly kind: "signed" | "unsigned"; readonly record: ReviewRecord };

/** The inverse of `withRecord`. Only the first line can be a record, so no text of a plan is taken for one. */
export function openRecord(body: string, key: ReviewKey): OpenedRecord {
  const [line, given, id, signed, encoded = ""] = recordLine.exec(body) ?? [];
  if (line === undefined) return { kind: "absent" };
  if (given !== version) return { kind: "unsupported" };
  const hasKey = key.secret !== undefined && id === keyId(key);
  if (hasKey && signed !== signature(encoded, body.slice(line.length), key)) return { kind: "altered" };
  try {
    const json = inflateRawSync(Buffer.from(encoded, "base64"), { maxOutputLength: 2 ** 26 }).toString();
    return { kind: hasKey ? "signed" : "unsigned", record: reviewRecord.parse(JSON.parse(json)) };
  } catch {
    return { kind: "altered" };
  }
}

function keyId(key: ReviewKey): string {
  return digestWith(key, true)(["key"], 6) || "none";
}

/** Forges may change line ends, and trim the end of a comment. */
function signature(encoded: string, text: string, key: ReviewKey): string {
  return digestWith(key, true)(["signature", encoded, text.replaceAll("\r", "").trimEnd()], 24) || "none";
}

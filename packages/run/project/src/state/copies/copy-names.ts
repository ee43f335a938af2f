import { randomUUID } from "node:crypto";

/**
 * The files or side objects of one copy of a state. The snapshot is in `PREFIX-0` and the following parts. `PREFIX-head`
 * describes it and is written last, so a copy without one is incomplete.
 */
export interface CopyObjects {
  /** The number, and random digits so that an old command never names a later copy. */
  readonly id: string;
  /** Later copies have higher numbers. */
  readonly number: number;
  readonly prefix: string;
  readonly isEncrypted: boolean;
  /** Undefined for a copy of version 1. */
  readonly label: CopyLabel | undefined;
  readonly names: readonly string[];
}

/** What decides when a copy is deleted. It is part of the names, so that no request is needed to read it. */
export interface CopyLabel {
  /** Seconds since 1970. */
  readonly time: number;
  /** See `Protection`. */
  readonly keys: string;
  /** What came before its command: an edit of the same series, another write, or a pause. */
  readonly follows: (typeof predecessors)[number];
}

const predecessors = ["edit", "write", "pause"] as const;

/** `copy-ID[LABEL]-FORM-PART`. The label is hexadecimal, so 0.7.0 takes it for part of the ID and can delete the copy. */
const namePattern = /^(copy-(\d+-[0-9a-f]{6})([0-9a-f]*)-(plain|encrypted))-(?:head|\d+)$/;

/** Whether a file belongs to a copy of a local or a remote state. */
export function isCopyName(file: string): boolean {
  return namePattern.test(withoutStateDigest(file));
}

export function isCopyId(text: string): boolean {
  return /^\d+-[0-9a-f]{6}$/.test(text);
}

/** The files of a remote state's copies start with a digest that identifies the state. */
export function withoutStateDigest(file: string): string {
  return file.replace(/^[0-9a-f]{32}\./, "");
}

/** The copies among the names of side objects, newest first. */
export function copiesIn(names: readonly string[]): readonly CopyObjects[] {
  const copies = new Map<string, CopyObjects>();
  for (const name of names) {
    const [, prefix, id = "", label = "", form] = namePattern.exec(name) ?? [];
    if (prefix === undefined) continue;
    copies.set(id, {
      id,
      number: Number.parseInt(id, 10),
      prefix,
      isEncrypted: form === "encrypted",
      label: parseLabel(label),
      names: [...(copies.get(id)?.names ?? []), name],
    });
  }
  return [...copies.values()].sort((a, b) => b.number - a.number);
}

/** A copy that has no objects yet. */
export function newCopy(number: number, isEncrypted: boolean, label: CopyLabel): CopyObjects {
  const id = `${number}-${randomUUID().slice(0, 6)}`;
  const prefix = `copy-${id}${formatLabel(label)}-${isEncrypted ? "encrypted" : "plain"}`;
  return { id, number, prefix, isEncrypted, label, names: [] };
}

export function nameOf({ prefix }: CopyObjects, part: number | "head"): string {
  return `${prefix}-${part}`;
}

export function isComplete(copy: CopyObjects): boolean {
  return copy.names.includes(nameOf(copy, "head"));
}

function formatLabel({ follows, keys, time }: CopyLabel): string {
  return `${predecessors.indexOf(follows)}${keys}${time.toString(16)}`;
}

function parseLabel(text: string): CopyLabel | undefined {
  const [, index, keys = "", time = ""] = /^(\d)(.{6})(.+)$/.exec(text) ?? [];
  const follows = predecessors[Number(index)];
  return follows && { follows, keys, time: Number.parseInt(time, 16) };
}

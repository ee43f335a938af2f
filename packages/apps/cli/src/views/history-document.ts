// What `state history` and `state diff` show, as `-json` prints it. Their text is made from this, so both hide the same.

import type { EntryChange, ShownValue } from "@landform/plan/state-view";
import type { ReadVersion, Step } from "@landform/project/history";
import type { Author } from "@landform/state";

export interface VersionDocument {
  readonly id: string;
  readonly serial: number | null;
  readonly time: string | null;
}

export type SideDocument =
  | { readonly hidden: true; readonly reason: NonNullable<ShownValue["hiddenAs"]> }
  | { readonly hidden: false; readonly text: string };

export interface ValueDocument {
  readonly path: string;
  readonly before: SideDocument | null;
  readonly after: SideDocument | null;
}

export interface ChangeDocument extends Pick<EntryChange, "address" | "action"> {
  readonly previous_address: string | null;
  readonly taint: NonNullable<EntryChange["taint"]> | null;
  readonly provider: NonNullable<EntryChange["provider"]> | null;
  readonly values?: readonly ValueDocument[];
}

export interface AuthorDocument extends Pick<Author, "user" | "source"> {
  readonly command: string | null;
  readonly commit: string | null;
  readonly dirty: boolean | null;
  readonly run: string | null;
  readonly job_url: string | null;
  readonly actor: string | null;
}

export interface EntryDocument extends VersionDocument {
  readonly versions: readonly string[];
  readonly author: AuthorDocument | null;
  readonly deleted: boolean;
  readonly recovered: boolean;
  readonly previous: VersionDocument | null;
  readonly unreadable: string | null;
  readonly changes: readonly ChangeDocument[] | null;
}

export function versionDocument({ id, serial, time }: ReadVersion): VersionDocument {
  return { id, serial: serial ?? null, time: time?.toISOString() ?? null };
}

export function entryDocument(
  { write, version, previous, isRecovered }: Step,
  changes: readonly ChangeDocument[] | undefined,
): EntryDocument {
  return {
    ...versionDocument(version),
    versions: write.versions.map(({ id }) => id),
    author: write.author === undefined ? null : authorDocument(write.author),
    deleted: version.isDeletion === true,
    recovered: isRecovered,
    previous: previous === undefined ? null : versionDocument(previous),
    unreadable: version.unreadable ?? null,
    changes: changes ?? null,
  };
}

export function changeDocument(given: EntryChange, showsValues: boolean): ChangeDocument {
  const { address, action, previousAddress = null, taint = null, provider = null, values } = given;
  const change = { address, action, previous_address: previousAddress, taint, provider };
  if (!showsValues) return change;
  return {
    ...change,
    values: values().map(({ path, before, after }) => ({ path, before: sideOf(before), after: sideOf(after) })),
  };
}

function authorDocument(author: Author): AuthorDocument {
  const { user, command = null, commit = null, isDirty, run = null, jobUrl = null, actor = null, source } = author;
  const dirty = commit === null ? null : isDirty === true;
  return { user, command, commit, dirty, run, job_url: jobUrl, actor, source };
}

function sideOf(value: ShownValue | undefined): SideDocument | null {
  if (value === undefined) return null;
  return value.text === undefined
    ? { hidden: true, reason: value.hiddenAs ?? "sensitive" }
    : { hidden: false, text: value.text };
}

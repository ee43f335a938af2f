// What landform says in a lock's `Info`. Terraform prints that text as it is, so it is written for people too.
import { escapeLine } from "@landform/diagnostics";
import type { LockInfo } from "./lock-info.js";

/** The job that took a lock. If it was read from a lock, each text may hold control characters. */
export interface LockJob {
  readonly url?: string | undefined;
  readonly actor?: string | undefined;
  readonly commit?: string | undefined;
}

const jobLabels = [
  ["url", "job="],
  ["actor", "actor="],
  ["commit", "commit="],
] as const;

/** `info`, followed by words such as `job=URL actor="Ana Lima" commit=ID`. */
export function infoWithJob(info: string, job: LockJob | undefined): string {
  const words = jobLabels.flatMap(([key, label]) => {
    const value = job?.[key];
    return value ? label + (/[\s"]/.test(value) ? JSON.stringify(value) : value) : [];
  });
  return [info, ...words].join(" ").trimStart();
}

export function jobInInfo(info: string): LockJob {
  const words = wordsOfInfo(info);
  const entries = jobLabels.flatMap(([key, label]) => {
    const value = words.find((word) => word.startsWith(label))?.slice(label.length);
    return value ? [[key, unquoted(value)] as const] : [];
  });
  return Object.fromEntries(entries);
}

/** The words before a freeze's reason. Spaces in quotes separate no words, so a user's text cannot pass for a label. */
export function wordsOfInfo(info: string): readonly string[] {
  return splitInfo(info).words;
}

export const freezeOperation = "freeze";
const reasonLabel = "reason:";

/** It starts with a fixed word, because a lock whose `Info` starts with "landform run" may be taken over. */
export function freezeInfo(reason: string, job: LockJob | undefined): string {
  return `${infoWithJob("frozen,", job)} ${reasonLabel} ${escapeLine(reason)}`;
}

/** A freeze is a lock that no run holds. It stays until somebody thaws it. */
export function isFreeze({ operation }: LockInfo): boolean {
  return operation === freezeOperation;
}

/** Undefined unless the lock is a freeze. */
export function freezeReason(lock: LockInfo): string | undefined {
  return isFreeze(lock) ? (splitInfo(lock.info).reason ?? lock.info) : undefined;
}

const word = /(?:[^ "]|"(?:[^"\\]|\\.)*")+/g;

function splitInfo(info: string): { readonly words: readonly string[]; readonly reason?: string } {
  const words: string[] = [];
  for (const { 0: text, index } of info.matchAll(word)) {
    if (text === reasonLabel) return { words, reason: info.slice(index + text.length + 1) };
    words.push(text);
  }
  return { words };
}

function unquoted(value: string): string {
  if (!value.startsWith('"')) return value;
  try {
    return String(JSON.parse(value));
  } catch {
    return value;
  }
}

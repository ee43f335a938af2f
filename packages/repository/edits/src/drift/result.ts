import type { Diagnostic, SourceLookup } from "@landform/diagnostics";
import type { RootBlock } from "@landform/repository";
import type { FileChange } from "../files/draft.js";

/** The changes made outside Terraform that an apply would undo, and the code edits that keep them. */
export interface DriftResult {
  /** The drifted values, sorted by root, address and attribute. */
  readonly changes: readonly DriftChange[];
  /** The files with all edits. They were proved together. */
  readonly files: readonly DriftFile[];
}

export type PendingObject = Pick<DriftChange, "root" | "address">;

export interface DriftFile extends FileChange {
  /** Git ignores the file, so no commit will have the edit. */
  readonly isIgnored?: boolean;
  /** Set if the file may hold secrets: both texts with those masked. Show only the lines that differ between them. */
  readonly masked?: { readonly before: string; readonly after: string };
}

/** One value that was changed outside, or an object that was deleted. */
export interface DriftChange {
  /** The root's name, if the command runs on many roots. */
  readonly root?: string;
  readonly address: string;
  /** The attribute's path, such as `size` or `tags["Owner"]`. Absent for a deleted object. */
  readonly attribute?: string;
  /** The change from the code's value to the real one, such as `2 → 5`. It contains no secret. */
  readonly summary: string;
  readonly isSecret: boolean;
  /** What the code asks for and what was found, as JSON values. Absent for a secret, and where there is no such entry. */
  readonly planned?: unknown;
  readonly found?: unknown;
  /** Where the edit is in the edited file, or where the value is written. `file` is absolute. */
  readonly place?: DriftPlace;
  /** The comments and descriptions that may no longer be true: they stand on an edited line, or state the old value. */
  readonly comments?: readonly StaleComment[];
  /** An edit that keeps the value but has side effects. It was only suggested if `left` is set, and otherwise made. */
  readonly wider?: WiderEdit;
  /** Why no edit keeps the value. Absent if one does. */
  readonly left?: LeftDrift;
}

export interface WiderEdit {
  /**
   * The addresses of the other objects that the edit changes. "(known after apply)" follows one that it only may
   * change.
   */
  readonly objects: readonly string[];
  /** The other environments that the edit changes or may change, including those that read a changed output. */
  readonly environments: readonly string[];
  /** The files as the offered edit would leave them, with secrets masked. Show only the lines that differ. */
  readonly files: readonly FileChange[];
}

export interface DriftPlace {
  readonly file: string;
  readonly line: number;
}

export interface StaleComment extends DriftPlace {
  /** Whether the text is an argument such as `alarm_description`, rather than a comment. */
  readonly isDescription?: boolean;
}

export interface LeftDrift {
  readonly reason: LeftReason;
  /** The reason as a sentence. */
  readonly detail: string;
  /** The value only looks like a secret, which `notSecret` overrules. */
  readonly isScanned?: boolean;
  /**
   * Set if many values are set in the same place: the object whose change has the wider edit, with its root's name as a
   * prefix. `ignore` is then absent if it would be the same rule.
   */
  readonly shownFor?: string;
  readonly ignore?: IgnoreRule;
  /** If another environment is only in doubt, the blocks for the roots file that would settle that. */
  readonly rootBlocks?: readonly RootBlock[];
}

/** The text that ignores a value, and where to paste it: into the resource's block, or into `landform.hcl`. */
export interface IgnoreRule {
  readonly rule: string;
  /** The part of `rule` that names the value in a list of `ignore_changes`. */
  readonly entry: string;
  readonly file: string;
  readonly line?: number;
  /** Set if the resource already has this block or list, which is then at `line`. */
  readonly into?: "lifecycle" | "ignore_changes";
  /** The other environments and objects that the rule would apply to, if there are any. */
  readonly shared?: readonly string[];
}

/**
 * Why the search for the place where a value is written has found none to edit.
 *
 * - `secret`: the value is a secret, or looks like one.
 * - `given`: it comes from `-var` or the environment.
 * - `condition`, `operand`: it comes from a value that decides a condition, or from an operand that other code reads.
 * - `reference`: it comes from another object.
 * - `program`, `generated`, `downloaded`: it is written in code that is not edited.
 * - `computed`: it comes from an expression that cannot be reversed.
 *
 * A search can end in several places. The reasons that say most about what to do come first.
 */
export const deadEndReasons = [
  "secret",
  "given",
  "condition",
  "operand",
  "reference",
  "program",
  "generated",
  "downloaded",
  "computed",
] as const;

export type DeadEndReason = (typeof deadEndReasons)[number];

/**
 * Why a value is not kept. Besides the reasons of a dead end:
 *
 * - `deleted`: the object is gone.
 * - `pending`: the code has a change of this value that is not applied yet.
 * - `object`, `environment`: the edit would change another of these, or reaches an argument that the plan leaves unknown.
 * - `reported`: only a computed attribute shows the change.
 * - `rival`: another block declares the value, or a part of it.
 * - `timestamp`: the value is a time that a tool records, so it should be ignored.
 * - `unproved`: the plan with the edit fails or is denied by a policy, or it still undoes the value.
 */
export type LeftReason =
  DeadEndReason | "deleted" | "pending" | "object" | "environment" | "reported" | "rival" | "timestamp" | "unproved";

/** Receives diagnostics as they occur. A root that has an error is missing from the result. */
export type DriftReport = (root: string | undefined, diagnostics: readonly Diagnostic[], sources: SourceLookup) => void;

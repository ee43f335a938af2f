import { createHash } from "node:crypto";
import type { ShownChange, ShownRoot } from "../record/record.js";

// Compares a plan with the plans that were reviewed. It works on plain data, so that the server can use it too.

/** One change in a root's plan. `values` has the attributes that it sets, and "null" for those that it removes. */
export interface PlannedChange extends ShownChange {
  /** Whether the change replaces a tainted object. */
  readonly isTainted?: boolean;
}

export interface PlannedRoot {
  readonly name: string;
  /** Whether the plan has deferred changes, which a later round completes. */
  readonly isUnfinished: boolean;
  readonly changes: readonly PlannedChange[];
}

/** One difference between a plan and the reviewed plans. `shown` is undefined if the reviewed plans lack it. */
export interface Difference {
  readonly address: string;
  /** The attribute that differs. Undefined if the action differs. */
  readonly attribute?: string;
  readonly shown: string | undefined;
  readonly planned: string;
}

export const unknownText = "(known after apply)";
/** The placeholder attribute for a change whose values were too large to record. */
export const allValues = "(values)";

/**
 * List what `planned` does beyond the reviewed plans in `shown`. Changes that are already applied, and unknown values
 * that became known, are no difference. Attributes for which `isIgnored` is true are not compared.
 */
export function changesBeyondReview(
  shown: readonly ShownRoot[],
  planned: PlannedRoot,
  isIgnored: (address: string, attribute: string) => boolean = () => false,
): readonly Difference[] {
  const digests = new Set(shown.flatMap((root) => root.digests ?? []));
  if (digests.size > 0 && digests.has(rootDigest(planned))) return [];
  const byAddress = Map.groupBy(
    shown.flatMap(({ changes }) => changes),
    ({ address }) => address,
  );
  const lacksOutputs = shown.some(({ isUnfinished }) => isUnfinished);
  return planned.changes.flatMap((change): readonly Difference[] => {
    const { address, action } = change;
    // Skip deferred changes, because a later round compares them. Skip outputs too if the reviewed plan was too
    // incomplete to have them.
    if (change.isDeferred || (lacksOutputs && isOutput(change))) return [];
    if (digests.size > 0 && digests.has(changeDigest(change))) return [];
    const all = [address, wildcardAddress(address)].flatMap((each) => byAddress.get(each) ?? []);
    if (all.length === 0 && digests.size > 0) return [{ address, attribute: allValues, shown: undefined, planned: "" }];
    const fitting = all.filter((each) => isRemainderOfReviewedChange(change, each));
    if (fitting.length === 0 && (action !== "update" || all.length > 0))
      return [{ address, shown: all.at(-1)?.action, planned: action }];
    return differingValues(change, fitting).filter(({ attribute = "" }) => !isIgnored(address, attribute));
  });
}

/** Whether `change` has the reviewed action, or could be the remainder of it after a partial apply. */
function isRemainderOfReviewedChange(change: PlannedChange, { action: shown }: ShownChange): boolean {
  const { action, isTainted } = change;
  if (action === shown || action === "no-op") return true;
  if (action.endsWith("-deposed")) return `${shown}-deposed` === `create-then-${action}`;
  if (isOutput(change)) return action !== "delete" && shown !== "delete";
  if (!shown.includes("create")) return false;
  return isTainted === true || action === "create" || action === "update";
}

function differingValues({ address, action, values }: PlannedChange, fitting: readonly ShownChange[]): Difference[] {
  const candidates = fitting.map((each) => ({ action: each.action, values: new Map(each.values) }));
  const planned = new Map(values);
  const shownAt = (attribute: string) =>
    candidates.flatMap((each) => {
      if (pathPrefixes(attribute).some((path) => each.values.get(path) === unknownText)) return unknownText;
      // A reviewed replacement lists only changed attributes. If only its create is left, accept any value for the
      // others.
      const otherwise = action === "create" && each.action !== "update" ? unknownText : [];
      return each.values.get(attribute) ?? (each.action === "create" ? "null" : otherwise);
    });
  // Also compare the attributes that the reviewed plan set but the new object now lacks.
  const dropped = (action === "create" ? candidates : [])
    .flatMap((each) => [...each.values.keys()])
    .filter((path) => !path.startsWith("(") && valueAt(planned, path) === undefined);
  const differences = [...new Set([...planned.keys(), ...dropped])].flatMap((attribute) => {
    const shown = shownAt(attribute);
    const now = shortenValue(planned.get(attribute) ?? "null");
    const isShown = shown.some((each) => each === unknownText || (shortenValue(each) === now && !now.endsWith("\t")));
    return isShown ? [] : { address, attribute, shown: shown.at(-1), planned: now };
  });
  // Leave out attributes that merely became "known after apply" if others differ, because those others are the cause.
  const causes = differences.filter(({ shown, planned }) => shown !== undefined || planned !== unknownText);
  return causes.length > 0 ? causes : differences;
}

function valueAt(values: ReadonlyMap<string, string>, path: string): string | undefined {
  return pathPrefixes(path).some((each) => values.get(each) === unknownText) ? unknownText : values.get(path);
}

/** An attribute path and all its prefixes: `a.b[0]` gives `a`, `a.b` and `a.b[0]`. */
export function pathPrefixes(path: string): readonly string[] {
  return Array.from(path.matchAll(/\[(?:"(?:[^"\\]|\\.)*"|[^\]]*)\]|\.?[^.[]+/g), (step) =>
    path.slice(0, step.index + step[0].length),
  );
}

const longestText = 80;

/** Shorten a long value for the record, to its start, a tab and its digest. Secrets already have that form. */
export function shortenValue(text: string): string {
  if (text.length <= longestText || text.includes("\t")) return text;
  return `${[...text.slice(0, longestText)].slice(0, 60).join("")}…\t${digestOf(text, 12)}`;
}

/** A recorded value as shown to users, without its digest. */
export function displayValue(text: string): string {
  return shortenValue(text).replace(/\t.*/, "");
}

/** Remove the instance keys from an address. */
export function blockAddressOf(address: string): string {
  return address.replace(/\[(?:"(?:[^"\\]|\\.)*"|[^\]"]*)\]/g, "");
}

/** The wildcard address for all instances of a block, which is used while their keys are unknown. */
export function wildcardAddress(address: string): string {
  return `${blockAddressOf(address)}[*]`;
}

function isOutput({ address }: ShownChange): boolean {
  return address.startsWith("output.");
}

/** Convert a planned root to the form that is stored in the review record. */
export function toRecordedRoot({ name, isUnfinished, changes }: PlannedRoot): ShownRoot {
  const shown = changes.map(({ address, action, values, isDeferred }): ShownChange => {
    return { address, action, values: values.map(([path, text]) => [path, shortenValue(text)]), isDeferred };
  });
  return { name, isUnfinished, changes: shown };
}

export function changeDigest({ address, action, values }: ShownChange): string {
  return digestOf([address, action, ...values.flat().map(shortenValue)].join("\n"), 9);
}

export function rootDigest({ changes }: Pick<ShownRoot | PlannedRoot, "changes">): string {
  return digestOf(changes.map(changeDigest).sort().join(), 12);
}

function digestOf(text: string, bytes: number): string {
  return createHash("sha256").update(text).digest().toString("base64", 0, bytes);
}

import type { EngineEvent } from "@landform/engine";

/** How many objects were changed, counted as it happens: a replacement is one destroyed and one added. */
export interface AppliedCounts {
  readonly imported: number;
  readonly added: number;
  readonly changed: number;
  readonly destroyed: number;
  readonly forgotten: number;
  /** Action invocations that completed. */
  readonly invoked: number;
  /** Action invocations that failed, if any did. With `on_failure = continue` the apply succeeds all the same. */
  readonly failedInvocations?: number;
  /** Conditional replacements that were not needed, if there were any. */
  readonly avoidedReplacements?: number;
}

export interface AppliedCounter {
  add(event: EngineEvent): void;
  readonly counts: AppliedCounts;
}

export function countApplied(): AppliedCounter {
  let counts: AppliedCounts = { imported: 0, added: 0, changed: 0, destroyed: 0, forgotten: 0, invoked: 0 };
  return {
    add(event) {
      if (event.kind === "importDone") counts = { ...counts, imported: counts.imported + 1 };
      if (event.kind === "forgotten") counts = { ...counts, forgotten: counts.forgotten + 1 };
      if (event.kind === "invocationDone") counts = { ...counts, invoked: counts.invoked + 1 };
      if (event.kind === "invocationFailed") {
        counts = { ...counts, failedInvocations: (counts.failedInvocations ?? 0) + 1 };
      }
      if (event.kind === "decided" && event.planned === "replace" && event.outcome !== "replace") {
        counts = { ...counts, avoidedReplacements: (counts.avoidedReplacements ?? 0) + 1 };
      }
      if (event.kind !== "applyDone") return;
      if (event.action === "create") counts = { ...counts, added: counts.added + 1 };
      else if (event.action === "update") counts = { ...counts, changed: counts.changed + 1 };
      else if (event.action === "delete") counts = { ...counts, destroyed: counts.destroyed + 1 };
    },
    get counts() {
      return counts;
    },
  };
}

export function addCounts(a: AppliedCounts, b: AppliedCounts): AppliedCounts {
  const failedInvocations = (a.failedInvocations ?? 0) + (b.failedInvocations ?? 0);
  const avoidedReplacements = (a.avoidedReplacements ?? 0) + (b.avoidedReplacements ?? 0);
  return {
    imported: a.imported + b.imported,
    added: a.added + b.added,
    changed: a.changed + b.changed,
    destroyed: a.destroyed + b.destroyed,
    forgotten: a.forgotten + b.forgotten,
    invoked: a.invoked + b.invoked,
    ...(failedInvocations > 0 && { failedInvocations }),
    ...(avoidedReplacements > 0 && { avoidedReplacements }),
  };
}

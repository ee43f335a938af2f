import { stringValue } from "@landform/cty";
import type { SourceRange } from "@landform/diagnostics";
import { GeneratedRange } from "@landform/hcl";
import type { Origin } from "@landform/plan";
import { type Compared, hasNewValue, showsAsNew } from "./origin-roles.js";
import { type Use, useOf } from "./use.js";

/**
 * Add what a program may have computed the value at `range` from: a changed bundle, or else the calls that led there and
 * the variables that it read with `known`.
 * JavaScript leaves no record of which it used, so a variable is certain only if it has the new value.
 */
export function withProgramOrigins(
  range: SourceRange,
  origins: readonly Origin[],
  compared: Compared | undefined,
  trace: (uses: readonly Use[]) => readonly Origin[],
): readonly Origin[] {
  const inputs = range instanceof GeneratedRange ? range.inputs : undefined;
  if (inputs === undefined) return origins;
  const bundles = (inputs.bundles ?? []).filter(({ digests }) =>
    digests.some((digest) => showsAsNew(stringValue(digest), [], compared)),
  );
  if (bundles.length > 0) {
    const isArchive = ({ name }: Origin): boolean =>
      bundles.some(({ digests }) => digests.some((digest) => name.endsWith(digest)));
    // Entries with equal code give the same archive.
    const entries = new Set(bundles.map(({ entry }) => entry));
    return [
      ...Array.from(entries, (entry) => entryOrigin(entry, entries.size > 1)),
      ...origins.filter((origin) => !isArchive(origin)),
    ];
  }
  const variables = trace(
    inputs.knownVariables.map((name) => useOf({ subject: { kind: "variable", name }, remaining: [], range })),
  );
  const matching = variables.filter((each) => each.hasNewValue);
  const calls = inputs.callers.map((caller): Origin => {
    const passed = inputs.literalsIn(caller).filter(({ text }) => hasNewValue(stringValue(text), [], compared));
    const place = (passed.length === 1 && passed[0]?.range) || caller;
    // A call's other arguments may be secrets, so only its place is shown.
    const call = { name: "the call", range: place, mayBeSecret: true, changes: [], from: [] };
    if (passed.length > 0) return { ...call, hasNewValue: true };
    return origins.length > 0 ? { ...call, role: "none" } : call;
  });
  const isExplained = matching.length > 0 || origins.length > 0 || calls.some((call) => call.hasNewValue);
  const known = isExplained ? matching : variables.map((each) => ({ ...each, isUncertain: true }));
  return [...origins, ...calls.reduceRight((from: readonly Origin[], call) => [{ ...call, from }], known)];
}

function entryOrigin(filename: string, isUncertain: boolean): Origin {
  return { name: filename, role: "input", data: { filename, evidence: "bundle" }, isUncertain, changes: [], from: [] };
}

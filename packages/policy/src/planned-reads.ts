// A data source that is read during the plan has no change. Its result is in the plan's prior state.
import { formatAbsResourceInstance } from "@landform/addrs";
import type { Value } from "@landform/cty";
import { type Diagnostic, quoted } from "@landform/diagnostics";
import type { ResourceInstanceChange } from "@landform/plan";
import { decodeObject, isObjectError } from "@landform/state";
import type { PlanToCheck } from "./plan-to-check.js";

/** Each such data source as a change that does nothing. Its value is decoded when it is first read. */
export function plannedReads({ plan, schemasOf }: PlanToCheck): readonly ResourceInstanceChange[] {
  const changed = new Set(plan.changes.map(({ address }) => formatAbsResourceInstance(address)));
  return [...plan.priorState.resources.values()].flatMap(({ module, resource, provider, instances }) => {
    const schema = resource.mode === "data" ? schemasOf(provider.provider)?.dataSources.get(resource.type) : undefined;
    if (schema === undefined) return [];
    return [...instances].flatMap(([key, { current }]) => {
      const address = { module, resource, key };
      if (current === undefined || changed.has(formatAbsResourceInstance(address))) return [];
      const decode = (): Value => {
        const decoded = decodeObject(current, { schema });
        if (!isObjectError(decoded)) return decoded.value;
        throw new Error(`${formatAbsResourceInstance(address)} cannot be read: ${decoded.message}`);
      };
      const change = {
        action: "no-op" as const,
        get before() {
          return decode();
        },
        get after() {
          return decode();
        },
      };
      return { address, previousAddress: address, provider, change, requiredReplace: [], private: new Uint8Array() };
    });
  });
}

/** A test that keeps data sources, unlike one that skips them. */
const selectsDataSources =
  /\.filter\([^;{]*?=>[^;{]*?\bmode\s*===?\s*"data"|\bmode\s*!==?\s*"data"[^;{]*\)\s*\{?\s*(?:continue|return)\b/;

/** A warning if `code` looks among the changes or resources for a data source that only `dataSources` has. */
export function unseenReads(code: string, subject: PlanToCheck): readonly Diagnostic[] {
  if (/\bdataSources\b/.test(code) || !/\b(?:changes|resources)\b/.test(code)) return [];
  const reads = plannedReads(subject);
  const namesMode = /\bmode\s*===?\s*"data"\s*&&|&&\s*[\w.]*mode\s*===?\s*"data"/.test(code);
  const named = reads.find(({ address: { resource }, provider }) => {
    const isAlsoManaged = subject.schemasOf(provider.provider)?.resourceTypes.get(resource.type) !== undefined;
    return code.includes(quoted(resource.type)) && (namesMode || !isAlsoManaged);
  });
  const unseen = named ?? (selectsDataSources.test(code) ? reads[0] : undefined);
  if (unseen === undefined) return [];
  const detail = `A policy looks for data sources, but ${formatAbsResourceInstance(unseen.address)} was read during the plan, so neither "changes" nor "resources" has it. Use "dataSources".`;
  return [{ severity: "warning", summary: "Data sources that a policy does not see", detail }];
}

import { formatAbsResourceInstance } from "@landform/addrs";
import { groupBy } from "@landform/diagnostics";
import type { ResourceInstanceChange } from "@landform/plan";
import type { CheckObjectResult, CheckResult } from "@landform/state";
import { blockNameOf } from "../common/changed-blocks.js";
import { disturbsObject, type Member } from "./fleets.js";
import { readsOf } from "./marks.js";

/**
 * The check results that the state has during a wave. A kill without a journal leaves only that state, so a member
 * that has no read to drop gets an error as its result, and counts as damaged. The end of the apply replaces all results.
 */
export function resultsDuringWave(earlier: readonly CheckResult[], members: readonly Member[]): readonly CheckResult[] {
  const changes = members
    .filter((member) => readsOf([member]).length === 0)
    .flatMap(({ parts }) => parts.map(({ change }) => change))
    .filter((change) => disturbsObject(change) && change.deposedKey === undefined);
  const results = new Map(earlier.map((result) => [result.configAddress, result]));
  for (const [configAddress, own] of groupBy(changes, blockNameOf)) {
    const all = [...(results.get(configAddress)?.objects ?? []), ...own.map(unfinishedResult)];
    const objects = [...new Map(all.map((object) => [object.address, object])).values()];
    results.set(configAddress, { objectKind: "resource", configAddress, status: "error", objects });
  }
  return [...results.values()];
}

function unfinishedResult({ address }: ResourceInstanceChange): CheckObjectResult {
  return { address: formatAbsResourceInstance(address), status: "error", failureMessages: [] };
}

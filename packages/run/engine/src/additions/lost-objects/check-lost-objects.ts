// Objects such as grants, policies and attachments vanish when their parent is destroyed. If the parent is replaced
// under the same name, the plan shows no change for them. So the apply reads them at its end, and reports those that
// are lost.

import { getAttribute } from "@landform/cty";
import type { ResourceInstanceChange } from "@landform/plan";
import type { ConfigVertex } from "../../graph/vertex.js";
import type { ApplyRun } from "../../walk/apply/apply-run.js";
import type { ClosingRead } from "../common/closing-read.js";
import { isEmpty, plainData } from "../common/fields.js";
import { type Damage, isDamage } from "../common/find-damage.js";
import { listUnconfirmed } from "../common/list-unconfirmed.js";
import { providerStarter } from "../common/start-provider.js";
import { Children, isKept } from "./children.js";
import { findReplacements } from "./find-replacements.js";
import { hasReadAll, type LostObject } from "./report-lost-objects.js";

type Change = ResourceInstanceChange;

/**
 * Prepare the check for objects that vanish with a replaced parent, and keep their providers running for it. Call the
 * returned function after the last change; it records the lost objects in the state and returns them. Returns undefined
 * if this plan cannot lose any object.
 */
export function prepareLostObjectsCheck(
  configVertices: readonly ConfigVertex[],
  run: ApplyRun,
): ((closing: ClosingRead, hasFailed: boolean) => Promise<readonly LostObject[]>) | undefined {
  const { plan, context } = run;
  if (plan.mode !== "normal" || context.test !== undefined) return undefined;
  const successors = findReplacements(run);
  if (successors.size === 0 || !plan.changes.some(isKept)) return undefined;
  const children = new Children(configVertices, run);
  for (const { provider } of children.dependentsOf([...successors.values()])) run.providers.retain(provider);
  return (closing, hasFailed) => {
    const replaced = run.destroyed.flatMap(({ change }) => successors.get(change) ?? []);
    return findLostObjects(replaced, children, closing, run, hasFailed);
  };
}

/**
 * Read the objects that refer to the `replaced` ones, and return those that are gone or changed. If one is gone, the
 * objects that refer to it may have vanished too, so they are read next.
 */
async function findLostObjects(
  replaced: readonly Change[],
  children: Children,
  closing: ClosingRead,
  run: ApplyRun,
  hasFailed: boolean,
): Promise<readonly LostObject[]> {
  const start = providerStarter(run);
  const seen = new Set<Change>();
  const check = async ([change, parent]: readonly [Change, Change]): Promise<readonly LostObject[]> => {
    const [resource, provider] = [children.blocks.blockOf(change), children.providerOf(change)];
    if (resource === undefined || provider === undefined || seen.has(change)) return [];
    seen.add(change);
    // After a failed apply, start no further provider, because the values for its settings may be missing.
    const prepare = hasFailed ? undefined : () => start(provider);
    const damage = await closing.read({ resource, change, mayBeAsBefore: true }, prepare);
    if (!isDamage(damage) || !isLoss(damage, run)) return [];
    listUnconfirmed(change.address, "replacedParent", damage, run);
    return [{ change, parent, damage }];
  };
  const lost: LostObject[][] = [];
  for (let parents = replaced; parents.length > 0;) {
    const found = (await Promise.all([...children.of(parents)].map(check))).flat();
    lost.push(found);
    parents = found.filter(({ damage }) => damage.kind === "gone").map(({ change }) => change);
  }
  return lost.flat();
}

/**
 * Whether to blame the damage on the replacement. If the plan did not refresh all objects, a changed value may be older
 * drift, so only a missing object or an emptied value counts.
 */
function isLoss(damage: Damage, run: ApplyRun): boolean {
  if (damage.kind === "gone" || hasReadAll(run)) return true;
  return damage.names.some((name) => isEmpty(plainData(getAttribute(damage.present, name))));
}

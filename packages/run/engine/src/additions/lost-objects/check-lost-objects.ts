// Grants, policies and attachments vanish with their parent. If it is replaced under the same name, no plan shows that.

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
 * Keep the providers running that the check may need, and return the check, to be called after the walk. It lists what it finds in the state.
 * Undefined if nothing can be lost.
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

/** An object that is gone may have taken its own children along, so those are read next. */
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
    // After a failure, the values of a provider's settings may be missing.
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

/** If the plan did not read the object, another value may be older drift. */
function isLoss(damage: Damage, run: ApplyRun): boolean {
  if (damage.kind === "gone" || hasReadAll(run)) return true;
  return damage.names.some((name) => isEmpty(plainData(getAttribute(damage.present, name))));
}

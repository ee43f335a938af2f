import { applyPath, isWhollyKnown } from "@landform/cty";
import { blockSettingVariable, firstAttributeOf } from "./candidates.js";
import { unsetVariablesAffecting } from "./deciding-variables.js";
import { isLostObjectInEditedBlock, type NewLoss, type SearchSetting, verifyRoundByPlan } from "./edit-search.js";
import { type AddedArgument, blockLocationKey, isArgument, type KeepingEdit } from "./keeping-edit.js";

export interface NeededEdits {
  readonly edits: readonly KeepingEdit[];
  /** For each argument, the objects that are destroyed or replaced without it. Empty if planning fails without it. */
  readonly keeps: ReadonlyMap<AddedArgument, readonly NewLoss[]>;
}

/**
 * Remove the added arguments that save no object, so that a new default which only updates objects stays in effect.
 * Each plan omits one argument from every block. The environments must already be planned with `found`.
 */
export async function dropUnneededArguments(
  found: readonly KeepingEdit[],
  setting: SearchSetting,
): Promise<NeededEdits> {
  let edits = found;
  const keeps = new Map<AddedArgument, readonly NewLoss[]>();
  while (setting.signal?.aborted !== true) {
    const start = edits;
    const open = start.filter(isArgument).filter((each) => !keeps.has(each));
    if (open.length === 0) break;
    const without = (dropped: readonly KeepingEdit[]) => start.filter((each) => !dropped.includes(each));
    const { kept: needless, rejected } = await verifyRoundByPlan(
      {
        steps: [...Map.groupBy(open, blockLocationKey).values()].flatMap((own) => own.slice(-1)),
        editOf: (argument) => argument,
        editsWith: without,
        judge(batch, { harms }) {
          if (harms.length === 0) return undefined;
          const culprits = batch.filter((each) => harms.some((harm) => isSoleCauseOfLoss(each, batch, harm)));
          return {
            harms,
            culprits,
            suspects: batch.filter((each) => harms.some((harm) => isLostObjectInEditedBlock(each, harm))),
          };
        },
      },
      setting,
    );
    for (const { step, reason } of rejected) {
      const harms = reason?.harms ?? [];
      const own = harms.filter((harm) => isLostObjectInEditedBlock(step, harm));
      keeps.set(step, own.length > 0 ? own : harms);
    }
    edits = without(needless);
  }
  return { edits, keeps };
}

/**
 * Whether `argument` is the only one in `batch` that determines a value for which the object is destroyed or replaced.
 */
function isSoleCauseOfLoss(
  argument: AddedArgument,
  batch: readonly AddedArgument[],
  { environment, change }: NewLoss,
): boolean {
  const { action, after } = change.change;
  // Ignore unknown values, which may result from the replacement of any other object.
  const knownPaths = change.requiredReplace.filter((at) => {
    const value = applyPath(after, at);
    return "marks" in value && isWhollyKnown(value);
  });
  const attributes = action === "delete" ? [undefined] : knownPaths.map(firstAttributeOf);
  return attributes.some((attribute) => {
    const deciding = unsetVariablesAffecting(environment.initial.project.root, change, attribute).map((variable) => {
      const place = blockSettingVariable(variable, environment);
      return place && `${blockLocationKey(place)} ${variable.name}`;
    });
    const [only, other] = batch.filter((each) => deciding.includes(`${blockLocationKey(each)} ${each.name}`));
    return only === argument && other === undefined;
  });
}

import type { LandformPlan } from "landform";
import { addressesLeftToReplace, contentOf, noProgressErrors, remainderOf } from "landform/internal";
import type { Remainder, RunOptions } from "./protocol.js";

/** What a plan leaves to the next round, if anything. Throws if an earlier round has left the same. */
export function remainderOfPlan(plan: LandformPlan, { replace, round }: RunOptions): Remainder | undefined {
  const shown = contentOf(plan);
  if (shown?.plan.metadata.isRound !== true) return undefined;
  const digest = remainderOf([{ name: "", shown }]);
  if (round?.earlierDigests?.includes(digest)) {
    const errors = noProgressErrors(shown.project.root, shown.plan);
    throw new Error(errors.map(({ summary, detail }) => `${summary}. ${detail}`).join("\n\n"));
  }
  return { digest, replace: addressesLeftToReplace(replace, shown.plan) };
}

import type { GroupKind } from "../../database/schema.js";
import { changesOutputs, isPaused, type Progress } from "../../groups/progress.js";

/** `skip`: what it reads stays the same. `resume`: its paused run or preview goes on. */
export type MemberStep = "skip" | "hold" | "run" | "preview" | "resume";

/** What a group does now for one member. `hasTurn` is false while an earlier group may still start a run in its workspace. */
export function nextStep(kind: GroupKind, progress: Progress, hasTurn: boolean): MemberStep | undefined {
  const { member, run, preview, above, blocker, basis } = progress;
  if (member.outcome !== null || progress.hasBegun) return undefined;
  if (!member.isRequired && member.pausedRunId === null && above.every(keepsOutputs)) return "skip";
  const mayAct = kind === "plan" || hasTurn || run !== undefined;
  if (blocker !== undefined) return mayAct ? "hold" : undefined;
  if (kind === "apply" && progress.isClear) return run ? "resume" : mayAct ? "run" : undefined;
  const wantsPreview = kind === "plan" || basis.length > 0;
  if (!wantsPreview || !progress.canPreview || !(progress.needsPlan || preview)) return undefined;
  if (preview === undefined || !progress.hasCurrentPreview) return "preview";
  return isPaused(member, preview) ? "resume" : undefined;
}

function keepsOutputs(progress: Progress): boolean {
  const { member, hasBegun, planned } = progress;
  return member.outcome === "unchanged" || (hasBegun && planned !== undefined && !changesOutputs(progress));
}

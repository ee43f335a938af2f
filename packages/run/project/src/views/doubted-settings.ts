import type { CauseStep } from "@landform/plan-view/review";

/** If a value has several settings or data files behind it, a setting is certain only if it has what is new. */
export function withDoubtedSettings(origins: readonly CauseStep[]): readonly CauseStep[] {
  return new Set(origins.flatMap(placesIn)).size > 1 ? origins.map(doubted) : origins;
}

function placesIn({ isSetting, location, text, steps = [] }: CauseStep): readonly string[] {
  return isSetting ? [`${location} ${text}`] : steps.flatMap(placesIn);
}

function doubted(origin: CauseStep): CauseStep {
  if (origin.steps === undefined) return origin;
  const isCertain = origin.hasNewValue && !origin.isRival;
  const steps = origin.steps.map((step) => {
    if (!step.isSetting) return doubted(step);
    const statesDoubt = step.isData || step.isUncertain;
    return isCertain || statesDoubt
      ? step
      : { ...step, text: `${step.text} (a cause if this changed since the last apply)` };
  });
  return { ...origin, steps };
}

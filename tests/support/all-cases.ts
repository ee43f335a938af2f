/** Whether to run the slow tables whole, as before a release. Without it, `.ci/run` stays under 40 minutes on two cores. */
export const allCases = process.env.LANDFORM_ALL_CASES === "1";

export const onRequest = "skipped without LANDFORM_ALL_CASES=1";

/** Every `step`th case, or all of them on request. */
export function sampled<T>(cases: readonly T[], step: number): readonly T[] {
  return cases.filter((_, index) => allCases || index % step === 0);
}

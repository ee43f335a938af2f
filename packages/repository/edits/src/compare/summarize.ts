import path from "node:path";
import { withSlashes } from "@landform/system";
import type { ComparedEnvironment, Comparison, Seconds, Verdict } from "./comparison.js";

/** The worst verdict of the environments, and the time of all their plans. */
export function summarize(environments: readonly ComparedEnvironment[]): Omit<Comparison, "files"> {
  const total = (tool: keyof Seconds): number => environments.reduce((sum, { seconds }) => sum + seconds[tool], 0);
  const worstFirst: readonly Verdict[] = ["not_checked", "different", "same"];
  return {
    verdict: worstFirst.find((verdict) => environments.some((each) => each.verdict === verdict)) ?? "not_checked",
    environments,
    seconds: { other: total("other"), landform: total("landform") },
  };
}

/** One file in `common` for the most frequent dialect, and one in each directory that has another. */
export function filesToCommit(dialects: ReadonlyMap<string, string>, common: string | undefined): Comparison["files"] {
  const [[usual] = []] = [...Map.groupBy([...dialects.values()], (each) => each).values()].sort(
    (a, b) => b.length - a.length,
  );
  if (usual === undefined) return [];
  const shared = common === undefined ? undefined : (dialects.get(common) ?? usual);
  const own = [...dialects].filter(([, dialect]) => dialect !== shared);
  return [...(common === undefined ? [] : [[common, shared] as const]), ...own].map(([directory, dialect]) => ({
    file: withSlashes(path.join(directory, "landform.hcl")),
    text: `dialect = "${dialect}"\n# exact = true # optional: uncomment to turn off landform's extra steps in an apply\n`,
  }));
}

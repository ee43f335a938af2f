// What the reports of `-timings` for one root and for several have in common.
import type { ApplyTimings, PlanTimings } from "@landform/engine";

const brakeCauses = {
  slowReads: "reads became slow, as they do when a service throttles them",
  failedCall: "a call to the provider failed",
  lowerRetries: "a provider configuration lowers the retries",
};

export function describeBrake({ afterMs, limit, cause }: NonNullable<PlanTimings["brake"]>): string {
  return `After ${seconds(afterMs)} seconds, the plan went back to ${limit} reads at once: ${brakeCauses[cause]}.`;
}

/** `subject` names the reads. */
export function describeGain({ limit, leastMs }: PlanTimings["bound"], subject: string): string {
  return `With read_parallelism = ${limit} in landform.hcl, ${subject} would need at least ${seconds(leastMs)} seconds, unless a service throttles them.`;
}

export function chainRows({ chain, ranMs, waitedMs }: ApplyTimings, prefix = ""): readonly (readonly string[])[] {
  return [
    ...chain.map((step) => [seconds(step.ranMs), seconds(step.waitedMs), `${prefix}${step.address} (${step.action})`]),
    [seconds(ranMs), seconds(waitedMs), `${prefix}in all`],
  ];
}

/** Empty if there is no rule to suggest. `place` names the file for the rules. */
export function ruleAdvice({ rules }: ApplyTimings, place: string): readonly string[] {
  if (rules.length === 0) return [];
  return [
    "",
    `To start the slow ${rules.length === 1 ? "object" : "objects"} first, add this to ${place}:`,
    ...rules.flatMap(({ pattern, takes }) => ["", `  lifecycle ${label(pattern)} {`, `    takes = "${takes}"`, "  }"]),
  ];
}

export function total<Key extends string>(items: readonly Readonly<Record<Key, number>>[], key: Key): number {
  return items.reduce((sum, item) => sum + item[key], 0);
}

/** An HCL string, in which `${` and `%{` would start a template. */
function label(pattern: string): string {
  return JSON.stringify(pattern).replace(/([$%])\{/g, "$1$1{");
}

const columnWidth = 8;

/** Each row has numbers, and then a text. */
export function table(rows: readonly (readonly string[])[]): readonly string[] {
  return rows.map((row) => {
    const numbers = row.slice(0, -1).map((cell) => cell.padStart(columnWidth));
    return `${numbers.join(" ")}  ${row.at(-1)}`.trimEnd();
  });
}

export function seconds(milliseconds: number, digits = 1): string {
  return (milliseconds / 1000).toFixed(digits);
}

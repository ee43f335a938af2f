import { escapeLine } from "@landform/diagnostics";
import type { LogLine } from "@landform/json-output";
import { type Coverage, type CoveredPart, countParts, type PartCount, partsBy } from "@landform/project/test-coverage";
import { showsText } from "./output-mode.js";
import type { ViewContext } from "./view-context.js";

/** Show a figure for each directory, and the outermost parts that no passing run has reached. */
export function showCoverage(context: ViewContext, coverage: Coverage, hasFailures: boolean): void {
  context.jsonLog?.line(coverageLine(coverage));
  if (!showsText(context)) return;
  const directories = byDirectory(coverage).flatMap(({ directory, parts }) => [
    `  ${directory === "." ? "The tested module" : directory}: ${figure(countParts(parts))}`,
    ...missLines(parts).map((line) => `    ${line}`),
  ]);
  const unmeasured = coverage.unmeasured.length === 0 ? [] : [`Not measured: ${coverage.unmeasured.join(", ")}`];
  const caveat = hasFailures ? ["Only the runs that passed are counted."] : [];
  const lines = [heading(coverage), partsNote, ...caveat, ...directories, ...unmeasured];
  context.terminal.out(`\n${lines.map(escapeLine).join("\n")}\n`);
}

const partsNote =
  "The parts are resources, data sources, module calls, loops, both sides of each conditional, and the failure of each validation or condition.";

function missLines(parts: readonly CoveredPart[]): readonly string[] {
  const inner = parts.filter(({ isReached, isOutermostMiss }) => !isReached && !isOutermostMiss).length;
  return [
    ...parts.filter(({ isOutermostMiss }) => isOutermostMiss).map(missText),
    ...(inner === 0
      ? []
      : [`${inner} ${inner === 1 ? "part is" : "parts are"} inside other code that was not reached`]),
  ];
}

function byDirectory({
  directories,
  parts,
}: Coverage): readonly { directory: string; parts: readonly CoveredPart[] }[] {
  const groups = partsBy(parts, ({ directory }) => directory);
  return directories.map((directory) => ({ directory, parts: groups.get(directory) ?? [] }));
}

function heading({ parts }: Coverage): string {
  return `Coverage: ${figure(countParts(parts))}`;
}

/** The percentage is rounded down, so that 100% means all. */
function figure({ reached, total }: PartCount): string {
  if (total === 0) return "no parts to reach";
  return `${reached} of ${total} ${total === 1 ? "part" : "parts"} reached (${Math.floor((100 * reached) / total)}%)`;
}

function missText({ kind, address, range: { filename, start } }: CoveredPart): string {
  return `${filename}:${start.line}:${start.column}: ${address}${missWords[kind]}`;
}

const missWords: Readonly<Record<CoveredPart["kind"], string>> = {
  resource: " had no instance",
  data: " had no instance",
  ephemeral: " had no instance",
  module: " had no instance, or was overridden",
  true_side: ": the true side was never chosen",
  false_side: ": the false side was never chosen",
  for: ': "for" produced no element',
  dynamic: ': "dynamic" produced no block',
  validation: ": the validation never failed",
  precondition: ": the precondition never failed",
  postcondition: ": the postcondition never failed",
  assert: ": the assertion never failed",
};

function coverageLine(coverage: Coverage): LogLine {
  const document = {
    format_version: "1.0",
    ...countParts(coverage.parts),
    directories: byDirectory(coverage).map(({ directory, parts }) => ({ directory, ...countParts(parts) })),
    parts: coverage.parts.map(({ kind, address, range, isReached, isOutermostMiss }) => ({
      kind,
      address,
      range,
      reached: isReached,
      outermost_miss: isOutermostMiss,
    })),
    not_measured: coverage.unmeasured,
  };
  return { level: "info", message: heading(coverage), fields: { type: "test_coverage", test_coverage: document } };
}

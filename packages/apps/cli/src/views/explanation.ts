import type { SourceLookup } from "@landform/diagnostics";
import type { Explanation, OutputExplanation } from "@landform/plan";
import { causeSteps } from "@landform/project";
import { TracePrinter } from "./trace-printer.js";

/** The text of `why`: a paragraph for each change, with its causes. Changes that have the same causes share one. */
export function explanationText(
  explanations: readonly (Explanation | OutputExplanation)[],
  sources: SourceLookup,
): string {
  const changes = explanations.map((each) => ({
    steps: [],
    ...causeSteps(each, sources),
    isOutput: !("causes" in each),
  }));
  const printer = new TracePrinter();
  const paragraphs = Array.from(Map.groupBy(changes, ({ steps }) => printer.keyOf(steps)).values(), (alike) => {
    const { steps = [], isOutput } = alike[0] ?? {};
    const lines = isOutput
      ? printer.lines(steps, 6)
      : steps.flatMap((cause) => [`  - ${cause.text}`, ...printer.lines(cause.steps, 8)]);
    const heading = `${alike.map(({ text }) => text).join(",\n")}${steps.length === 0 ? "." : ":"}`;
    return `${[heading, ...lines].join("\n")}\n`;
  });
  return paragraphs.join("\n");
}

import { valueToJson } from "@landform/cty";
import { DiagnosticList } from "@landform/diagnostics";
import { evaluate, parseExpression } from "@landform/hcl";
import type { Hover } from "vscode-languageserver";

export const notShown = "not shown";

/** The values of a hover, each with the address of its instance. */
export function* shownIn(hover: Hover | null) {
  const markdown = (hover?.contents as { value: string } | undefined)?.value ?? "";
  const section = /Value:\n```terraform\n(.*?\n)```/s.exec(markdown)?.[1] ?? "";
  for (const [, comments = "", text = ""] of section.matchAll(/((?:^#.*\n)*)((?:^[^#].*\n)+)/gm)) {
    if (text.includes("…")) continue;
    const { value: expression } = parseExpression(text.trim().replace(stringOrGap, gapAsString), "hover");
    const parsed = evaluate(expression, undefined, new DiagnosticList());
    const value = JSON.parse(valueToJson(parsed, parsed.type));
    const labels = comments.split("\n").filter((line) => line !== "" && !line.startsWith("# and "));
    for (const label of labels.length > 0 ? labels : [""])
      yield { value, label: label.replace(/^# (landform-editor-\w+ )?/, "").replace(" ", ".") };
  }
}

const stringOrGap = /"(?:[^"\\]|\\.)*"|\?|\(sensitive\)|\(ephemeral\)/g;
const gapAsString = (text: string): string => (text.startsWith('"') ? text : `"${notShown}"`);

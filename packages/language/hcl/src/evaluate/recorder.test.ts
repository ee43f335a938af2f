import { dynamicUnknown } from "@landform/cty";
import { DiagnosticList } from "@landform/diagnostics";
import { describe, expect, it } from "vitest";
import { contentOf, evaluate, expandDynamicBlocks, parseConfig, parseExpression, type Scope } from "../index.js";

function recording(text: string) {
  const reached = new Set<string>();
  const scope: Scope = {
    variables: new Map([["later", dynamicUnknown]]),
    recorder: { reach: (kind, { start, end }) => reached.add(`${kind} ${text.slice(start.byte, end.byte)}`) },
  };
  return { scope, reached };
}

describe("a recorder", () => {
  it.each([
    ["the chosen side", "true ? 1 : 2", ["true_side 1"]],
    [
      "both sides, in a loop",
      "[for a in [true, false] : a ? 1 : 2]",
      ["true_side 1", "false_side 2", "for [for a in [true, false] : a ? 1 : 2]"],
    ],
    ["nothing in the side not taken", "false ? (true ? [for a in [1] : a] : []) : []", ["false_side []"]],
    ["nothing under an unknown condition", "later ? (true ? 1 : 2) : (false ? 3 : 4)", []],
    ["nothing under a null condition", "null ? (true ? 1 : 2) : 3", []],
    ["a side whose value is unknown", "true ? later : 1", ["true_side later"]],
    ["nothing after a deciding ||", "true || (true ? true : false)", []],
    ["nothing after a deciding &&", "false && true && (true ? true : false)", []],
    ["nothing after an unknown operand", "later && (true ? true : false)", []],
    ["an operand that is needed", "false || (true ? true : false)", ["true_side true"]],
    ["nothing in the trial of a filter", "[for a in [] : a if (true ? true : false)]", []],
    ["a filter, but no loop that it empties", "[for a in [1] : a if (a == 1 ? false : true)]", ["true_side false"]],
    ["no loop over the unknown", "[for a in later : true ? 1 : 2]", []],
    ["no loop whose filter is unknown", "[for a in [1] : a if later]", []],
    ["a loop that makes an object", '{for a in ["x"] : a => 1}', ['for {for a in ["x"] : a => 1}']],
    [
      "directives",
      '"%{if false}a%{else}%{for a in [1]}b%{endfor}%{endif}"',
      ["false_side %{for a in [1]}b%{endfor}", "for %{for a in [1]}b%{endfor}"],
    ],
  ])("learns of %s", (_, text, expected) => {
    const { scope, reached } = recording(text);
    evaluate(parseExpression(text, "main.tf").value, scope, new DiagnosticList());
    expect([...reached]).toEqual(expected);
  });

  it.each([
    ["[1]", 2],
    ["[]", 0],
    ["later", 0],
  ])("learns of nested dynamic blocks over %s %i times", (collection, count) => {
    const text = `dynamic "b" {\n for_each = ${collection}\n content {\n dynamic "b" {\n for_each = [1]\n content {}\n }\n }\n}\n`;
    const { scope, reached } = recording(text);
    const schema = { attributes: [], blocks: [{ type: "b", labels: [] }] };
    const diags = new DiagnosticList();
    const { blocks } = contentOf(expandDynamicBlocks(parseConfig(text, "main.tf").value, scope), schema, diags);
    for (const { body } of blocks) contentOf(body, schema, diags);
    expect([reached.size, diags.items]).toEqual([count, []]);
  });
});

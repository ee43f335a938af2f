import {
  formatPath,
  objectOf,
  string,
  stringValue,
  tupleValue,
  withMark,
  withoutMarksDeepWithPaths,
} from "@landform/cty";
import { DiagnosticList } from "@landform/diagnostics";
import { parseConfig } from "@landform/hcl";
import type { BlockSchema } from "@landform/schema";
import { expect, it } from "vitest";
import { decodeBody } from "./decode-body.js";

const attributes = new Map([["v", { type: string, optional: true }]]);
const around = (block: BlockSchema): BlockSchema => ({
  attributes,
  blockTypes: new Map([["b", { nesting: "list", block, minItems: 0, maxItems: 0 }]]),
});
const legacy = around(around({ attributes, blockTypes: new Map() }));
const modern = { ...legacy, attributes: new Map([["o", { type: objectOf({}), optional: true }]]) };
const single = (schema) => ({
  ...schema,
  blockTypes: new Map([["b", { ...schema.blockTypes.get("b"), nesting: "single" }]]),
});
const scope = { variables: new Map([["secret", withMark(tupleValue([stringValue("x")]), "sensitive")]]) };

it.each([
  { schema: legacy, content: "v = b.value", want: [".b[0].v"] },
  { schema: legacy, content: "b { v = b.value }", want: [".b[0] concealed"] },
  { schema: modern, content: "v = b.value", want: [".b[0]", ".b[0].v"] },
  { schema: single(legacy), content: "v = b.value", want: [".b.v"] },
  { schema: single(modern), content: "v = b.value", want: [".b.v"] },
  { schema: single(legacy), content: "b { v = b.value }", want: [".b concealed"] },
  { schema: single(modern), content: "b { v = b.value }", want: [".b concealed"] },
])("a sensitive for_each with $content marks $want", ({ schema, content, want }) => {
  const body = parseConfig(`dynamic "b" {\nfor_each = secret\ncontent {\n${content}\n}\n}`, "main.tf").value;
  const { paths } = withoutMarksDeepWithPaths(decodeBody(body, schema, scope, new DiagnosticList()));
  expect(
    paths.map(({ path, marks }) => formatPath(path) + (marks.has("sensitive") ? "" : ` ${[...marks][0]}`)).sort(),
  ).toEqual(want);
});

it("conceals a block with nested blocks and an ephemeral for_each, which Terraform and OpenTofu accept", () => {
  const body = parseConfig('dynamic "b" {\nfor_each = e\ncontent {\nb { v = b.value }\n}\n}', "main.tf").value;
  const variables = new Map([["e", withMark(tupleValue([stringValue("x")]), "ephemeral")]]);
  const { paths } = withoutMarksDeepWithPaths(decodeBody(body, legacy, { variables }, new DiagnosticList()));
  expect(paths.map(({ path, marks }) => [formatPath(path), [...marks][0]])).toEqual([[".b[0]", "concealed"]]);
});

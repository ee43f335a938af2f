import type { TestFile } from "@landform/config";
import { DiagnosticList } from "@landform/diagnostics";
import { type Body, type Expression, justAttributes } from "@landform/hcl";

/** All expressions in the `provider` blocks of a test file. */
export function providerExpressions({ providers }: TestFile): readonly Expression[] {
  return [...providers.values()].flatMap(({ body }) => expressionsOf(body));
}

/** Without a schema. In JSON syntax, nested blocks are then read as objects. */
function expressionsOf(body: Body): readonly Expression[] {
  if (body.kind === "merged") return body.bodies.flatMap(expressionsOf);
  const own = Array.from(justAttributes(body, new DiagnosticList()).values(), ({ expression }) => expression);
  return body.kind === "native" ? [...own, ...body.blocks.flatMap((block) => expressionsOf(block.body))] : own;
}

import type { Path } from "@landform/cty";
import { DiagnosticList, type SourceRange } from "@landform/diagnostics";
import { type Body, partialContentOf } from "@landform/hcl";
import { type Part, partAt } from "./part-at.js";
import { selectorOf } from "./selector.js";

/** Where a block says what is at `path`, with the expression if it is an argument; `undefined` where it says nothing of it. */
export function writtenAt(body: Body, path: Path): { readonly range: SourceRange; readonly part?: Part } | undefined {
  const [first, ...inner] = path;
  if (first?.kind !== "attribute") return undefined;
  const schema = {
    attributes: [{ name: first.name }],
    blocks: [
      { type: first.name, labels: [] },
      { type: "dynamic", labels: ["type"] },
    ],
  };
  const { attributes, blocks } = partialContentOf(body, schema, new DiagnosticList()).content;
  const attribute = attributes.get(first.name);
  if (attribute !== undefined) {
    const part = partAt(attribute.expression, selectorOf(inner));
    return { range: part.expression.range, part };
  }
  const candidates = blocks.filter(({ type, labels }) => type === first.name || labels[0] === first.name);
  const [block] = candidates;
  if (block === undefined) return undefined;
  const dynamic = candidates.find(({ type }) => type === "dynamic");
  if (dynamic !== undefined) return { range: dynamic.headerRange };
  const [index] = selectorOf(inner);
  if (typeof index !== "number") return writtenAt(block.body, inner) ?? { range: block.headerRange };
  const element = candidates[index] ?? block;
  return writtenAt(element.body, inner.slice(1)) ?? { range: element.headerRange };
}

import type { Path } from "@landform/cty";
import { DiagnosticList, memoize, type SourceRange } from "@landform/diagnostics";
import { type Block, type Body, partialContentOf } from "@landform/hcl";
import { type Part, partAt } from "./part-at.js";
import { selectorOf } from "./selector.js";

export interface WrittenPlace {
  readonly range: SourceRange;
  readonly part?: Part;
  /** If the path names all nested blocks of one type, those blocks. `range` is the header of the first. */
  readonly blocks?: readonly Block[];
}

/** Where a block says what is at `path`, with the expression if it is an argument; `undefined` where it says nothing of it. */
export function writtenAt(body: Body, path: Path): WrittenPlace | undefined {
  const [first, ...inner] = path;
  if (first?.kind !== "attribute") return undefined;
  const { attributes, blocks } = contentNamed(body, first.name);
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
  if (inner.length === 0) return { range: block.headerRange, blocks: candidates };
  const [index] = selectorOf(inner);
  if (typeof index !== "number") return writtenAt(block.body, inner) ?? { range: block.headerRange };
  const element = candidates[index] ?? block;
  return writtenAt(element.body, inner.slice(1)) ?? { range: element.headerRange };
}

type Content = ReturnType<typeof partialContentOf>["content"];

/** Every instance of a block asks for the same few names. */
const knownContents = memoize((_: Body) => new Map<string, Content>());

/** The argument or the blocks called `name`, and all `dynamic` blocks. */
function contentNamed(body: Body, name: string): Content {
  const known = knownContents(body);
  const before = known.get(name);
  if (before !== undefined) return before;
  const schema = {
    attributes: [{ name }],
    blocks: [
      { type: name, labels: [] },
      { type: "dynamic", labels: ["type"] },
    ],
  };
  const { content } = partialContentOf(body, schema, new DiagnosticList());
  known.set(name, content);
  return content;
}

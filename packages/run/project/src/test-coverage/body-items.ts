import { DiagnosticList, type SourceRange } from "@landform/diagnostics";
import { type Body, type Expression, type JsonMember, type JsonNode, justAttributes } from "@landform/hcl";

/** What a body says under one name: an argument, or a nested block. */
export interface BodyItem {
  /** Of a `dynamic` block, the type of the blocks that it makes. */
  readonly name: string;
  readonly expression?: Expression;
  readonly items?: readonly BodyItem[];
  /** Set for a `dynamic` block. */
  readonly dynamic?: { readonly header: SourceRange; readonly body: SourceRange };
}

/** The content of a body, read without a schema. What an override file replaces is left out, since it is never evaluated. */
export function itemsOf(body: Body): readonly BodyItem[] {
  switch (body.kind) {
    case "json":
      return jsonItems(body.node);
    case "merged":
      return body.bodies.flatMap(itemsOf);
    case "overridden": {
      const changes = itemsOf(body.override);
      const replaced = new Set(changes.map(({ name }) => name));
      return [...itemsOf(body.base).filter(({ name }) => !replaced.has(name)), ...changes];
    }
    case "native":
      return [
        ...body.attributes.values(),
        ...body.blocks.map(({ type, labels: [made], body: inner, headerRange }) =>
          type === "dynamic" && made !== undefined
            ? { name: made, items: itemsOf(inner), dynamic: { header: headerRange, body: inner.range } }
            : { name: type, items: itemsOf(inner) },
        ),
      ];
    default:
      return [...justAttributes(body, new DiagnosticList()).values()];
  }
}

/** JSON does not tell an object from a block, so `dynamic` is recognized by its shape, at any depth. */
export function jsonItems(node: JsonNode): readonly BodyItem[] {
  if (node.kind === "array") return node.elements.flatMap(jsonItems);
  if (node.kind === "string") return [{ name: "", expression: { kind: "json", json: node, range: node.range } }];
  if (node.kind !== "object") return [];
  return node.members.flatMap((member): readonly BodyItem[] => {
    const { name, nameRange, value } = member;
    if (name === "//") return [];
    const dynamic = name === "dynamic" ? objectsIn(value).flatMap(({ members }) => members.flatMap(dynamicItems)) : [];
    if (dynamic.length > 0) return dynamic;
    // A key may be a template too.
    return [{ name, items: [...jsonItems({ kind: "string", value: name, range: nameRange }), ...jsonItems(value)] }];
  });
}

function dynamicItems({ name, value }: JsonMember): readonly BodyItem[] {
  return objectsIn(value)
    .filter(({ members }) => ["for_each", "content"].every((word) => members.some((each) => each.name === word)))
    .map((block) => ({ name, items: jsonItems(block), dynamic: { header: block.openRange, body: block.range } }));
}

function objectsIn(node: JsonNode): readonly Extract<JsonNode, { kind: "object" }>[] {
  return (node.kind === "array" ? node.elements : [node]).filter((each) => each.kind === "object");
}

import type { AnalyzedModule } from "@landform/analysis";
import { DiagnosticList } from "@landform/diagnostics";
import { type Attribute, type Block, partialContentOf } from "@landform/hcl";

export function topBlocks({ files }: AnalyzedModule, type: string): readonly Block[] {
  const schema = { attributes: [], blocks: [{ type, labels: ["name"] }] };
  return files.flatMap(({ body }) => partialContentOf(body, schema, new DiagnosticList()).content.blocks);
}

export function argumentOf({ body }: Block, name: string): Attribute | undefined {
  const schema = { attributes: [{ name }], blocks: [] };
  return partialContentOf(body, schema, new DiagnosticList()).content.attributes.get(name);
}

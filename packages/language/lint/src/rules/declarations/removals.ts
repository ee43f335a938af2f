import { type AnalyzedModule, blocksOf, type SourceFile } from "@landform/analysis";
import { DiagnosticList, type Fix, memoize, type SourceRange, type TextEdit } from "@landform/diagnostics";
import { type Attribute, type Block, justAttributes, placeAt, removeItem, replaceRange } from "@landform/hcl";
import { commentsWithin } from "../../comments.js";

/** Remove the block with this header. That is never safe, because something outside of the module may need it. */
export function removeBlock({ files }: AnalyzedModule, header: SourceRange, name: string): Fix | undefined {
  const file = files.find(({ path }) => path === header.filename);
  const block = file && placeAt(file.body, header.start.byte).blocks.at(-1);
  return block && { title: `Remove ${name}`, edits: [removeItem(block)], isSafe: false };
}

/** Remove a local value, with its overrides. The comments around it stay, since they may be about its neighbours too. */
export function removeLocal(module: AnalyzedModule, name: string): Fix | undefined {
  const definitions = localDefinitions(module).get(name) ?? [];
  if (definitions.some(({ file }) => file.body.kind !== "native")) return undefined;
  return { title: `Remove local.${name}`, edits: definitions.map(removeDefinition), isSafe: true };
}

interface Definition {
  readonly file: SourceFile;
  readonly block: Block;
  readonly attribute: Attribute;
  readonly isAlone: boolean;
}

const localDefinitions = memoize(({ files }: AnalyzedModule): ReadonlyMap<string, readonly Definition[]> => {
  const definitions = files.flatMap((file) =>
    blocksOf(file.body, "locals").flatMap((block) => {
      const attributes = [...justAttributes(block.body, new DiagnosticList()).values()];
      return attributes.map((attribute) => ({ file, block, attribute, isAlone: attributes.length === 1 }));
    }),
  );
  return Map.groupBy(definitions, ({ attribute }) => attribute.name);
});

function removeDefinition({ file, block, attribute, isAlone }: Definition): TextEdit {
  const lines = removeItem(attribute, block);
  const clean = [...(isAlone ? [removeItem(block)] : []), lines].find(
    (edit) => commentsWithin(file, edit).length === 0,
  );
  if (clean !== undefined) return clean;
  const own = replaceRange(attribute.range, "");
  const [behind] = commentsWithin(file, { start: own.end, end: lines.end });
  if (behind !== undefined) return { ...own, end: behind.range.start.byte };
  const start = file.source.lastIndexOf(lineFeed, own.start) + 1;
  const end = file.source.indexOf(lineFeed, own.end) + 1;
  return start < lines.start || end === 0 ? own : { ...own, start, end };
}

const lineFeed = 0x0a;

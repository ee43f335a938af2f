import { blocksOf, type ConfigSymbol, nameOf, occurrencesInConfiguration, sameSymbol } from "@landform/analysis";
import type { SourceRange } from "@landform/diagnostics";
import type { Workspace } from "../workspace/workspace.js";

/** A symbol's name in the text of a `generate` block, which no edit changes. */
export interface GeneratedUse {
  readonly block: SourceRange;
  readonly isDeclaration: boolean;
}

/** Where the files that units generate name a symbol, in any environment of its module. */
export async function generatedUses(symbol: ConfigSymbol, workspace: Workspace): Promise<readonly GeneratedUse[]> {
  if (symbol.scope.endsWith(".hcl")) return [];
  const uses: GeneratedUse[] = [];
  for (const environment of await workspace.environments.of(symbol.scope))
    for (const { name, content, addedBy } of environment.extraFiles) {
      if (addedBy.kind !== "generated" || !Buffer.from(content).includes(nameOf(symbol))) continue;
      const { root, extraFiles } = await workspace.moduleIn(environment);
      const file = extraFiles.find(({ path }) => path.endsWith(`/${name}`));
      const found = file ? occurrencesInConfiguration(file, root).filter((each) => sameSymbol(each, symbol)) : [];
      uses.push(...found.map(({ role }) => ({ block: addedBy.block, isDeclaration: role === "declaration" })));
    }
  return uses;
}

/**
 * The lines of a use's `generate` block that refer to the symbol, counted from 0. If none does, as when the text comes from
 * another file, the result is the block's first line.
 */
export async function linesOfUse(
  { block }: GeneratedUse,
  symbol: ConfigSymbol,
  workspace: Workspace,
): Promise<readonly number[]> {
  const document = await workspace.document(block.filename);
  const first = block.start.line - 1;
  const written = blocksOf(document?.file.body, "generate").find(
    (each) => each.typeRange.start.byte === block.start.byte,
  );
  const reference = new RegExp(String.raw`(?<![\w.-])${symbol.address.replaceAll(".", "\\.")}(?![\w-])`);
  const lines =
    document && written ? document.text(block.start.byte, written.closeBraceRange.end.byte).split("\n") : [];
  const found = lines.flatMap((line, index) => (reference.test(line) ? first + index : []));
  return found.length > 0 ? found : [first];
}

import { type ConfigSymbol, nameOf, occurrencesInConfiguration, sameSymbol } from "@landform/analysis";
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
    for (const { name, content, origin } of environment.extraFiles) {
      if (origin.kind !== "generated" || !Buffer.from(content).includes(nameOf(symbol))) continue;
      const { root, extraFiles } = await workspace.moduleIn(environment);
      const file = extraFiles.find(({ path }) => path.endsWith(`/${name}`));
      const found = file ? occurrencesInConfiguration(file, root).filter((each) => sameSymbol(each, symbol)) : [];
      uses.push(...found.map(({ role }) => ({ block: origin.block, isDeclaration: role === "declaration" })));
    }
  return uses;
}

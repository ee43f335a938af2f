import type * as t from "@babel/types";
import type { Babel, BabelFile } from "./babel.js";

/** A Babel plugin for `verbatimModuleSyntax`: only `import type` is dropped, and any other import runs its file. */
export function keepImports({ types }: Babel): object {
  const withImport = (node: t.Statement): readonly t.Statement[] => {
    const isImport = node.type === "ImportDeclaration" && node.importKind !== "type";
    const isExport = node.type === "ExportNamedDeclaration" && node.exportKind !== "type";
    if (!(isImport || isExport) || !node.source) return [node];
    return [
      Object.assign(types.importDeclaration([], types.stringLiteral(node.source.value)), { loc: node.loc }),
      node,
    ];
  };
  return {
    pre({ ast: { program } }: BabelFile): void {
      program.body = program.body.flatMap(withImport);
    },
  };
}

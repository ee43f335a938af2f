import { nameOf, sameSymbol } from "@landform/analysis";
import { placeAt, touches } from "@landform/hcl";
import { DocumentHighlightKind, type Location, Range, type TextDocumentPositionParams } from "vscode-languageserver";
import type { Feature } from "../feature.js";
import { type Document, pathOf, uriOf } from "../workspace/document.js";
import { configurationIn, nodeOf } from "../workspace/owners.js";
import { pathIn } from "../workspace/terragrunt-paths.js";
import type { Workspace } from "../workspace/workspace.js";
import { declarationsOf, type Found, filesAround, occurrencesAmong, occurrencesIn } from "./occurrences.js";

/** Definitions, references and highlights. */
export const navigate: Feature = {
  capabilities: { definitionProvider: true, referencesProvider: true, documentHighlightProvider: true },
  register(connection, workspace) {
    connection.onDefinition(async ({ textDocument, position }) => {
      const symbol = await symbolAt({ textDocument, position }, workspace);
      if (symbol !== undefined) return (await declarationsOf(symbol, workspace)).map(locationOf);
      const document = await workspace.document(pathOf(textDocument.uri));
      const file = document && (await fileNamedAt(document, document.byteAt(position), workspace));
      return file === undefined ? [] : [{ uri: uriOf(file), range: Range.create(0, 0, 0, 0) }];
    });

    connection.onReferences(async (params) => {
      const symbol = await symbolAt(params, workspace);
      if (symbol === undefined) return [];
      const isLocal = symbol.address.startsWith("local.") && !symbol.scope.endsWith(".hcl");
      const around = await filesAround(symbol.document, symbol.scope, workspace);
      const files = around.filter((file) => !isLocal || file.startsWith(`${symbol.scope}/`));
      return (await occurrencesAmong(files, [nameOf(symbol)], workspace))
        .filter((found) => sameSymbol(found, symbol))
        .filter(({ role }) => role !== "declaration" || params.context.includeDeclaration)
        .map(locationOf);
    });

    connection.onDocumentHighlight(async (params) => {
      const symbol = await symbolAt(params, workspace);
      if (symbol === undefined) return [];
      const { Read, Write } = DocumentHighlightKind;
      return (await occurrencesIn(symbol.document, workspace))
        .filter((found) => sameSymbol(found, symbol))
        .map((found) => ({ range: locationOf(found).range, kind: found.role === "declaration" ? Write : Read }));
    });
  },
};

/** The name under the cursor. The parts of a reference before its name, such as `var.`, count as the name. */
export async function symbolAt(
  { textDocument, position }: TextDocumentPositionParams,
  workspace: Workspace,
): Promise<Found | undefined> {
  const document = await workspace.document(pathOf(textDocument.uri));
  if (document === undefined) return undefined;
  const byte = document.byteAt(position);
  const all = (await occurrencesIn(document, workspace)).filter(({ role }) => role !== "escape");
  const prefixed = ({ start, address }: Found): boolean => {
    const prefix = address.slice(0, address.lastIndexOf(".") + 1);
    return byte < start && byte >= start - prefix.length && document.text(start - prefix.length, start) === prefix;
  };
  return all.find(({ start, end }) => start <= byte && byte <= end) ?? all.find(prefixed);
}

export function locationOf({ document, start, end }: Found): Location {
  return { uri: document.uri, range: Range.create(document.positionAt(start), document.positionAt(end)) };
}

/** The file that a module's source, an included path or the path of a dependency leads to. */
async function fileNamedAt(document: Document, byte: number, workspace: Workspace): Promise<string | undefined> {
  const { blocks, attribute } = placeAt(document.file.body, byte);
  if (attribute === undefined || !touches(attribute.expression.range, byte)) return undefined;
  const place = `${blocks.map(({ type }) => type).join(".")}.${attribute.name}`;
  if (!["module.source", "include.path", "dependency.config_path", "terraform.source"].includes(place))
    return undefined;
  const target =
    place === "module.source"
      ? (await nodeOf(document.directory, workspace)).children.get(blocks[0]?.labels[0] ?? "")?.module.directory
      : pathIn(document, attribute.expression);
  if (target === undefined) return undefined;
  const candidates = [target, `${target}/terragrunt.hcl`, `${target}/main.tf`];
  for (const file of [...candidates, ...(await configurationIn(target, workspace))])
    if (await workspace.files.read(file)) return file;
  return undefined;
}

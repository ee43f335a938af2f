import path from "node:path";
import { parseFile } from "@landform/config";
import { DiagnosticList, hasErrors, type SourceRange } from "@landform/diagnostics";
import { splitLabel } from "./expand-roots.js";
import { matchesPattern, type NamedRoot, pathOf } from "./path-patterns.js";
import { latestName, pathRefersToRoot } from "./resolve-renames.js";
import { parseRootsFile, rootName, rootsFileName } from "./roots-file.js";
import type { RootNaming } from "./working-directory.js";

/**
 * The roots affected by the difference between two versions of the roots file. A changed `root`, `moved` or `removed`
 * block affects the roots that it names, and any other change affects all.
 */
export function rootsAffectedByFileChange(
  before: string,
  after: string,
  naming: RootNaming,
  roots: readonly NamedRoot[],
): readonly NamedRoot[] {
  const file = path.join(naming.base, rootsFileName);
  const inFile = ({ name, settings }: NamedRoot): NamedRoot => ({ name: naming.inFile(name), settings });
  const directories = new Set(roots.map(inFile).map(pathOf));
  const earlier = splitRootsFile(before, file, directories);
  const later = splitRootsFile(after, file, directories);
  if (earlier === undefined || later === undefined) return roots;
  const textFor = (root: NamedRoot, parts: readonly Part[]): string =>
    parts.flatMap(({ text, concerns }) => (concerns(root) ? text : [])).join("\n");
  return roots.filter((root) => textFor(inFile(root), earlier) !== textFor(inFile(root), later));
}

/** An argument or a block at the top of the file. */
interface Part {
  readonly text: string;
  readonly concerns: (root: NamedRoot) => boolean;
}

/** Split a roots file into its top-level arguments and blocks. Undefined if it has errors. */
function splitRootsFile(text: string, file: string, directories: ReadonlySet<string>): readonly Part[] | undefined {
  const bytes = Buffer.from(text);
  const { value: body, source, diagnostics } = parseFile(bytes, file);
  if (body.kind !== "native" || hasErrors(diagnostics)) return undefined;
  const parsed = parseRootsFile(bytes, file, new DiagnosticList());
  const { blocks, moves, renames, relocations, removals, stateRemovals } = parsed;
  const naming =
    (...names: readonly string[]): Part["concerns"] =>
    (root) =>
      names.some((name) => pathRefersToRoot(latestName(rootName(name), renames), root.name));
  const labelled = (label: string): Part["concerns"] => {
    const [pattern] = splitLabel(label, directories);
    return (root) => matchesPattern(pathOf(root), pattern);
  };
  const byStart = new Map([
    ...blocks.map(({ range, label }) => [range.start.byte, labelled(label)] as const),
    ...moves.map(({ range, from, to }) => [range.start.byte, naming(from.root, to.root)] as const),
    ...renames.map(({ range, to }) => [range.start.byte, naming(to)] as const),
    ...[...relocations, ...stateRemovals].map(({ range, root }) => [range.start.byte, naming(root)] as const),
    ...removals.map(({ range, from }) => [range.start.byte, naming(from)] as const),
  ]);
  const part = ({ start }: SourceRange, { end }: SourceRange): Part => ({
    text: Buffer.from(source.subarray(start.byte, end.byte)).toString().replaceAll("\r\n", "\n"),
    concerns: byStart.get(start.byte) ?? (() => true),
  });
  return [
    ...[...body.attributes.values()].map(({ range }) => part(range, range)),
    ...body.blocks.map(({ headerRange, closeBraceRange }) => part(headerRange, closeBraceRange)),
  ];
}

// Which files the library's code goes into. Left alone, the bundler starts a chunk for each combination of `import()`s
// that share a module. An entry then loads hundreds of files, which takes Node almost as long as the code in them.
import type { CodeSplittingGroup, OutputChunk, RolldownOutput } from "rolldown";

/**
 * Join the chunks of `draft`, the bundler's own division, that the same entries load at once and the same ones on demand. So an
 * entry loads no code that it cannot use, and no module exists twice. Only a finished bundle shows which re-exports are used.
 */
export function chunksByEntries(draft: RolldownOutput): CodeSplittingGroup[] {
  const chunks = draft.output.filter((file) => file.type === "chunk");
  const byFileName = new Map(chunks.map((chunk) => [chunk.fileName, chunk]));
  const entries = chunks.filter(({ isEntry }) => isEntry);
  const atOnce = entries.map((entry) => reachedFrom(entry, byFileName, ({ imports }) => imports));
  const ever = entries.map((entry) =>
    reachedFrom(entry, byFileName, (each) => [...each.imports, ...each.dynamicImports]),
  );
  const initial = chunks.filter((chunk) => atOnce.some((loaded) => loaded.has(chunk)));
  const alike = Map.groupBy(initial, (chunk) => [...atOnce, ...ever].map((loaded) => loaded.has(chunk)).join());
  // An entry may be a program, which must not run because other code needs one of its imports.
  const entryModules = new Set(entries.map(({ facadeModuleId }) => facadeModuleId));
  return [...alike.values()].map((members) => {
    const modules = new Set(members.flatMap(({ moduleIds }) => moduleIds)).difference(entryModules);
    // The draft's chunks have all that they need. Following imports would add what a package only re-exports.
    return { name: "shared", test: (id) => modules.has(id), includeDependenciesRecursively: false };
  });
}

function reachedFrom(
  entry: OutputChunk,
  byFileName: ReadonlyMap<string, OutputChunk>,
  importsOf: (chunk: OutputChunk) => readonly string[],
): Set<OutputChunk> {
  const reached = new Set([entry]);
  for (const chunk of reached) {
    for (const imported of importsOf(chunk).flatMap((fileName) => byFileName.get(fileName) ?? []))
      reached.add(imported);
  }
  return reached;
}

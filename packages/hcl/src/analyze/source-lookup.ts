import { lastAtMost, type SourceLookup, SourceText } from "@landform/diagnostics";
import { blockContexts } from "./block-context.js";
import { assignedSecretLines, declarationsIn, isConfigFile } from "./secret-lines.js";

type Source = string | Uint8Array;

/**
 * Source text for diagnostic snippets. A file is indexed and parsed when a diagnostic first refers to it.
 * Lines that give a sensitive variable of these files a value are marked as secret.
 */
export function sourceLookup(sources: ReadonlyMap<string, Source>): SourceLookup {
  const contextsIn = oncePerFile(sources, blockContexts);
  const secretsIn = oncePerFile(sources, (source, filename) => secretLines(textOf(source), filename, sources));
  return {
    hasSecret(filename, first, last) {
      const lines = secretsIn(filename) ?? [];
      const nearest = lines[lastAtMost(lines, last)] ?? 0;
      return nearest > 0 && nearest >= first && nearest <= last;
    },
    source: oncePerFile(sources, (source) => new SourceText(source)),
    blockContext: (filename, byte) => contextsIn(filename)?.(byte),
  };
}

/** In ascending order. */
function secretLines(text: string, filename: string, sources: ReadonlyMap<string, Source>): readonly number[] {
  if (isConfigFile(filename)) {
    return declarationsIn(text, filename).flatMap(({ isSecret, defaultLines }) => (isSecret ? defaultLines : []));
  }
  const variables = new Map<string, boolean>();
  for (const [other, source] of sources) {
    for (const { name, isSecret } of isConfigFile(other) ? declarationsIn(textOf(source), other) : []) {
      variables.set(name, isSecret || variables.get(name) === true);
    }
  }
  return assignedSecretLines(text, variables);
}

function textOf(source: Source): string {
  return typeof source === "string" ? source : new TextDecoder().decode(source);
}

function oncePerFile<T>(sources: ReadonlyMap<string, Source>, compute: (source: Source, filename: string) => T) {
  const results = new Map<string, T>();
  return (filename: string): T | undefined => {
    const source = results.has(filename) ? undefined : sources.get(filename);
    if (source !== undefined) results.set(filename, compute(source, filename));
    return results.get(filename);
  };
}

import { type SourceLookup, SourceText } from "@landform/diagnostics";
import { blockContexts } from "./block-context.js";

type Source = string | Uint8Array;

/** Source text for diagnostic snippets. A file is indexed and parsed when a diagnostic first refers to it. */
export function sourceLookup(sources: ReadonlyMap<string, Source>): SourceLookup {
  const contextsIn = oncePerFile(sources, blockContexts);
  return {
    source: oncePerFile(sources, (source) => new SourceText(source)),
    blockContext: (filename, byte) => contextsIn(filename)?.(byte),
  };
}

function oncePerFile<T>(sources: ReadonlyMap<string, Source>, compute: (source: Source, filename: string) => T) {
  const results = new Map<string, T>();
  return (filename: string): T | undefined => {
    const source = results.has(filename) ? undefined : sources.get(filename);
    if (source !== undefined) results.set(filename, compute(source, filename));
    return results.get(filename);
  };
}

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
    blockContext: (filename, byte) => (isScriptFile(filename) ? undefined : contextsIn(filename)?.(byte)),
  };
}

/** A TypeScript or JavaScript file: a configuration, provider or policy, or something that one imports. */
export function isScriptFile(filename: string): boolean {
  return /\.[cm]?[jt]s$/.test(filename);
}

/** In ascending order. */
function secretLines(text: string, filename: string, sources: ReadonlyMap<string, Source>): readonly number[] {
  if (isScriptFile(filename)) return scriptSecretLines(text);
  if (isConfigFile(filename)) {
    return declarationsIn(text, filename).flatMap(({ isSecret, defaultLines }) => (isSecret ? defaultLines : []));
  }
  const variables = new Map<string, boolean>();
  for (const [other, source] of sources) {
    for (const { name, isSecret } of isConfigFile(other) ? declarationsIn(textOf(source), other) : []) {
      variables.set(name, isSecret || variables.get(name) === true);
    }
  }
  if (!isSettingsFile(filename)) return assignedSecretLines(text, variables);
  const texts = [...sources].flatMap(([other, source]) => (isSettingsFile(other) ? textOf(source) : []));
  addSecretLocals(texts, variables);
  return settingsSecretLines(text, variables);
}

/** A deployment file or the roots file. Both give values to variables, and can call `sensitive`. */
function isSettingsFile(filename: string): boolean {
  return /(?:\.tfdeploy\.(?:hcl|json)|(?:^|[\\/])landform\.roots\.hcl)$/.test(filename);
}

function settingsSecretLines(text: string, isSecret: ReadonlyMap<string, boolean>): readonly number[] {
  const assigned = new Set(assignedSecretLines(text, isSecret));
  // A call of `sensitive` lasts until its parenthesis is closed.
  let depth = 0;
  return text.split("\n").flatMap((line, at) => {
    const start = depth > 0 ? 0 : line.search(/\bsensitive\(/);
    if (start >= 0) {
      const code = line.slice(start).replaceAll(/"(?:[^"\\]|\\.)*"/g, "");
      depth = Math.max(0, depth + code.split("(").length - code.split(")").length);
    }
    return start >= 0 || assigned.has(at + 1) ? at + 1 : [];
  });
}

/** Add the local values that the secrets in these files are made from. */
function addSecretLocals(texts: readonly string[], isSecret: Map<string, boolean>): void {
  const used = texts.flatMap((text) => {
    const lines = text.split("\n");
    return settingsSecretLines(text, isSecret).flatMap((at) => lines[at - 1]?.match(/(?<=\blocal\.)[\w-]+/g) ?? []);
  });
  const added = used.filter((name) => isSecret.get(name) !== true);
  for (const name of added) isSecret.set(name, true);
  if (added.length > 0) addSecretLocals(texts, isSecret);
}

/** The lines of each call of `variable` that has a default and is sensitive or ephemeral. A call ends where its indentation does. */
function scriptSecretLines(text: string): readonly number[] {
  const lines = text.split("\n");
  return lines.flatMap((line, first) => {
    if (!/\bvariable\s*[(<]/.test(line)) return [];
    const indent = line.search(/\S/);
    let end = first + 1;
    while (end < lines.length && /^\s*$/.test(lines[end]?.slice(0, indent + 1) ?? "")) end++;
    const call = lines.slice(first, end);
    const isSecret = [/\b(?:sensitive|ephemeral)\b/, /\bdefault\b/].every((word) => word.test(call.join("\n")));
    return isSecret ? call.map((_, index) => first + index + 1) : [];
  });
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

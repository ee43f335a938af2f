import { sourceLookup } from "@landform/hcl";
import { isNamedSecret, isNameOfPublicValue, looksSecret } from "@landform/lint/secrets";
import { createSecretMasker } from "@landform/plan";
import type { FileChange } from "../files/draft.js";
import type { DriftFile } from "./result.js";

/** The known secrets, and the tests with which secrets are masked in the diff of a file. */
export interface FileSecrets {
  readonly texts: readonly string[];
  /** The configuration files, whose declarations say which variables are sensitive. */
  readonly sources: ReadonlyMap<string, Uint8Array>;
  readonly isKnownId: (word: string) => boolean;
}

/**
 * Mask the lines of a file that have secrets. An edit never changes a secret, but its diff can show one as context, or
 * realign its line.
 */
export function maskFile(file: FileChange, { texts, sources, isKnownId }: FileSecrets): DriftFile {
  const masker = createSecretMasker(texts);
  // The texts before and after have most lines in common.
  const scanned = new Map<string, boolean>();
  const hasSecret = (line: string): boolean => {
    const found = scanned.get(line) ?? (masker.hasSecret(line) || showsSecret(line, isKnownId));
    scanned.set(line, found);
    return found;
  };
  const mask = (text: string): string => {
    const lookup = sourceLookup(new Map<string, Uint8Array | string>([...sources, [file.path, text]]));
    const isSecret = (line: string, number: number): boolean =>
      lookup.hasSecret?.(file.path, number, number) === true || hasSecret(line);
    const hidden = (line: string): string =>
      `${/^\s*(?:"?[\w.-]+"?\s*[=:] ?)?/.exec(line)?.[0].replace(/ += ?$/, " = ")}(sensitive value)`;
    return text
      .split("\n")
      .map((line, index) => (line.trim() !== "" && isSecret(line, index + 1) ? hidden(line) : line))
      .join("\n");
  };
  const masked = { before: mask(file.before ?? ""), after: mask(file.after) };
  return masked.before === (file.before ?? "") && masked.after === file.after ? file : { ...file, masked };
}

/**
 * Whether a line has a secret. A quoted value counts even if it starts with `$` or a bracket, which `looksSecret` takes
 * for code.
 */
function showsSecret(line: string, isKnownId: FileSecrets["isKnownId"]): boolean {
  const [, name = "", value = ""] = /^\s*"?([\w.-]+)"?\s*[=:]\s*["']([^"']*)/.exec(line) ?? [];
  return isNamedSecret(value, name) || looksSecret(line, isNameOfPublicValue(name) ? name : "", isKnownId);
}

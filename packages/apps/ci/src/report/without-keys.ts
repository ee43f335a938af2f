import { type Diagnostic, mapInputs, withoutKeys } from "@landform/diagnostics";
import { createSecretMasker } from "@landform/plan";

const quotedKey = /\["((?:[^"\\]|\\.)*)"\]/g;

/**
 * Replace the instance keys in diagnostics with `[...]`. Without a plan we cannot tell which keys come from secrets.
 * So the places of inputs keep only their lines.
 */
export function withoutInstanceKeys(findings: readonly Diagnostic[]): readonly Diagnostic[] {
  const keys = findings.flatMap(({ address = "" }) => [...address.matchAll(quotedKey)].map(([, key = ""]) => key));
  // Also mask each key where it appears alone, as in a provider's error message.
  const { maskMessage } = createSecretMasker(keys);
  return findings.map((each) => ({
    ...mapInputs(each, withoutKeys, textWithoutInstanceKeys),
    summary: maskMessage(textWithoutInstanceKeys(each.summary)),
    detail: maskMessage(textWithoutInstanceKeys(each.detail)),
    ...(each.address !== undefined && { address: textWithoutInstanceKeys(each.address) }),
  }));
}

export function textWithoutInstanceKeys(text: string): string {
  return text.replaceAll(quotedKey, "[...]");
}

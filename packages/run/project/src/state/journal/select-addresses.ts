import {
  type AddressPattern,
  formatAbsResourceInstance,
  matchesPattern,
  parseAbsResourceInstance,
} from "@landform/addrs";

/** Those of `listed` that `pattern` matches. An address that is listed itself selects no other. */
export function selectAddresses(pattern: AddressPattern, listed: ReadonlySet<string>): readonly string[] {
  const address = parseAbsResourceInstance(pattern.text);
  const exact = address && formatAbsResourceInstance(address);
  if (exact !== undefined && listed.has(exact)) return [exact];
  return [...listed].filter((text) => {
    const candidate = parseAbsResourceInstance(text);
    return candidate !== undefined && matchesPattern(pattern, candidate);
  });
}

import { describe, expect, it } from "vitest";
import { hasFeature } from "./dialect-features.js";

describe("hasFeature", () => {
  it.each([
    { name: "terraform", version: "1.11.4", feature: "actions", want: false },
    { name: "terraform", version: "1.14.0", feature: "actions", want: true },
    { name: "terraform", version: "1.15.5", feature: "encryption", want: false },
    { name: "tofu", version: "1.12.6", feature: "encryption", want: true },
    { name: "tofu", version: "1.9.1", feature: "deprecation", want: false },
  ] as const)("$name $version, $feature: $want", ({ feature, want, ...dialect }) => {
    expect(hasFeature(dialect, feature)).toBe(want);
  });
});

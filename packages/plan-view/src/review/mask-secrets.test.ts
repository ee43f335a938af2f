import { describe, expect, it } from "vitest";
import { secretMasker } from "./mask-secrets.js";

describe("secretMasker", () => {
  const mask = secretMasker(["s3cret-one", "s3cret-one-more", "one-and-two", "line 1\nline 2", "5432", "production"]);

  it.each([
    { value: "s3cret-one", want: "(sensitive value 1)" },
    { value: "db://u:s3cret-one@h/s3cret-one", want: "db://u:(sensitive value 1)@h/(sensitive value 1)" },
    { value: "s3cret-one-more!", want: "(sensitive value 2)!" },
    { value: "s3cret-one-and-two.", want: "(sensitive value 1)(sensitive value 3)." },
    { value: { a: [null, 1, "key:\nline 1\nline 2\n"] }, want: { a: [null, 1, "key:\n(sensitive value 4)\n"] } },
    { value: "production:5432 s3cret-on", want: "production:5432 s3cret-on" },
  ])("$value", ({ value, want }) => {
    expect(mask(value)).toEqual(want);
  });
});

import { gzipSync } from "node:zlib";
import { expect, it } from "vitest";
import { secretFinder } from "./find-secrets.js";
import { createSecretMasker } from "./secret-masker.js";

const encodings = [
  (text) => text,
  (text) => Buffer.from(text).toString("base64"),
  (text) => Buffer.from(text).toString("base64url"),
  (text) => gzipSync(text).toString("base64"),
  encodeURIComponent,
  JSON.stringify,
];

it.each([0, 100])("finds a secret of any length in any two encodings, among %i longer secrets", (count) => {
  const others = Array.from({ length: count }, (_, index) => `${index}`.padEnd(600, "#"));
  // The longest is shorter when it is compressed.
  for (const length of [4, 5, 6, 7, 8, 9, 26, 27, 28, 52, 500]) {
    const secret = "7".repeat(length);
    const find = secretFinder([secret, ...others]);
    const texts = encodings.flatMap((outer) => encodings.map((inner) => outer(inner(secret))));
    const placed = texts.flatMap((text) => [text, `é ${text}`, `${"some words ".repeat(20)}${text} and more`]);
    expect(placed.filter((text) => find(text).length === 0)).toEqual([]);
  }
});

it("masks each of 20,000 secrets with one prefix", () => {
  const secrets = Array.from({ length: 20_000 }, (_, index) => `token:${index}!`);
  expect(createSecretMasker(secrets).maskMessage(secrets.join(""))).toBe("(sensitive value)".repeat(20_000));
});

import { expect, it } from "vitest";
import { maskJson, secretMasker } from "./mask-secrets.js";

it("hides a secret whole, quoted and line by line, but no short one", () => {
  const mask = secretMasker(['first "line"\n  second line', "true"]);
  expect(mask('"first \\"line\\"\\n  second line" | second line | true')).toBe(
    '"(sensitive value)" | (sensitive value) | true',
  );
});

it("hides secrets in the values of a document, and leaves its keys and numbers alone", () => {
  const text = '{"password":"a password \\u003c","n":100000000000000000001,"x":"pass\\u0077ord"}';
  expect(maskJson(text, ["password", "000000"])).toBe(
    '{"password":"a (sensitive value) <","n":100000000000000000001,"x":"(sensitive value)"}',
  );
});

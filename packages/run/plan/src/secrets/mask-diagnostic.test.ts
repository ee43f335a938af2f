import { expect, it } from "vitest";
import { maskDiagnostic } from "./mask-diagnostic.js";
import { createSecretMasker } from "./secret-masker.js";

const plain = { severity: "error", summary: "Access denied", detail: "Sign in again.", address: "a_b.c" };
const value = (statement) => ({ traversal: "var.token", statement });
const masked = (parts, secret = "hunter2") => maskDiagnostic({ ...plain, ...parts }, createSecretMasker([secret]));

it.each([
  ["the summary", (text) => ({ summary: `Token ${text} has expired` })],
  ["the summary of an error of another kind", (text) => ({ summary: `No ${text}`, extra: { kind: "lostAnswer" } })],
  ["the detail", (text) => ({ detail: `The server refused ${text}.` })],
  ["one of the values", (text) => ({ values: [value("is 3"), value(`is "${text}"`)] })],
])("masks a secret in %s, and keeps the rest", (_, quoting) => {
  expect(masked(quoting("hunter2"))).toStrictEqual({ ...plain, ...quoting("(sensitive value)") });
});

it.each([
  ["a condition", { extra: { kind: "check", address: "a_b.c", objectKind: "resource" } }],
  ["a policy", { extra: { kind: "policy", policy: "tags" } }],
  ["an expression", { values: [] }],
  ["a function call", { functionCall: { name: "upper" } }],
])("keeps the fixed summary of %s, where a mask would give the secret away", (_, parts) => {
  const { summary, detail } = masked({ ...parts, summary: "Invalid value", detail: "It is value." }, "value");
  expect([summary, detail]).toEqual(["Invalid value", "It is (sensitive value)."]);
});

it("drops the compared values only from a diagnostic that has a secret", () => {
  expect(masked({ compared: ["a", "b"] }).compared).toEqual(["a", "b"]);
  expect(masked({ compared: ["hunter2", "b"], values: [value('is "hunter2"')] })).not.toHaveProperty("compared");
});

it("masks the addresses of a loss, also those that its detail leaves out", () => {
  const extra = { kind: "lost-objects", addresses: ['x.grant["correct-horse"]', "x.other"] };
  const warning = { severity: "warning", summary: "Lost", detail: "Two objects.", extra };
  const { addresses } = maskDiagnostic(warning, createSecretMasker(["correct-horse"])).extra;
  expect(addresses).toEqual([expect.not.stringContaining("correct-horse"), "x.other"]);
});

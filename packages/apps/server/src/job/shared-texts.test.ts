import { ExactNumber, formatJson } from "@landform/json-output";
import { createSecretMasker, maskPlanJson } from "@landform/plan";
import { expect, it } from "vitest";
import { expandSharedTexts, shareTexts } from "./shared-texts.js";

const secrets = ["hunter-2-secret"];
const options = {
  format: formatJson,
  mask: (text) => maskPlanJson(text, secrets),
  needsMask: createSecretMasker(secrets).hasSecret,
};
const long = 'a <"line"> of é, $& and \u2028\n'.repeat(50);

it.each([
  { name: "short values", value: ["a", 1, null] },
  { name: "long texts", value: { 10: long, 9: [long, `${long}!`], [long]: new ExactNumber("1".repeat(600)) } },
  { name: "secrets", value: [long, long + secrets[0], long + btoa(secrets[0]), secrets[0]] },
  { name: "a value like a reference", value: [long, { [`${"0".repeat(36)} 0`]: null }] },
])("gives back the masked document with $name", ({ value }) => {
  const document = { variables: { v: { value } } };
  const stored = shareTexts(document, options);
  expect(stored).not.toContain(secrets[0]);
  expect(expandSharedTexts(Buffer.from(stored)).toString()).toBe(options.mask(formatJson(document)));
});

it("stores a text once, and does not expand it beyond the limit", () => {
  const stored = shareTexts(new Array(200).fill("a ".repeat(500_000)), options);
  expect(stored.length).toBeLessThan(1_100_000);
  expect(() => expandSharedTexts(Buffer.from(stored))).toThrow("larger than the server's limit");
});

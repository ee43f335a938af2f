import { DiagnosticList } from "@landform/diagnostics";
import { expect, it } from "vitest";
import { configuredInstance } from "../../../../../tests/support/configured-instance.js";
import { attribute, blockOf, nested, objectOf, unknownText } from "../../../../language/schema/src/testing.js";
import { formatDiagnostics, terraform, tofu } from "../testing/engine-fixture.js";
import { writeOnlyIsNull } from "./check-write-only.js";
import { providerBug } from "./resource-block.js";

const password = attribute("optional writeOnly");
const schema = blockOf({ name: attribute("optional"), password, login: nested("list", { password }) });

async function checked(answer: object | null, { dialect = terraform, words = { intro: "The import" } } = {}) {
  const instance = await configuredInstance("test_object.a", 'resource "test_object" "a" {}', { dialect, schema });
  const diags = new DiagnosticList();
  const isFine = writeOnlyIsNull(instance, objectOf(schema, answer), "Invalid import", words, diags);
  return { isFine, errors: diags.items.map((error) => formatDiagnostics([error])) };
}

const rule = `but a write-only attribute must always come back as null.\n\n${providerBug}`;

it.each([null, { name: "a" }, { login: [{}] }])("accepts the response %j", async (answer) => {
  expect(await checked(answer)).toEqual({ isFine: true, errors: [] });
});

it("reports each write-only attribute that has a value, known or not", async () => {
  const { isFine, errors } = await checked({ password: "hush", login: [{}, { password: unknownText }] });
  expect(isFine).toBe(false);
  expect(errors.toSorted()).toEqual([
    `error: Invalid import; The import returned a value for test_object.a.login[1].password, ${rule}`,
    `error: Invalid import; The import returned a value for test_object.a.password, ${rule}`,
  ]);
});

it("names the provider and the operation, under OpenTofu's one summary", async () => {
  const { errors } = await checked({ password: "hush" }, { dialect: tofu, words: { when: "during refresh" } });
  const provider = JSON.stringify('provider["example.com/acme/test"]');
  expect(errors).toEqual([
    `error: Invalid provider response; Provider ${provider} returned a value for test_object.a.password during refresh, ${rule}`,
  ]);
});

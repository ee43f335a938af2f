import { expect, it } from "vitest";
import { unmarkedVariableErrors, withoutSecretValues } from "./secret-inputs.js";

const at = (line) => ({ filename: "main.tfdeploy.hcl", start: { line }, end: { line } });
const variable = (name, body = "") => `variable "${name}" {\n${body}\n}\n`;

it.each([
  { file: "shop/main.tfcomponent.hcl", text: variable("key"), isRefused: true },
  {
    file: "shop/main.tfcomponent.hcl",
    text: variable("other") + variable("key", "sensitive = false"),
    isRefused: true,
  },
  {
    file: "shop/main.tfcomponent.hcl",
    text: variable("other") + variable("key", "sensitive = true"),
    isRefused: false,
  },
  { file: "shop/main.tfcomponent.hcl", text: variable("key", "ephemeral = true"), isRefused: false },
  { file: "shop/main.tfdeploy.hcl", text: variable("key"), isRefused: false },
])("a sensitive input is refused for $text in $file: $isRefused", ({ file, text, isRefused }) => {
  const errors = unmarkedVariableErrors("key", at(1), new Map([[file, Buffer.from(text)]]));
  const error = { severity: "error", summary: "Sensitive input for a variable that is not sensitive", subject: at(1) };
  expect(errors).toMatchObject(isRefused ? [error] : []);
});

const secretOnLine2 = { hasSecret: (_file, first, last) => first <= 2 && 2 <= last };

it.each([
  { more: { subject: at(2), values: ["hush"] }, isHidden: true },
  { more: { subject: at(2), functionCall: "tonumber" }, isHidden: true },
  { more: { subject: at(2) }, isHidden: false },
  { more: { subject: at(1), values: ["open"] }, isHidden: false },
  { more: { values: ["open"] }, isHidden: false },
  { more: { subject: at(2), values: ["open"] }, lookup: {}, isHidden: false },
])("the details of an error with $more are hidden: $isHidden", ({ more, lookup = secretOnLine2, isHidden }) => {
  const error = { severity: "error", summary: "Invalid value", detail: "It is hush.", ...more };
  const detail = "The details are not shown, because they could quote a secret.";
  expect(withoutSecretValues(error, lookup)).toEqual(
    isHidden ? { severity: "error", summary: "Invalid value", subject: at(2), detail } : error,
  );
});

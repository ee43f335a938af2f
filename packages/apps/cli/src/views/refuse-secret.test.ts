import { plain } from "@landform/diagnostics";
import { expect, it } from "vitest";
import { refusesSecret } from "./refuse-secret.js";

function refusal(value, place) {
  let printed = "";
  const terminal = { style: plain, width: 80, err: (text) => (printed += text) };
  const isRefused = refusesSecret({ env: { LANDFORM_READ_ONLY: value }, terminal, consolidated: [] }, () => place);
  return { isRefused, printed: printed.replace(/\s+/g, " ").trim() };
}

it.each(["1", "true", "yes", "flase"])("LANDFORM_READ_ONLY=%s refuses a secret", (value) => {
  expect(refusal(value, "var.key")).toEqual({
    isRefused: true,
    printed:
      "Error: Not allowed in read-only mode LANDFORM_READ_ONLY is set, so landform does not print the secret in var.key. " +
      "Use a command that prints text, which hides secrets, or ask only for values that have none.",
  });
});

it.each([
  [undefined, "var.key"],
  ["", "var.key"],
  ["0", "var.key"],
  ["False", "var.key"],
  ["1", undefined],
])("LANDFORM_READ_ONLY=%s allows a document with a secret in %s", (value, place) => {
  expect(refusal(value, place)).toEqual({ isRefused: false, printed: "" });
});

import { parseEncryption } from "@landform/config";
import { DiagnosticList } from "@landform/diagnostics";
import { dialects } from "@landform/dialect";
import { expect, it } from "vitest";
import { methodsOfTarget } from "./methods-of-target.js";

const forbidden = ["Unencrypted method is forbidden"];

it.each([
  { enforced: false, method: "aes_gcm", fallback: "unencrypted", types: ["aes_gcm", "unencrypted"], errors: [] },
  { enforced: true, method: "aes_gcm", fallback: "aes_gcm", types: ["aes_gcm", "aes_gcm"], errors: [] },
  { enforced: true, method: "aes_gcm", fallback: "unencrypted", types: [], errors: forbidden },
  { enforced: true, method: "unencrypted", fallback: "aes_gcm", types: [], errors: forbidden },
])("$method, then $fallback, with enforced = $enforced", ({ enforced, method, fallback, types, errors }) => {
  const text = `method "aes_gcm" "m" {}
    method "unencrypted" "m" {}
    state {
      enforced = ${enforced}
      method = method.${method}.m
      fallback { method = method.${fallback}.m }
    }`;
  const { value: config } = parseEncryption(text, "TF_ENCRYPTION", dialects.tofu);
  const diags = new DiagnosticList();
  expect(methodsOfTarget(config, config.state, diags).map(({ type }) => type)).toEqual(types);
  expect(diags.items.map(({ summary }) => summary)).toEqual(errors);
});

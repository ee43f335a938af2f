import { DiagnosticList } from "@landform/diagnostics";
import { expect, it } from "vitest";
import { formatModule } from "./module.js";
import { parseRemoveEndpoint } from "./remove-endpoint.js";
import { formatConfigResource } from "./resource.js";

/** The address that was read, or the summary of the error. */
function read(text, dialect) {
  const diags = new DiagnosticList();
  const end = parseRemoveEndpoint(text, diags, dialect);
  const address = end && (end.kind === "module" ? formatModule(end.module) : formatConfigResource(end.address));
  return [address ?? [], diags.items.map(({ summary }) => summary)].flat().join("; ");
}

it.each([
  ["t.a", "t.a", "t.a"],
  ["module.m.module.n", "module.m.module.n", "module.m.module.n"],
  ["module.m.t.a", "module.m.t.a", "module.m.t.a"],
  ["t.a[0]", "Resource instance keys not allowed", "Resource instance address with keys is not allowed"],
  ["module.m[0]", "Module instance keys not allowed", "Module instance address with keys is not allowed"],
  ["data.t.a", "Data source address not allowed", "Data source address is not allowed"],
  ["ephemeral.t.a", "Resource instance keys not allowed", "Ephemeral resource address is not allowed"],
  ["t.a.id", "Resource instance keys not allowed", expect.any(String)],
  ["t", "Invalid address", "Invalid address"],
])("a removed block for %s", (text, inTerraform, inTofu) => {
  expect(read(text, { name: "terraform" })).toBe(inTerraform);
  expect([read(text, { name: "tofu" }), read(text)]).toEqual([inTofu, inTofu]);
});

it("takes no text that is not an address", () => {
  expect(parseRemoveEndpoint("a b")).toBeUndefined();
});

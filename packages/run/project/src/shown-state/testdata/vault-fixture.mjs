// A provider's schemas, and states and configurations that use them, for the tests of what views hide.
import { stateFileOf } from "../../../../../storage/state/src/testing.js";
import { loadText, terraform } from "../../../../../language/config/src/testing/load-text.js";
import { attribute, blockOf } from "../../../../../language/schema/src/testing.js";
import { SchemaCatalog } from "../../providers/schema-catalog.js";

export const safeSchema = blockOf({
  label: attribute("optional"),
  key: attribute("optional sensitive"),
  pin: attribute("optional sensitive"),
  url: attribute("computed"),
});

const vault = {
  provider: { block: blockOf({ address: attribute("optional"), token: attribute("optional sensitive"), password: attribute("optional sensitive") }) },
  resourceTypes: new Map([["vault_safe", { version: 0, block: safeSchema }], ["vault_note", { version: 0, block: blockOf({ label: attribute("optional"), url: attribute("computed") }) }], ["vault_token", { version: 0, block: blockOf({ result: attribute("computed sensitive"), url: attribute("computed") }) }]]),
  dataSources: new Map(),
  identities: new Map(),
};

/** A stored `vault_safe`, with one instance. */
export function safe(attributes, { name = "a", ...instance } = {}) {
  const provider = 'provider["registry.terraform.io/hashicorp/vault"]';
  return { mode: "managed", type: "vault_safe", name, provider, instances: [{ attributes, ...instance }] };
}

/** A stored `terraform_remote_state`. */
export function remoteState(...instances) {
  const provider = 'provider["terraform.io/builtin/terraform"]';
  return { mode: "data", type: "terraform_remote_state", name: "a", provider, instances };
}

/** `resources` are as in a state file, and `outputs` are strings. */
export function stateOf(resources, outputs = {}) {
  const typed = Object.entries(outputs).map(([name, value]) => [name, { value, type: "string" }]);
  return stateFileOf(JSON.stringify({ version: 4, serial: 1, lineage: "l", resources, outputs: Object.fromEntries(typed) })).state;
}

export async function projectOf(source, otherStates) {
  const { value } = await loadText({ "main.tf": source }, terraform);
  return { root: value.root, dialect: terraform, otherStates };
}

export const schemas = await SchemaCatalog.forState(
  { dialect: terraform, providers: { get: () => () => {}, knownSchemas: () => vault } },
  stateOf([safe({})]),
);

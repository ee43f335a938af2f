import type { AbsProviderConfig } from "@landform/addrs";
import type { ModuleValues } from "@landform/analysis";
import { type ModuleNode, providerBlock } from "@landform/config";
import { DiagnosticList } from "@landform/diagnostics";
import { decodeBody } from "@landform/lang";
import type { SchemaSource } from "../../providers/schemas.js";
import { type Data, dataOfValue, type Fields } from "../common/fields.js";
import { endpointSetting } from "../shared-objects/provider-facts.js";

/**
 * Matches the provider settings that select an account, region or cluster. Tags, tokens and session names are left out,
 * because they often differ between two people who use the same account.
 */
const placeSetting =
  /^(?:(?:account|project|subscription|tenant|organization)(?:_id|_name)?|allowed_account_ids|role_arn|profile|owner|region|namespace|database|port|config_(?:paths?|context(?:_cluster)?))$/;

/**
 * Evaluate the settings in the `provider` block at `address`. Returns undefined if the configuration has no such block.
 */
export function settingsIn(root: ModuleValues, address: AbsProviderConfig, schemas: SchemaSource): Data | undefined {
  let values: ModuleValues | undefined = root;
  for (const name of address.module) {
    const child: ModuleNode | undefined = values?.node.children.get(name);
    values = child && values?.childrenAt(child)[0]?.values;
  }
  const block = providerBlock(root.node, address);
  const schema = schemas.get(address.provider)?.provider.block;
  return values && block && schema && dataOfValue(decodeBody(block.body, schema, values.scope(), new DiagnosticList()));
}

/**
 * Whether a stage's provider, with the settings `own`, can reach an object that the base environment created with the
 * settings `base`. Unknown settings are `undefined`. If the object has an ARN, the region in the ARN counts instead of
 * the one in `base`; a global service has none.
 */
export function reachesObject(own: Data, base: Data | undefined, object: Fields): boolean {
  const region = object.get("region") ?? object.get("arn")?.split(":")[3];
  // Compare the provider's region only with a region from the ARN. If the object has its own `region` argument, that
  // overrides the provider's and is compared elsewhere.
  if (region && !object.get("region") && typeof own.region === "string" && own.region !== region) return false;
  return base === undefined || !differ(own, region === undefined ? base : { ...base, region: own.region }, "");
}

function differ(own: unknown, base: unknown, name: string): boolean {
  if (!placeSetting.test(name) && !endpointSetting.test(name)) {
    if (typeof own !== "object" || own === null || /tags|labels/.test(name)) return false;
    return Object.entries(own).some(([key, value]) => differ(value, memberOf(base, key), key));
  }
  // The base's value is unknown because it comes from a resource, of which the stage has its own copy. That copy is
  // another server, but seldom in another region or account.
  if (base === undefined) return own !== null && endpointSetting.test(name);
  return placeText(own) !== placeText(base);
}

function memberOf(data: unknown, key: string): unknown {
  if (typeof data !== "object") return undefined;
  return data !== null && key in data ? Reflect.get(data, key) : null;
}

/**
 * A setting as a string for comparison. A role's ARN becomes its account, because all roles of an account reach the
 * same objects.
 */
function placeText(setting: unknown): string | undefined {
  return typeof setting === "string" && setting.startsWith("arn:") ? setting.split(":")[4] : JSON.stringify(setting);
}

import type { AbsProviderConfig } from "@landform/addrs";
import type { ModuleValues } from "@landform/analysis";
import { type ModuleNode, providerBlock } from "@landform/config";
import { DiagnosticList } from "@landform/diagnostics";
import { decodeBody } from "@landform/lang";
import type { SchemaSource } from "../../providers/schemas.js";
import { type Data, dataOfValue, type Fields } from "../common/fields.js";
import { endpointSetting } from "../shared-objects/provider-facts.js";

/** Tags, tokens and the names of sessions often differ between two users of one account, so they do not count. */
const placeSetting =
  /^(?:(?:account|project|subscription|tenant|organization)(?:_id|_name)?|allowed_account_ids|role_arn|profile|owner|region|namespace|database|port|config_(?:paths?|context(?:_cluster)?))$/;

/** What the block of a provider evaluates to. Undefined if there is no block. */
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
 * Whether a stage's provider, with the settings `own`, reaches an object that was made with the settings `base`. An
 * unknown value is undefined. An ARN has the object's real region, or none if the service is global.
 */
export function reachesObject(own: Data, base: Data | undefined, object: Fields): boolean {
  const region = object.get("region") ?? object.get("arn")?.split(":")[3];
  // An argument of that name overrides the provider's, and is part of the scope.
  if (region && !object.get("region") && typeof own.region === "string" && own.region !== region) return false;
  return base === undefined || !differ(own, region === undefined ? base : { ...base, region: own.region }, "");
}

function differ(own: unknown, base: unknown, name: string): boolean {
  if (!placeSetting.test(name) && !endpointSetting.test(name)) {
    if (typeof own !== "object" || own === null || /tags|labels/.test(name)) return false;
    return Object.entries(own).some(([key, value]) => differ(value, memberOf(base, key), key));
  }
  // The stage has its own copy of whatever gives this value: another server, but seldom another region or account.
  if (base === undefined) return own !== null && endpointSetting.test(name);
  return placeText(own) !== placeText(base);
}

function memberOf(data: unknown, key: string): unknown {
  if (typeof data !== "object") return undefined;
  return data !== null && key in data ? Reflect.get(data, key) : null;
}

/** Two roles of one account reach the same objects. */
function placeText(setting: unknown): string | undefined {
  return typeof setting === "string" && setting.startsWith("arn:") ? setting.split(":")[4] : JSON.stringify(setting);
}

import {
  configResourceOf,
  formatResource,
  impliedLocalName,
  impliedProvider,
  parseAbsResourceInstance,
} from "@landform/addrs";
import { type ModuleNode, moduleAt } from "@landform/config";
import { addressAfterMoves, canExistTwice, type RepeatRisk, repeatRiskOf } from "@landform/engine";

/**
 * The risk of repeating the interrupted create at the address `text`. Where `config` has no block for it, no plan
 * repeats the create, and the provider that its type implies only decides the advice.
 */
export function repeatRiskAt(text: string, config?: ModuleNode): RepeatRisk {
  const address = parseAbsResourceInstance(text);
  if (address === undefined) return "duplicate";
  const { module, resource } = configResourceOf(config ? addressAfterMoves(config, address) : address);
  const block = config && moduleAt(config, module)?.module.managedResources.get(formatResource(resource));
  if (block !== undefined) return repeatRiskOf(block);
  const provider = impliedProvider(impliedLocalName(resource.type), "registry.terraform.io");
  return canExistTwice(provider) ? "duplicate" : "none";
}

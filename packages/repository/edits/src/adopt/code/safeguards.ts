import { toPlainJson } from "../../plain/data.js";
import type { Body, Item } from "./items.js";

/** The names of the switches that make a provider delete without a backup, or although the object is in use. */
const waiverName = /^(?:skip_final_|force_(?:destroy|delete|detach))/;

/**
 * The arguments that switch off a safeguard of deletion. Services do not store these switches, so the import has invented
 * the value. A block omits them, and its plan updates them to the provider's default.
 */
export function waivedSafeguards({ items }: Body): readonly Item[] {
  return items.filter(({ name, required, value }) => !required && waiverName.test(name) && toPlainJson(value) === true);
}

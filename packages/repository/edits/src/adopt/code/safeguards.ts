import { toPlainJson } from "../../plain/data.js";
import type { Body, Item } from "./items.js";

/** The names of the switches that make a provider delete without a backup, or although the object is in use. */
const waiverName = /^(?:skip_final_|force_(?:destroy|delete|detach))/;

/**
 * Remove the arguments that switch off a safeguard of deletion, so that the provider's default applies. Services do not
 * store these switches, so `true` is a value that the import has invented. The plan shows the correction as an update.
 */
export function withDefaultSafeguards(body: Body): Body {
  return { ...body, items: body.items.filter((item) => !waivesSafeguard(item)) };
}

function waivesSafeguard({ name, required, value }: Item): boolean {
  return !required && waiverName.test(name) && toPlainJson(value) === true;
}

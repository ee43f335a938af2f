// Who uses a value, a provider or a module, in all roots. Start with flow.ts, and then find-uses.ts.

export { type AddressHome, findUses, type Search, type Use } from "./find-uses.js";
export { findRootWithAddress } from "./root-with-address.js";
export { findSourceUses, isSource, type SourceUse } from "./source-uses.js";

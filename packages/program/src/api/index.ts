export { blocks, dynamic } from "./dynamic-blocks.js";
export { count, each, expr, map, ref, self, when } from "./expressions.js";
export { fn } from "./functions.js";
export type { Condition, Lifecycle, ProviderRef } from "./meta-arguments.js";
export { local, output, variable } from "./named-values.js";
export { type ArgumentsOf, type AttributesOf, data, ephemeral, module, provider, resource } from "./objects.js";
export { allowTypeScript, check, importResource, moved, removed, terraform } from "./settings.js";
export type { AnyRef, Blocks, DynamicBlocks, Expr, Input, Ref } from "./value-types.js";
export { t, type VariableType } from "./variable-types.js";

// What every command knows about the roots: their states, files and upstream roots. Start with picture.ts.

export {
  declaredDependencies,
  type ModuleFetcher,
  type RootSource,
  sharedVariableNames,
  type UnitDefinition,
} from "../root-source.js";
export type { FileUser } from "./file-users.js";
export { findOutputUsers, findPossibleOutputUsers } from "./output-users.js";
export { Picture } from "./picture.js";
export { sharedStateErrors, sharedStateWarnings } from "./shared-state.js";
export { sketchRoot } from "./sketch.js";
export { type StateRead, soleOwner, type Upstream } from "./upstream.js";

/** Most commands compare no files, so this code is loaded on demand. */
export const findFileUsers: typeof import("./file-users.js").findFileUsers = async (...args) =>
  (await import("./file-users.js")).findFileUsers(...args);

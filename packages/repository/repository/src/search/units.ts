// The parts of a search that need Terragrunt's language, which a repository without units does not load.

export { draftUnits } from "./drafted-units.js";
export { allDependents, externalUnits, filesReadFor, unitFileOf } from "./external-units.js";
export { missingDependencies } from "./read-units.js";

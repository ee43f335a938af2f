// Edits that a plan has proved. Start with proof/prove.ts.

export { writeDraft } from "./files/write-draft.js";
export { writeMovedBlocks } from "./proof/check-moves.js";
export { type BlockPlaces, placeMovedBlocks } from "./proof/module-moves.js";
export {
  type FoundTypeChanges,
  proveTypeChanges,
  type RetypingRun,
  writeTypeChanges,
} from "./retype/prove-type-changes.js";

// Edits that a plan has proved. Start with proof/prove.ts.

export { type ProvedDraft, writeDraft } from "./files/write-draft.js";
export { addMovedBlocks } from "./proof/check-moves.js";
export { type BlockPlaces, placeMovedBlocks } from "./proof/module-moves.js";
export {
  type FoundTypeChanges,
  proveTypeChanges,
  type RetypingRun,
  writeTypeChanges,
} from "./retype/prove-type-changes.js";

// Edits that a plan has proved. Start with proof/prove.ts.

export { Draft, type FileChange } from "./files/draft.js";
export { type ProvedDraft, writeDraft } from "./files/write-draft.js";
export { writeMovedBlocks } from "./proof/check-moves.js";

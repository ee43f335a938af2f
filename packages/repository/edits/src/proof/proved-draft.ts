import { Draft } from "../files/draft.js";
import type { ProvedDraft } from "../files/write-draft.js";

/**
 * Declare that the edits of a draft have been checked against every environment that they reach. Only the checks in this
 * folder call it.
 */
export function markAsProved(draft: Draft): ProvedDraft {
  return draft as ProvedDraft;
}

/** The draft that a command starts from. `unsaved` has the user's own texts from an editor, which need no proof. */
export function withoutEdits(unsaved = Draft.empty()): ProvedDraft {
  return markAsProved(unsaved);
}

/** Leave out the file of `import` blocks, for a dialect in which commands do the same. */
export function withoutImportFile(draft: ProvedDraft, file: string): ProvedDraft {
  return markAsProved(draft.without(file));
}

/** Give the new `.tf` files of a draft names that no tool loads. */
export function heldForReview(draft: ProvedDraft): ProvedDraft {
  return draft
    .changes()
    .filter(({ path }) => path.endsWith(".tf"))
    .reduce(
      (held, { path, after }) => withReviewFile(markAsProved(held.without(path)), `${path}.review`, after),
      draft,
    );
}

/** Add a file that no tool loads, and that therefore changes no plan. */
export function withReviewFile(draft: ProvedDraft, file: `${string}.review`, text: string): ProvedDraft {
  return markAsProved(draft.replace(file, text));
}

/** Add blocks that were planned, with its state, in every environment that uses the file. */
export function withBlocksPlannedEverywhere(file: string, text: string): ProvedDraft {
  return markAsProved(Draft.empty().append(file, text));
}

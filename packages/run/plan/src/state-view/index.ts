export { compareStates, type Difference } from "./compare-states.js";
export type { KnownSecrets } from "./hiding-rules.js";
export { aliasesIn, withMoves } from "./pair-moves.js";
export { contentsOf, noContents, type StateContents, type StateEntry, type StateObject } from "./read-state.js";
export { type EntryChange, hidingNotes, type ShownValue, StateViewer, type ValueChange } from "./show-values.js";
export { placesMatching } from "./value-parts.js";
export { VersionExcerpts } from "./version-excerpts.js";

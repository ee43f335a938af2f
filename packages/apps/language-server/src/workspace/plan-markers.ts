import type { Diagnostic as Marker } from "vscode-languageserver";
import type { Document } from "./document.js";

/** What the last plan adds to the markers of files, which need not be open. */
export interface PlanMarkers {
  readonly files: readonly string[];
  of(document: Document): readonly Marker[];
}

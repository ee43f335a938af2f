import type { Fix, SourceRange } from "@landform/diagnostics";
import type { Document } from "../workspace/document.js";

/** A change that the editor offers at the cursor. Its edits need not be formatted. */
export type Action = Pick<Fix, "title" | "edits">;

export const textOf = ({ start, end }: SourceRange, document: Document): string => document.text(start.byte, end.byte);

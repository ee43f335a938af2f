import type { Fix } from "@landform/diagnostics";

/** A change that the editor offers at the cursor. Its edits need not be formatted. */
export type Action = Pick<Fix, "title" | "edits">;

import type { VariableConfig } from "@landform/config";
import type { SourceRange } from "@landform/diagnostics";

/** One `-var` or `-var-file`. Later options override earlier ones. */
export type VariableOption =
  | { readonly kind: "value"; readonly name: string; readonly text: string }
  /** With `content`, the file is not read. */
  | {
      readonly kind: "file";
      readonly path: string;
      readonly content?: Uint8Array;
      /** For generated content: where the user has written the values, by the names of their variables. */
      readonly places?: ReadonlyMap<string, SourceRange>;
    };

/** Ask the user for the value of a root variable, as text; `undefined` when there is no answer. */
export type AskVariable = (variable: VariableConfig) => Promise<string | undefined>;

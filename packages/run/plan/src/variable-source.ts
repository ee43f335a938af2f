export interface VariablePlace {
  readonly filename: string;
  readonly line: number;
}

/** Where a variable of the root module was set. */
export type VariableSource =
  | {
      readonly kind: "environment";
      /** What the `TF_VAR_` variable was made from, such as an input of a Terragrunt unit. */
      readonly place?: VariablePlace;
    }
  | { readonly kind: "command-line" }
  | {
      readonly kind: "file";
      readonly filename: string;
      readonly line: number;
      /** A later variable file could have overridden it. */
      readonly isFallback?: boolean;
      /** The lines of the parts of a value that spans several, by their keys as JSON: `["web","size"]`. */
      readonly parts?: Readonly<Record<string, number>>;
    };

export function isVariableSource(json: unknown): json is VariableSource {
  if (typeof json !== "object" || json === null || !("kind" in json)) return false;
  if (json.kind === "environment") return !("place" in json) || isPlace(json.place);
  if (json.kind !== "file") return json.kind === "command-line";
  const parts = "parts" in json ? Object.values(json.parts ?? {}) : [];
  return isPlace(json) && parts.every(Number.isInteger);
}

function isPlace(json: unknown): json is VariablePlace {
  if (typeof json !== "object" || json === null) return false;
  return "filename" in json && typeof json.filename === "string" && "line" in json && Number.isInteger(json.line);
}

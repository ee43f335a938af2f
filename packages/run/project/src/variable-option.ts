import type { VariableConfig } from "@landform/config";
import type { Value } from "@landform/cty";
import type { Diagnostic, SourceRange } from "@landform/diagnostics";
import type { PlanMode } from "@landform/plan";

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
      /** For generated content: the values that are sensitive where the user has written them, with their marks. */
      readonly secrets?: ReadonlyMap<string, Value>;
      /** The variables whose outputs other roots lack, each with its error. They are unknown, unless an earlier source sets them. */
      readonly missing?: ReadonlyMap<string, Diagnostic>;
    };

/** The errors for the outputs that other roots lack. A destroy needs none of them, because those roots may be gone. */
export function missingOutputErrors(
  options: readonly VariableOption[],
  { deployment }: { readonly deployment?: { readonly destroys: boolean } | undefined },
  mode?: PlanMode,
): readonly Diagnostic[] {
  if (mode === "destroy" || deployment?.destroys) return [];
  return options.flatMap((option) => (option.kind === "file" ? [...(option.missing?.values() ?? [])] : []));
}

/** The values that `options` give as secrets, with their marks, by the names of their variables. */
export function sensitiveInputsOf(options: readonly VariableOption[] = []): ReadonlyMap<string, Value> {
  return new Map(options.flatMap((option) => (option.kind === "file" ? [...(option.secrets ?? [])] : [])));
}

const ofRootsFile = " of the roots file";

/** The label of what comes from such a value. A record of marks keeps it for the commands that read no roots file. */
export function rootsFileLabel(variable: string): string {
  return `the secret in var.${variable}${ofRootsFile}`;
}

export function isRootsFileLabel(secretLabel: string): boolean {
  return secretLabel.endsWith(ofRootsFile);
}

/** Ask the user for the value of a root variable, as text; `undefined` when there is no answer. */
export type AskVariable = (variable: VariableConfig) => Promise<string | undefined>;

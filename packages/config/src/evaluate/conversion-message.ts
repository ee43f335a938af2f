import { type ConversionError, conversionErrorMessage } from "@landform/cty";
import { type Dialect, languageOf } from "@landform/dialect";

/** Why a value can't be converted, as the dialect says it. */
export function conversionMessage(
  error: ConversionError,
  { dialect }: { readonly dialect: Pick<Dialect, "name" | "version"> },
): string {
  return conversionErrorMessage(error, languageOf(dialect) === "terraform" ? "short" : "long");
}

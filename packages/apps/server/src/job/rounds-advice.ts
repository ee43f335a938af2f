import type { Diagnostic } from "@landform/diagnostics";
import type { RunOptions } from "./protocol.js";

/** The engine's errors about unknown values recommend `-rounds`. This line is for a client that has no such flag. */
export function roundsAdvice(diagnostics: readonly Diagnostic[], { round }: RunOptions): string | undefined {
  const hasUnknownCause = diagnostics.some(
    ({ severity, extra }) => severity === "error" && extra?.kind === "expression" && extra.causedByUnknown === true,
  );
  if (!hasUnknownCause || round?.mustBeLast !== true) return undefined;
  return 'This client cannot apply in rounds. Use "landform apply -rounds", or first apply the sources of the unknown values with -target.';
}

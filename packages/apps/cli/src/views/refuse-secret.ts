import type { Diagnostic } from "@landform/diagnostics";
import { isReadOnlyMode, readOnlyRefusal } from "@landform/system";
import { report } from "./report.js";
import type { ViewContext } from "./view-context.js";

/** Names the place of a secret in what is about to be printed. It is called only in read-only mode. */
type FindSecret = () => string | undefined;

const askForText = "Use a command that prints text, which hides secrets, or ask only for values that have none.";

/** Terragrunt reads a dependency with `output -json`, and leaves no sign that it is the caller. */
export const allOutputsAdvice = `${askForText} If Terragrunt has asked for these outputs, use "landform plan -all", which runs the units itself.`;

/** Call this before printing values for programs. Returns true, after an error, if read-only mode forbids that. */
export function refusesSecret(context: ViewContext, findSecret: FindSecret, advice?: string): boolean {
  const refusal = secretRefusal(context, findSecret, advice);
  return refusal !== undefined && report(context, [refusal]);
}

/** Like `refusesSecret`, but leaves the error to the caller. */
export function secretRefusal(
  { env }: Pick<ViewContext, "env">,
  findSecret: FindSecret,
  advice = askForText,
): Diagnostic | undefined {
  const place = isReadOnlyMode(env) ? findSecret() : undefined;
  return place === undefined ? undefined : readOnlyRefusal(`print the secret in ${place}`, advice);
}

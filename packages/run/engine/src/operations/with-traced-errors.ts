import { type Diagnostic, messageOf } from "@landform/diagnostics";
import { failureOf } from "../evaluate/failure.js";
import type { RootInputs } from "../explanation/errors/root-variables.js";
import type { OperationContext } from "../operation.js";

/** `result`, whose errors say where their values were written. Only an error loads the tracer, and its faults change nothing. */
export async function withTracedErrors<Result extends { readonly diagnostics: readonly Diagnostic[] }>(
  result: Result,
  context: OperationContext,
  inputs?: RootInputs,
): Promise<Result> {
  if (!result.diagnostics.some(failureOf)) return result;
  try {
    const { withInputs } = await import("../explanation/errors/with-inputs.js");
    return { ...result, diagnostics: withInputs(result.diagnostics, context, inputs) };
  } catch (error) {
    context.log?.debug?.(`The errors could not be traced: ${messageOf(error)}`);
    return result;
  }
}

import { type Diagnostic, DiagnosticList, hasErrors } from "@landform/diagnostics";
import { type Body, justAttributes } from "@landform/hcl";
import type { StaticContext } from "../evaluate/static-context.js";

/** Ask for the root variables that static evaluation found to have no value. Resolves to the number of answers so far. */
export type AskForInputs = () => Promise<number>;

/** Evaluation cannot wait for an answer, so a failed `attempt` is repeated for as long as asking brings new values. */
export async function retryWithInputs<Result extends { readonly diagnostics: readonly Diagnostic[] }>(
  attempt: () => Result,
  ask: AskForInputs | undefined,
): Promise<Result> {
  for (let answers = 0; ;) {
    const result = attempt();
    if (ask === undefined || !hasErrors(result.diagnostics)) return result;
    const now = await ask();
    if (now === answers) return result;
    answers = now;
  }
}

/** Ask for the variables without a value that the arguments in `bodies` need. Problems are left to their real evaluation. */
export async function askForInputsIn(
  bodies: readonly Body[],
  { evaluator, askForInputs }: { readonly evaluator: StaticContext; readonly askForInputs: AskForInputs },
): Promise<void> {
  await retryWithInputs(() => {
    const diags = new DiagnosticList();
    for (const { name, expression, range } of bodies.flatMap((body) => [...justAttributes(body, diags).values()])) {
      evaluator.evaluate(expression, name, range, diags);
    }
    return { diagnostics: diags.items };
  }, askForInputs);
}

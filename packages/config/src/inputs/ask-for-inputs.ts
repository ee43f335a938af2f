import { type Diagnostic, hasErrors } from "@landform/diagnostics";

/** Ask for the root variables that static evaluation found to have no value. Resolves to the number of answers so far. */
export type AskForInputs = () => Promise<number>;

/** Evaluation cannot wait for an answer, so a failed `attempt` is repeated for as long as asking brings new values. */
export async function retryWithInputs<Result extends { readonly diagnostics: readonly Diagnostic[] }>(
  attempt: () => Result | Promise<Result>,
  ask: AskForInputs | undefined,
): Promise<Result> {
  for (let answers = 0; ; ) {
    const result = await attempt();
    if (ask === undefined || !hasErrors(result.diagnostics)) return result;
    const now = await ask();
    if (now === answers) return result;
    answers = now;
  }
}

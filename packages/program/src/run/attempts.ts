import { messageOf } from "@landform/diagnostics";
import type { Attempt, AttemptedCode } from "@landform/typescript";
import { shared } from "../api/shared.js";
import type { DeclarationCollector } from "./declaration-collector.js";

/**
 * Code starts whose failure does not end the program. If it fails after it has begun to declare, or the whole program declares
 * nothing, the result is partial. That is an error if nothing acts on the failure, and otherwise a warning. So is a failure of
 * code that would have declared something (`isDeclaring`), which may be optional.
 */
export function beginAttempt(collector: DeclarationCollector, { isDeclaring, isPromise }: AttemptedCode): Attempt {
  // The function of a compute runs outside of the program's scope.
  if (shared.scopes.getStore()?.collector !== collector) return () => {};
  const before = collector.size;
  // Finding the line is too slow for each `try` of a loop.
  const atStart = isPromise ? collector.fromThisLine() : undefined;
  return (error, isIgnored) => {
    const hasBegun = collector.size > before;
    const atThisLine = atStart ?? collector.fromThisLine();
    const advice = `Let the error through, or catch it only around the step that may fail. The error: ${messageOf(error)}`;
    const findProblem = (): string | undefined => {
      const isPartial = hasBegun || collector.size === 0;
      if (isPartial && isIgnored)
        return `Nothing acts on an error of this code, so the plan would destroy what the rest of it declares. ${advice}`;
      const detail = `The program goes on after an error of this code, so the plan lacks what the rest of it declares. ${advice}`;
      if (isPartial || isDeclaring) atThisLine(() => collector.warn("The program may be incomplete", detail));
      return undefined;
    };
    atThisLine(() => collector.checkAtEnd(findProblem));
  };
}

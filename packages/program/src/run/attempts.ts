import { messageOf } from "@landform/diagnostics";
import type { Attempt } from "@landform/typescript";
import { shared } from "../api/shared.js";
import type { DeclarationCollector } from "./declaration-collector.js";

/**
 * Code starts whose failure nothing acts on. That fails the program if the code would have declared something: it says so
 * (`isDeclaring`), it has begun to, or the whole program declares nothing.
 */
export function beginAttempt(collector: DeclarationCollector, isDeclaring: boolean): Attempt {
  // The function of a compute runs outside of the program's scope.
  if (shared.scopes.getStore()?.collector !== collector) return () => {};
  const before = collector.size;
  const fromThisLine = collector.fromThisLine();
  return (error) => {
    const isPartial = isDeclaring || collector.size > before;
    const detail = `Nothing acts on an error of this code, so the plan would destroy what the rest of it declares. Let the error through, or catch it only around the step that may fail. The error: ${messageOf(error)}`;
    fromThisLine(() => collector.checkAtEnd(() => (isPartial || collector.size === 0 ? detail : undefined)));
  };
}

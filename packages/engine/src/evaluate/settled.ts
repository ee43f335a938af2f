import { type Diagnostic, DiagnosticList, type DiagnosticSink } from "@landform/diagnostics";
import type { ProviderFunctions } from "../providers/provider-functions.js";

/** What `work` evaluates to when all provider functions that it calls have answered; diagnostics are those of that. */
export function settled<T>(
  functions: ProviderFunctions,
  work: (diags: DiagnosticSink) => T,
  diags: DiagnosticSink,
): T | Promise<T> {
  let found: readonly Diagnostic[] = [];
  const result = functions.settle(() => {
    const list = new DiagnosticList();
    found = list.items;
    return work(list);
  });
  const conclude = (value: T): T => {
    for (const diagnostic of found) diags.add(diagnostic);
    return value;
  };
  return result instanceof Promise ? result.then(conclude) : conclude(result);
}

// An update that stands in for a replacement cannot always do its work.
import { formatAbsResourceInstance } from "@landform/addrs";
import type { Diagnostic, DiagnosticSink } from "@landform/diagnostics";
import { commandFor, shellWord } from "@landform/dialect";
import type { ApplyVertex } from "../../graph/vertex.js";
import type { ApplyRun } from "../../walk/apply/apply-run.js";
import { checkUpdates } from "../common/check-updates.js";

/** Warn of the updates that the provider has accepted and not made. */
export async function checkStandIns(
  updates: readonly ApplyVertex[],
  run: ApplyRun,
  diags: DiagnosticSink,
): Promise<void> {
  const warning = await checkUpdates(updates, run, (addresses) => replaceAdvice(addresses, run));
  if (warning !== undefined) diags.add(warning);
}

/** The diagnostics of a failed update, with the advice at its last error. */
export function withReplaceAdvice(
  diagnostics: readonly Diagnostic[],
  { change }: ApplyVertex,
  run: ApplyRun,
): readonly Diagnostic[] {
  const last = diagnostics.findLast(({ severity }) => severity === "error");
  const advice = replaceAdvice([formatAbsResourceInstance(change.address)], run);
  const note = last?.note === undefined ? advice : `${last.note}\n\n${advice}`;
  return diagnostics.map((each) => (each === last ? { ...each, note } : each));
}

function replaceAdvice(addresses: readonly string[], { context }: ApplyRun): string {
  const options = addresses.map((address) => `-replace=${shellWord(address)}`).join(" ");
  return `The plan showed a replacement, and the apply tried an update instead. To get the replacement, which destroys the present object, run:\n\n  ${commandFor(context.dialect.target)} apply ${options}`;
}

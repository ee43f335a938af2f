// When a planned replacement proves unnecessary, the apply may update the object instead. Such a substitute update can
// fail, or the provider can ignore it. This file reports both cases, and says how to get the replacement.

import type { DiagnosticSink } from "@landform/diagnostics";
import { formatObject, type ResourceInstanceChange } from "@landform/plan";
import type { ApplyVertex, ConfigVertex } from "../../graph/vertex.js";
import type { Findings } from "../../resource/findings.js";
import type { ApplyRun } from "../../walk/apply/apply-run.js";
import { checkUpdates } from "../common/check-updates.js";
import type { ClosingRead } from "../common/closing-read.js";
import { replaceCommand, replaceWithSuffixes } from "../common/replace-advice.js";

/**
 * Read the objects that were updated instead of replaced, and report the updates that the provider has accepted but not
 * carried out.
 */
export async function checkSubstituteUpdates(
  updates: readonly ApplyVertex[],
  vertices: readonly ConfigVertex[],
  closing: ClosingRead,
  run: ApplyRun,
  diags: DiagnosticSink,
): Promise<void> {
  const explain = (addresses: readonly string[]): string => {
    const changes = new Map(updates.map(({ change }) => [formatObject(change), change]));
    const ignored = addresses.flatMap((address) => changes.get(address) ?? []);
    return replaceAdvice("substituteUpdate", replaceWithSuffixes(ignored, vertices, run));
  };
  const read = (update: ApplyVertex) => closing.read(update);
  const error = await checkUpdates(updates, { cause: "ignoredUpdate", read, explain }, run);
  if (error !== undefined) diags.add(error);
}

const causes = {
  substituteUpdate: "The plan showed a replacement, and the apply tried an update instead.",
  overtaken:
    "This update uses a value of another object, and ran before the apply had decided whether to replace that object. The update may have failed for that reason.",
  suffix: "This object uses a random value whose planned replacement was skipped, so its name may still be taken.",
};

/**
 * If `findings` has errors, add a note to the last one. The note gives the `-replace` command for `kept`, the objects
 * whose planned replacement was skipped or delayed.
 */
export function withReplaceAdvice(
  findings: Findings,
  kept: readonly ResourceInstanceChange[],
  cause: keyof typeof causes,
  run: ApplyRun,
): Findings {
  const last = findings.diagnostics.findLast(({ severity }) => severity === "error");
  if (last === undefined) return findings;
  const advice = replaceAdvice(cause, `  ${replaceCommand([...new Set(kept.map(formatObject))], run)}`);
  const note = last.note === undefined ? advice : `${last.note}\n\n${advice}`;
  return { ...findings, diagnostics: findings.diagnostics.map((each) => (each === last ? { ...each, note } : each)) };
}

function replaceAdvice(cause: keyof typeof causes, command: string): string {
  return `${causes[cause]} To get the replacement, which destroys the present object, run:\n\n${command}`;
}

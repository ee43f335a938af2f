// What a plan says, and when it fails, if it would create the objects of an abandoned state again.

import { stringValue } from "@landform/cty";
import type { Diagnostic } from "@landform/diagnostics";
import { commandFor } from "@landform/dialect";
import { formatValue } from "@landform/hcl";
import { rootsFileName } from "@landform/repository";
import { rootError } from "@landform/repository/roots";
import type { RootsRun } from "../root.js";
import type { LikelyRename, RootPlan } from "../roots-plan.js";
import { rootsMovesText } from "./write-moves.js";

/** Fail each root that would create most objects of an abandoned state again. An exact plan does as Terraform does. */
export function failOnLikelyRenames(plans: readonly RootPlan[], run: RootsRun, chdir = "."): readonly RootPlan[] {
  return plans.map((root) => {
    const { likelyRename, shown } = root;
    if (!likelyRename?.isRefused || shown?.plan.exact) return root;
    const error = abandonedStateError(likelyRename, chdir);
    run.report(root.name, [error]);
    return { ...root, status: "failed", findings: [...root.findings, error] };
  });
}

/** `chdir` is where `moves -all` must run, and `file` describes the roots file. */
export function abandonedStateError(left: LikelyRename, chdir: string, file = rootsFileName): Diagnostic {
  const command = commandFor({ chdir });
  const { block, removal } = left;
  const toKeep = block
    ? [
        `To keep them, run "${command} moves -all -write". It adds this block to ${file}:`,
        indented(rootsMovesText([block])),
      ]
    : [`To keep them, add a moved block to ${file}, from "${removal.from}" to the environment that takes them over.`];
  const paragraphs = [
    causeOf(left),
    ...toKeep,
    `"${command} apply -all" then moves the objects from the old state to the new one.`,
    "If this is a new copy, and the old objects should stay as they are, add this to that file instead:",
    indented(removedBlockText(removal)),
  ];
  return rootError("Objects would be created twice", paragraphs.join("\n\n"));
}

export function abandonedStateNote(left: LikelyRename, command: string): string {
  if (left.kind === "renamed") return `${causeOf(left)} If it has been renamed, run "${command}".`;
  const advice = left.block
    ? `To move that state here, run "${command}".`
    : `To keep them, add a moved block from "${left.from}" to the environment that takes them over.`;
  return `${causeOf(left)} ${advice}`;
}

function causeOf({ kind, from }: LikelyRename): string {
  if (kind === "renamed")
    return `This root looks like the removed ${from}, and would create its objects a second time.`;
  const cause =
    kind === "relocated"
      ? "This root had another backend or workspace before"
      : `The state that ${from} had before it got environments belongs to none of them`;
  return `${cause}, so its objects would stay behind and be created a second time.`;
}

function removedBlockText({ from, commit }: LikelyRename["removal"]): string {
  const commitLine = commit === undefined ? "" : `  commit  = "${commit}"\n`;
  return `removed {\n  from    = ${formatValue(stringValue(from))}\n${commitLine}  destroy = false\n}`;
}

/** The indented lines of a diagnostic are not wrapped. */
function indented(code: string): string {
  return code.trimEnd().replaceAll(/^/gm, "  ");
}

import path from "node:path";
import { abridge, type Diagnostic, type WithDiagnostics } from "@landform/diagnostics";
import type { FoundMoves } from "@landform/engine";
import { hideKeys, movedBlocksText, type Project } from "@landform/project";
import type { ProvedDraft } from "../files/write-draft.js";
import { OtherEnvironments } from "./other-environments.js";
import type { RunSetting } from "./planned.js";
import { markAsProved } from "./proved-draft.js";
import { doubtParagraphs, namesOf } from "./reached.js";

const secretKey: Diagnostic = {
  severity: "error",
  summary: "Moved blocks would hold a secret",
  detail: `An instance key comes from another root's secret, so the blocks are not written. Move those objects with "state mv".`,
};

const inStack: Diagnostic = {
  severity: "error",
  summary: "Not supported for a Terraform Stack",
  detail: `A Stack has no place for moved blocks, so they are not written. Add them to the module of their component, without the leading module.NAME. Between components, use "state mv".`,
};

/** The `moved.tf` of one of the project's modules, or the `moved.tofu` that hides it. */
export function movedFileIn({ sources }: Project, directory: string): string {
  const isHidden = [...sources.keys()].some((name) => path.relative(directory, name) === "moved.tofu");
  return path.join(directory, isHidden ? "moved.tofu" : "moved.tf");
}

/**
 * Add the blocks found by `moves` to the root module's `file` in the draft `base`, unless they could break another
 * environment. They depend on each other, so after an error the draft has none of them.
 */
export async function addMovedBlocks(
  first: RunSetting,
  blocks: FoundMoves["blocks"],
  base: ProvedDraft,
): Promise<WithDiagnostics<{ readonly file: string; readonly draft: ProvedDraft }>> {
  const { directory, env } = first.project;
  const file = movedFileIn(first.project, directory);
  const value = { file, draft: base };
  if (first.project.root.module.stackComponents) return { value, diagnostics: [inStack] };
  const text = movedBlocksText(blocks);
  if (hideKeys(text, first.project) !== text) return { value, diagnostics: [secretKey] };
  const run = { name: undefined, first };
  const draft = text === "" ? base : base.append(file, text);
  const reached = await new OtherEnvironments([run], base, { env }).environmentsChangedBetween(base, draft, [run]);
  if (reached.length === 0) return { value: { file, draft: markAsProved(draft) }, diagnostics: [] };
  const refusal = `The plan of ${abridge(namesOf(reached), 5).join(", ")} would fail with these blocks if it still declares one of the old addresses, so they are not written. Make the same change there first, or move this environment's objects with "state mv".`;
  const detail = [refusal, ...doubtParagraphs("The blocks", reached)].join("\n\n");
  const summary = "Moved blocks do not fit every environment";
  return { value, diagnostics: [{ severity: "error", summary, detail }] };
}

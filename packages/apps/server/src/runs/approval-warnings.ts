import { createHash } from "node:crypto";
import type { Store } from "../database/database.js";
import { RequestError } from "../errors.js";
import { type Holder, may } from "../security/access.js";
import { findConfiguration } from "../store/configurations.js";
import type { Run } from "../store/runs.js";
import type { Workspace } from "../store/workspaces.js";
import { cautionsOf } from "./behind/cautions.js";
import { goingBackWarning } from "./behind/going-back.js";
import { variablesChangedSince } from "./frozen-variables.js";
import { isConfirmable } from "./status.js";
import { knowledgeOfHolder } from "./words/knowledge.js";
import { inWords, plainText } from "./words/phrase.js";

/** Something that a person should read before approving a run. It can arise while the run waits. */
export interface ApprovalWarning {
  readonly kind: "hold" | "caution" | "variables";
  /** With IDs and the names of all workspaces, so a page must put it into words. */
  readonly stored: string;
  /** In the reader's words. */
  readonly text: string;
  /** Of the run and of `text`, so it reveals nothing that is closed to the reader. */
  readonly digest: string;
}

export interface ReviewedRun {
  readonly run: Run;
  readonly workspace: Workspace;
}

/** The present warnings of a run, as `reader` gets them. */
export async function approvalWarnings(
  store: Store,
  reviewed: ReviewedRun,
  reader: Holder,
): Promise<readonly ApprovalWarning[]> {
  const { run, workspace } = reviewed;
  if (run.endedAt !== null || (run.kind !== "apply" && run.kind !== "saved")) return [];
  const candidates = [
    ["hold", isConfirmable(run) ? run.holdReason : null],
    ["caution", await cautionOf(store, reviewed)],
    ["variables", await variablesWarning(store, reviewed, reader)],
  ] as const;
  const found = candidates.flatMap(([kind, stored]) => (stored ? { kind, stored } : []));
  const texts = found.map(({ stored }) => stored);
  const knowledge = await knowledgeOfHolder(store, workspace.organization, reader, texts);
  return found.map(({ kind, stored }) => {
    const text = plainText(inWords(stored, knowledge));
    return { kind, stored, text, digest: createHash("sha256").update(`${run.id} ${text}`).digest("hex").slice(0, 16) };
  });
}

/** Refuse an approval if a run has a warning whose digest is not among `seen`. A warning that has ended refuses nothing. */
export async function checkWarningsSeen(
  store: Store,
  runs: readonly ReviewedRun[],
  reader: Holder,
  seen: readonly string[],
): Promise<void> {
  for (const reviewed of runs) {
    const unseen = (await approvalWarnings(store, reviewed, reader)).filter(({ digest }) => !seen.includes(digest));
    if (unseen.length === 0) continue;
    const texts = unseen.map(({ text }) => text).join(" ");
    throw new RequestError(
      409,
      `Nothing was approved, because the run in ${reviewed.workspace.name} has a new warning. ${texts} To apply anyway, approve again once the page shows this warning.`,
    );
  }
}

async function cautionOf(store: Store, { run, workspace }: ReviewedRun): Promise<string | undefined> {
  const configuration = await findConfiguration(store, run.configurationId);
  const goingBack = configuration && (await goingBackWarning(store, workspace, configuration));
  if (goingBack !== undefined || run.hasStartedApply) return goingBack;
  const caution = (await cautionsOf(store, [workspace])).get(workspace.id);
  return caution === undefined || run.holdReason?.includes(caution) ? undefined : caution;
}

async function variablesWarning(
  store: Store,
  { run, workspace }: ReviewedRun,
  reader: Holder,
): Promise<string | undefined> {
  const changed = isConfirmable(run) ? await variablesChangedSince(store, run.id, workspace) : [];
  if (changed.length === 0) return undefined;
  const names = may(reader, "read-variables", { workspace }) ? ` (${changed.join(", ")})` : "";
  return `Variables have changed since this run started${names}. It applies the earlier values: for the present ones, start a new run.`;
}

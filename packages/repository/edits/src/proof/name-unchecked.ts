import type { Draft } from "../files/draft.js";
import type { ProvedDraft } from "../files/write-draft.js";
import { OtherEnvironments, type OwnRun } from "./other-environments.js";
import { markAsProved } from "./proved-draft.js";
import type { Reached } from "./reached.js";
import type { EnvironmentOptions } from "./repository-view.js";

/**
 * The proof of an upgrade, whose new versions are meant for every environment: each user of an edited file is either among
 * the planned `runs`, or returned as unchecked. `files` are further files with versions, which need no edit.
 */
export async function nameUncheckedUsers(
  draft: Draft,
  files: readonly string[],
  runs: readonly OwnRun[],
  options: EnvironmentOptions,
): Promise<{ readonly draft: ProvedDraft; readonly unchecked: readonly Reached[] }> {
  const all = [...new Set([...files, ...draft.changes().map(({ path }) => path)])];
  const isEmpty = all.length === 0 || runs.length === 0;
  const unchecked = isEmpty ? [] : await new OtherEnvironments(runs, draft, options).using(all, runs);
  return { draft: markAsProved(draft), unchecked };
}

import type { WithDiagnostics } from "@landform/diagnostics";
import type { Project } from "@landform/project";
import { rootError } from "@landform/repository/roots";
import { emptyState, type State } from "@landform/state";
import type { RootHistory } from "../changes/root-history.js";
import type { RootsRun } from "../root.js";
import type { RemovedSourceRoot } from "../root-move.js";
import { type FormerStates, readFormerState, unreadableStateReason } from "./former-states.js";
import type { ReadState } from "./read-state.js";

/** The state of a removed root from which `moved` blocks take objects. `state` is undefined if it cannot be read. */
export type RemovedSource =
  (ReadState & { readonly commit: string }) | { readonly state: State | undefined; readonly commit?: undefined };

export async function readRemovedSource(
  name: string,
  written: string,
  mayFetch: boolean,
  { history, states }: { readonly history: RootHistory; readonly states: FormerStates },
): Promise<RemovedSource> {
  const found = await history.find(written, mayFetch);
  if (found.kind !== "found") return { state: undefined };
  const root = found.roots.find((each) => each.name === name);
  const state = root && (await states.of(root));
  if (state?.kind === "held") return { ...state, commit: found.commit };
  return { state: state?.kind === "unreadable" ? undefined : emptyState };
}

/** Open a removed source root from Git's history, so that applying a saved plan can move objects out of its state. */
export async function openRemovedSourceProject(
  { name, commit }: RemovedSourceRoot,
  history: RootHistory | undefined,
  run: RootsRun,
): Promise<WithDiagnostics<Project | undefined>> {
  await history?.reach(commit);
  const found = await history?.at(commit, name);
  const root = found?.kind === "found" ? found.roots[0] : undefined;
  const { value, diagnostics = [] } = root ? await readFormerState(root, run) : {};
  if (value !== undefined) return { value: value.project, diagnostics: [] };
  const reason = found?.kind === "unknown" ? found.reason : unreadableStateReason(diagnostics);
  const detail = `The plan moves objects out of ${name}, as commit ${commit.slice(0, 10)} had it. ${reason}`;
  return { value: undefined, diagnostics: [rootError("Failed to load the plan of all roots", detail)] };
}

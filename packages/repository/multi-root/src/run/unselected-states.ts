import type { RootSet, RootsRun } from "../root.js";
import type { RootSelection } from "../select/match-roots.js";
import { readStates } from "./read-states.js";

/** The names of the selected roots' stages and undeclared workspaces that have objects, or cannot be read or listed. */
export async function unselectedStates(set: RootSet, selection: RootSelection, run: RootsRun): Promise<string[]> {
  const quiet = { ...run, report: () => {}, failsFast: false };
  const readings = await readStates(set, selection, quiet, "read", ({ state }) => state.resources.size > 0);
  return (readings ?? [])
    .filter((reading) => !set.roots.has(reading.name) || reading.kind === "unlisted")
    .filter((reading) => reading.kind !== "read" || reading.value)
    .map(({ name, kind }) => (kind === "unlisted" ? `the other workspaces of ${name}, which cannot be listed` : name));
}

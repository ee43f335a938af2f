import { compareStates, type Difference, noContents, withMoves } from "@landform/plan/state-view";
import type { ReadVersion, VersionSource } from "./version-reader.js";
import { onlyMoves } from "./walk-history.js";

/** The differences of two readable versions. They include moves if each write in between is known to have deleted nothing. */
export async function compareVersions(
  reader: Pick<VersionSource, "history">,
  from: ReadVersion | undefined,
  to: ReadVersion,
): Promise<readonly Difference[]> {
  const differences = compareStates(from?.contents ?? noContents, to.contents ?? noContents);
  const paired = withMoves(differences);
  const hasPairs = from !== undefined && paired.length < differences.length;
  return hasPairs && (await onlyMovesBetween(reader, from, to)) ? paired : differences;
}

/** False too if either is a file of the user's, or the history cannot be read. */
async function onlyMovesBetween(
  { history }: Pick<VersionSource, "history">,
  from: ReadVersion,
  to: ReadVersion,
): Promise<boolean> {
  let isBetween = to.id === "current";
  for await (const listed of history.entries()) {
    if (listed.kind !== "done") return false;
    const { versions } = listed.value;
    if (isBetween && versions[0].id === from.id) return true;
    isBetween ||= versions.some(({ id }) => id === to.id);
    if (isBetween && !onlyMoves(listed.value)) return false;
    if (versions.some(({ id }) => id === from.id)) return isBetween;
    if ((versions[0].serial ?? Number.POSITIVE_INFINITY) < (from.serial ?? 0)) return false;
  }
  return false;
}

import type { ApplyStanding } from "@landform/engine";
import { hideKeys } from "../plan/hidden-keys.js";
import type { Project } from "../project.js";

/** `standing` without secret instance keys. Undefined if the plan had no changes, since there is nothing to say then. */
export function shownStanding(standing: ApplyStanding, project: Project): ApplyStanding | undefined {
  const { notRecreated, existTwice, done, failed, skipped } = standing;
  if (done.length + failed.length + skipped.length === 0) return undefined;
  if (project.showSensitive === true) return standing;
  const shown = (addresses: readonly string[]) => addresses.map((address) => hideKeys(address, project));
  return {
    notRecreated: shown(notRecreated),
    existTwice: shown(existTwice),
    done: shown(done),
    failed: shown(failed),
    skipped: shown(skipped),
  };
}

import type { Upgrade, UpgradeChange } from "@landform/edits/upgrade";
import type { CauseStep } from "@landform/plan-view/review";

/** What `upgrade NAME -json` prints. */
export function upgradeDocument(upgrade: Upgrade): object {
  return {
    format_version: "1.0",
    verdict: upgrade.verdict,
    environments: upgrade.environments.map(({ name, verdict, error = null, doubt }) => ({
      name,
      verdict,
      error,
      ...(doubt && { doubt }),
    })),
    releases: upgrade.releases.map(({ from = null, fromTag = null, toTag = null, ...rest }) => ({
      ...rest,
      from,
      from_tag: fromTag,
      to_tag: toTag,
    })),
    version_edits: upgrade.versionEdits.map((each) => ({ ...each, from: each.from ?? null })),
    kept_arguments: upgrade.keptArguments,
    suggested_arguments: upgrade.suggestedArguments,
    moved_blocks: upgrade.movedBlocks,
    undecided_moves: upgrade.undecidedMoves,
    repairs: upgrade.repairs.map(({ kind, file = null, line = null, name = null, likelyName = null, text }) => ({
      kind,
      file,
      line,
      name,
      likely_name: likelyName,
      text,
    })),
    compared: upgrade.isCompared,
    changes: upgrade.changes.map(changeDocument),
    pending_changes: upgrade.pendingChanges.map(changeDocument),
    changed_defaults: upgrade.changedDefaults.map((each) => ({ ...each, from: each.from ?? null })),
    files: upgrade.files,
    other_readers: upgrade.otherReaders,
    written: upgrade.isWritten,
  };
}

function changeDocument({ environment, address, action, movedFrom, causes }: UpgradeChange): object {
  return { environment, address, action, moved_from: movedFrom ?? null, causes: causes.map(causeDocument) };
}

function causeDocument({ text, location, steps = [] }: CauseStep): object {
  return { text, location: location ?? null, causes: steps.map(causeDocument) };
}

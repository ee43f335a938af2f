import path from "node:path";
import { abridge, type Diagnostic, type WithDiagnostics } from "@landform/diagnostics";
import { type ProvedDraft, writeDraft } from "../../files/write-draft.js";
import { heldForReview } from "../../proof/proved-draft.js";
import { doubtParagraphs, namesOf, type Reached } from "../../proof/reached.js";
import type { ManagedObjects } from "../objects/managed-objects.js";
import type { AdoptSession } from "../session.js";

export interface NewFiles {
  readonly resources: string;
  readonly imports: string;
  /** The file for matches that a person must decide. No tool loads it until it is renamed. */
  readonly review: `${string}.review`;
}

/**
 * The paths of `adopted.tf` and the files beside it. They get a number if one of the names is taken, whatever its
 * extension. For a Terragrunt unit they are in its own directory, and not in its working copy.
 */
export async function chooseNewFilePaths({ project, root }: AdoptSession): Promise<NewFiles> {
  const directories = [project.directory, root.ownDirectory ?? []].flat();
  const names = await Promise.all(directories.map((directory) => project.files.list(directory)));
  const present = new Set(names.flatMap((each) => each ?? []).map((name) => name.toLowerCase().split(".")[0]));
  for (let number = 1; ; number++) {
    const stem = number === 1 ? "adopted" : `adopted_${number}`;
    const fileOf = (name: string): string => path.resolve(root.ownDirectory ?? project.directory, `${name}.tf`);
    const imports = `${stem}_imports`;
    const matches = `${stem}_matches`;
    if (![stem, imports, matches].some((name) => present.has(name)))
      return { resources: fileOf(stem), imports: fileOf(imports), review: `${fileOf(matches)}.review` };
  }
}

/** What could give the adopted objects a second owner. */
interface OtherOwners {
  /** The other environments that load the new files. */
  readonly others: readonly Reached[];
  /** How to keep the new blocks from them. */
  readonly advice: string;
  readonly managed: ManagedObjects;
}

/**
 * Write the new files, and return their names. If the objects could get a second owner, whose destroy would delete them,
 * the names end in `.review`. Nothing is written if the environments that the files reach cannot be named.
 */
export async function saveNewFiles(
  { root }: AdoptSession,
  proved: ProvedDraft,
  { others, advice, managed }: OtherOwners,
): Promise<WithDiagnostics<readonly string[]>> {
  const unexplained = others.filter(({ isUnexplained }) => isUnexplained);
  if (unexplained.length > 0) {
    const detail = doubtParagraphs("The new files", unexplained).join("\n\n");
    return { value: [], diagnostics: [{ severity: "error", summary: "The new code is not written", detail }] };
  }
  const doubts = [
    ...(others.length > 0 ? [otherEnvironmentsWarning(others, advice)] : []),
    ...(managed.isIncomplete ? [unreadStatesWarning] : []),
  ];
  const draft = doubts.length > 0 ? heldForReview(proved) : proved;
  const names = draft.changes().map((change) => path.basename(change.path));
  const problems = await writeDraft(draft);
  if (problems.length > 0) return { value: [], diagnostics: problems };
  const isGenerated = root.ownDirectory?.split(path.sep).includes(".terragrunt-stack");
  return { value: names, diagnostics: isGenerated ? [generatedUnit, ...doubts] : doubts };
}

const generatedUnit: Diagnostic = {
  severity: "warning",
  summary: "The new files are in a generated unit",
  detail:
    "Cleaning or generating the stack may delete them. Move new resources into the unit's source, and apply the imports first.",
};

const unreadStatesWarning: Diagnostic = {
  severity: "warning",
  summary: "The new code needs a review",
  detail:
    'The new files end in ".review", so plans ignore them for now. A state that was not read may manage their objects. Check that none does, and remove ".review" from their names.',
};

function otherEnvironmentsWarning(others: readonly Reached[], advice: string): Diagnostic {
  const warning = `The new files end in ".review", so plans ignore them for now. Otherwise ${abridge(namesOf(others), 10).join(", ")} would import the same objects. ${advice}`;
  const detail = [warning, ...doubtParagraphs("The files", others)].join("\n\n");
  return { severity: "warning", summary: "The new code is for one environment", detail };
}

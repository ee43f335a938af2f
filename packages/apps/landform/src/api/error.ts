import { type Diagnostic, gatherLostObjects, plain, renderDiagnostic, type SourceLookup } from "@landform/diagnostics";
import type { ApplyStanding } from "@landform/engine";

/** Diagnostics beyond this many are counted in the message. `diagnostics` has them all. */
const mostInMessage = 20;

export interface ErrorDetails {
  /** The texts of the files that the diagnostics point into. */
  readonly sources?: SourceLookup | undefined;
  readonly unsavedState?: string | undefined;
  readonly standing?: ApplyStanding | undefined;
  readonly standingOfRoots?: Readonly<Record<string, ApplyStanding>> | undefined;
  readonly cause?: unknown;
}

/** The error that `open` and every method of a project throw. Its message has the errors as the command line prints them. */
export class LandformError extends Error {
  override readonly name = "LandformError";
  /** The errors and the warnings of the operation. */
  readonly diagnostics: readonly Diagnostic[];
  readonly #unsavedState: string | undefined;
  readonly #standing: ApplyStanding | undefined;
  readonly #standingOfRoots: Readonly<Record<string, ApplyStanding>>;

  constructor(diagnostics: readonly Diagnostic[], details: ErrorDetails = {}) {
    const { sources, unsavedState, standing, standingOfRoots = {}, cause } = details;
    super(formatErrors(diagnostics, sources), cause === undefined ? {} : { cause });
    this.diagnostics = diagnostics;
    this.#unsavedState = unsavedState;
    this.#standing = standing;
    this.#standingOfRoots = standingOfRoots;
  }

  /** What has become of the planned changes, if a project's apply has failed or was interrupted after it had started. */
  get standing(): ApplyStanding | undefined {
    return this.#standing;
  }

  /** The same for each such root of `openAll`, by its name. */
  get standingOfRoots(): Readonly<Record<string, ApplyStanding>> {
    return this.#standingOfRoots;
  }

  /** The state as JSON, if it could be saved neither to the backend nor to `errored.tfstate`. Keep it: no other copy exists. */
  get unsavedState(): string | undefined {
    return this.#unsavedState;
  }
}

export function errorDiagnostic(summary: string, detail: string): Diagnostic {
  return { severity: "error", summary, detail };
}

function formatErrors(diagnostics: readonly Diagnostic[], sources: SourceLookup = { source: () => undefined }): string {
  const { diagnostics: errors, list } = gatherLostObjects(
    diagnostics.filter(({ severity }) => severity === "error"),
    0,
  );
  const texts = errors
    .slice(0, mostInMessage)
    .map((diagnostic) => renderDiagnostic(diagnostic, { sources, style: plain, width: 0 }).trim());
  if (errors.length > mostInMessage) texts.push(`And ${errors.length - mostInMessage} more errors.`);
  if (list !== "") texts.push(list.trim());
  return texts.join("\n\n").replace(/^Error: /, "");
}

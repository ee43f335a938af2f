import type { Diagnostic, SourceLookup } from "@landform/diagnostics";
import type { InputValues } from "@landform/engine";
import type { Project } from "../project.js";
import type { ProjectOptions } from "../project-options.js";
import type { RequestOptions } from "../request-options.js";
import type { WatchedDisk } from "./watched-disk.js";

/** The workspace is the one that is selected at the time of each plan. */
export type WatchedProject = Omit<ProjectOptions, "workspace" | "files" | "askVariable" | "askProviderArgument">;

/** Gets a root ready for one plan, as a Terragrunt unit needs it. It adds what it reads to `disk`. */
export type OpenRound = (disk: WatchedDisk, signal: AbortSignal) => Promise<WatchRound>;

export interface WatchRound {
  /** Undefined if there is nothing to plan. */
  readonly project: WatchedProject | undefined;
  readonly diagnostics: readonly Diagnostic[];
  /** The texts of the files that the round has read, and of those in `others`. */
  readonly sources?: (others?: SourceLookup) => SourceLookup;
  /** Those of the watch take precedence. */
  readonly options?: RequestOptions;
  /** The variables that only other roots can tell. */
  readonly unknownVariables?: readonly string[];
  /** The values of variables that other roots have told. */
  readonly givenValues?: InputValues;
  /** The variables that may be given although the root does not declare them. */
  readonly optionalVariables?: readonly string[];
  /** In place of the selected workspace. */
  readonly workspace?: string;
  /** The configuration of the Terragrunt unit that the root is. */
  readonly unitFile?: string | undefined;
  /** The directory of the roots file, if one gives the root its settings. */
  readonly rootsDirectory?: string | undefined;
  /** Texts to mask. */
  readonly secrets?: readonly string[] | undefined;
  /** Completes the project once it is loaded. */
  readonly complete?: (project: Project) => Project;
  /** For a file or directory of a working copy, the one that it is a copy of. Other paths stay as they are. */
  readonly originalOf?: ((file: string) => string) | undefined;
  /** Called after the plan, with its diagnostics. Returns further ones. */
  readonly finish?: ((diagnostics: readonly Diagnostic[]) => Promise<readonly Diagnostic[]>) | undefined;
}

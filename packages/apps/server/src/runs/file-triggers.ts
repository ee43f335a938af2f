import path from "node:path";
import { type FileIndex, isConfigurationFile, outsideReadPattern, pathAndParents, versionFilesOf } from "@landform/ci";
import { parseShape, shape } from "@landform/diagnostics";
import { matchesGlob } from "@landform/system";
import { settingOf } from "../store/workspace-settings.js";
import type { Workspace } from "../store/workspaces.js";

/** Which commits start runs in a workspace, by the API's names. */
export interface Triggers {
  readonly "file-triggers-enabled": boolean;
  readonly "speculative-enabled": boolean;
  readonly "queue-all-runs": boolean | undefined;
  readonly "trigger-prefixes": readonly string[];
  readonly "trigger-patterns": readonly string[];
  readonly directory: string;
}

/**
 * A workspace's trigger settings. Keep the order of the members: plans store them as text, and a change would replan
 * all.
 */
export function triggersOf(workspace: Pick<Workspace, "notes" | "workingDirectory">): Triggers {
  return {
    "file-triggers-enabled": settingOf(workspace, "file-triggers-enabled"),
    "speculative-enabled": settingOf(workspace, "speculative-enabled"),
    "queue-all-runs": settingOf(workspace, "queue-all-runs"),
    "trigger-prefixes": settingOf(workspace, "trigger-prefixes") ?? [],
    "trigger-patterns": settingOf(workspace, "trigger-patterns") ?? [],
    directory: normalizeRepositoryPath(workspace.workingDirectory),
  };
}

/** The workspace without its trigger patterns and prefixes. */
export function withoutFilter<T extends Pick<Workspace, "notes">>(workspace: T): T {
  return { ...workspace, notes: { ...workspace.notes, "trigger-patterns": [], "trigger-prefixes": [] } };
}

/** Whether a run's artifact `reach` shows that its remote modules read no file outside of the present working directory. */
export function showsDownloadsInside(
  { workingDirectory }: Pick<Workspace, "workingDirectory">,
  reach: Buffer | undefined,
): boolean {
  const expected = shape.object({
    workingDirectory: shape.oneOf(workingDirectory),
    downloadsMayLeave: shape.oneOf(false),
  });
  return parseShape(reach?.toString() ?? "", expected) !== undefined;
}

export interface Change {
  /** The changed files. Undefined if they are not known. */
  readonly files: readonly string[] | undefined;
  /** The index of the commit. Undefined if its files were refused. */
  readonly index: FileIndex | undefined;
  /** The values of the workspace's variables, which can name files. */
  readonly values: readonly string[];
  /** Whether an earlier run has shown that the remote modules read nothing outside the working directory. */
  readonly downloadsStayInside?: boolean;
}

/**
 * Whether a change needs a run. If the configuration may read unknown files, every change does, unless patterns or prefixes
 * list the files that count. A change in a called module always needs one.
 */
export function isAffected(triggers: Triggers, { files, index, values, downloadsStayInside }: Change): boolean {
  const { directory, "trigger-patterns": patterns, "trigger-prefixes": prefixes } = triggers;
  if (!triggers["file-triggers-enabled"] || files === undefined) return true;
  if (files.length === 0) return false;
  if (index === undefined) return true;
  const { modules, isComplete, mayReadOutside, callsRemoteModules } = index.estimateReadsOf(directory);
  const isListed = (file: string): boolean =>
    patterns.some((pattern) => matchesPattern(file, pattern)) ||
    prefixes.some(
      (prefix) => normalizeRepositoryPath(prefix) === "." || file.startsWith(normalizeRepositoryPath(prefix)),
    );
  // Whether a changed path is a parent of a module, as when it is a symbolic link to a directory.
  const isOnTheWay = (file: string): boolean => modules.some((module) => pathAndParents(module).includes(file));
  if (files.some((file) => isListed(file) || isOnTheWay(file))) return true;
  const called = modules.filter((module) => module !== directory);
  // If the workspace has trigger patterns, only they decide which non-configuration files in its directory count.
  const isOwn = (file: string): boolean =>
    patterns.length === 0
      ? pathAndParents(file).includes(directory)
      : isConfigurationFile(file) && path.posix.dirname(file) === directory;
  if (files.some((file) => isOwn(file) || pathAndParents(file).some((each) => called.includes(each)))) return true;
  // The commit lacks the workspace's directory, which another branch may add.
  if (!index.mayHave(directory)) return false;
  const pins = versionFilesOf(directory);
  if (files.some((file) => pins.includes(file))) return true;
  if (patterns.length + prefixes.length > 0) return !isComplete && files.some((file) => isConfigurationFile(file));
  if (callsRemoteModules && !downloadsStayInside) return true;
  return !isComplete || mayReadOutside || values.some((value) => outsideReadPattern.test(value));
}

/** Whether a file, or one of its parent directories, matches a trigger pattern. */
export function matchesPattern(file: string, pattern: string): boolean {
  return matchesGlob(file, path.posix.join(normalizeRepositoryPath(pattern), "**"));
}

function normalizeRepositoryPath(text: string): string {
  return path.posix.join(".", text.replaceAll("\\", "/")).replace(/\/$/, "");
}

import { z } from "zod";
import { type DialectName, dialectNames } from "../dialect-names.js";
import type { Changes } from "../store/changes.js";
import { settingSchemas, storedSettings } from "../store/workspace-settings.js";
import { dailyDriftSeconds, type WorkspaceSettings } from "../store/workspaces.js";
import { poolId } from "./chosen-pool.js";
import { members, only, switchable } from "./read-document.js";

const daySeconds = 24 * 3600;

export const dialectChoices: readonly (DialectName | "auto")[] = ["auto", ...dialectNames];

export const executionMode = z.enum(["remote", "local", "agent"]).optional();

/** The attributes that create or change a workspace, in the API and in the web page's form. */
export const workspaceAttributes = {
  ...settingSchemas,
  // Each of the rest changes several stored settings, or none.
  "execution-mode": executionMode,
  "agent-pool-id": poolId,
  operations: switchable,
  "setting-overwrites": members({ "execution-mode": switchable, "agent-pool": switchable }).optional(),
  "hyok-enabled": only(false),
  "assessments-enabled": z.boolean().optional(),
  "drift-interval-seconds": z
    .number()
    .int()
    .max(365 * daySeconds)
    .refine((seconds) => seconds === 0 || seconds >= 60, "Use 0 for no checks, or at least 60")
    .optional(),
};

export const workspaceForm = z.object(workspaceAttributes);

/** `before` is undefined for a new workspace. */
export function settingsOf(
  given: z.infer<typeof workspaceForm>,
  before?: WorkspaceSettings,
): Changes<WorkspaceSettings> {
  const isChecked = given["assessments-enabled"];
  const switchedInterval =
    isChecked === true ? before?.driftIntervalSeconds || dailyDriftSeconds : isChecked === false ? 0 : undefined;
  const { operations, "setting-overwrites": overwrites } = given;
  const switched = operations === undefined ? undefined : operations ? "remote" : "local";
  const leavesPool = given["agent-pool-id"] === "" && before?.executionMode === "agent";
  const mode = given["execution-mode"] ?? (given["agent-pool-id"] ? "agent" : leavesPool ? "remote" : switched);
  const hasOwnMode = overwrites?.["execution-mode"] ?? (mode === undefined ? undefined : true);
  return {
    ...storedSettings(given, before),
    executionMode: mode,
    inheritsExecutionMode: hasOwnMode === undefined ? undefined : !hasOwnMode,
    driftIntervalSeconds: given["drift-interval-seconds"] ?? switchedInterval,
  };
}

import path from "node:path";
import { z } from "zod";
import { type DialectName, dialectNames, isDialectName } from "../dialect-names.js";
import type { Changes } from "../store/changes.js";
import { dailyDriftSeconds, type WorkspaceSettings } from "../store/workspaces.js";
import { poolId } from "./chosen-pool.js";
import { members, only, pick, switchable } from "./read-document.js";

const daySeconds = 24 * 3600;

export const dialectChoices: readonly (DialectName | "auto")[] = ["auto", ...dialectNames];

export const executionMode = z.enum(["remote", "local", "agent"]).optional();

const paths = z.array(z.string().max(1000)).max(100).optional();

/** The first three only describe. The others say which commits of a connected repository start runs. */
const notes = {
  "source-name": z.string().max(1000).optional(),
  "source-url": z.string().max(1000).optional(),
  // No project has a time to destroy, so both values hold.
  "inherits-project-auto-destroy": switchable,
  "file-triggers-enabled": switchable,
  "queue-all-runs": switchable,
  "speculative-enabled": switchable,
  "trigger-prefixes": paths,
  "trigger-patterns": paths.refine(
    (patterns) => !patterns?.some((pattern) => /^!|[[{]/.test(pattern)),
    'This server supports only the wildcards "*", "**" and "?"',
  ),
};

/** The attributes that create or change a workspace, in the API and in the web page's form. */
export const workspaceAttributes = {
  ...notes,
  name: z
    .string()
    .regex(/^[\w-]{1,90}$/, 'Use up to 90 letters, digits, "-" and "_"')
    .optional(),
  description: z.string().max(1000).optional(),
  "execution-mode": executionMode,
  "agent-pool-id": poolId,
  operations: switchable,
  "setting-overwrites": members({ "execution-mode": switchable, "agent-pool": switchable }).optional(),
  "allow-destroy-plan": switchable,
  "auto-apply-run-trigger": switchable,
  "structured-run-output-enabled": switchable,
  "project-remote-state": switchable,
  "hyok-enabled": only(false),
  "auto-apply": z.boolean().optional(),
  "working-directory": z
    .string()
    .max(1000)
    // As in HCP Terraform, a leading slash stands for the top of the upload.
    .refine(
      (text) => !path.win32.isAbsolute(text.replace(/^\//, "")) && !text.split(/[/\\]/).includes(".."),
      "Use a path inside the upload",
    )
    .optional(),
  "terraform-version": z
    .string()
    .regex(/^(latest|[\d~>=<!][\w.,~>=<! -]{0,99})$/, 'Use "latest", a version or a constraint')
    .optional(),
  dialect: z
    .custom<DialectName | "auto">(
      (name) => name === "auto" || isDialectName(name),
      'Use "auto", or a dialect such as "tofu" or "terraform-1.14.0"',
    )
    .optional(),
  "global-remote-state": z.boolean().optional(),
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
  const { operations, "setting-overwrites": overwrites, "terraform-version": terraformVersion } = given;
  const switched = operations === undefined ? undefined : operations ? "remote" : "local";
  const leavesPool = given["agent-pool-id"] === "" && before?.executionMode === "agent";
  const mode = given["execution-mode"] ?? (given["agent-pool-id"] ? "agent" : leavesPool ? "remote" : switched);
  const hasOwnMode = overwrites?.["execution-mode"] ?? (mode === undefined ? undefined : true);
  return {
    name: given.name,
    description: given.description,
    executionMode: mode,
    inheritsExecutionMode: hasOwnMode === undefined ? undefined : !hasOwnMode,
    allowsDestroy: given["allow-destroy-plan"],
    autoAppliesTriggered: given["auto-apply-run-trigger"],
    hasStructuredLogs: given["structured-run-output-enabled"],
    sharesStateInProject: given["project-remote-state"],
    notes: { ...before?.notes, ...pick(given, notes) },
    autoApply: given["auto-apply"],
    workingDirectory: given["working-directory"],
    terraformVersion,
    pinsRelease: terraformVersion === undefined ? undefined : true,
    dialect: given.dialect,
    sharesState: given["global-remote-state"],
    driftIntervalSeconds: given["drift-interval-seconds"] ?? switchedInterval,
  };
}

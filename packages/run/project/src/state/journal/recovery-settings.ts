import { longestSeconds, readSeconds } from "@landform/backends";
import { type Diagnostic, DiagnosticList, type WithDiagnostics } from "@landform/diagnostics";
import { landformSwitch } from "../../landform-switch.js";
import type { Project } from "../../project.js";

/** How a run protects a remote state. `docs/reference/recovery.md` describes the settings. */
export interface RecoverySettings {
  /**
   * `recovery = false`, and no variable turns a part on again. The run then looks for side objects only if it knows of
   * some, and checks its lock only before a snapshot.
   */
  readonly isDeclined: boolean;
  /** `auto` uses side objects where they work, and snapshots elsewhere. */
  readonly remoteJournal: "auto" | "snapshots" | "off";
  /** The time between intermediate snapshots that carry the journal. */
  readonly snapshotIntervalMs: number;
  /** A large state gets a longer time than `snapshotIntervalMs`, unless the user has set that. */
  readonly spacesBySize: boolean;
  /** The time between other intermediate snapshots. */
  readonly persistIntervalMs: number;
  /** With `off` and `declined`, an edit of the state keeps no copy of it. With `off`, it also deletes earlier ones. */
  readonly stateCopies: "on" | "off" | "declined";
  /** 0: locks have no heartbeat, and none is taken over. */
  readonly leaseMs: number;
}

/** Whether `landform.hcl` has `recovery = false`, or had it when the project's saved plan was made. */
export async function declinesRecovery(project: Project): Promise<boolean> {
  return project.declinesRecovery ?? (await landformSwitch(project, "recovery")) === false;
}

/** `landform.hcl` chooses the defaults, and each environment variable overrides one of them. */
export async function recoverySettings(project: Project): Promise<WithDiagnostics<RecoverySettings>> {
  const { env } = project;
  const isOn = !(await declinesRecovery(project));
  const diags = new DiagnosticList();
  const milliseconds = (name: string, defaultMs: number) =>
    readSeconds(env, { name, defaultMs, leastSeconds: 0 }, diags);
  const mode = env.LANDFORM_REMOTE_JOURNAL || (isOn ? "auto" : "off");
  const isMode = mode === "auto" || mode === "snapshots" || mode === "off";
  if (!isMode) {
    const detail = `LANDFORM_REMOTE_JOURNAL must be "auto", "snapshots" or "off", not ${JSON.stringify(mode)}.`;
    diags.add({ severity: "error", summary: "Invalid environment variable", detail });
  }
  const copies = env.LANDFORM_STATE_COPIES || undefined;
  const isCopyMode = copies === "on" || copies === "off";
  if (copies !== undefined && !isCopyMode) {
    const detail = `LANDFORM_STATE_COPIES must be "on" or "off", not ${JSON.stringify(copies)}.`;
    diags.add({ severity: "error", summary: "Invalid environment variable", detail });
  }
  const persist = /^\d+$/.test(env.TF_STATE_PERSIST_INTERVAL ?? "") ? Number(env.TF_STATE_PERSIST_INTERVAL) : undefined;
  const persistIntervalMs = 1000 * Math.min(Math.max(20, persist ?? 0), longestSeconds);
  const leaseMs = milliseconds("LANDFORM_LOCK_LEASE", isOn ? 60_000 : 0);
  const defaultCopies = isOn ? "on" : "declined";
  const value = {
    isDeclined: !isOn && mode === "off" && copies !== "on" && leaseMs === 0,
    remoteJournal: isMode ? mode : "auto",
    snapshotIntervalMs: milliseconds("LANDFORM_SNAPSHOT_INTERVAL", persist === undefined ? 2000 : persistIntervalMs),
    spacesBySize: !env.LANDFORM_SNAPSHOT_INTERVAL,
    persistIntervalMs,
    stateCopies: isCopyMode ? copies : defaultCopies,
    leaseMs,
  } as const;
  return { value, diagnostics: diags.items };
}

/** Reports a warning while the run goes on. */
export type Notify = (warning: Diagnostic) => void;

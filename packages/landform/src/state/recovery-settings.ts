import type { Diagnostic, WithDiagnostics } from "@landform/diagnostics";
import type { Environment } from "@landform/system";

/** How a run protects a remote state. `docs/recovery.md` describes the environment variables. */
export interface RecoverySettings {
  /** `auto` uses side objects where they work, and snapshots elsewhere. */
  readonly remoteJournal: "auto" | "snapshots" | "off";
  /** The time between intermediate snapshots that carry the journal. */
  readonly snapshotIntervalMs: number;
  /** The time between other intermediate snapshots. */
  readonly persistIntervalMs: number;
  /** 0: locks have no heartbeat, and none is taken over. */
  readonly leaseMs: number;
  readonly backendTimeoutMs: number;
}

/** Longer delays overflow a timer. */
const longestSeconds = 2_000_000;

export function recoverySettings(env: Environment): WithDiagnostics<RecoverySettings> {
  const diagnostics: Diagnostic[] = [];
  const reject = (name: string, expected: string) => {
    const detail = `${name} must be ${expected}, not ${JSON.stringify(env[name])}.`;
    diagnostics.push({ severity: "error", summary: "Invalid environment variable", detail });
  };
  const milliseconds = (name: string, defaultMs: number, leastSeconds: number) => {
    const text = env[name] ?? "";
    if (text === "") return defaultMs;
    const seconds = /^\d+(\.\d+)?s?$/.test(text) ? Number.parseFloat(text) : Number.NaN;
    if (!(seconds >= leastSeconds)) reject(name, `a number of seconds, at least ${leastSeconds}`);
    return Number.isNaN(seconds) ? defaultMs : 1000 * Math.min(seconds, longestSeconds);
  };
  const mode = env.LANDFORM_REMOTE_JOURNAL || "auto";
  const isMode = mode === "auto" || mode === "snapshots" || mode === "off";
  if (!isMode) reject("LANDFORM_REMOTE_JOURNAL", '"auto", "snapshots" or "off"');
  const persist = /^\d+$/.test(env.TF_STATE_PERSIST_INTERVAL ?? "") ? Number(env.TF_STATE_PERSIST_INTERVAL) : undefined;
  const persistIntervalMs = 1000 * Math.min(Math.max(20, persist ?? 0), longestSeconds);
  const value = {
    remoteJournal: isMode ? mode : "auto",
    snapshotIntervalMs: milliseconds("LANDFORM_SNAPSHOT_INTERVAL", persist === undefined ? 2000 : persistIntervalMs, 0),
    persistIntervalMs,
    leaseMs: milliseconds("LANDFORM_LOCK_LEASE", 60_000, 0),
    backendTimeoutMs: milliseconds("LANDFORM_BACKEND_TIMEOUT", 120_000, 1),
  } as const;
  return { value, diagnostics };
}

/** Reports a warning while the run goes on. */
export type Notify = (warning: Diagnostic) => void;

export function formatSeconds(milliseconds: number): string {
  return `${Math.round(milliseconds / 1000)}s`;
}

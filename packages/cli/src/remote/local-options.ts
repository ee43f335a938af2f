import type { Diagnostic } from "@landform/diagnostics";
import type { FlagValues } from "../arguments/flags.js";
import type { changeLimitFlags } from "../arguments/limit-flags.js";
import { planFlags } from "../arguments/operation-flags.js";

/** The flags of `plan` or of `apply`. */
export interface RunFlags extends FlagValues<typeof planFlags>, Partial<FlagValues<typeof changeLimitFlags>> {
  readonly policy?: readonly string[];
  readonly summary?: boolean;
  readonly explain?: boolean;
  readonly "suppress-forget-errors"?: boolean;
  readonly "auto-approve"?: boolean;
  readonly "detailed-exitcode"?: boolean;
  readonly out?: string | undefined;
  readonly "generate-config-out"?: string | undefined;
}

const unsupported = [
  "exclude",
  "exclude-file",
  "minimal-refresh",
  "allow-deferral",
  "policy",
  "summary",
  "explain",
  "parallelism-for",
  "retry-for",
  "timeout-for",
  "suppress-forget-errors",
] as const;

/** An error for each option that a run cannot take to the server, and a warning for those that do no harm there. */
export function localOptionProblems(flags: RunFlags): readonly Diagnostic[] {
  const isGiven = (value: unknown) => (Array.isArray(value) ? value.length > 0 : Boolean(value));
  const refused = [
    ...unsupported.filter((name) => isGiven(flags[name])),
    ...(flags.parallelism === planFlags.parallelism.initial ? [] : ["parallelism"]),
  ];
  const ignored = [
    ...(flags.lock ? [] : ["lock=false"]),
    ...(["state", "state-out", "backup"] as const).filter((name) => isGiven(flags[name])),
  ];
  return [
    ...refused.map(
      (name): Diagnostic => ({
        severity: "error",
        summary: `-${name} option is not supported`,
        detail: `This workspace runs on its server, which does not take -${name}. Remove the option, or change the workspace's execution mode to "local".`,
      }),
    ),
    ...ignored.map(
      (name): Diagnostic => ({
        severity: "warning",
        summary: `-${name} has no effect`,
        detail: "This workspace runs on its server, which locks and stores the state itself.",
      }),
    ),
  ];
}

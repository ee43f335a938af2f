import type { Diagnostic } from "@landform/diagnostics";
import type { Terminal } from "../terminal.js";
import type { UnitMasker } from "./unit-masker.js";

/** The output of a command that lists stored addresses. */
export interface AddressList {
  readonly out: (text: string) => void;
  /** Call this after the command. */
  readonly warnings: () => readonly Diagnostic[];
}

/** Without `hides`, secret keys are printed, and only the warning tells of them. */
export function createAddressList({ mask }: UnitMasker, out: Terminal["out"], hides: boolean): AddressList {
  let hasSecretKeys = false;
  return {
    out(text) {
      const masked = mask(text);
      hasSecretKeys ||= masked !== text;
      out(hides ? masked : text);
    },
    warnings: () => (hasSecretKeys ? [hides ? keysHidden : keysPrinted] : []),
  };
}

const keysHidden: Diagnostic = {
  severity: "warning",
  summary: "Instance keys are hidden",
  detail: "They come from another unit's secret, or no current record rules that out. -show-sensitive shows them.",
};

const keysPrinted: Diagnostic = {
  severity: "warning",
  summary: "Instance keys may be secrets",
  detail:
    "Some of the printed keys come from another unit's secret, or no current record rules that out. Keep this output out of logs. -show-sensitive turns this warning off.",
};

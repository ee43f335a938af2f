import type { Diagnostic } from "@landform/diagnostics";
import { type Dialect, hasFeature } from "@landform/dialect";
import type { Plan } from "@landform/plan";

/** The error after a successful destroy that only forgot some objects, so that scripts do not take them for gone. */
export function forgottenInstances({ mode, changes }: Plan, dialect: Dialect): readonly Diagnostic[] {
  if (mode !== "destroy" || !hasFeature(dialect, "forgetErrors")) return [];
  if (!changes.some(({ change }) => change.action === "forget")) return [];
  const detail = `As requested, ${dialect.productName} has not deleted some remote objects that are no longer managed by this configuration. Those objects continue to exist in their remote system and so may continue to incur charges. Refer to the original plan for more information.\nTo suppress this error for the future 'destroy' runs, you can add the CLI flag "-suppress-forget-errors".`;
  return [{ severity: "error", summary: "Destroy was successful but left behind forgotten instances", detail }];
}

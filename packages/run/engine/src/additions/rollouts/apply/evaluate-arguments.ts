import type { Value } from "@landform/cty";
import { DiagnosticList } from "@landform/diagnostics";
import type { ApplyVertex } from "../../../graph/vertex.js";
import { evaluateConfig } from "../../../resource/evaluate-config.js";
import type { ConfiguredInstance } from "../../../resource/resource-block.js";
import { declaredInstance } from "../../../walk/apply/apply-instance.js";
import type { ApplyRun } from "../../../walk/apply/apply-run.js";

/**
 * Evaluate the arguments of a step's resource instance with the current values. Returns undefined if that fails. The
 * error is not reported here, because applying the step reports it.
 */
export async function evaluateArguments(
  step: ApplyVertex,
  run: ApplyRun,
): Promise<{ readonly instance: ConfiguredInstance; readonly config: Value } | undefined> {
  const ignored = new DiagnosticList();
  const instance = declaredInstance(step, run, ignored)?.instance;
  const config = instance && (await evaluateConfig(instance, ignored));
  return instance && config && { instance, config };
}

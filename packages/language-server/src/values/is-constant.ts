import { type Expression, functionCallsIn, traversalsIn } from "@landform/hcl";

/** Whether an expression has no references and no calls, so that a reader sees its value without help. */
export function isConstant(expression: Expression): boolean {
  return traversalsIn(expression).length === 0 && functionCallsIn(expression).length === 0;
}

import type { Rule } from "../rule.js";
import { typedVariables } from "./declarations/typed-variables.js";
import { evaluatedRules } from "./evaluated/index.js";

/** Every rule, in the order of the manual. Of two rules with the same finding, the first reports it. */
export const rules: readonly Rule[] = [typedVariables, ...evaluatedRules];

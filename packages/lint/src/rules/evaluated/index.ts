import type { Rule } from "../../rule.js";
import { changingValue } from "./changing-value.js";
import { impossibleComparison } from "./impossible-comparison.js";
import { quotedReference } from "./quoted-reference.js";
import { rejectedValue } from "./rejected-value.js";
import { unknownInstances } from "./unknown-instances.js";
import { unmarkedSecret } from "./unmarked-secret.js";
import { unusableValue } from "./unusable-value.js";

/** The rules that need values or types. */
export const evaluatedRules: readonly Rule[] = [
  impossibleComparison,
  unknownInstances,
  changingValue,
  quotedReference,
  rejectedValue,
  unusableValue,
  unmarkedSecret,
];

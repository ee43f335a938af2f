// Recognizes the differences from Terraform that remain with `exact = true`. docs/reference/known-differences.md lists them.
import { nameOfCall } from "./owners.mjs";

/** Each gets the outcomes `ours` and `theirs`, the command's `flags`, and the `differences` as sentences. */
const rules = {
  "Terraform reports a cycle": ({ theirs }) => theirs.applies.some(({ error }) => error?.startsWith("Cycle:")),

  "Terraform omits instances from a targeted apply"({ ours, theirs, flags }) {
    const [here, there] = [ours, theirs].map(({ calls }) => calls.map(nameOfCall));
    const omitted = here.filter((name) => !there.includes(name));
    const isTargeted = flags.some((flag) => flag.startsWith("-target"));
    return isTargeted && omitted.some((name) => name.endsWith("]")) && there.every((name) => here.includes(name));
  },

  "Terraform stores create_before_destroy for fewer objects": ({ differences }) =>
    differences.every((text) => text.startsWith("only landform has create_before_destroy")),
};

/** The name of the known difference that explains a comparison, if there is one. */
export const findKnownDifference = (comparison) => Object.keys(rules).find((name) => rules[name](comparison));

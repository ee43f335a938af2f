// Recognizes the differences from Terraform that remain with `exact = true`. Each rule is a row or a sentence of
// "What can affect your infrastructure" in docs/reference/known-differences.md. Anything else belongs in exceptions.mjs.
import { nameOfCall } from "./owners.mjs";

/** Each gets the outcomes `ours` and `theirs`, the commit's `graph`, the command's `flags`, and the `differences` as sentences. */
const rules = {
  "Terraform reports a cycle": ({ ours, theirs }) => hasCycle(theirs) && !hasCycle(ours),

  "Terraform omits instances from a targeted apply"({ ours, theirs, flags }) {
    return isTargeted(flags) && omitsOnly(ours, theirs, ({ owner }) => owner.endsWith("]"));
  },

  "Terraform leaves a deposed object in a targeted apply": ({ ours, theirs, flags, differences }) =>
    isTargeted(flags) &&
    omitsOnly(ours, theirs, ({ operation }) => operation === "delete") &&
    differences.some((text) => text.startsWith("only Terraform has deposed")),

  "Terraform drops an order of deletions between two providers": ({ graph, differences }) =>
    Boolean(graph.inner) && differences.every((text) => /^only Terraform starts delete .* before delete /.test(text)),

  "Terraform stores create_before_destroy for fewer objects": ({ differences }) =>
    differences.every((text) => text.startsWith("only landform has create_before_destroy")),
};

const hasCycle = ({ applies }) => applies.some(({ error }) => error?.startsWith("Cycle:"));
const isTargeted = (flags) => flags.some((flag) => flag.startsWith("-target"));

/** Whether Terraform makes landform's writes, except some of those that `isOmitted` accepts. */
function omitsOnly(ours, theirs, isOmitted) {
  const onlyIn = (one, other) =>
    one.calls.filter((call) => !other.calls.some((each) => nameOfCall(each) === nameOfCall(call)));
  const omitted = onlyIn(ours, theirs);
  return omitted.length > 0 && omitted.every(isOmitted) && onlyIn(theirs, ours).length === 0;
}

/** The name of the known difference that explains a comparison, if there is one. */
export const findKnownDifference = (comparison) => Object.keys(rules).find((name) => rules[name](comparison));

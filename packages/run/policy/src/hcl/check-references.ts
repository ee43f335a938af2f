import { type DiagnosticSink, formatRange } from "@landform/diagnostics";
import { didYouMean, type Expression, type Traversal, traversalsIn } from "@landform/hcl";
import { problem } from "./decode.js";
import { checkCall } from "./functions.js";
import { inputsNamed, localsNamed, nameIn } from "./names.js";
import type { Input, Local, Place, PolicySet, SharedNames } from "./policy-set.js";
import { metaNames, subjectNames } from "./subject-values.js";

type Names = SharedNames & Pick<PolicySet, "hostedMeta">;

/** Far beyond real policies, and far below the stack's limit. */
const longestChain = 200;

/** Finds wrong names and cycles before anything is judged, so that no `core::try` or filter hides them. */
export class ReferenceCheck {
  readonly #names: Names;
  readonly #diags: DiagnosticSink;
  readonly #reads = new Map<Local, ReadonlySet<string>>();
  readonly #open = new Set<Local>();

  constructor(names: Names, diags: DiagnosticSink) {
    this.#names = names;
    this.#diags = diags;
  }

  /** Returns which of `attrs`, `prior_attrs` and `meta` the expression reads, also through locals. */
  expression(expression: Expression, place: Place): ReadonlySet<string> {
    const traversals = traversalsIn(expression, (call) => checkCall(call, expression, this.#diags));
    return new Set(traversals.flatMap((traversal) => [...this.#reference(traversal, place)]));
  }

  local(local: Local): ReadonlySet<string> {
    const known = this.#reads.get(local);
    if (known !== undefined) return known;
    if (this.#open.has(local) || this.#open.size > longestChain) {
      const detail = this.#open.has(local)
        ? `local.${local.name} depends on itself. Remove one of the references.`
        : `local.${local.name} ends a chain of over ${longestChain} local values. Shorten it.`;
      this.#diags.add(problem("Local value cannot be computed", detail, local.range));
      return new Set();
    }
    this.#open.add(local);
    const reads = this.expression(local.expression, local.place);
    this.#open.delete(local);
    this.#reads.set(local, reads);
    return reads;
  }

  #reference(traversal: Traversal, place: Place): Iterable<string> {
    const { root, steps, range } = traversal;
    const name = nameIn(steps[0]);
    if (root === "local") {
      const local = this.#only(traversal, localsNamed(name ?? "", place, this.#names));
      return local === undefined ? [] : this.local(local);
    }
    if (root === "input") {
      this.#only(traversal, inputsNamed(name ?? "", place, this.#names));
      return [];
    }
    const kind = place.policy?.kind;
    const available = kind === undefined ? [] : subjectNames[kind];
    if (kind === undefined || !available.includes(root)) {
      const where = kind === undefined ? "Outside a policy" : `In a ${kind} policy`;
      const detail = `There is no "${root}" here. ${where}, a reference starts with one of: ${[...available, "input", "local"].join(", ")}.`;
      this.#diags.add(problem("Invalid reference", detail, range));
      return [];
    }
    const ofMeta = [...metaNames[kind], ...Object.keys(this.#names.hostedMeta)];
    if (root === "meta" && name !== undefined && !ofMeta.includes(name)) {
      const detail = ["tfe_stack", "tfe_workspace"].includes(name)
        ? `meta.${name} is known only to policies that are uploaded to a landform server. Read an input instead.`
        : `In a ${kind} policy, meta has no "${name}". It has: ${ofMeta.join(", ")}.`;
      this.#diags.add(problem("Invalid reference", detail, range));
    }
    return [root];
  }

  #only<T extends Local | Input>({ root, steps, range }: Traversal, found: readonly T[]): T | undefined {
    const [first, second] = found;
    if (first !== undefined && second === undefined) return first;
    const name = nameIn(steps[0]);
    const declared = root === "local" ? this.#names.sharedLocals : this.#names.sharedInputs;
    let detail = `Write the name after "${root}", as in ${root}.example.`;
    if (first !== undefined && second !== undefined) {
      detail = `${root}.${first.name} is declared both at ${formatRange(first.range)} and at ${formatRange(second.range)}. Rename one of them.`;
    } else if (name !== undefined) {
      detail = `${root}.${name} is not declared.${didYouMean(name, [...declared.keys()])}`;
    }
    this.#diags.add(problem("Invalid reference", detail, range));
    return undefined;
  }
}

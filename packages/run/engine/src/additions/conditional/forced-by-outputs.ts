import { formatAbsResourceInstance, formatConfigResource, formatModuleInstance } from "@landform/addrs";
import { isWhollyKnown, type Path, type Value, valuesEqual } from "@landform/cty";
import { memoize } from "@landform/diagnostics";
import { isReplace, type ResourceInstanceChange } from "@landform/plan";
import type { ConfigVertex, ResourceVertex } from "../../graph/vertex.js";
import { valueAt } from "../../resource/value-at.js";
import type { PlanRun } from "../../walk/plan/plan-run.js";
import { argumentsAt, ChangedBlocks } from "../common/changed-blocks.js";
import type { Sources } from "../common/value-sources.js";
import { mayStayEqual, readsOutputs } from "./forcing-values.js";

type Change = ResourceInstanceChange;

/**
 * The addresses of the unconditional replacements that are planned only because outputs of other root modules are still
 * unknown. Once those roots are applied, a new plan may keep these objects. Call this after the conditional
 * replacements have been marked.
 */
export function replacementsForcedByOutputs(vertices: readonly ConfigVertex[], run: PlanRun): readonly string[] {
  const { results, context, schemas, facts, variables } = run;
  const unconditional = results.changes.filter((each) => isReplace(each.change.action) && each.condition === undefined);
  if (unconditional.length === 0) return [];
  const unknownVariables = [...variables].flatMap(([name, { value }]) => (isWhollyKnown(value) ? [] : name));
  if (unknownVariables.length === 0 && !results.changes.some(readsOutputs)) return [];
  const { config, dialect } = context;
  const blocks = new ChangedBlocks(results.changes, vertices, { config, dialect, schemas, facts });
  const outputs = new UnknownOutputs(blocks, unknownVariables);
  return unconditional.filter(outputs.force).map(({ address }) => formatAbsResourceInstance(address));
}

/**
 * Traces which unknown values in a plan come from the outputs of other root modules. Those outputs enter the plan as
 * input variables, or through data sources such as `terraform_remote_state`.
 */
class UnknownOutputs {
  readonly #blocks: ChangedBlocks;
  readonly #variables: readonly string[];

  constructor(blocks: ChangedBlocks, variables: readonly string[]) {
    this.#blocks = blocks;
    this.#variables = variables;
  }

  /** Whether unknown outputs of other root modules are the only reason for this replacement. */
  readonly force = memoize((planned: Change): boolean => {
    const isForced =
      planned.reason === "replace_by_triggers"
        ? this.#fireTriggers(planned)
        : planned.reason === "replace_because_cannot_update";
    if (!isForced || !mayStayEqual(planned, this.#blocks)) return false;
    return argumentsAt(planned.requiredReplace).every((name) =>
      this.#isSetFromReferences(planned, name) ? this.#reachArgument(planned, name) : this.#reachChange(planned),
    );
  });

  /**
   * Whether an element of the block's `replace_triggered_by` may fire only because of unknown outputs, while no other
   * element is sure to fire.
   */
  #fireTriggers(planned: Change): boolean {
    const block = this.#blocks.blockOf(planned);
    if (block === undefined) return false;
    const module = formatModuleInstance(planned.address.module);
    const { paths } = this.#blocks.sources.ofExpressions(block.module, block.config.lifecycle.replaceTriggeredBy);
    const triggers = [...paths].flatMap(([source, own]) =>
      this.#changesOf(source)
        .filter(({ address }) => formatModuleInstance(address.module) === module)
        .filter(({ change }) => change.action === "update" || isReplace(change.action))
        .flatMap((change) => own.map((path) => ({ change, outcome: this.#outcomeOfTrigger(change, path) }))),
    );
    // With `count` or `for_each`, the trigger may refer to another instance than the one that changes, so only a change
    // without an instance key is sure to fire it.
    const isSure = triggers.some(({ change, outcome }) => outcome === "fires" && change.address.key === undefined);
    return !isSure && triggers.some(({ outcome }) => outcome === "depends on outputs");
  }

  #outcomeOfTrigger(source: Change, path: Path): "fires" | "may rest" | "depends on outputs" {
    const { action, before, after } = source.change;
    if (isReplace(action) && path.length === 0) return this.force(source) ? "depends on outputs" : "fires";
    const [old, planned] = [valueAt(before, path), valueAt(after, path)];
    const differs = old !== undefined && planned !== undefined && valuesEqual(old, planned) === false;
    const mayStay = !differs || (isReplace(action) && this.force(source));
    if (mayStay && this.#reachValue(source, path)) return "depends on outputs";
    return differs || path.length === 0 || planned?.kind === "unknown" ? "fires" : "may rest";
  }

  /** Whether the planned value at `path` is unknown, and unknown outputs of other root modules may be the cause. */
  #reachValue(planned: Change, path: Path): boolean {
    const { action, after } = planned.change;
    if (isWhollyKnown(nearestValue(after, path))) return false;
    if (readsOutputs(planned)) return true;
    const [name] = argumentsAt([path]);
    if (isReplace(action) && this.force(planned)) return true;
    // A new object's computed attributes are unknown in every plan, so for a new object only the argument's own
    // expression counts.
    const isNew = action === "create" || isReplace(action);
    return name !== undefined && isNew ? this.#reachArgument(planned, name) : this.#reachChange(planned);
  }

  /**
   * Whether unknown outputs flow into any argument of the change. For a data source, it also counts if they flow into a
   * change that the read waits for.
   */
  readonly #reachChange = memoize((planned: Change): boolean => {
    if (this.#blocks.allSourcesOf(planned).some(this.#reachSources)) return true;
    const awaited = planned.change.action === "read" ? this.#blocks.dependenciesOf(planned) : [];
    return awaited.some((block) => this.#blocks.changesOf(block).some((change) => this.#reachValue(change, [])));
  });

  #reachArgument(planned: Change, name: string): boolean {
    return this.#sourcesOf(planned, name).some(this.#reachSources);
  }

  readonly #reachSources = memoize(
    ({ variables, paths }: Sources): boolean =>
      this.#variables.some((name) => variables.has(name)) ||
      [...paths].some(([block, own]) =>
        this.#changesOf(block).some((change) => own.some((path) => this.#reachValue(change, path))),
      ),
  );

  /**
   * Whether the argument `name` refers to other resources or to variables. If it does not and is still unknown, the
   * provider computes it, possibly from the other arguments.
   */
  #isSetFromReferences(planned: Change, name: string): boolean {
    return this.#blocks.sourcesOf(planned, [name]).some(({ paths, variables }) => paths.size + variables.size > 0);
  }

  #sourcesOf(planned: Change, name: string): readonly Sources[] {
    return [...this.#blocks.sourcesOf(planned, [name]), ...this.#blocks.elementSourcesOf(planned)];
  }

  #changesOf({ address }: ResourceVertex): readonly Change[] {
    return this.#blocks.changesOf(formatConfigResource(address));
  }
}

/** The value at `path`, or else the innermost value on the way there, such as a collection that is unknown as a whole. */
function nearestValue(object: Value, path: Path): Value {
  return path.length === 0 ? object : (valueAt(object, path) ?? nearestValue(object, path.slice(0, -1)));
}

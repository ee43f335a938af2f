import { formatAbsResourceInstance } from "@landform/addrs";
import { asMap, getAttribute, isWhollyKnown, rawEquals, type Value } from "@landform/cty";
import { abridge, type Diagnostic, DiagnosticList } from "@landform/diagnostics";
import { commandFor } from "@landform/dialect";
import { errorAt } from "../../../diagnostics.js";
import type { BuiltApplyGraph } from "../../../graph/build-apply-graph.js";
import type { ApplyVertex } from "../../../graph/vertex.js";
import { planChange } from "../../../resource/plan-change.js";
import { readStored } from "../../../resource/read-stored.js";
import type { ApplyRun } from "../../../walk/apply/apply-run.js";
import { blocksIn, ChangedBlocks } from "../../common/changed-blocks.js";
import { unmarked } from "../../common/object-names.js";
import { evaluateArguments } from "./evaluate-arguments.js";

/**
 * Detects objects that a rollout has given outdated values. A step in an early wave may refer to a member of a later
 * wave, such as a peer's IP address, and that value may change afterwards.
 */
export class EarlyArguments {
  readonly #run: ApplyRun;
  readonly #given = new Map<ApplyVertex, Value>();

  constructor(run: ApplyRun) {
    this.#run = run;
  }

  /**
   * Remember the arguments that `step` is about to be applied with. Returns false if one is still unknown, because it
   * refers to an object that does not exist yet.
   */
  async record(step: ApplyVertex): Promise<boolean> {
    const config = (await evaluateArguments(step, this.#run))?.config;
    if (config === undefined) return true;
    if (step.resource.config.mode === "managed") this.#given.set(step, config);
    return isWhollyKnown(config);
  }

  /**
   * Call this after the last wave. Returns an error that lists the objects whose arguments have changed since they were
   * applied, so that the next plan will change them again.
   */
  async findOutdated({ configVertices, input, facts }: BuiltApplyGraph): Promise<readonly Diagnostic[]> {
    if (this.#given.size === 0) return [];
    const { plan, context, limiter, isStopping } = this.#run;
    const blocks = new ChangedBlocks(plan.changes, configVertices, { ...input, facts });
    const steps = [...this.#given];
    const found = await Promise.all(
      steps.map(([step, given]) => limiter.run(async () => (isStopping() ? [] : this.#outdated(step, given, blocks)))),
    );
    const outdated = steps.flatMap(([step], index) => (found[index]?.length ? [{ step, names: found[index] }] : []));
    const [first] = outdated;
    if (first === undefined) return [];
    const lines = outdated.map(
      ({ step, names }) => `${formatAbsResourceInstance(step.change.address)}: ${names.join(", ")}`,
    );
    const detail = `All planned changes are made. But these objects were changed in an early wave of the rollout, so they still have old values from instances that changed in a later wave:\n\n  ${abridge(lines, 10).join("\n  ")}\n\nTo update them, run "${commandFor(context.dialect.target)} apply" again. To avoid this, give their block its own rollout, below that of the members.`;
    return [errorAt(first.step.resource.config.range, "Objects have old values of other members", detail)];
  }

  /**
   * The names of the arguments that now evaluate to other values than those `given` to the provider. Empty if the
   * provider would plan no change for the new values.
   */
  async #outdated(step: ApplyVertex, given: Value, blocks: ChangedBlocks): Promise<readonly string[]> {
    const now = await evaluateArguments(step, this.#run);
    const stored = this.#run.working.getObject(step.change.address);
    if (now === undefined || stored === undefined) return [];
    const [before, after] = [unmarked(given), unmarked(now.config)];
    const names = [...asMap(after).keys()]
      .filter((name) => !rawEquals(getAttribute(before, name), getAttribute(after, name)))
      // Ignore an argument that refers to no resource, such as `timestamp()`: no later wave has caused its difference.
      .filter(
        (name) =>
          blocksIn([...blocks.sourcesOf(step.change, [name]), ...blocks.elementSourcesOf(step.change)]).length > 0,
      );
    if (names.length === 0) return [];
    const ignored = new DiagnosticList();
    const prior = await readStored(now.instance, stored, ignored);
    const next = prior && (await planChange(now.instance, prior, now.config, {}, ignored));
    return next?.change.action === "no-op" ? [] : names;
  }
}

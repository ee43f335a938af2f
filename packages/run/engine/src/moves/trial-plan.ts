import { formatAbsProviderConfig, formatInstanceKey } from "@landform/addrs";
import { attributeStep, type Value } from "@landform/cty";
import { DiagnosticList, type DiagnosticSink } from "@landform/diagnostics";
import { traversalsIn } from "@landform/hcl";
import { type Change, differingLeaves, type Leaves, leavesOf, type ResourceInstanceChange } from "@landform/plan";
import type { LiveModules } from "../evaluate/live-modules.js";
import { writtenAt } from "../evaluate/written-argument.js";
import type { Effect } from "../resource/findings.js";
import type { FoundObject } from "../resource/found-object.js";
import { withoutIgnoredChanges } from "../resource/ignore-by-rules.js";
import { type InstanceFindings, type InstanceHistory, planManaged } from "../resource/plan-managed.js";
import { presentObject } from "../resource/present-object.js";
import type { ConfiguredInstance, ResourceInstance } from "../resource/resource-block.js";
import { storedForm } from "../resource/stored-form.js";
import type { MoveTrial, PlanRun } from "../walk/plan/plan-run.js";
import type { Fit, Obstacle, Orphan, Vacancy } from "./candidates.js";
import { obstacleIn } from "./obstacles.js";
import { OrphanPool, type Tier } from "./orphan-pool.js";
import { keptParts, theOnly } from "./tie-breakers.js";

/** What the plans of one search share. */
export interface SearchMemory {
  /** Every orphan that a plan has met, by address, with the pool that it belongs to. Undefined if the object is gone. */
  readonly orphans: Map<string, { readonly orphan: Orphan; readonly pool: string } | undefined>;
  /** Whether to ask providers what the orphans look like now. */
  readonly refresh: boolean;
  /** By the name of a vacancy: the orphan that was last chosen for it. */
  readonly lastChosen: Map<string, Orphan>;
  /** The addresses at which an implied move puts an object that would be replaced there. A `moved` block can overrule it. */
  readonly displaced: Set<string>;
  /** Nothing can move to an address that has an object in the stored state, even one that a refresh finds gone. */
  readonly isOccupied: (instance: ResourceInstance) => boolean;
}

/** The provider is asked about this many orphans for one vacancy. Of a larger tier, one stands for all. */
const maxQuestions = 16;

/** The provider's plan for an orphan at a vacancy, without replacement. */
interface Answer {
  readonly findings: InstanceFindings;
  readonly change: Change;
  /** As in `Vacancy`. */
  readonly ignored: readonly string[];
}

/**
 * One plan walk of a search for moves. It collects the orphans in place of planning their destruction, and asks the
 * provider how the orphans of earlier walks would fit each new instance. It then plans on with the likeliest, so that
 * one walk reaches dependents at any depth.
 */
export class TrialPlan implements MoveTrial {
  readonly vacancies: Vacancy[] = [];
  /** The instances that the configuration declares, once the walk has met a vacancy. */
  modules: LiveModules | undefined;
  readonly #memory: SearchMemory;
  readonly #choices: ReadonlyMap<string, Orphan | undefined>;
  readonly #pools: ReadonlyMap<string, OrphanPool>;
  readonly #labels = new WeakMap<Tier["orphans"], readonly ReadonlyMap<string, readonly Orphan[]>[]>();

  /** `choices` overrule the guesses, by the name of a vacancy. */
  constructor(memory: SearchMemory, choices: ReadonlyMap<string, Orphan | undefined>) {
    this.#memory = memory;
    this.#choices = choices;
    const known = [...memory.orphans].sort(([a], [b]) => (a < b ? -1 : 1)).flatMap(([, entry]) => entry ?? []);
    this.#pools = new Map(
      Array.from(
        Map.groupBy(known, ({ pool }) => pool),
        ([pool, members]) => [pool, new OrphanPool(members.map(({ orphan }) => orphan))],
      ),
    );
  }

  isDisplaced(name: string): boolean {
    return this.#memory.displaced.has(name);
  }

  async meetOrphan(instance: ResourceInstance, found: FoundObject, diags: DiagnosticSink): Promise<void> {
    const { orphans, refresh } = this.#memory;
    const { address, name } = instance;
    if (orphans.has(name)) return;
    const present = await presentObject(instance, found, { refresh }, diags);
    if (present === undefined) return;
    const { current } = present;
    const stored = current && storedForm(instance, current, diags);
    const orphan = current && stored && { address, name, stored, leaves: leavesOf(current.value) };
    orphans.set(name, orphan && { orphan, pool: poolOf(instance) });
  }

  async planNew(
    instance: ConfiguredInstance,
    history: InstanceHistory,
    run: PlanRun,
    diags: DiagnosticSink,
  ): Promise<InstanceFindings> {
    const { address, name } = instance;
    const { stored } = history;
    if (stored !== undefined) {
      await this.meetOrphan(instance, { ...history, stored }, diags);
      const vacant = { ...history, stored: undefined, readAhead: undefined, previousAddress: address, move: undefined };
      return this.planNew(instance, vacant, run, diags);
    }
    const creation = await planManaged(instance, history, run.options, diags);
    const pool = this.#pools.get(poolOf(instance));
    const planned = pool && changeIn(creation.effects)?.change.after;
    const isOccupied = this.#memory.isOccupied(instance) && !this.isDisplaced(name);
    if (pool === undefined || planned === undefined || isOccupied) return creation;
    this.modules = run.modules;
    const answers = new Map<Orphan, Answer>();
    const obstacles = new Map<Orphan, Obstacle>();
    const ask = async (orphan: Orphan): Promise<Answer | undefined> => {
      const moved = await planAsMoved(
        instance,
        { ...history, stored: orphan.stored, previousAddress: orphan.address },
        run,
      );
      if (moved === undefined) return undefined;
      const { findings, planned: asMoved } = moved;
      const { change } = asMoved;
      const obstacle = obstacleIn(asMoved);
      if (obstacle !== undefined) obstacles.set(orphan, obstacle);
      if (change.action !== "no-op" && change.action !== "update") return undefined;
      const answer = { findings, change, ignored: ignoredAttributes(instance, change.before, planned) };
      answers.set(orphan, answer);
      return answer;
    };
    const leaves = leavesOf(planned);
    const tiers = pool.tiers(leaves);
    const fits = await this.#fits(instance, tiers, ask);
    const assumed = this.#choices.has(name) ? this.#choices.get(name) : this.#guessAmongBest(instance, fits);
    const answer = assumed && answers.get(assumed);
    const nearest = tiers[0]?.orphans.size === 1 ? [...tiers[0].orphans][0] : undefined;
    const updates = answer?.change.action === "update" ? updatedAttributes(answer.change) : undefined;
    const ignored = answer?.ignored ?? [];
    const traits = { texts: writtenTexts(instance, leaves), secretPaths: generatedSecrets(instance, leaves) };
    this.vacancies.push({
      address,
      name,
      leaves,
      ...traits,
      fits,
      obstacles,
      nearest,
      assumed: answer && assumed,
      updates,
      ignored,
    });
    return answer?.findings ?? creation;
  }

  /** Nearer tiers first. After one that needs no update, no other can fit as well. */
  async #fits(
    instance: ResourceInstance,
    tiers: readonly Tier[],
    ask: (orphan: Orphan) => Promise<Answer | undefined>,
  ): Promise<readonly Fit[]> {
    const fits: Fit[] = [];
    let questions = 0;
    for (const tier of tiers) {
      const groups =
        tier.orphans.size > maxQuestions ? [tier.orphans] : Array.from(tier.orphans, (orphan) => new Set([orphan]));
      let hasExactFit = false;
      for (const orphans of groups) {
        const sample = this.#sampleOf(orphans, instance);
        const answer = sample && (await ask(sample));
        const isExact = answer?.change.action === "no-op" && answer.ignored.length === 0;
        if (answer !== undefined) fits.push({ orphans, cost: costOf(answer.change, tier), isExact });
        hasExactFit ||= answer?.change.action === "no-op";
      }
      questions += groups.length;
      if (hasExactFit || questions >= maxQuestions) break;
    }
    return fits;
  }

  #sampleOf(orphans: Tier["orphans"], instance: ResourceInstance): Orphan | undefined {
    const chosen = this.#memory.lastChosen.get(instance.name);
    if (chosen !== undefined && orphans.has(chosen)) return chosen;
    const [first] = orphans;
    return this.#guess(orphans, instance) ?? first;
  }

  #guessAmongBest(instance: ResourceInstance, fits: readonly Fit[]): Orphan | undefined {
    const lowest = Math.min(...fits.map(({ cost }) => cost));
    const best = fits.filter(({ cost }) => cost === lowest).map(({ orphans }) => orphans);
    return this.#guess(theOnly(best) ?? new Set(best.flatMap((orphans) => [...orphans])), instance);
  }

  #guess(orphans: Tier["orphans"], { address }: ResourceInstance): Orphan | undefined {
    if (orphans.size <= 1) return [...orphans][0];
    const indexes =
      this.#labels.get(orphans) ?? keptParts.map((label) => Map.groupBy(orphans, (orphan) => label(orphan.address)));
    this.#labels.set(orphans, indexes);
    return keptParts.map((label, at) => theOnly(indexes[at]?.get(label(address)) ?? [])).find(Boolean);
  }
}

/** An object never moves to another provider configuration, which may mean another region or account. */
function poolOf({ block: { typeName, provider } }: ResourceInstance): string {
  return `${typeName} ${formatAbsProviderConfig(provider.address)}${formatInstanceKey(provider.key)}`;
}

async function planAsMoved(
  instance: ConfiguredInstance,
  history: InstanceHistory,
  { options }: PlanRun,
): Promise<{ readonly findings: InstanceFindings; readonly planned: ResourceInstanceChange } | undefined> {
  const diags = new DiagnosticList();
  const findings = await planManaged(instance, history, { ...options, refresh: false }, diags);
  const planned = changeIn(findings.effects);
  return planned === undefined || diags.hasErrors ? undefined : { findings, planned };
}

function changeIn(effects: readonly Effect[]): ResourceInstanceChange | undefined {
  return effects.find((effect) => effect.kind === "change")?.change;
}

/** What the provider would change weighs more than any difference that it ignores. */
function costOf({ action, before, after }: Change, { distance }: Tier): number {
  if (action === "no-op") return distance;
  const planned = leavesOf(after);
  // A changed value is two leaves, the old and the new. One that becomes unknown counts the same.
  const changes = 1 + differingLeaves(planned, leavesOf(before)).length + 2 * planned.unknown.length;
  return changes * 2 ** 20 + distance;
}

/** Those that merely become unknown are named only if no other changes. */
function updatedAttributes({ before, after }: Change): readonly string[] {
  const planned: Leaves = leavesOf(after);
  const paths = differingLeaves(planned, leavesOf(before)).map(({ path }) => path);
  return attributesOf(paths.length > 0 ? paths : planned.unknown);
}

/** Where `ignore_changes` keeps a value of `orphan` although a new object would get another. */
function ignoredAttributes(instance: ConfiguredInstance, orphan: Value, created: Value): readonly string[] {
  const kept = withoutIgnoredChanges(instance, orphan, created, undefined);
  if (kept === created) return [];
  const { known } = leavesOf(kept);
  return attributesOf([...leavesOf(created).known].flatMap(([id, { path }]) => (known.has(id) ? [] : path)));
}

function writtenTexts({ config }: ConfiguredInstance, { known }: Leaves): Vacancy["texts"] {
  return [...known].flatMap(([id, { path, text }]) => {
    const isText = text !== "" && id === `${path}string ${text}`;
    const written = isText ? writtenAt(config.body, [attributeStep(attributeOf(path))]) : undefined;
    const isConstant = written?.part !== undefined && traversalsIn(written.part.expression).length === 0;
    return written === undefined ? [] : { id, text, isConstant };
  });
}

function generatedSecrets({ block }: ConfiguredInstance, { unknown }: Leaves): readonly string[] {
  return unknown.filter((path) => {
    const attribute = block.schema.block.attributes.get(attributeOf(path));
    return attribute?.sensitive === true && attribute.computed === true;
  });
}

function attributesOf(leafPaths: readonly string[]): readonly string[] {
  return [...new Set(leafPaths.map(attributeOf))].sort();
}

function attributeOf(leafPath: string): string {
  return leafPath.slice(0, leafPath.indexOf("\0"));
}

import {
  type AbsResourceInstance,
  compareAbsResourceInstances,
  formatAbsResource,
  formatAbsResourceInstance,
} from "@landform/addrs";
import { compareStrings } from "@landform/cty";
import { type Diagnostic, hasErrors, type WithDiagnostics } from "@landform/diagnostics";
import { isReplace } from "@landform/plan";
import type { OperationContext, PlanRequest } from "../operation.js";
import { plan } from "../operations/plan.js";
import { type Moves, moveObjects } from "../refactoring/move-objects.js";
import type { Obstacle, Orphan, Vacancy } from "./candidates.js";
import {
  type CallTrial,
  conflictingPairs,
  type TriedCall,
  tryCalls,
  validCalls,
  worthwhileCalls,
} from "./component-calls.js";
import type { Crowd } from "./component-crowd.js";
import { displacedObjects } from "./displaced-objects.js";
import { Evidence } from "./evidence.js";
import { probeChoices, referredOrphans, type Walked } from "./follow-references.js";
import { type Matching, matchPairs } from "./match-pairs.js";
import { type MovedBlock, movedBlocks } from "./moved-blocks.js";
import { obstaclesBetween } from "./obstacles.js";
import { type ComponentMove, type RenamedComponent, renamedComponents } from "./renamed-components.js";
import type { Pair } from "./tie-breakers.js";
import { type SearchMemory, TrialPlan } from "./trial-plan.js";
import { carries, undecidedBlocks } from "./undecided-blocks.js";

export type MovesRequest = Pick<PlanRequest, "priorState" | "variables" | "refresh" | "backend" | "allowDeferral">;

export interface FoundMoves {
  /** To be added to the root module. None if planning failed. */
  readonly blocks: readonly MovedBlock[];
  /** The objects that those blocks keep. */
  readonly pairs: readonly MovedObject[];
  /**
   * Objects that would fit several of the new addresses equally well, or the reverse. An entry with one address on each
   * side is a pair that fits, but that nothing shows to be one object.
   */
  readonly ambiguous: readonly { readonly from: Addresses; readonly to: Addresses }[];
  /** The blocks for the entries of `ambiguous` that are pairs. A module that moves as a whole has one. */
  readonly undecided: readonly MovedBlock[];
  /** What a plan with the blocks still destroys, and what it still replaces. None if planning failed. */
  readonly destroyed: Addresses;
  readonly replaced: Addresses;
  /** The components that seem to be renamed. Only the user can decide that. */
  readonly components: readonly FoundComponent[];
  readonly crowd: Crowd;
  /** Why objects that the plan still destroys cannot move to the addresses that they resemble. */
  readonly obstacles: readonly Obstacle[];
}

interface FoundComponent extends ComponentMove {
  /** Its call keeps every member, or leaves some in `obstacles`, or fits no better than another call. */
  readonly verdict: "keeps" | "replaces" | "tied";
  /** The old addresses of the objects that the call moves. */
  readonly objects: Addresses;
}

type Addresses = readonly AbsResourceInstance[];

interface MovedObject {
  readonly from: AbsResourceInstance;
  readonly to: AbsResourceInstance;
  /** Set if the object is also updated: the attributes that change. */
  readonly updates: readonly string[] | undefined;
  /** The attributes in which it differs from its new configuration, but whose changes are ignored. */
  readonly ignored: readonly string[];
}

/** After this many plans that contradict their own guesses, pairs are only dropped, which has to end. */
const maxCorrections = 8;

/** Find the `moved` blocks that would turn a plan's destructions and creations into moves. Nothing is changed. */
export async function findMoves(
  context: OperationContext,
  request: MovesRequest,
): Promise<WithDiagnostics<FoundMoves | undefined>> {
  const search = new Search(context, request);
  const settled = await search.run();
  const { diagnostics } = search;
  if (settled === undefined) return { value: undefined, diagnostics };
  const { pairs: matched, ties, doubtful, modules } = settled;
  const ambiguous = [
    ...ties.map(({ orphans, vacancies }) => ({ from: sorted(orphans), to: sorted(vacancies) })),
    ...doubtful.map(([vacancy, orphan]) => ({ from: [orphan.address], to: [vacancy.address] })),
  ];
  const open = { ambiguous, undecided: search.undecided(settled), components: [], crowd: search.crowd, obstacles: [] };
  // An instance that a failed plan has not reached might fit as well as those that it has.
  if (hasErrors(diagnostics))
    return { value: { blocks: [], pairs: [], ...open, destroyed: [], replaced: [] }, diagnostics };
  const losses = lossesOf(settled, search.orphans);
  if (modules === undefined) return { value: { blocks: [], pairs: [], ...open, ...losses }, diagnostics };
  // A displaced object may turn out to belong where it is.
  const moving = [...matched].filter(([vacancy, orphan]) => vacancy.name !== orphan.name);
  const pairs = moving.map(([{ address, updates, ignored }, orphan]) => ({
    from: orphan.address,
    to: address,
    updates,
    ignored,
  }));
  pairs.sort((a, b) => compareAbsResourceInstances(a.from, b.from));
  const trial = { context, request: planRequest(request), modules };
  const blocks = blocksFor(trial, [...matched]);
  const value = {
    blocks: blocks.value,
    pairs: hasErrors(blocks.diagnostics) ? [] : pairs,
    ...open,
    ...losses,
    components: componentsOf(search, trial, blocks.value),
    obstacles: obstaclesOf(search, settled),
  };
  return { value, diagnostics: [...diagnostics, ...blocks.diagnostics] };
}

function planRequest(request: MovesRequest): PlanRequest {
  return { ...request, mode: "normal", targets: [], excludes: [], forceReplace: [] };
}

function blocksFor(
  { context, request, modules }: CallTrial,
  pairs: readonly Pair[],
): WithDiagnostics<readonly MovedBlock[]> {
  const destinations = new Map(pairs.map(([{ address }, { name }]) => [name, address]));
  return movedBlocks({ ...context, state: request.priorState, modules, destinations });
}

function componentsOf(
  { calls, tiedCalls }: Search,
  trial: CallTrial,
  blocks: readonly MovedBlock[],
): readonly FoundComponent[] {
  const renames = (keeps: boolean) =>
    calls.filter(({ obstacles }) => (obstacles.length === 0) === keeps).map(({ rename }) => rename);
  const judged = (verdict: FoundComponent["verdict"], all: readonly RenamedComponent[]): readonly FoundComponent[] =>
    all
      .map(({ module, from, to, pairs }) => ({
        module,
        from,
        to,
        verdict,
        objects: sorted(pairs.map(([, orphan]) => orphan)),
      }))
      .sort((a, b) => compareStrings(a.from, b.from));
  return [
    ...judged("keeps", validCalls(trial, renames(true), blocks)),
    ...judged("replaces", renames(false)),
    ...judged("tied", tiedCalls),
  ];
}

function obstaclesOf({ calls, orphans }: Search, { vacancies, pairs, doubtful, ties }: Settled): readonly Obstacle[] {
  const paired = [...pairs, ...doubtful, ...calls.flatMap(({ rename }) => rename.pairs)].flat();
  const taken = new Set(
    [...paired, ...ties.flatMap((tie) => [...tie.vacancies, ...tie.orphans])].map(({ name }) => name),
  );
  const isFree = ({ name }: Vacancy | Orphan): boolean => !taken.has(name);
  // An unknown value may only be waiting for a decision.
  const isDecided = doubtful.length === 0 && ties.length === 0;
  const others = obstaclesBetween(vacancies.filter(isFree), orphans.filter(isFree)).filter(
    ({ isUnknown }) => isDecided || !isUnknown,
  );
  return [...calls.flatMap(({ obstacles }) => obstacles), ...others].sort(
    (a, b) => Number(a.isUnknown) - Number(b.isUnknown) || compareAbsResourceInstances(a.from, b.from),
  );
}

function lossesOf({ plan, pairs }: Settled, orphans: readonly Orphan[]): Pick<FoundMoves, "destroyed" | "replaced"> {
  const kept = new Set(pairs.values());
  const deleted = plan.changes.filter(({ change, deposedKey }) => change.action === "delete" && !deposedKey);
  return {
    destroyed: sorted([...orphans.filter((orphan) => !kept.has(orphan)), ...deleted]),
    replaced: sorted(plan.changes.filter(({ change }) => isReplace(change.action))),
  };
}

function sorted(members: readonly { readonly address: AbsResourceInstance }[]): Addresses {
  return members.map(({ address }) => address).sort(compareAbsResourceInstances);
}

/** `pairs` has only those that are evident. */
interface Judged extends Matching {
  readonly doubtful: readonly Pair[];
}

type Settled = Judged & Walked & Pick<TrialPlan, "modules">;

/** Repeats trial plans until one has assumed exactly the pairs that its own results support. */
class Search {
  /** Of the last plan that was no probe. */
  diagnostics: readonly Diagnostic[] = [];
  calls: readonly TriedCall[] = [];
  tiedCalls: readonly RenamedComponent[] = [];
  crowd: Crowd = { from: [], to: [] };
  readonly #context: OperationContext;
  readonly #memory: SearchMemory;
  readonly #moves: Moves;
  readonly #choices = new Map<string, Orphan | undefined>();
  readonly #proven = new Map<string, Orphan>();
  /** By the name of a vacancy: the orphan that other objects have shown to belong there. */
  readonly #vouched = new Map<string, Orphan>();
  /** The names of the vacancies that wait for the decision on their module or component. */
  readonly #withheld = new Set<string>();
  /** As given. Later plans of the search start from the state that the first has refreshed. */
  readonly #original: MovesRequest;
  #request: MovesRequest;
  #corrections = 0;

  constructor(context: OperationContext, request: MovesRequest) {
    this.#context = context;
    this.#original = request;
    this.#request = request;
    this.#moves = moveObjects(context.config, request.priorState, context.dialect);
    const { resources } = this.#moves.state;
    this.#memory = {
      orphans: new Map(),
      refresh: request.refresh,
      lastChosen: new Map(),
      displaced: new Set(),
      isOccupied: ({ address }) => resources.get(formatAbsResource(address))?.instances.has(address.key) === true,
    };
  }

  get orphans(): readonly Orphan[] {
    return [...this.#memory.orphans.values()].flatMap((entry) => entry?.orphan ?? []);
  }

  async run(): Promise<Settled | undefined> {
    const settled = await this.#searchWithDisplaced();
    if (settled === undefined) return undefined;
    // A module cannot move as a whole once some of its objects have, so they all wait for the one decision.
    const modules = this.undecided(settled).filter(({ from }) => from.kind === "module");
    const inside = [...settled.pairs].filter((pair) => modules.some((block) => carries(block, pair)));
    await this.#tryComponents(settled);
    const waiting = [...inside, ...conflictingPairs(this.calls, settled.pairs)];
    if (waiting.length === 0) return settled;
    for (const [{ name }] of waiting) this.#withheld.add(name);
    this.#corrections = 0;
    return this.#settle();
  }

  undecided({ doubtful, pairs, modules }: Settled): readonly MovedBlock[] {
    return undecidedBlocks({ doubtful, evident: [...pairs], state: this.#moves.state, modules });
  }

  async #tryComponents({ vacancies, pairs: evident, modules }: Settled): Promise<void> {
    if (modules === undefined || hasErrors(this.diagnostics)) return;
    const context = this.#context;
    const { likely, tied, crowd } = renamedComponents({
      config: context.config,
      moves: this.#moves,
      orphans: this.orphans,
      vacancies,
      evident,
    });
    this.tiedCalls = tied;
    this.crowd = crowd;
    if (likely.length === 0) return;
    const trial = { context, request: planRequest(this.#original), modules };
    const members = new Set(likely.flatMap(({ pairs }) => pairs.flat()));
    const others = [...evident].filter(([vacancy]) => !members.has(vacancy));
    this.calls = worthwhileCalls(await tryCalls(trial, likely, blocksFor(trial, others).value), evident);
  }

  async #searchWithDisplaced(): Promise<Settled | undefined> {
    const settled = await this.#search();
    // Only now is it certain that these replacements do not follow from a pair that was still to be found.
    const displaced = settled === undefined ? [] : displacedObjects(settled.plan, this.#moves);
    if (displaced.length === 0) return settled;
    for (const address of displaced) this.#memory.displaced.add(formatAbsResourceInstance(address));
    return this.#search();
  }

  async #search(): Promise<Settled | undefined> {
    let settled = await this.#settle();
    while (settled !== undefined && (this.#vouch(settled) || (settled.ties.length > 0 && (await this.#probe(settled)))))
      settled = await this.#settle();
    return settled;
  }

  async #settle(): Promise<Settled | undefined> {
    for (;;) {
      const knownOrphans = this.#memory.orphans.size;
      const { value: walked, diagnostics } = await this.#walk(this.#choices);
      this.diagnostics = diagnostics;
      if (walked === undefined) return undefined;
      // Only the first plan refreshes. It knows no orphans yet, so its state has no trial in it.
      if (knownOrphans === 0) this.#request = { ...this.#request, priorState: walked.plan.priorState, refresh: false };
      if (this.#memory.orphans.size > knownOrphans) continue;
      const matching = this.#match(walked);
      if (!this.#correct(walked, matching)) return { ...walked, ...matching };
      this.#corrections++;
    }
  }

  #match({ plan, vacancies }: Walked): Judged {
    const { pairs, ties } = matchPairs(vacancies, this.#proven);
    const evidence = new Evidence(plan, this.orphans);
    const isSure = (pair: Pair): boolean =>
      !this.#withheld.has(pair[0].name) && (this.#vouched.get(pair[0].name) === pair[1] || evidence.isEvident(pair));
    const judged = Map.groupBy(pairs, isSure);
    const isOpen = this.#corrections < maxCorrections;
    const sure = (judged.get(true) ?? []).filter(([{ assumed }, orphan]) => isOpen || assumed === orphan);
    return { ties, pairs: new Map(sure), doubtful: judged.get(false) ?? [] };
  }

  /** Accept the doubtful pairs that other objects vouch for. False if there are none. */
  #vouch({ plan, pairs, doubtful }: Settled): boolean {
    const open = doubtful.filter(([{ name }]) => !this.#vouched.has(name));
    const accepted = new Evidence(plan, this.orphans).vouchedFor(open, [...pairs], this.#proven);
    for (const [{ name }, orphan] of accepted) this.#vouched.set(name, orphan);
    if (accepted.length === 0) return false;
    // The dependents of these pairs were ruled out for want of them.
    for (const [name, orphan] of this.#choices) if (orphan === undefined) this.#choices.delete(name);
    for (const [{ name }, orphan] of accepted) this.#choices.set(name, orphan);
    this.#corrections = 0;
    return true;
  }

  /** Overrule the walk's wrong guesses. False if there were none. */
  #correct({ vacancies }: Walked, { pairs }: Matching): boolean {
    const wrong = vacancies.filter((vacancy) => vacancy.assumed !== pairs.get(vacancy));
    for (const vacancy of this.#corrections < maxCorrections ? wrong : vacancies) {
      const orphan = pairs.get(vacancy);
      this.#choices.set(vacancy.name, orphan);
      if (orphan !== undefined) this.#memory.lastChosen.set(vacancy.name, orphan);
    }
    return wrong.length > 0;
  }

  /** Learn from dependents which member of a tie is which. False if they show nothing new. */
  async #probe(settled: Settled): Promise<boolean> {
    const choices = probeChoices(settled.ties);
    for (const [name, orphan] of choices) this.#memory.lastChosen.set(name, orphan);
    const { value: probe } = await this.#walk(new Map([...this.#choices, ...choices]));
    const referred = probe === undefined ? [] : [...referredOrphans(settled.ties, settled, probe)];
    const fresh = referred.filter(([name]) => !this.#proven.has(name));
    for (const [name, orphan] of fresh) this.#proven.set(name, orphan);
    if (fresh.length > 0) this.#correct(settled, this.#match(settled));
    return fresh.length > 0;
  }

  async #walk(
    choices: ReadonlyMap<string, Orphan | undefined>,
  ): Promise<WithDiagnostics<(Walked & Pick<TrialPlan, "modules">) | undefined>> {
    const trial = new TrialPlan(this.#memory, choices);
    const { value, diagnostics } = await plan(this.#context, planRequest(this.#request), trial);
    if (value === undefined || this.#context.signal?.aborted === true) return { value: undefined, diagnostics };
    const vacancies = trial.vacancies.toSorted((a, b) => compareAbsResourceInstances(a.address, b.address));
    return { value: { plan: value, vacancies, modules: trial.modules }, diagnostics };
  }
}

import type { EngineEvent } from "@landform/engine";
import { type Plan, sensitiveTexts } from "@landform/plan";
import type { State } from "@landform/state";
import { outputsRead, withLostReads } from "./foreign-reads.js";
import { mayBeFormerSecret, showsValues, withPossibleLinks } from "./former-secrets.js";
import type { LinkedRoot, LinkedRoots } from "./link-roots.js";
import type { MarksKeeper } from "./marks-keeper.js";
import { readerPlace } from "./remote-states.js";
import type { RootsRun } from "./root.js";
import type { RootLink } from "./roots-plan.js";
import { keyBlocksOf } from "./secret-keys.js";
import { redactingRun, type Secrets, withKeys } from "./secrets.js";
import type { HiddenPlan } from "./shown-plan.js";
import { hasMarks } from "./stored-marks.js";
import { type StoredRead, storedReads } from "./stored-reads.js";
import type { Upstream } from "./upstream.js";
import type { UpstreamRoots } from "./upstream-roots.js";

/** The stored result of a data source that the configuration has lost, or that has outputs which its root has lost. */
interface FormerRead {
  readonly address: string;
  readonly root: LinkedRoot;
  readonly isDeclared: boolean;
  readonly lostOutputs: readonly string[];
}

/** Follows the planning of one root, to keep the secrets that only its state still has out of the views. */
export class FormerSecretsWatch {
  readonly #root: LinkedRoot;
  readonly #set: LinkedRoots;
  readonly #offers: ReadonlyMap<string, Upstream>;
  readonly #receivesSecrets: boolean;
  readonly #held: EngineEvent[] = [];
  #reads: readonly FormerRead[] = [];
  #foreign: StoredRead[] = [];
  #marks: MarksKeeper | undefined;
  #state: State | undefined;

  constructor(root: LinkedRoot, set: LinkedRoots, offers: ReadonlyMap<string, Upstream>, receivesSecrets: boolean) {
    this.#root = root;
    this.#set = set;
    this.#offers = offers;
    this.#receivesSecrets = receivesSecrets;
  }

  /** Call this with the root's state before it is planned. */
  noteState(state: State, marks: MarksKeeper): void {
    const { name, reads, project, inputs } = this.#root;
    const declared = new Map(reads.map(({ address, root }) => [address, root]));
    this.#marks = marks;
    this.#state = state;
    this.#foreign = [];
    this.#reads = storedReads(state).flatMap((read) => {
      const { address, reader, attribute } = read;
      const isDeclared = declared.has(address);
      const location = isDeclared ? undefined : reader.locate(attribute, readerPlace(project, inputs.value));
      const root = this.#set.roots.get(declared.get(address) ?? (location && this.#set.rootAt(location)) ?? "");
      if (root === undefined) this.#foreign.push(read);
      if (root === undefined || root.name === name) return [];
      const offered = this.#offers.get(root.name)?.outputs;
      const lostOutputs = marks.stored.isCurrent
        ? []
        : outputsRead(read).filter((output) => offered?.has(output) !== true);
      return isDeclared && lostOutputs.length === 0 ? [] : { address, root, isDeclared, lostOutputs };
    });
  }

  /** A run that holds back the events which could show such a secret. */
  holding(run: RootsRun): RootsRun {
    const isHeld = (event: EngineEvent): boolean => {
      const [marks, receivesSecrets] = [this.#marks, this.#receivesSecrets];
      if (!("address" in event) || marks === undefined) return false;
      // Most units are in doubt, and a plan without changes need not search the tree to find out.
      if (this.#root.unit && !marks.stored.isCurrent) return true;
      return (
        this.#reads.length > 0 || mayBeFormerSecret(this.#root.project.root, event.address, marks, receivesSecrets)
      );
    };
    return { ...run, onEvent: (name, event) => (isHeld(event) ? this.#held.push(event) : run.onEvent?.(name, event)) };
  }

  /** Pass on the events that have been held back, without what the plan hides. */
  release(run: RootsRun, links: readonly RootLink[], received: Secrets, hidden: HiddenPlan | undefined): void {
    if (this.#held.length === 0) return;
    const { name, project } = this.#root;
    const blocks = keyBlocksOf(project.root, links);
    const hasSecrets =
      this.#receivesSecrets || blocks !== undefined || (this.#marks !== undefined && hasMarks(this.#marks.stored));
    const texts = hasSecrets && hidden ? sensitiveTexts(hidden.shown, () => undefined, []) : [];
    // Without a whole plan, any key may be a former secret.
    const isWhole = hidden !== undefined && !hidden.shown.errored;
    const keys = isWhole ? withKeys(blocks, hidden.keys) : () => hasSecrets;
    const { onEvent } = redactingRun(run, new Set([...received, ...texts]), project.root, keys);
    for (const event of this.#held.splice(0)) onEvent?.(name, event);
  }

  /**
   * The links that the plan has found, and one for each former read of a root that has secrets. An output that even the
   * state of its root has lost counts as one, because nothing says any more whether it was sensitive. Without current
   * marks, the possible links count too, unless the plan shows no values.
   */
  async withFormerLinks(
    links: readonly RootLink[],
    plan: Plan | undefined,
    upstreams: UpstreamRoots,
  ): Promise<readonly RootLink[]> {
    const all = [...links];
    for (const { address, root, isDeclared, lostOutputs } of this.#reads) {
      const index = all.findIndex((link) => link.kind === "remoteState" && link.address === address);
      const link = all[index];
      if (link ? lostOutputs.length === 0 : isDeclared) continue;
      const stored = await upstreams.stored(root);
      const lost = lostOutputs.filter((name) => stored?.outputs.has(name) === false);
      const declared = [...root.project.root.module.outputs].flatMap(([name, each]) => (each.sensitive ? name : []));
      const known = link ? (link.secretOutputs ?? []) : [...declared, ...(stored?.secretOutputs ?? [])];
      const secretOutputs = [...new Set([...known, ...lost])];
      if (secretOutputs.length === 0) continue;
      if (link) all[index] = { ...link, secretOutputs };
      else all.push({ kind: "remoteState", address, root: root.name, secretOutputs, isFormer: true });
    }
    if (this.#state === undefined || this.#marks?.stored.isCurrent || (plan && !showsValues(plan))) return all;
    const withLost = withLostReads(all, this.#foreign, this.#root.project.stateReads, plan);
    return withPossibleLinks(withLost, this.#state, upstreams.tree.ofRoot(this.#root));
  }
}

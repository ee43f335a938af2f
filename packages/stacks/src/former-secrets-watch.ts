import type { EngineEvent } from "@landform/engine";
import { sensitiveTexts } from "@landform/plan";
import type { State } from "@landform/state";
import { mayBeFormerSecret } from "./former-secrets.js";
import type { LinkedRoot, LinkedRoots } from "./link-roots.js";
import { readerPlace } from "./remote-states.js";
import type { RootsRun } from "./root.js";
import type { RootLink } from "./roots-plan.js";
import { keyBlocksOf } from "./secret-keys.js";
import { redactingRun, type Secrets, withKeys } from "./secrets.js";
import type { HiddenPlan } from "./shown-plan.js";
import { storedReads } from "./stored-reads.js";
import type { UpstreamRoots } from "./upstream-roots.js";

/** A data source that only the state still has, and the root that it has read. */
interface FormerRead {
  readonly address: string;
  readonly root: LinkedRoot;
}

/** Follows the planning of one root, to keep the secrets that only its state still has out of the views. */
export class FormerSecretsWatch {
  readonly #root: LinkedRoot;
  readonly #set: LinkedRoots;
  readonly #receivesSecrets: boolean;
  readonly #held: EngineEvent[] = [];
  #reads: readonly FormerRead[] = [];

  constructor(root: LinkedRoot, set: LinkedRoots, receivesSecrets: boolean) {
    this.#root = root;
    this.#set = set;
    this.#receivesSecrets = receivesSecrets;
  }

  /** Call this with the root's state before it is planned. */
  noteState(state: State): void {
    const { name, reads, project, inputs } = this.#root;
    const declared = new Set(reads.map(({ address }) => address));
    this.#reads = storedReads(state).flatMap(({ address, reader, attribute }) => {
      const location = declared.has(address) ? undefined : reader.locate(attribute, readerPlace(project, inputs.value));
      const root = this.#set.roots.get((location && this.#set.rootAt(location)) ?? "");
      return root === undefined || root.name === name ? [] : { address, root };
    });
  }

  /** A run that holds back the events which could show such a secret. */
  holding(run: RootsRun): RootsRun {
    const isHeld = (event: EngineEvent): boolean =>
      "address" in event &&
      (this.#reads.length > 0 || (this.#receivesSecrets && mayBeFormerSecret(this.#root.project.root, event.address)));
    return { ...run, onEvent: (name, event) => (isHeld(event) ? this.#held.push(event) : run.onEvent?.(name, event)) };
  }

  /** Pass on the events that have been held back, without what the plan hides. */
  release(run: RootsRun, links: readonly RootLink[], received: Secrets, hidden: HiddenPlan | undefined): void {
    if (this.#held.length === 0) return;
    const { name, project } = this.#root;
    const blocks = keyBlocksOf(project.root, links);
    const texts = blocks && hidden ? sensitiveTexts(hidden.shown, () => undefined, []) : [];
    // Without a whole plan, any key may be a former secret.
    const isWhole = hidden !== undefined && !hidden.shown.errored;
    const keys = isWhole ? withKeys(blocks, hidden.keys) : () => this.#receivesSecrets || blocks !== undefined;
    const { onEvent } = redactingRun(run, new Set([...received, ...texts]), project.root, keys);
    for (const event of this.#held.splice(0)) onEvent?.(name, event);
  }

  /** The links that the plan has found, and one for each former read of a root that has secrets. */
  async withFormerLinks(links: readonly RootLink[], upstreams: UpstreamRoots): Promise<readonly RootLink[]> {
    const all = [...links];
    for (const { address, root } of this.#reads) {
      if (links.some((link) => link.kind === "remoteState" && link.address === address)) continue;
      const declared = [...root.project.root.module.outputs].flatMap(([name, each]) => (each.sensitive ? name : []));
      const secretOutputs = [...new Set([...declared, ...((await upstreams.stored(root))?.secretOutputs ?? [])])];
      if (secretOutputs.length > 0)
        all.push({ kind: "remoteState", address, root: root.name, secretOutputs, isFormer: true });
    }
    return all;
  }
}

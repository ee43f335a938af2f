import path from "node:path";
import { formatAbsProviderConfig, formatAbsResourceInstance } from "@landform/addrs";
import { groupBy } from "@landform/diagnostics";
import type { Plan, ResourceInstanceChange } from "@landform/plan";
import { Draft } from "../../files/draft.js";
import { keepProved } from "../../proof/keep-proved.js";
import { objectionTo } from "../code/verdict.js";
import { importBlock } from "../objects/import-block.js";
import type { ManagedObjects } from "../objects/managed-objects.js";
import { firstError } from "../objects/read-object.js";
import type { AdoptSession } from "../session.js";
import { type Creation, creationsIn, objectKey, type Pair } from "./creation.js";
import { type Finding, type Listing, LookUp } from "./look-up.js";

/**
 * Pairs a plan's creations with existing objects, in rounds. Each import makes values known, such as an ID, that can tell the
 * objects of its dependents. A pair is kept only if a plan imports it without replacing anything that is paired.
 */
export class Pairing {
  /** In the order in which they were found. */
  pairs: readonly Pair[] = [];
  /** With the `import` blocks of `pairs`. */
  plan: Plan;
  /** The latest finding for each creation without a pair, by address. */
  readonly findings = new Map<string, Finding>();
  readonly #session: AdoptSession;
  readonly #managed: ManagedObjects;
  readonly #file: string;
  readonly #listings = new Map<string, Map<string, Promise<Listing>>>();
  /** Why a plan has spoken against a pair. It is tried again once more of the creation is known. */
  readonly #rejected = new Map<string, string>();

  /** `file` is a new file for the blocks. */
  constructor(session: AdoptSession, managed: ManagedObjects, plan: Plan, file: string) {
    this.#session = session;
    this.#managed = managed;
    this.plan = plan;
    this.#file = path.resolve(file);
  }

  draftOf(pairs: readonly Pair[]): Draft {
    const blocks = pairs.map(({ creation, object }) => importBlock(creation.address, object.source));
    return Draft.empty().replace(this.#file, blocks.join("\n"));
  }

  /** Add pairs until no more are found. With `followsMatches`, a creation's only match counts as its object. */
  async extend(followsMatches: boolean): Promise<void> {
    while (!this.#session.isAborted) {
      const [creations, done] = [creationsIn(this.plan), this.pairs.length];
      this.#session.root.onProgress?.({ step: "read", done, total: done + creations.length });
      await this.#lookUp(creations, followsMatches);
      const proposed = this.#proposals();
      if (proposed.length === 0) return;
      const { kept, plan } = await this.prove(proposed);
      this.pairs = [...this.pairs, ...kept];
      this.plan = plan;
    }
  }

  /** Those of `proposed` that hold together with `pairs`, and the plan with them. */
  async prove(proposed: readonly Pair[]): Promise<{ readonly kept: readonly Pair[]; readonly plan: Plan }> {
    let { plan } = this;
    const first = await this.#try(proposed);
    if (first.isClean && first.plan !== undefined) return { kept: proposed, plan: first.plan };
    // The plan names most bad pairs, so only errors elsewhere need a search.
    for (const [pair, reason] of first.objections) this.#rejected.set(pairKey(pair), reason);
    const rest = proposed.filter((pair) => !first.objections.has(pair));
    const { kept } = await keepProved(rest, async (batch, earlier) => {
      const trial = await this.#try([...earlier, ...batch]);
      const [only] = batch;
      if (trial.isClean) plan = trial.plan ?? plan;
      else if (batch.length === 1 && only !== undefined)
        this.#rejected.set(pairKey(only), trial.objections.get(only) ?? trial.problem);
      return trial.isClean;
    });
    return { kept, plan };
  }

  async #try(added: readonly Pair[]): Promise<Trial> {
    const pairs = [...this.pairs, ...added];
    const { value: plan, diagnostics } = await this.#session.plan(this.draftOf(pairs));
    const changes = changesByAddress(plan);
    const objections = new Map<Pair, string>();
    for (const pair of pairs) {
      const reason = objectionTo(changes.get(pair.creation.address));
      if (reason !== undefined) objections.set(pair, reason);
    }
    const error = firstError(diagnostics);
    const problem = error === undefined ? "the plan would replace another object" : `its plan fails: ${error}`;
    return { plan, objections, problem, isClean: error === undefined && objections.size === 0 };
  }

  async #lookUp(creations: readonly Creation[], followsMatches: boolean): Promise<void> {
    const taken = new Set(this.pairs.map(keyOfObject));
    const [session, managed] = [this.#session, this.#managed];
    this.findings.clear();
    for (const [key, group] of groupBy(creations, ({ provider }) => formatAbsProviderConfig(provider))) {
      const listings = this.#listings.get(key) ?? new Map<string, Promise<Listing>>();
      this.#listings.set(key, listings);
      const { diagnostics } = await session.withProviders(group.slice(0, 1).map(providerOf), async ([provider]) => {
        if (provider === undefined || provider.instances !== undefined) return;
        const lookUp = new LookUp({ session, provider, managed, listings, taken });
        await session.each(undefined, group, async (creation) => {
          const byIdentity = await lookUp.byIdentity(creation);
          const finding = byIdentity ?? (followsMatches ? await lookUp.byLikeness(creation) : { kind: "new" });
          this.findings.set(creation.address, this.#withoutRejected(finding));
        });
      });
      const error = firstError(diagnostics);
      const reason = error === undefined ? "the provider has for_each" : `the provider cannot be configured: ${error}`;
      for (const { address } of group.filter(({ address }) => !this.findings.has(address)))
        this.findings.set(address, { kind: "unchecked", reason });
    }
  }

  /** A match that a plan rejects is another object. One of the same identity is in the way, which the user must know. */
  #withoutRejected(finding: Finding): Finding {
    if (finding.kind === "matches")
      return finding.pairs.some((pair) => this.#rejected.has(pairKey(pair))) ? { kind: "new" } : finding;
    const reason = finding.kind === "identified" ? this.#rejected.get(pairKey(finding.pair)) : undefined;
    return finding.kind === "identified" && reason ? { kind: "refused", name: finding.pair.name, reason } : finding;
  }

  /** For each object, the creation that has the best claim to it, unless a match as good is in dispute. */
  #proposals(): readonly Pair[] {
    const claims = creationsIn(this.plan).flatMap(({ address }) => {
      const finding = this.findings.get(address);
      if (finding?.kind === "identified") return [{ pair: finding.pair, score: Infinity, isOnly: true }];
      if (finding?.kind !== "matches") return [];
      return finding.pairs.map((pair) => ({ pair, score: finding.score, isOnly: finding.count === 1 }));
    });
    return [...groupBy(claims, ({ pair }) => keyOfObject(pair)).values()].flatMap((rivals) => {
      const [best, second] = rivals.toSorted((a, b) => Number(b.score > a.score) - Number(a.score > b.score));
      const isClear = best !== undefined && (best.score === Infinity || best.score !== second?.score);
      return isClear && best.isOnly ? [best.pair] : [];
    });
  }
}

interface Trial {
  readonly plan: Plan | undefined;
  readonly objections: ReadonlyMap<Pair, string>;
  /** What is wrong besides the objections. */
  readonly problem: string;
  readonly isClean: boolean;
}

export function changesByAddress(plan: Plan | undefined): ReadonlyMap<string, ResourceInstanceChange> {
  const current = plan?.changes.filter(({ deposedKey }) => deposedKey === undefined);
  return new Map(current?.map((each) => [formatAbsResourceInstance(each.address), each]));
}

function providerOf({ provider }: Creation): Creation["provider"] {
  return provider;
}

function keyOfObject({ object }: Pair): string {
  return objectKey(object.type, object.identity, object.source);
}

function pairKey(pair: Pair): string {
  const { address, leaves } = pair.creation;
  return JSON.stringify([address, keyOfObject(pair), leaves.unknown.length]);
}

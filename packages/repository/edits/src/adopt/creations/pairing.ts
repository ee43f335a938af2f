import path from "node:path";
import { formatAbsProviderConfig } from "@landform/addrs";
import type { Plan } from "@landform/plan";
import { Draft } from "../../files/draft.js";
import { toPlainObject } from "../../plain/data.js";
import { withoutEdits } from "../../proof/proved-draft.js";
import type { Reached } from "../../proof/reached.js";
import { changesByAddress } from "../code/planned-imports.js";
import { importBlock } from "../objects/import-block.js";
import type { ManagedObjects } from "../objects/managed-objects.js";
import { firstError } from "../objects/read-object.js";
import { type ProvedBlocks, verifyImportBlocks } from "../prove-blocks.js";
import type { AdoptSession, DraftPlan } from "../session.js";
import {
  type ImportPair,
  identifyingStrings,
  objectKey,
  type PlannedCreation,
  plannedCreationsIn,
} from "./creation.js";
import { type Listing, LookUp, type LookUpResult } from "./look-up.js";
import {
  importRejectionFromPlan,
  type Rejection,
  reasonObjectIsUnchecked,
  rejectionWithoutEvidence,
} from "./rejection.js";

/**
 * Pairs planned creations with existing objects, in rounds: each import reveals IDs that may identify more objects. A
 * pair is kept only if a plan imports it without replacing any paired object.
 */
export class Pairing {
  /** The accepted pairs, in the order in which they were found. */
  pairs: readonly ImportPair[] = [];
  /** The plan with the `import` blocks of `pairs`. */
  plan: Plan;
  /** The file with the `import` blocks of `pairs`. */
  draft = withoutEdits();
  /** The other environments that the blocks of `pairs` change. */
  otherEnvironments: () => Promise<readonly Reached[]> = async () => [];
  /** The latest search result for each planned resource that has no object to import yet, by address. */
  readonly findings = new Map<string, LookUpResult>();
  readonly #session: AdoptSession;
  readonly #managed: ManagedObjects;
  readonly #file: string;
  readonly #listings = new Map<string, Map<string, Promise<Listing>>>();
  /** Why plans have ruled out pairs. A pair is tried again once more of its planned values are known. */
  readonly #rejected = new Map<string, Rejection>();
  /** The combinations of imports that `#pairThroughDependents` has already planned, so that none is planned twice. */
  readonly #triedTogether = new Set<string>();

  /** `file` is the path of the new file that gets the `import` blocks. */
  constructor(session: AdoptSession, managed: ManagedObjects, plan: Plan, file: string) {
    this.#session = session;
    this.#managed = managed;
    this.plan = plan;
    this.#file = path.resolve(file);
  }

  #draftOf(pairs: readonly ImportPair[]): Draft {
    const blocks = pairs.map(({ creation, object }) => importBlock(creation.address, object.source));
    return Draft.empty().replace(this.#file, blocks.join("\n"));
  }

  /**
   * Add pairs until no more are found. With `followsMatches`, a planned object with a single match is paired with it.
   */
  async extend(followsMatches: boolean): Promise<void> {
    while (!this.#session.isAborted) {
      const creations = plannedCreationsIn(this.plan);
      const done = this.pairs.length;
      this.#session.root.onProgress?.({ step: "read", done, total: done + creations.length });
      await this.#lookUp(creations, followsMatches);
      const proposed = this.#unambiguousPairs().filter((pair) => !this.#rejectionOf(pair));
      if (proposed.length > 0) {
        const proved = await this.#prove(proposed.map((pair) => [pair]));
        this.#keep(proved);
      } else if (!(await this.#pairThroughDependents())) return;
    }
  }

  /** Run a trial plan for each undecided match, and drop from `findings` the objects that cannot be imported. */
  async verifyUndecidedMatches(): Promise<void> {
    const open = [...this.findings].flatMap(([address, each]) => (each.kind === "matches" ? { address, each } : []));
    for (let index = 0; open.some(({ each }) => index < each.pairs.length) && !this.#session.isAborted; index++) {
      const untried = open.flatMap(({ each }) => each.pairs[index] ?? []).filter((pair) => !this.#rejectionOf(pair));
      if (untried.length > 0) await this.#prove(untried.map((pair) => [pair]));
    }
    for (const { address, each } of open) this.findings.set(address, this.#withoutRejectedPairs(each));
  }

  #withoutRejectedPairs(finding: Extract<LookUpResult, { kind: "matches" }>): LookUpResult {
    const pairs = finding.pairs.filter((pair) => !this.#rejectionOf(pair)?.isAnotherObject);
    const count = finding.count - (finding.pairs.length - pairs.length);
    const rejections = pairs.flatMap((pair) => this.#rejectionOf(pair) ?? []);
    if (rejections.length < pairs.length) return { ...finding, pairs, count };
    if (rejections[0] !== undefined) return { kind: "unchecked", reason: reasonObjectIsUnchecked(rejections[0]) };
    const isListed = finding.pairs.every(({ listedKey }) => listedKey !== undefined);
    if (!isListed) return { kind: "unchecked", reason: "the provider cannot list this type" };
    const isExhausted = count === 0 && finding.total === finding.count;
    return isExhausted ? { kind: "new" } : { kind: "unchecked", reason: "too many objects look alike" };
  }

  /**
   * Pair a block that has no distinguishing value, such as an elastic IP address, through a block that depends on it.
   * The dependent's only match names the object, and the plan accepts that match only if both are imported. Returns
   * whether pairs were added.
   */
  async #pairThroughDependents(): Promise<boolean> {
    const open = [...this.findings.values()].filter((finding) => finding.kind === "matches");
    const candidates = open.flatMap(({ pairs }) => pairs).filter((pair) => !pair.isContradicted);
    const before = this.pairs.length;
    const isFree = (pair: ImportPair): boolean =>
      this.pairs
        .slice(before)
        .every((kept) => kept.creation !== pair.creation && keyOfObject(kept) !== keyOfObject(pair));
    for (const dependent of this.#unambiguousPairs()) {
      const needs = this.#rejectionOf(dependent)?.needs ?? [];
      const named = needs.length === 0 ? [] : candidates.filter((each) => isNamedIn(needs, each, dependent));
      for (const both of named.map((each) => [each, dependent])) {
        const key = both.map(pairKey).join();
        if (!both.every(isFree) || this.#triedTogether.has(key) || this.#session.isAborted) continue;
        this.#triedTogether.add(key);
        this.#keep(await this.#prove([both]));
      }
    }
    return this.pairs.length > before;
  }

  /** Prove groups of new pairs together with the existing `pairs`, and record why single pairs are rejected. */
  async #prove(groups: readonly Group[]): Promise<ProvedBlocks<Group, Failure>> {
    const earlier = this.pairs;
    const proved = await verifyImportBlocks(this.#session, {
      blocks: groups,
      draftWith: (chosen) => this.#draftOf([...earlier, ...chosen.flat()]),
      plan: (draft) => this.#session.plan(draft),
      judge: (planned, batch, kept) => findBatchFailure(planned, batch, [...earlier, ...kept.flat()]),
    });
    for (const each of proved.rejected) {
      const [only, ...others] = each.candidate;
      const rejection = each.kind === "tried" ? each.objection?.rejection : undefined;
      if (only !== undefined && others.length === 0 && rejection) this.#rejected.set(pairKey(only), rejection);
    }
    return proved;
  }

  #keep({ kept, planned, draft, otherEnvironments }: ProvedBlocks<Group, Failure>): void {
    if (planned?.value === undefined) return;
    this.pairs = [...this.pairs, ...kept.flat()];
    this.plan = planned.value;
    this.draft = draft;
    this.otherEnvironments = otherEnvironments;
  }

  async #lookUp(creations: readonly PlannedCreation[], followsMatches: boolean): Promise<void> {
    const taken = new Set(this.pairs.map(keyOfObject));
    const session = this.#session;
    const managed = this.#managed;
    const found = this.pairs.map(({ object: { type, value } }) => ({ type, data: toPlainObject(value) }));
    const needed = new Set([...this.#rejected.values()].flatMap(({ needs }) => needs));
    const isRuledOut = (creation: PlannedCreation, listedKey: string): boolean =>
      this.#rejected.get(creationObjectKey(creation, listedKey))?.isAnotherObject === true;
    this.findings.clear();
    for (const [key, group] of Map.groupBy(creations, ({ provider }) => formatAbsProviderConfig(provider))) {
      const listings = this.#listings.get(key) ?? new Map<string, Promise<Listing>>();
      this.#listings.set(key, listings);
      const { diagnostics } = await session.withProviders(group.slice(0, 1).map(providerOf), async ([provider]) => {
        if (provider === undefined || provider.instances !== undefined) return;
        const lookUp = new LookUp({ session, provider, managed, listings, taken, found, needed, isRuledOut });
        await session.each(undefined, group, async (creation) => {
          const byIdentity = await lookUp.byIdentity(creation);
          const finding = byIdentity ?? (followsMatches ? await lookUp.findBySimilarity(creation) : { kind: "new" });
          this.findings.set(creation.address, this.#refuseIfImportRejected(finding));
        });
      });
      const error = firstError(diagnostics);
      const reason = error === undefined ? "the provider has for_each" : `the provider cannot be configured: ${error}`;
      for (const { address } of group.filter(({ address }) => !this.findings.has(address)))
        this.findings.set(address, { kind: "unchecked", reason });
    }
  }

  #rejectionOf(pair: ImportPair): Rejection | undefined {
    return this.#rejected.get(pairKey(pair));
  }

  /** Report an object that has the planned identity but cannot be imported, because creating it again would fail. */
  #refuseIfImportRejected(finding: LookUpResult): LookUpResult {
    const reason = finding.kind === "identified" ? this.#rejectionOf(finding.pair)?.reason : undefined;
    return finding.kind === "identified" && reason ? { kind: "refused", name: finding.pair.name, reason } : finding;
  }

  /**
   * For each existing object, the planned object that matches it best. Ties are left out, and so are planned objects
   * with several matches.
   */
  #unambiguousPairs(): readonly ImportPair[] {
    const proposals = plannedCreationsIn(this.plan).flatMap(({ address }) => {
      const finding = this.findings.get(address);
      if (finding?.kind === "identified") return [{ pair: finding.pair, score: Infinity, isOnly: true }];
      if (finding?.kind !== "matches" || finding.score === 0) return [];
      return finding.pairs.map((pair) => ({ pair, score: finding.score, isOnly: finding.count === 1 }));
    });
    return [...Map.groupBy(proposals, ({ pair }) => keyOfObject(pair)).values()].flatMap((rivals) => {
      const [best, second] = rivals.toSorted((a, b) => Number(b.score > a.score) - Number(a.score > b.score));
      const isClear = best !== undefined && (best.score === Infinity || best.score !== second?.score);
      return isClear && best.isOnly ? [best.pair] : [];
    });
  }
}

/** Pairs that are kept or rejected together. */
type Group = readonly ImportPair[];

interface Failure {
  readonly rejection: Rejection;
  readonly suspects: readonly Group[];
}

function findBatchFailure(
  { value: plan, diagnostics }: DraftPlan,
  batch: readonly Group[],
  kept: Group,
): Failure | undefined {
  const changes = changesByAddress(plan);
  const objectionTo = (pair: ImportPair) => importRejectionFromPlan(pair, changes.get(pair.creation.address));
  const suspects = batch.filter((group) => group.some(objectionTo));
  const rejection = suspects.flat().map(objectionTo).find(Boolean);
  if (rejection !== undefined) return { rejection, suspects };
  const error = firstError(diagnostics);
  if (error !== undefined) return { rejection: rejectionWithoutEvidence(`its plan fails: ${error}`), suspects };
  return kept.some(objectionTo)
    ? { rejection: rejectionWithoutEvidence("the plan would replace another object"), suspects }
    : undefined;
}

function providerOf({ provider }: PlannedCreation): PlannedCreation["provider"] {
  return provider;
}

function keyOfObject({ object }: ImportPair): string {
  return objectKey(object.type, object.identity, object.source);
}

function isNamedIn(texts: readonly string[], pair: ImportPair, dependent: ImportPair): boolean {
  return (
    pair.creation !== dependent.creation && identifyingStrings(pair.object.value).some((name) => texts.includes(name))
  );
}

function pairKey(pair: ImportPair): string {
  return creationObjectKey(pair.creation, pair.listedKey ?? keyOfObject(pair));
}

function creationObjectKey({ address, leaves }: PlannedCreation, object: string): string {
  return JSON.stringify([address, object, leaves.unknown.length]);
}

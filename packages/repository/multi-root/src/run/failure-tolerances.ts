import type { RootsRun } from "../root.js";
import { hasWork, type RootPlan } from "../roots-plan.js";
import type { RootOutcome } from "./apply-root.js";

/** A `deployment_group` of a Terraform Stack that has a `failure_tolerance`. */
interface Group {
  readonly address: string;
  readonly limit: number;
  /** The names of the roots of its deployments. */
  readonly roots: readonly string[];
}

/**
 * Enforces `failure_tolerance` through all rounds of one run. A group with the tolerance N has N + 1 places. A deployment
 * holds one from its first apply until its last, and keeps it if it fails. So at most N + 1 deployments can fail.
 */
export class FailureTolerances {
  readonly #failed = new Set<string>();
  /** The roots that have been applied in part, and need another round. */
  readonly #unfinished = new Set<string>();
  readonly #running = new Map<string, Promise<unknown>>();

  /** A failed plan is a failed deployment too. */
  recordPlans(roots: readonly RootPlan[]): void {
    for (const { name, status, isIgnored } of roots) if (status === "failed" && !isIgnored) this.#failed.add(name);
  }

  /** `roots` are those that the round applies, and `waitsFor` gives the order. */
  startRound(roots: readonly RootPlan[], waitsFor: (root: RootPlan) => readonly string[]): void {
    for (const name of this.#unfinished) {
      const root = roots.find((each) => each.name === name);
      if (root === undefined) this.#failed.add(name);
      // It gives up its place if it waits for a deployment that could then get none.
      if (root === undefined || waitsForOwnGroup(root, roots, waitsFor)) this.#unfinished.delete(name);
    }
  }

  /** Call `apply` when the root has a place. If it cannot get one, it is skipped, or the result is undefined and it needs another round. */
  async inTurn(root: RootPlan, apply: () => Promise<RootOutcome>, run: RootsRun): Promise<RootOutcome | undefined> {
    const group = groupOf(root);
    if (group === undefined || !hasWork(root)) {
      this.#unfinished.delete(root.name);
      return apply();
    }
    while (!this.#unfinished.has(root.name)) {
      const failed = group.roots.filter((name) => this.#failed.has(name));
      if (failed.length > group.limit) return skip(root.name, group, failed, run);
      const running = group.roots.flatMap((name) => this.#running.get(name) ?? []);
      const unfinished = group.roots.filter((name) => this.#unfinished.has(name));
      if (failed.length + running.length + unfinished.length <= group.limit) break;
      if (running.length === 0) return undefined;
      await Promise.race(running);
    }
    this.#unfinished.delete(root.name);
    const applying = apply().then((outcome) => this.#record(outcome));
    this.#running.set(root.name, applying);
    return applying;
  }

  #record(outcome: RootOutcome): RootOutcome {
    const { name, status } = outcome;
    this.#running.delete(name);
    if (status === "waiting") this.#unfinished.add(name);
    else if (status === "failed") this.#failed.add(name);
    return outcome;
  }
}

export function hasFailureTolerance(root: RootPlan): boolean {
  return groupOf(root) !== undefined;
}

function groupOf({ name, content, shown }: RootPlan): Group | undefined {
  const deployment = (content ?? shown)?.project.deployment;
  if (deployment?.failureTolerance === undefined) return undefined;
  const { group, limit, members } = deployment.failureTolerance;
  const prefix = name.slice(0, -deployment.name.length);
  return { address: group, limit, roots: members.map((member) => prefix + member) };
}

function waitsForOwnGroup(
  root: RootPlan,
  roots: readonly RootPlan[],
  waitsFor: (root: RootPlan) => readonly string[],
): boolean {
  const awaited = new Set(waitsFor(root));
  for (const name of awaited) {
    for (const other of roots.filter((each) => each.name === name).flatMap(waitsFor)) awaited.add(other);
  }
  return groupOf(root)?.roots.some((name) => awaited.has(name)) ?? false;
}

function skip(name: string, { address, limit }: Group, failed: readonly string[], run: RootsRun): RootOutcome {
  run.onStage?.(name, "skipped", failed[0]);
  const reason = `${failed.join(", ")} did not finish, and ${address} has failure_tolerance = ${limit}`;
  return { name, status: "skipped", reason, counts: [] };
}

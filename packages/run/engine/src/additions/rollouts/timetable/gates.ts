import type { ResourceInstanceChange } from "@landform/plan";
import { blockNameOf, type ChangedBlocks } from "../../common/changed-blocks.js";
import { type GatePhase, type Phase, readsOf } from "./phases.js";
import { isRead } from "./roles.js";
import type { Step } from "./steps.js";

export interface Gates {
  /**
   * For each gate (a walk between waves that only checks health): its health checks, and the data sources that must be
   * read for their arguments.
   */
  readonly reads: ReadonlyMap<Phase, ReadonlySet<Step>>;
  /** The steps that must run before a health check can be read, such as the configuration of its provider. */
  readonly needs: ReadonlyMap<Step, GateNeed>;
}

/** Says which health-check phase (gate) is the first to wait for a step. */
export interface GateNeed {
  readonly phase: number;
  /**
   * True if the health checks depend on the step without using its values, as with `depends_on`. They then do not wait
   * for the step if it has to run after a later wave.
   */
  readonly isOnlyOrder: boolean;
}

/**
 * Find what each gate (a health-check phase between waves) reads, and which steps it must wait for. A gate checks the
 * objects as they are at that moment, so it never waits for an update or a replacement.
 */
export function findGates(steps: readonly Step[], phases: readonly Phase[], blocks: ChangedBlocks): Gates {
  const stepOf = new Map(steps.flatMap((step) => (step.vertex.kind === "apply" ? [[step.vertex.change, step]] : [])));
  const reads = new Map<Phase, ReadonlySet<Step>>();
  const needs = new Map<Step, GateNeed>();
  for (const [at, gate] of phases.entries()) {
    if (gate.kind !== "gate") continue;
    const checks = readsOf(gate).flatMap((read) => stepOf.get(read) ?? []);
    const required = checks.filter((check) => isRequired(check, gate));
    const inputs = inputsOf(required);
    reads.set(gate, new Set([...checks, ...inputs.reads]));
    const newObjects = inputs.newObjects.filter((step) => !needs.has(step));
    const used = new Set(newObjects.length === 0 ? [] : blocksUsedBy(required, blocks));
    for (const step of newObjects) {
      const { vertex } = step;
      needs.set(step, { phase: at, isOnlyOrder: vertex.kind === "apply" && !used.has(vertex.resource) });
    }
    for (const step of inputsOf(checks).services)
      if (!needs.has(step)) needs.set(step, { phase: at, isOnlyOrder: false });
  }
  return { reads, needs };
}

/**
 * Whether the gate must wait for the inputs of this health check. That is so for a cluster-wide check or the check of
 * an unchanged member, unless the next wave only repairs members that may be down. Any other check is read only if its
 * arguments are already known.
 */
export function isRequired({ role }: Step, { guardsRepair }: GatePhase): boolean {
  return !guardsRepair && role.kind !== "member";
}

/** The resource blocks from which the arguments of the health `checks` get their values. */
function blocksUsedBy(checks: readonly Step[], blocks: ChangedBlocks) {
  const reads = checks.flatMap(({ vertex }): ResourceInstanceChange[] =>
    vertex.kind === "apply" ? [vertex.change] : [],
  );
  const onePerBlock = new Map(reads.map((read) => [blockNameOf(read), read])).values();
  return blocks.suppliersOf([...onePerBlock].flatMap((read) => blocks.allSourcesOf(read)));
}

/**
 * What `checks` depend on: other data sources to read, objects to create, and `services`, which are provider
 * configurations and ephemeral resources.
 */
function inputsOf(checks: readonly Step[]): Record<"reads" | "newObjects" | "services", readonly Step[]> {
  const [reads, newObjects, services]: [Step[], Step[], Step[]] = [[], [], []];
  const open = new Set(checks);
  // Iterating over the set also visits the steps that the loop adds to it.
  for (const { vertex: from, dependencies } of open) {
    const isManaged = from.kind === "resource" && from.config.mode === "managed";
    for (const step of dependencies) {
      const { vertex, role } = step;
      if (open.has(step)) continue;
      if (role.kind === "value" && !isManaged) open.add(step);
      else if (isRead(vertex) && (role.kind === "outside" || role.kind === "check")) {
        reads.push(step);
        open.add(step);
      } else if (role.kind === "outside") {
        if (vertex.kind === "apply" && vertex.change.change.action === "create") newObjects.push(step);
        if (vertex.kind === "provider" || vertex.kind === "resource") services.push(step);
      }
    }
  }
  return { reads, newObjects, services };
}

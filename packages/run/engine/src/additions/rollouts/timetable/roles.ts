import { configResourceOf, formatConfigResource } from "@landform/addrs";
import type { Graph } from "@landform/dag";
import type { Plan, ResourceInstanceChange } from "@landform/plan";
import { isProgramCheck, unconfirmedChecks } from "../../../graph/program-checks.js";
import { isEphemeral, type Vertex } from "../../../graph/vertex.js";
import type { AssessedMember } from "../members/assess-fleets.js";
import { pendingReads } from "../members/fleets.js";
import { idleMembers, type Phase } from "./phases.js";

/** How a rollout treats a vertex of the apply graph, which decides in which phases the vertex runs. */
export type Role =
  /**
   * A change or read of a cluster member. It runs in the member's wave, except that `earlyCreations` run in the first
   * wave.
   */
  | { readonly kind: "member"; readonly member: AssessedMember; readonly phase: number }
  /**
   * A health check of a member that has no changes. It is read repeatedly between waves, and no wave depends on its
   * value.
   */
  | { readonly kind: "idle"; readonly member: AssessedMember }
  /** A cluster-wide health check. Any phase may read it, but its result is not stored before the phase `closing`. */
  | { readonly kind: "check"; readonly closing: number }
  /** Any other step with a side effect, such as a change outside the cluster. It runs exactly once. */
  | { readonly kind: "outside" }
  /**
   * A step that only evaluates expressions, such as a local value. Each phase that needs the value may evaluate it
   * again.
   */
  | { readonly kind: "value" }
  /**
   * A step that only verifies something, such as a `check` block. It runs once. If it depends on members of later
   * waves, earlier waves do not wait for it.
   */
  | { readonly kind: "passive" }
  | { readonly kind: "barrier" };

/**
 * Returns a function that gives the role of each vertex of `graph`. The creations in `early` are assigned to the first
 * wave of their cluster.
 */
export function findRoles(
  graph: Graph<Vertex>,
  phases: readonly Phase[],
  early: ReadonlySet<ResourceInstanceChange>,
  plan: Plan,
): (vertex: Vertex) => Role {
  const ofChanges = rolesOfChanges(phases, early);
  const unconfirmed = new Set<Vertex>(unconfirmedChecks(graph.vertices, plan));
  const invoking = new Set(
    plan.invocations.map(({ trigger }) => trigger && formatConfigResource(configResourceOf(trigger.resource))),
  );
  return (vertex) => {
    switch (vertex.kind) {
      case "apply":
        return ofChanges.get(vertex.change) ?? (vertex.change.change.action === "no-op" ? passive : outside);
      case "destroy":
      case "forget":
      case "afterActions":
        return ofChanges.get(vertex.change) ?? outside;
      case "provider":
      case "directInvocation":
        return outside;
      case "trigger":
        return invoking.has(formatConfigResource(vertex.resource.address)) ? outside : passive;
      case "resource":
        return isEphemeral(vertex) ? outside : value;
      case "local":
        if (!isProgramCheck(vertex)) return value;
        return unconfirmed.has(vertex) ? outside : passive;
      case "check":
        return passive;
      case "barrier":
        return barrier;
      default:
        return value;
    }
  };
}

export function isRead(vertex: Vertex): boolean {
  return vertex.kind === "apply" && vertex.change.change.action === "read";
}

const outside: Role = { kind: "outside" };
const value: Role = { kind: "value" };
const passive: Role = { kind: "passive" };
const barrier: Role = { kind: "barrier" };

function rolesOfChanges(
  phases: readonly Phase[],
  early: ReadonlySet<ResourceInstanceChange>,
): ReadonlyMap<ResourceInstanceChange, Role> {
  const roles = new Map<ResourceInstanceChange, Role>();
  let firstWave = 0;
  for (const [index, phase] of phases.entries()) {
    if (phase.kind === "wave") {
      if (phase.number === 1) firstWave = index;
      for (const member of phase.members) {
        for (const { change } of member.parts)
          roles.set(change, { kind: "member", member, phase: early.has(change) ? firstWave : index });
      }
    } else if (phase.kind === "closing") {
      for (const member of idleMembers(phase.fleet))
        for (const read of pendingReads(member)) roles.set(read, { kind: "idle", member });
      for (const read of phase.fleet.checks) if (!roles.has(read)) roles.set(read, { kind: "check", closing: index });
    }
  }
  return roles;
}

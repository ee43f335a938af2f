import { configResourceOf, formatConfigResource } from "@landform/addrs";
import type { Graph } from "@landform/dag";
import type { Plan, ResourceInstanceChange } from "@landform/plan";
import { isProgramCheck, unconfirmedChecks } from "../../graph/program-checks.js";
import { isEphemeral, type Vertex } from "../../graph/vertex.js";
import type { Member } from "./fleets.js";
import { idleReads, type Phase } from "./phases.js";

/** What a vertex of the apply graph is to the waves. */
export type Role =
  /** A step of a member, which runs in the phase of its wave. */
  | { readonly kind: "member"; readonly member: Member; readonly phase: number }
  /** A cluster-wide read. Any walk may repeat it, and none before `closing` stores it. */
  | { readonly kind: "check"; readonly closing: number }
  /** Any other step with an effect, which runs once. */
  | { readonly kind: "outside" }
  /** Only evaluates expressions, so each walk that needs its value may repeat it. */
  | { readonly kind: "value" }
  /** Only verifies something. It runs once, and no wave waits for it if it needs later members. */
  | { readonly kind: "passive" }
  | { readonly kind: "barrier" };

/** The role of each vertex, by its index. */
export function findRoles(graph: Graph<Vertex>, phases: readonly Phase[], plan: Plan): readonly Role[] {
  const ofChanges = rolesOfChanges(phases);
  const unconfirmed = new Set<Vertex>(unconfirmedChecks(graph.vertices, plan));
  const invoking = new Set(
    plan.invocations.map(({ trigger }) => trigger && formatConfigResource(configResourceOf(trigger.resource))),
  );
  return graph.vertices.map((vertex): Role => {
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
  });
}

export function isRead(vertex: Vertex | undefined): boolean {
  return vertex?.kind === "apply" && vertex.change.change.action === "read";
}

const outside: Role = { kind: "outside" };
const value: Role = { kind: "value" };
const passive: Role = { kind: "passive" };
const barrier: Role = { kind: "barrier" };

function rolesOfChanges(phases: readonly Phase[]): ReadonlyMap<ResourceInstanceChange, Role> {
  const roles = new Map<ResourceInstanceChange, Role>();
  for (const [index, phase] of phases.entries()) {
    if (phase.kind === "wave") {
      for (const member of phase.members) {
        const role: Role = { kind: "member", member, phase: index };
        for (const { change } of member.parts) roles.set(change, role);
      }
    } else if (phase.kind === "closing") {
      for (const read of idleReads(phase.fleet)) roles.set(read, passive);
      for (const read of phase.fleet.checks) if (!roles.has(read)) roles.set(read, { kind: "check", closing: index });
    }
  }
  return roles;
}

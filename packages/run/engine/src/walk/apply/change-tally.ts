import { hasErrors } from "@landform/diagnostics";
import { formatObject, isReplace, type ResourceInstanceChange } from "@landform/plan";
import type { ProviderOperation, WorkingState } from "@landform/state";
import type { ApplyVertex, DestroyVertex, ForgetVertex, Vertex } from "../../graph/vertex.js";
import type { ApplyStanding } from "../../operation.js";
import type { Findings } from "../../resource/findings.js";

export type ChangeStep = ApplyVertex | DestroyVertex | ForgetVertex;

type Outcome = "done" | "failed" | "skipped";

/** Records what has become of each planned change of a managed object. */
export class ChangeTally {
  readonly #vertices: readonly Vertex[];
  readonly #working: WorkingState;
  /** These three name objects by `formatObject`. */
  readonly #running = new Set<string>();
  readonly #deleting = new Set<string>();
  readonly #lost = new Set<string>();
  readonly #made = new Set<ResourceInstanceChange>();
  readonly #failed = new Set<ResourceInstanceChange>();

  constructor(vertices: readonly Vertex[], working: WorkingState) {
    this.#vertices = vertices;
    this.#working = working;
  }

  begin(operation: ProviderOperation): void {
    const name = formatObject(operation);
    this.#running.add(name);
    if (operation.action === "delete") this.#deleting.add(name);
  }

  end(vertex: ChangeStep, { diagnostics, effects }: Findings): void {
    this.#running.delete(objectAt(vertex));
    // A failed deletion may succeed at the second attempt.
    if (vertex.change.change.action === "delete") this.#failed.delete(vertex.change);
    if (hasErrors(diagnostics)) this.#failed.add(vertex.change);
    // An update that proves empty calls no provider, but it has a value too. A step that an interrupt prevents has none.
    else if (effects.some(({ kind }) => kind === "instanceValue")) this.#made.add(vertex.change);
  }

  /** Record an object that is still declared, and that the deletion of another has removed. */
  lose(name: string): void {
    this.#lost.add(name);
  }

  /** Where things stand now. A provider call that is still running counts as failed. */
  standing(): ApplyStanding {
    const steps = this.#vertices.filter(isChange).filter(({ change }) => change.address.resource.mode === "managed");
    const found: Record<keyof ApplyStanding, string[]> = {
      notRecreated: [],
      existTwice: [],
      done: [],
      failed: [],
      skipped: [],
    };
    for (const [change, own] of Map.groupBy(steps, (step) => step.change)) {
      const name = formatObject(change);
      found[this.#outcomeOf(change, own)].push(name);
      const wasDestroyed = own.some((step) => step.kind === "destroy" && this.#deleting.has(objectAt(step)));
      if (isReplace(change.change.action) && wasDestroyed && this.#working.getObject(change.address) === undefined)
        found.notRecreated.push(name);
      if (this.#hasOldObject(own) && this.#working.getObject(change.address) !== undefined) found.existTwice.push(name);
    }
    found.notRecreated = [...new Set([...found.notRecreated, ...this.#lost])];
    for (const names of Object.values(found)) names.sort();
    return found;
  }

  #outcomeOf(change: ResourceInstanceChange, steps: readonly ChangeStep[]): Outcome {
    if (this.#failed.has(change) || steps.some((step) => this.#running.has(objectAt(step)))) return "failed";
    const { address, deposedKey } = change;
    const object = this.#working.getObject(address, deposedKey);
    const making = steps.find((step) => step.kind === "apply");
    if (making === undefined) return object === undefined ? "done" : "skipped";
    if (!this.#made.has(change)) return "skipped";
    // A later step may have tainted the object, or have found it gone.
    if (object?.status !== "ready") return "failed";
    return this.#hasOldObject(steps) ? "skipped" : "done";
  }

  /** Whether a replacement has deposed an object, and not destroyed it. */
  #hasOldObject(steps: readonly ChangeStep[]): boolean {
    const making = steps.find((step) => step.kind === "apply");
    if (making?.deposedKey === undefined) return false;
    return this.#working.getObject(making.change.address, making.deposedKey) !== undefined;
  }
}

/** Whether a vertex carries out what a plan says is to be done to an object. */
export function isChange(vertex: Vertex): vertex is ChangeStep {
  if (vertex.kind === "apply") return vertex.change.change.action !== "no-op";
  return vertex.kind === "destroy" || vertex.kind === "forget";
}

/** The object for which a step calls the provider. */
function objectAt(vertex: ChangeStep): string {
  const { address } = vertex.change;
  const deposedKey = vertex.kind === "destroy" ? vertex.deposedKey : undefined;
  return formatObject({ address, ...(deposedKey !== undefined && { deposedKey }) });
}

import { asMap, getAttribute, rawEquals, type Value, valuesEqual } from "@landform/cty";
import { DiagnosticList } from "@landform/diagnostics";
import type { ApplyVertex } from "../../graph/vertex.js";
import { evaluateConfig } from "../../resource/evaluate-config.js";
import { planChange } from "../../resource/plan-change.js";
import { readStored } from "../../resource/read-stored.js";
import { declaredInstance } from "../../walk/apply/apply-instance.js";
import type { ApplyRun } from "../../walk/apply/apply-run.js";
import { unmarked } from "./object-names.js";
import { readRemote } from "./read-remote.js";

export type Damage =
  | { readonly kind: "gone" }
  /** These arguments are not as declared. `present` is the object as it was read. */
  | { readonly kind: "differs"; readonly names: readonly string[]; readonly present: Value };

/**
 * Read an object at the end of an apply, and compare it with the state and with its planned values. The provider then judges
 * the differences, because it alone knows which are only another way to write a value. The state does not change.
 * Undefined if the object is intact, or cannot be read.
 */
export async function findDamage(
  step: Pick<ApplyVertex, "resource" | "change">,
  run: ApplyRun,
): Promise<Damage | undefined> {
  const ignored = new DiagnosticList();
  const read = await readRemote(step.change, run, ignored);
  if (read?.kind !== "exists") return read && { kind: "gone" };
  const instance = declaredInstance(step, run, ignored)?.instance;
  const stored = run.working.getObject(step.change.address);
  if (instance === undefined || stored === undefined) return undefined;
  const present = unmarked(read.object.value);
  const planned = unmarked(step.change.change.after);
  if (rawEquals(present, planned)) return undefined;
  return instance.block.limiter.run(async () => {
    const recorded = await readStored(instance, stored, ignored);
    const unexpected = new Set([planned, recorded?.value ?? planned].flatMap((each) => differences(present, each)));
    if (unexpected.size === 0) return undefined;
    const config = await evaluateConfig(instance, ignored);
    const next = config && (await planChange(instance, read.object, config, {}, ignored));
    const names = next ? differences(present, next.change.after).filter((name) => unexpected.has(name)) : [];
    return names.length === 0 ? undefined : { kind: "differs", names, present };
  });
}

/** The attributes in which two objects are known to differ. */
function differences(present: Value, other: Value): readonly string[] {
  return [...asMap(present)]
    .filter(([name, value]) => valuesEqual(value, getAttribute(unmarked(other), name)) === false)
    .map(([name]) => name);
}

/** A line for a list of damaged objects. It has no values, which may be secret. */
export function formatDamage(address: string, damage: Damage): string {
  return `  ${address}: ${damage.kind === "gone" ? "gone" : `not as declared in ${damage.names.join(", ")}`}`;
}

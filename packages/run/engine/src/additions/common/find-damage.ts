import { asMap, getAttribute, isWhollyKnown, rawEquals, type Value, valuesEqual } from "@landform/cty";
import { DiagnosticList } from "@landform/diagnostics";
import type { ApplyVertex } from "../../graph/vertex.js";
import { evaluateConfig } from "../../resource/evaluate-config.js";
import { planChange } from "../../resource/plan-change.js";
import { readStored } from "../../resource/read-stored.js";
import { declaredInstance } from "../../walk/apply/apply-instance.js";
import type { ApplyRun } from "../../walk/apply/apply-run.js";
import { isLeftByUpdate } from "./left-by-update.js";
import { unmarked } from "./object-names.js";
import { readRemote } from "./read-remote.js";

export type Damage =
  | { readonly kind: "gone" }
  /**
   * The arguments in `names` differ from the configuration. `present` is the object as the provider has just returned
   * it.
   */
  | { readonly kind: "differs"; readonly names: readonly string[]; readonly present: Value };

export type Reading = Damage | { readonly kind: "intact" } | { readonly kind: "unread" };

export interface ObjectToRead extends Pick<ApplyVertex, "resource" | "change"> {
  /**
   * True if an argument may still have its value from before the apply without counting as damage, because the object's
   * update may not have run.
   */
  readonly mayBeAsBefore?: boolean;
  /**
   * The attributes that an earlier apply found wrong, if it did. Only these are compared then, or all attributes if the
   * list is empty because the object was gone. An object that cannot be compared with its configuration is then
   * reported as `unread` rather than `intact`.
   */
  readonly wasWrongIn?: readonly string[];
}

const intact: Reading = { kind: "intact" };

/**
 * Check whether an object is gone or differs from its configuration at the end of an apply. The state does not change.
 *
 * The object is read, and compared with the state and with its planned values. If it differs, the provider plans it
 * again, because only the provider knows which differences are just another spelling of the same value.
 */
export async function findDamage(step: ObjectToRead, run: ApplyRun): Promise<Reading> {
  const ignored = new DiagnosticList();
  const stored = run.working.getObject(step.change.address);
  if (stored === undefined) return intact;
  const read = await readRemote(step.change, run, ignored);
  if (read?.kind !== "exists") return { kind: read === undefined ? "unread" : "gone" };
  const instance = declaredInstance(step, run, ignored)?.instance;
  const present = unmarked(read.object.value);
  const { before, after: planned } = step.change.change;
  // Ignore the recorded attributes that a newer version of the provider no longer has.
  const wasWrongIn = step.wasWrongIn?.filter((name) => asMap(present).has(name)) ?? [];
  const undecided: Reading = step.wasWrongIn === undefined ? intact : { kind: "unread" };
  if (rawEquals(present, unmarked(planned))) return intact;
  if (instance === undefined) return undecided;
  return instance.block.limiter.run(async () => {
    if (run.isStopping()) return { kind: "unread" };
    const recorded = (await readStored(instance, stored, ignored))?.value ?? planned;
    const differing = step.mayBeAsBefore
      ? differences(present, before).filter((name) => isEqualIn(name, present, planned) !== true)
      : [planned, recorded].flatMap((each) => differences(present, each));
    // Also check the attributes that were wrong before and have not changed. The comparison above can miss them, if the
    // planned value was unknown and the update returned the old one.
    const unchanged = wasWrongIn.filter((name) => before.kind === "known" && isEqualIn(name, present, before));
    const unexpected = [...differing, ...unchanged].filter(
      (name) => wasWrongIn.length === 0 || wasWrongIn.includes(name),
    );
    if (unexpected.length === 0) return intact;
    const config = await evaluateConfig(instance, ignored);
    const next = config && (await planChange(instance, read.object, config, {}, ignored));
    if (config === undefined || next === undefined) return undecided;
    const declared = next.change.after;
    const names = differences(present, declared)
      .filter((name) => unexpected.includes(name))
      .filter((name) => !step.mayBeAsBefore || !isLeftByUpdate(name, { before, recorded, present, declared }));
    if (names.length > 0) return { kind: "differs", names, present };
    return isWhollyKnown(config) ? intact : undecided;
  });
}

export function isDamage(reading: Reading): reading is Damage {
  return reading.kind === "gone" || reading.kind === "differs";
}

/**
 * One line of an error's list of missing or changed objects. It names attributes but shows no values, which may be
 * secret.
 */
export function formatDamage(address: string, damage: Damage): string {
  return `  ${address}: ${damage.kind === "gone" ? "gone" : `differs now in ${damage.names.join(", ")}`}`;
}

/** The attributes in which two objects are known to differ. */
function differences(present: Value, other: Value): readonly string[] {
  return [...asMap(present).keys()].filter((name) => isEqualIn(name, present, other) === false);
}

/** Whether the attribute `name` is equal in both objects. Undefined if that depends on an unknown value. */
function isEqualIn(name: string, present: Value, other: Value): boolean | undefined {
  return valuesEqual(getAttribute(present, name), getAttribute(unmarked(other), name));
}

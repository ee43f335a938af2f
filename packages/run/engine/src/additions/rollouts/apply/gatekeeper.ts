import { asList, asMap, isWhollyKnown, rawEquals, type Value } from "@landform/cty";
import { type Diagnostic, hasErrors } from "@landform/diagnostics";
import type { ResourceInstanceChange } from "@landform/plan";
import type { ApplyVertex } from "../../../graph/vertex.js";
import { type Findings, nothingFound } from "../../../resource/findings.js";
import type { ApplyRun } from "../../../walk/apply/apply-run.js";
import { unmarked } from "../../common/object-names.js";
import { type AssessedMember, isDisturbed, isInterrupted, isServing } from "../members/assess-fleets.js";
import { pendingReads } from "../members/fleets.js";
import { type GatePhase, idleMembers } from "../timetable/phases.js";
import { evaluateArguments } from "./evaluate-arguments.js";
import type { HealthLog } from "./health-log.js";
import type { InstanceValues } from "./instance-values.js";

/** One read of a health check in a gate, which is a phase between two waves of a rollout. */
export interface Probe {
  readonly vertex: ApplyVertex;
  /** The cluster member that the check belongs to. Undefined for a cluster-wide check. */
  readonly member: AssessedMember | undefined;
  /** True if the member has not been changed yet. The check may then fail only because it expects the new version. */
  readonly isEarly: boolean;
  /** False if the check may be skipped, as it is while its arguments are unknown. */
  readonly isRequired: boolean;
}

/** The failed health checks that stop a rollout. */
export interface Verdict {
  /** The cluster members whose own health checks have failed. */
  readonly failedMembers: readonly AssessedMember[];
  readonly hasFleetFailed: boolean;
  readonly diagnostics: readonly Diagnostic[];
}

interface Result extends Probe {
  /** The diagnostics of a failed health check. Empty if the check has passed. */
  readonly errors: readonly Diagnostic[];
}

/** Reads the health checks between the waves of a rollout, and decides which failures stop it. */
export class Gatekeeper {
  readonly #run: ApplyRun;
  readonly #values: InstanceValues;
  readonly #log: HealthLog;
  /** The health checks that have passed at least once between the waves of this apply. */
  readonly #passed = new Set<ResourceInstanceChange>();
  /**
   * The failed checks that did not stop the rollout, because they may expect the new version of their member. They are
   * not read again until that member has changed.
   */
  readonly #excused = new Map<ResourceInstanceChange, Result>();
  /** The results of the health checks that have been read since the last call of `judge`. */
  #results: Result[] = [];

  constructor(run: ApplyRun, values: InstanceValues, log: HealthLog) {
    this.#run = run;
    this.#values = values;
    this.#log = log;
  }

  /**
   * Read one health check, unless it can be skipped. Its errors are not returned but kept for `judge`, which needs the
   * results of all checks to decide which failures count.
   */
  async probe(probe: Probe, gate: GatePhase, read: () => Findings | Promise<Findings>): Promise<Findings> {
    if (gate.isFollowUp && !this.#hasOthersDown(gate)) return nothingFound;
    const excused = probe.isEarly ? this.#excused.get(probe.vertex.change) : undefined;
    if (excused !== undefined) this.#results.push(excused);
    if (excused !== undefined || !(await this.#isWorthReading(probe, gate))) return nothingFound;
    const findings = await read();
    const errors = hasErrors(findings.diagnostics) ? findings.diagnostics : [];
    this.#results.push({ ...probe, errors });
    return errors.length === 0 ? findings : nothingFound;
  }

  /**
   * Decide whether the health checks just read stop the rollout, and return undefined if it continues. Call this at the
   * end of each gate, or after the second half of a split one (see `GatePhase.isFollowUp`).
   */
  judge(gate: GatePhase): Verdict | undefined {
    const results = this.#results;
    this.#results = [];
    // After an interrupt the results mean nothing, because reads fail or are skipped.
    if (this.#run.isStopping()) return undefined;
    const passed = results.filter(({ errors }) => errors.length === 0);
    const failed = results.filter(({ errors }) => errors.length > 0);
    const serving = servingSuspects(gate, passed, failed);
    const mayBeFixed = (failure: Result) => mayBeFixedByNextWave(gate, failure, failed, serving);
    const real = failed.filter((each) => this.#showsOutage(each, passed, gate) && !mayBeFixed(each));
    for (const { vertex } of passed) {
      this.#passed.add(vertex.change);
      this.#log.recordRead(vertex.change, true);
    }
    // Before a wave that repairs members, a failure is tolerated only once: the check is read again afterwards, to see
    // whether the repair has helped.
    if (!gate.guardsRepair)
      for (const each of failed) if (!real.includes(each)) this.#excused.set(each.vertex.change, each);
    for (const member of serving) this.#log.recordServing(member);
    // Continue if all failures belong to members that the next wave changes: those are down already, so changing them
    // does no harm.
    const isNext = ({ member }: Result) => member !== undefined && isDisturbed(member) && gate.next.includes(member);
    if (real.every(isNext)) return undefined;
    for (const { vertex } of real) this.#log.recordRead(vertex.change, false);
    const failing = new Set(real.map(({ member }) => member));
    return {
      failedMembers: gate.fleet.members.filter((member) => failing.has(member)),
      hasFleetFailed: failing.has(undefined),
      diagnostics: real.flatMap(({ errors }) => errors),
    };
  }

  #hasOthersDown({ members }: GatePhase): boolean {
    return this.#results.some(({ member, errors }) => errors.length > 0 && member && !members.includes(member));
  }

  /**
   * Whether reading this health check now would show anything useful.
   *
   * If the member has not changed yet but the check's arguments have, the check asks for the new version and might wait
   * for it until a timeout, so it is skipped. The exception is a member that an earlier apply left half changed
   * (`isFollowUp`), which may have the new version already.
   */
  async #isWorthReading({ vertex, member, isEarly, isRequired }: Probe, { isFollowUp }: GatePhase): Promise<boolean> {
    if (isRequired) return true;
    if (isEarly && member?.work === "builds" && !isServing(member)) return false;
    const config = (await evaluateArguments(vertex, this.#run))?.config;
    if (config === undefined || !isWhollyKnown(config)) return false;
    const last = isEarly && !isFollowUp ? this.#values.presentValue(vertex) : undefined;
    return last === undefined || hasArguments(unmarked(last), unmarked(config));
  }

  /**
   * Whether a failed health check shows that something is really down. A check that has not passed yet in this apply
   * may fail only because it expects the new version, or because its member has yet to be repaired.
   */
  #showsOutage(failure: Result, passed: readonly Result[], gate: GatePhase): boolean {
    const { vertex, member, isEarly } = failure;
    if (this.#passed.has(vertex.change)) return true;
    if (member === undefined) return !gate.guardsRepair;
    if (!isEarly) return true;
    if (this.#excused.has(vertex.change)) return false;
    // The failure counts if the same check passes for another member that has not changed yet. A member that only gets
    // an additional object may have the new version already, so it is not compared with members that are to be updated
    // or replaced.
    const isComparable = (other: Result) =>
      other.isEarly && other.member !== undefined && (isDisturbed(other.member) || !isDisturbed(member));
    return passed.some((other) => isComparable(other) && blockOf(other) === blockOf(failure));
  }
}

/**
 * Whether the next wave, which repairs members, may also fix this failed check.
 *
 * One member's check may test the whole cluster. If the same check fails for every member that the next wave changes,
 * those members may be the cause. A member that an earlier apply left half changed counts as failing, unless it is in
 * `serving`.
 */
function mayBeFixedByNextWave(
  { guardsRepair, next }: GatePhase,
  failure: Result,
  failed: readonly Result[],
  serving: readonly AssessedMember[],
): boolean {
  if (!guardsRepair || failure.member === undefined) return false;
  const failsAlike = (member: AssessedMember) =>
    (isInterrupted(member) && !serving.includes(member)) ||
    failed.some((other) => other.member === member && blockOf(other) === blockOf(failure));
  return next.filter(isDisturbed).every(failsAlike);
}

/**
 * The members that the state showed as possibly down, but that the health checks show to be in service: none of the
 * member's checks has failed, and either all of them or all cluster-wide checks have passed. Members that this apply
 * has already changed are not considered.
 */
function servingSuspects(
  gate: GatePhase,
  passed: readonly Result[],
  failed: readonly Result[],
): readonly AssessedMember[] {
  const passing = new Set(passed.map(({ vertex }) => vertex.change));
  const failing = new Set(failed.map(({ member }) => member));
  const allPass = (reads: readonly ResourceInstanceChange[]) =>
    reads.length > 0 && reads.every((read) => passing.has(read));
  const { waves, checks } = gate.fleet;
  const toCome = gate.guardsRepair ? waves.slice(waves.indexOf(gate.next)).flat().filter(isDisturbed) : [];
  const idle = idleMembers(gate.fleet).filter((member) => !isServing(member));
  return [...toCome, ...idle].filter(
    (member) => !failing.has(member) && (allPass(checks) || allPass(pendingReads(member))),
  );
}

function blockOf({ member, vertex }: Probe): string | undefined {
  return member?.parts.find(({ change }) => change === vertex.change)?.block;
}

/**
 * Whether the data source's `result` has every value that `config` sets. Attributes that `config` leaves null are
 * ignored, because the provider may have filled them in.
 */
export function hasArguments(result: Value | undefined, config: Value): boolean {
  if (config.kind === "null") return true;
  if (result?.kind !== "known" || result.type.kind !== config.type.kind) return false;
  if (rawEquals(result, config)) return true;
  switch (config.type.kind) {
    case "object":
    case "map":
      return [...asMap(config)].every(([key, value]) => hasArguments(asMap(result).get(key), value));
    case "list":
    case "tuple":
      return asList(config).every((value, index) => hasArguments(asList(result)[index], value));
    case "set":
      return asList(config).every((value) => asList(result).some((element) => hasArguments(element, value)));
    default:
      return false;
  }
}

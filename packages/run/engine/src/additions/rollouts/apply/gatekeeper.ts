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

/** One read of a health check in a gate. */
export interface Probe {
  readonly vertex: ApplyVertex;
  /** Undefined for a check of the whole fleet. */
  readonly member: AssessedMember | undefined;
  /** The member's change is still to come, so the check may expect that change. */
  readonly isEarly: boolean;
  /** False if the gate does without the check while its arguments are unknown. */
  readonly isRequired: boolean;
}

/** Why a gate stops the rollout. */
export interface Verdict {
  /** The members whose own checks have failed. */
  readonly failedMembers: readonly AssessedMember[];
  readonly hasFleetFailed: boolean;
  readonly diagnostics: readonly Diagnostic[];
}

interface Result extends Probe {
  /** Empty if the check has passed. */
  readonly errors: readonly Diagnostic[];
}

/** Reads the checks of the gates, and decides which failures stop the rollout. */
export class Gatekeeper {
  readonly #run: ApplyRun;
  readonly #values: InstanceValues;
  readonly #log: HealthLog;
  /** Those that have passed in any gate of this apply. */
  readonly #passed = new Set<ResourceInstanceChange>();
  /** Those that may expect the new version. They are not read again before their member has changed. */
  readonly #excused = new Map<ResourceInstanceChange, Result>();
  /** Of the present gate. */
  #results: Result[] = [];

  constructor(run: ApplyRun, values: InstanceValues, log: HealthLog) {
    this.#run = run;
    this.#values = values;
    this.#log = log;
  }

  /** Its errors are held back until `judge`, which needs all results of the gate. */
  async probe(probe: Probe, gate: GatePhase, read: () => Findings | Promise<Findings>): Promise<Findings> {
    if (gate.isFollowUp && !this.#hasOthersDown(gate)) return nothingFound;
    const excused = probe.isEarly ? this.#excused.get(probe.vertex.change) : undefined;
    if (excused !== undefined) this.#results.push(excused);
    if (excused !== undefined || !(await this.#canTell(probe, gate))) return nothingFound;
    const findings = await read();
    const errors = hasErrors(findings.diagnostics) ? findings.diagnostics : [];
    this.#results.push({ ...probe, errors });
    return errors.length === 0 ? findings : nothingFound;
  }

  /** Call at the end of each gate that has no follow-up. Undefined if the rollout goes on. */
  judge(gate: GatePhase): Verdict | undefined {
    const results = this.#results;
    this.#results = [];
    // An interrupt makes reads fail, or skips them.
    if (this.#run.isStopping()) return undefined;
    const passed = results.filter(({ errors }) => errors.length === 0);
    const failed = results.filter(({ errors }) => errors.length > 0);
    const serving = servingSuspects(gate, passed, failed);
    const isCured = (failure: Result) => isCuredBy(gate, failure, failed, serving);
    const real = failed.filter((each) => this.#showsOutage(each, passed, gate) && !isCured(each));
    for (const { vertex } of passed) {
      this.#passed.add(vertex.change);
      this.#log.recordRead(vertex.change, true);
    }
    // A repair excuses a failure only until the next gate, which shows whether it has helped.
    if (!gate.guardsRepair)
      for (const each of failed) if (!real.includes(each)) this.#excused.set(each.vertex.change, each);
    for (const member of serving) this.#log.recordServing(member);
    // It does no harm to change a member that is down.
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
   * A check with other arguments than last time asks for the new version, and might wait for it.
   * An interrupted member may have that version already.
   */
  async #canTell({ vertex, member, isEarly, isRequired }: Probe, { isFollowUp }: GatePhase): Promise<boolean> {
    if (isRequired) return true;
    if (isEarly && member?.work === "builds" && !isServing(member)) return false;
    const config = (await evaluateArguments(vertex, this.#run))?.config;
    if (config === undefined || !isWhollyKnown(config)) return false;
    const last = isEarly && !isFollowUp ? this.#values.presentValue(vertex) : undefined;
    return last === undefined || hasArguments(unmarked(last), unmarked(config));
  }

  /** A check that has not passed yet may only be waiting for the change, or for the repair. */
  #showsOutage(failure: Result, passed: readonly Result[], gate: GatePhase): boolean {
    const { vertex, member, isEarly } = failure;
    if (this.#passed.has(vertex.change)) return true;
    if (member === undefined) return !gate.guardsRepair;
    if (!isEarly) return true;
    if (this.#excused.has(vertex.change)) return false;
    // A member that only gets a new part may have the new version already.
    const isComparable = (other: Result) =>
      other.isEarly && other.member !== undefined && (isDisturbed(other.member) || !isDisturbed(member));
    return passed.some((other) => isComparable(other) && blockOf(other) === blockOf(failure));
  }
}

/**
 * A member's check may see the whole cluster. If it fails for all suspects of the next wave, they may be the cause.
 * An interrupted member counts as failed unless it has been found `serving`.
 */
function isCuredBy(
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

/** The suspects, idle or still to come, whose own checks have all passed, or for which those of the whole fleet have. */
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

/** Whether `result` has every value that `config` sets. The provider may have filled in the others. */
function hasArguments(result: Value | undefined, config: Value): boolean {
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

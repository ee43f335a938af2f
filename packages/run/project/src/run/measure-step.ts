import type {
  ApplyTimings,
  OperationContext,
  PlanTimings,
  ReadLimitChange,
  TimedRead,
  Timeline,
} from "@landform/engine";
import type { Plan } from "@landform/plan";
import { defaultParallelism } from "../flags/limit-flags.js";
import { landformSwitch } from "../landform-switch.js";
import { hideKeys } from "../plan/hidden-keys.js";
import { usesRounds } from "../plan/uses-rounds.js";
import type { Project } from "../project.js";
import { raisedReadParallelism } from "../read-parallelism.js";
import type { RequestOptions } from "../request-options.js";
import type { PlanRequest, RunHooks } from "./plan-request.js";

/** Run `work`, and show the times of its reads if the request asks for that. */
export async function measurePlan<T>(
  { project, options, headStart }: PlanRequest,
  { showTimings }: RunHooks,
  work: (listeners?: Pick<OperationContext, "onRead" | "onReadLimit">) => Promise<T>,
): Promise<T> {
  if (options.timings !== true || showTimings === undefined) return work();
  const { planTimings } = await import("@landform/engine/timings");
  const reads: TimedRead[] = [];
  const startedAt = performance.now();
  let widened: Omit<PlanTimings["bound"], "leastMs"> | undefined;
  let brake: PlanTimings["brake"];
  const onReadLimit = (change: ReadLimitChange): void => {
    const { limit } = change;
    if (change.kind === "widened") widened = { limit, limitPerService: change.limitPerService };
    else brake ??= { afterMs: performance.now() - startedAt, limit, cause: change.cause };
  };
  const result = await work({ onRead: (read) => reads.push(read), onReadLimit });
  const elapsedMs = performance.now() - startedAt;
  const limits = widened
    ? { ...widened, brake, higherLimit: higherLimit(widened.limit) }
    : await readLimits(project, options);
  showTimings(planTimings(reads, elapsedMs, limits, headStart?.takeReads()));
  return result;
}

/** The range in which the report suggests a `read_parallelism`. The setting allows no more. */
const suggestedLimits = { least: 25, most: 256 };

/** `read_parallelism` counts only for a plan that reads early and is given no `parallelism`. */
async function readLimits(project: Project, options: RequestOptions): Promise<{ limit: number; higherLimit?: number }> {
  if (options.parallelism) return { limit: options.parallelism };
  if (options.minimalRefresh === true || (await usesRounds(project, options))) return { limit: defaultParallelism };
  const limit = (await raisedReadParallelism(project, options)) ?? defaultParallelism;
  return { limit, higherLimit: higherLimit(limit) };
}

function higherLimit(limit: number): number {
  return Math.min(Math.max(2 * limit, suggestedLimits.least), suggestedLimits.most);
}

/** Run `work`, and show the times of its changes if the request asks for that. This includes an apply that fails or is abandoned. */
export async function measureApply<T>(
  { project, options }: PlanRequest,
  { showTimings }: RunHooks,
  plan: Plan,
  work: (timeline?: Timeline) => Promise<T>,
): Promise<T> {
  if (options.timings !== true || showTimings === undefined) return work();
  const engine = await import("@landform/engine/timings");
  const timeline = new engine.Timeline();
  const result = await work(timeline);
  const exact = await landformSwitch(project, "exact");
  const timings = engine.applyTimings(timeline, plan, {
    exact,
    parallelism: options.parallelism || defaultParallelism,
  });
  if (timings !== undefined)
    showTimings(project.showSensitive === true ? timings : withoutSecretKeys(timings, project));
  return result;
}

function withoutSecretKeys(timings: ApplyTimings, project: Project): ApplyTimings {
  return {
    ...timings,
    chain: timings.chain.map((step) => ({ ...step, address: hideKeys(step.address, project) })),
    rules: timings.rules.map((rule) => ({ ...rule, pattern: hideKeys(rule.pattern, project) })),
  };
}

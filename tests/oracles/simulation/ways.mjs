// The commands with which landform and the control apply one commit. Each way resolves to the result of its last command.
import { addressOf, nodeOf } from "../../support/cloud/graph.mjs";
import { writeFiles } from "../../support/directories.mjs";
import { addAdvisedRule, settleCreates } from "./advice.mjs";
import { findExcess, findOmissions } from "./plan-limits.mjs";
import { unlocked } from "./world.mjs";

/** With this parallelism, only an ordering rule holds a call back. */
export const unlimited = 100;

const wayFlags = { direct: [], rounds: ["-rounds"], all: ["-all"] };
const roundLimit = 12;
const replaceFlags = (addresses) => addresses.map((address) => `-replace=${address}`);

/**
 * If an apply refuses to repeat a killed run's creates, they are settled for another apply. If a `retired` object's deletion
 * fails for good, as it does in Terraform, the advised rule is added for another.
 */
export async function applyWithLandform(world, way, commit, requested) {
  const apply = () => applyOnce(world, way, commit, requested);
  const printed = ({ stdout, stderr }) => ({ output: stdout + stderr });
  let result = await apply();
  while (hasSucceeded(await settleCreates(world, printed(result)))) result = await apply();
  return commit.retired && addAdvisedRule(world, printed(result)) ? apply() : result;
}

const hasSucceeded = (results) => results.length > 0 && results.every(({ code }) => code === 0);

/** The result also has `excess`: what the apply of a saved plan did otherwise than the plan showed. */
export async function applyOnce(world, way, { graph, isSaved, parallelism, trouble }, requested) {
  const { landform, planFile, cloud } = world;
  const common = [`-parallelism=${parallelism}`, ...(trouble?.kind === "kill" ? [] : [unlocked])];
  const flags = [...wayFlags[way], ...common];
  // A saved plan holds one round, and nobody repeats -replace for the next.
  if (!isSaved || (way !== "direct" && requested.length > 0))
    return landform(["apply", "-auto-approve", ...flags, ...replaceFlags(requested)]);
  for (let round = 1; ; round++) {
    const planning = await landform(["plan", `-out=${planFile}`, ...flags, ...replaceFlags(requested)]);
    if (planning.code !== 0) return planning;
    const earlier = cloud.calls.length;
    const result = await landform(["apply", ...(way === "all" ? flags : common), planFile]);
    if (result.code === 2 && round < roundLimit) continue;
    if (way !== "direct") return result;
    const plan = JSON.parse((await landform(["show", "-json", planFile])).stdout);
    const calls = cloud.calls.slice(earlier);
    const omissions = result.code === 0 ? findOmissions(plan, calls, world.state, graph) : [];
    return { ...result, excess: [...findExcess(plan, calls), ...omissions] };
  }
}

/**
 * `control` is "terraform" or "exact". A `retired` object counts as if it had always had `create_before_destroy`, without which
 * Terraform cannot delete it.
 */
export function applyWithControl(world, { control, stages }, { graph, retired }, requested) {
  if (retired) markCreatedFirst(world, retired);
  return applyInStages((flags) => applyPlainly(world, { control }, flags), graph, requested, stages);
}

/**
 * Where keys are unknown, first apply only their source with -target. The `stages`, which are lists of nodes, come before that.
 * `applyWith` makes one apply with some flags.
 */
export async function applyInStages(applyWith, graph, requested, stages = []) {
  let remaining = requested;
  const apply = async (targets = []) => {
    const flags = [...replaceFlags(remaining), ...targets.map((id) => `-target=${addressOf(nodeOf(graph, id))}`)];
    let result = await applyWith(flags);
    if (result.stderr.includes("Moved resource instances excluded")) {
      await applyWith(["-refresh-only"]);
      result = await applyWith(flags);
    }
    remaining = remaining.filter((address) => !result.stdout.includes(`${address}: Creation complete`));
    return result;
  };
  for (const targets of stages) {
    const stage = await apply(targets);
    if (stage.code !== 0) return stage;
  }
  const staged = new Set(stages.flat());
  for (let targets = []; ;) {
    for (const target of targets) staged.add(target);
    const stage = targets.length > 0 ? await apply(targets) : undefined;
    if (stage !== undefined && stage.code !== 0) return stage;
    const result = await apply();
    const hasUnknownKeys = ({ label }) =>
      result.stderr.includes("Invalid for_each") && result.stderr.includes(`"${label}":`);
    targets = [...new Set(graph.nodes.filter(hasUnknownKeys).flatMap(({ keysFrom }) => keysFrom ?? []))];
    if (targets.every((target) => staged.has(target))) return result;
  }
}

/** One apply with Terraform, or with landform and `exact = true`. */
export async function applyPlainly(world, { control, planFile, way = "direct" }, flags) {
  writeFiles(world.directory, { "landform.hcl": "exact = true\n" });
  const run = control === "exact" ? world.landform : world.terraform;
  const common = [...wayFlags[way], unlocked, `-parallelism=${unlimited}`];
  if (planFile === undefined) return run(["apply", "-auto-approve", ...common, ...flags]);
  const planning = await run(["plan", `-out=${planFile}`, ...common, ...flags]);
  return planning.code === 0 ? run(["apply", ...common, planFile]) : planning;
}

function markCreatedFirst({ directory, state }, label) {
  for (const { instances } of state.resources.filter(({ name }) => name === label))
    for (const instance of instances) instance.create_before_destroy = true;
  writeFiles(directory, { "terraform.tfstate": JSON.stringify(state) });
}

// Delays the calls of one apply, and kills it or fails one of its calls.
import { setTimeout } from "node:timers/promises";

/** Time for the calls that have ended to reach the journal. Those that do not leave orphans. */
const settleMs = 15;

/** How often a check looks for a quorum. A count and not a time, so that a busy machine changes nothing. */
const quorumPolls = 400;

/** Run `apply`. The result also counts its `writes`, says whether the trouble `hasStruck`, and lists what has failed. */
export async function withTrouble(world, random, trouble, apply) {
  const { cluster } = world;
  let writes = 0;
  let hasStruck = false;
  const failedUpdates = [];
  /** @type {Promise<object> | undefined} */
  let atKill;

  async function kill(call, perform) {
    const { served } = cluster.data;
    if (trouble.isAfterEffect) perform();
    // A new member has not joined as long as it is only an orphan.
    if (call.operation === "create") cluster.data.served = served;
    world.log(`  killed at: ${call.operation} ${call.kind} ${call.subject}`);
    await setTimeout(settleMs);
    return world.snapshot();
  }

  async function awaitQuorum() {
    for (let polls = 0; cluster.lacksQuorum && !atKill; polls++) {
      if (polls === quorumPolls) throw new Error("There is no quorum.");
      await setTimeout(2);
    }
  }

  async function intercept(call, perform) {
    await setTimeout(random.below(3));
    if (call.operation === "read" ? writes > 0 : call.operation === "create" && call.kind === "check")
      await awaitQuorum();
    // A check of the plan is no part of the apply.
    const counts = call.operation !== "read" || writes > 0;
    const strikes = counts && writes++ === trouble?.at && ["kill", "error"].includes(trouble.kind);
    hasStruck ||= strikes;
    if (strikes && trouble.kind === "kill") atKill = kill(call, () => attempt(perform));
    await atKill;
    // The second half of an update cannot be refused, but its answer can be lost.
    if (strikes && !atKill && call.operation === "update") attempt(perform);
    if (strikes || atKill) throw new Error("The service is unavailable.");
    try {
      return perform();
    } finally {
      world.log(`  ${call.operation} ${call.kind} ${call.subject}; down: ${cluster.down.join(" ")}`);
    }
  }

  cluster.intercept = (call, perform) =>
    intercept(call, perform).catch((error) => {
      const { operation, subject } = call;
      if (["stop", "update"].includes(operation)) failedUpdates.push({ subject, hasEffect: operation === "update" });
      throw error;
    });
  const result = await apply();
  cluster.intercept = async (_call, perform) => perform();
  if (atKill) world.restore(afterKill(await atKill, cluster.shape));
  return { ...result, writes, hasStruck, failedUpdates, isKilled: atKill !== undefined };
}

function attempt(perform) {
  try {
    perform();
  } catch {
    // The caller never hears of the failure.
  }
}

/** With `recovery = false` the journal stays on the machine, and the next run is on another one. */
function afterKill({ files, data }, { recovery, check }) {
  const kept = Object.entries(files).filter(([name]) => recovery || !name.includes("journal"));
  // Without a check, nothing waits for a node, so an interrupted restart ends by itself.
  if (check === "none")
    for (const object of Object.values(data.objects)) if (object.kind === "node") object.hasBooted = true;
  return { files: Object.fromEntries(kept), data: { ...data, orphans: orphansAmong(data.objects, kept) } };
}

/** The IDs of the objects that neither the state nor the journal knows. */
function orphansAmong(objects, files) {
  const records = files.flatMap(([name, text]) => (/tfstate$|journal/.test(name) ? text : [])).join("");
  const isRecorded = (id) => new RegExp(`"id": ?"${id}"`).test(records);
  return Object.keys(objects).filter((id) => !isRecorded(id));
}

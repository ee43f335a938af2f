// Orders concurrent writes. An order gives each call a rank, and the waiting call with the lowest goes next.
import { createHash } from "node:crypto";
import { isOfCrowd } from "../../support/cloud/crowds.mjs";

/** How long Terraform needs to start all the calls that it can. */
export const terraformQuietMs = 100;

const seeded = (seed) => (call) =>
  createHash("sha256").update(`${seed} ${call.operation} ${call.owner}`).digest().readUInt32BE() / 2 ** 32;
const byOperation = (operations, seed) => (call) => operations.indexOf(call.operation) + seeded(seed)(call);

/** Slow deletions show most races, so every second seed has them. */
export const orderOf = (seed) => (seed % 2 === 0 ? byOperation(["create", "update", "delete"], seed) : seeded(seed));

/** The orders that the control must survive before it counts. The first follows `calls` as far as its own graph allows. */
export function furtherOrders(seed, calls) {
  const replay = ({ operation, owner }) => {
    const index = calls.findIndex((call) => call.operation === operation && call.owner === owner);
    return index < 0 ? calls.length : index;
  };
  return [
    replay,
    byOperation(["create", "update", "delete"], seed + 1),
    byOperation(["update", "create", "delete"], seed + 2),
    byOperation(["delete", "create", "update"], seed + 3),
    (call) => -seeded(seed)(call),
    seeded(seed + 4),
  ];
}

/** Whether an order would choose the same calls again, among those that were waiting. */
export const repeats = (order, calls) =>
  calls.every((call) => call.waiting.every((other) => order(call) <= order(other)));

/** The calls that `isSlow` accepts go on only when nothing else can. */
export const withSlow = (order, isSlow) => (call) => (isSlow(call) ? Number.MAX_SAFE_INTEGER : order(call));

/**
 * Returns a function that holds a call until it has the lowest rank, no other has arrived for `quietMs`, and the program is not busy.
 * It resolves to the calls that were waiting then, with itself first.
 * The calls of crowds go before all, in the order of their starts. Otherwise a slow deletion would lose members with any tool.
 */
export function createQueue(order, quietMs, isBusy = () => false) {
  const waiting = [];
  let timer;
  const releaseNext = () => {
    if (!isBusy()) {
      const calls = waiting.sort((one, other) => one.rank - other.rank).map(({ call }) => call);
      waiting.shift().release(calls);
    }
    if (waiting.length > 0) timer = setTimeout(releaseNext, quietMs);
  };
  return (call) =>
    new Promise((release) => {
      waiting.push({ call, rank: isOfCrowd(call) ? Number.MIN_SAFE_INTEGER : order(call), release });
      clearTimeout(timer);
      timer = setTimeout(releaseNext, quietMs);
    });
}

/**
 * A queue for landform in this process. It sees when landform has started all the calls that it can, so the machine's load
 * changes no order. It waits for provisioners too, unless a lock's process would make it wait for ever.
 */
export function createLocalQueue(order, isLocked = false) {
  return createQueue(order, 1, () => isLocallyBusy(isLocked));
}

/** Whether landform in this process may still start a call without another having ended. */
export function isLocallyBusy(isLocked = false) {
  const work = isLocked ? /Req|Immediate/ : /Req|Immediate|Process/;
  return process.getActiveResourcesInfo().some((name) => work.test(name));
}

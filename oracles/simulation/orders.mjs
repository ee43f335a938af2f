// Orders concurrent writes. An order gives each call a rank, and the waiting call with the lowest goes next.
import { createHash } from "node:crypto";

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

/** Returns a function that holds a call until no other has arrived for `quietMs`, and it has the lowest rank. */
export function createQueue(order, quietMs) {
  const waiting = [];
  let timer;
  const releaseLater = () => {
    clearTimeout(timer);
    timer = setTimeout(() => {
      waiting.sort((one, other) => one.rank - other.rank);
      waiting.shift().release();
      if (waiting.length > 0) releaseLater();
    }, quietMs);
  };
  return (call) =>
    new Promise((release) => {
      waiting.push({ rank: order(call), release });
      releaseLater();
    });
}

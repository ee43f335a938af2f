const usual = { who: "ana@host", version: "1.12.6", created: "2026-01-02T03:04:05Z", path: "" };

export const run = { ...usual, id: "r1", operation: "OperationTypeApply", info: "" };
export const freeze = { ...usual, id: "f1", operation: "freeze", info: "frozen, reason: earlier" };
export const failure = { kind: "failed", message: "no answer" };

/** A lock in memory that can show its holder, which is `lock`. `releases` has the arguments of each `unlock`. */
export function lockingOf(lock) {
  const locking = {
    lock,
    releases: [],
    holder: async () => ({ kind: "done", value: locking.lock }),
    async tryLock(info) {
      if (locking.lock !== undefined) return { kind: "held", message: "held", holder: locking.lock };
      locking.lock = info;
      return { kind: "locked", id: info.id, diagnostics: [] };
    },
    async unlock(...args) {
      locking.releases.push(args);
      locking.lock = undefined;
      return { kind: "unlocked" };
    },
  };
  return locking;
}

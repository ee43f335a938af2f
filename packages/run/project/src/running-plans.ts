/** Plans that use a cloud at the same time share its quotas, whichever caller has started them. */
const running = new Set<{ isAlone: boolean }>();

export interface RunningPlan extends Disposable {
  /** False for good once another has run beside it. */
  readonly isAlone: () => boolean;
}

/**
 * Count as a plan of this process until the result is disposed. A caller that is about to plan several roots at once,
 * or that knows of plans in other processes, announces one itself, so that none of its plans is ever alone.
 */
export function announcePlan(): RunningPlan {
  for (const other of running) other.isAlone = false;
  const own = { isAlone: running.size === 0 };
  running.add(own);
  return { isAlone: () => own.isAlone, [Symbol.dispose]: () => void running.delete(own) };
}

// Anything can swallow an error: a package, `Promise.race`, a handler in another file. So the functions of the program
// that end with one are noted where they are called, and those that leave something undeclared are reported at the end.
import { types } from "node:util";
import { type Collector, type Scope, shared } from "../api/shared.js";

interface Outcome {
  readonly callee: object;
  hasDeclared: boolean;
  /** A promise is not observed before the end, because that would handle its rejection. */
  result?: unknown;
  failure?: { readonly error: unknown };
}

const outcomes = new WeakMap<Collector, Outcome[]>();
/** In compiled code, the name of a callee is the last argument of the operation that gives the function to call. */
const declaringCall = /"(?:\w+\.)?(?:component|module|output|resource)"\)\(/;

/** Run `call`, which calls `callee`, a function of the program. */
export function noteOutcome(callee: object, call: () => unknown): unknown {
  const scope = shared.trusted.has(callee) ? undefined : shared.scopes.getStore();
  if (scope === undefined) return call();
  const { collector } = scope;
  if (types.isAsyncFunction(callee) && !types.isGeneratorFunction(callee)) return noteAsync(scope, callee, call);
  const before = collector.size;
  try {
    return call();
  } catch (error) {
    add(collector, { callee, hasDeclared: collector.size > before, failure: { error } });
    throw error;
  }
}

function noteAsync(scope: Scope, callee: object, call: () => unknown): unknown {
  const outcome: Outcome = { callee, hasDeclared: false };
  const onDeclare = (): void => {
    if (!outcome.hasDeclared) scope.onDeclare?.();
    outcome.hasDeclared = true;
  };
  add(scope.collector, outcome);
  outcome.result = shared.scopes.run({ ...scope, onDeclare }, call);
  return outcome.result;
}

function add(collector: Collector, outcome: Outcome): void {
  const all = outcomes.get(collector) ?? [];
  outcomes.set(collector, all);
  all.push(outcome);
}

/** Once the program has ended: the errors of the functions that had begun to declare, or would have. */
export async function errorsOfDeclaringCode(collector: Collector): Promise<ReadonlySet<unknown>> {
  const all = outcomes.get(collector) ?? [];
  outcomes.delete(collector);
  for (const outcome of all)
    if (outcome.result instanceof Promise) outcome.result.catch((error) => (outcome.failure = { error }));
  // The handlers of the promises that have settled run first.
  await Promise.resolve();
  // A function that fails before it declares may be tried again.
  const retried = new Set(all.flatMap(({ callee, failure }) => (failure === undefined ? [callee] : [])));
  const isPartial = ({ callee, hasDeclared }: Outcome): boolean =>
    hasDeclared ||
    (!retried.has(callee) && (collector.size === 0 || declaringCall.test(Function.prototype.toString.call(callee))));
  return new Set(all.flatMap((outcome) => (outcome.failure && isPartial(outcome) ? [outcome.failure.error] : [])));
}

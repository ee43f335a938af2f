// Anything can swallow an error: a package, `Promise.race`, a handler in another file. So the functions of the program
// that end with one are noted where they are called, and those that leave something undeclared are reported at the end.
import { errorMonitor } from "node:events";
import { Stream } from "node:stream";
import { types } from "node:util";
import { type Collector, type Scope, shared, trusted } from "../api/shared.js";
import type { Call } from "./call.js";
import { watchCaptures } from "./captures.js";
import { isOwnFunction } from "./function-text.js";
import { traceHere } from "./traces.js";

interface Outcome {
  readonly callee: object;
  hasDeclared: boolean;
  /** A promise is not observed before the end, because that would handle its rejection. */
  result?: unknown;
  failure?: { readonly error: unknown };
}

const outcomes = new WeakMap<Collector, Outcome[]>();
const declaring = /^(?:component|module|output|resource)$/;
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

/** `call`, of a function of Node. An error that it gives to a callback, or emits, counts as that of the function that it keeps from declaring. */
export function withFailureNotes(call: Call): Call {
  const callback = call.args.at(-1);
  const collector = isOwnFunction(callback) ? shared.scopes.getStore()?.collector : undefined;
  if (collector === undefined || !isOwnFunction(callback) || /(?:^|\.)(?:off|remove\w+)$/.test(call.name)) return call;
  const frames = traceHere();
  const note = (error: Error): void => {
    if (!mayReachDeclaration(callback)) return;
    Reflect.set(error, "stack", `${error.stack}${frames}`);
    add(collector, { callee: callback, hasDeclared: true, failure: { error } });
  };
  if (/(?:^|\.)(?:on|once|\w+Listener)$/.test(call.name)) {
    if (call.receiver instanceof Stream && call.args[0] !== "error") call.receiver.once(errorMonitor, note);
    return call;
  }
  // An error-first callback has a parameter, and follows a path, a command or the like.
  if (callback.length === 0 || call.args.length === 1 || types.isGeneratorFunction(callback)) return call;
  const apply = (_: object, receiver: unknown, args: unknown[]): unknown => {
    const before = collector.size;
    const result = Reflect.apply(callback, receiver, args);
    if (args[0] instanceof Error && collector.size === before) note(args[0]);
    return result;
  };
  return { ...call, args: call.args.with(-1, trusted(new Proxy(callback, { apply }))) };
}

/** By its own text, or through the program's functions that it uses. */
export function mayReachDeclaration(callee: object): boolean {
  const declares = (each: unknown): boolean =>
    isOwnFunction(each) &&
    (shared.trusted.has(each) ? declaring.test(each.name) : declaringCall.test(Function.prototype.toString.call(each)));
  return declares(callee) || watchCaptures(callee).values.some(declares);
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
    hasDeclared || (!retried.has(callee) && (collector.size === 0 || mayReachDeclaration(callee)));
  return new Set(all.flatMap((outcome) => (outcome.failure && isPartial(outcome) ? [outcome.failure.error] : [])));
}

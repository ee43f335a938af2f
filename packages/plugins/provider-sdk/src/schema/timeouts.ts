import { invariant, timeoutSignal } from "@landform/diagnostics";
import { parseDuration } from "@landform/diagnostics/go-time";
import type { Validator } from "../validation/validator.js";
import { attr } from "./attr.js";
import type { Attribute } from "./attribute.js";
import { type Block, block } from "./block.js";
import { isUnknown, type Unknown } from "./unknown.js";
import type { ConfigOf, PlannedOf, StateOf } from "./view.js";

export type TimedOperation = "create" | "read" | "update" | "delete";

type Limit = Attribute<string, string, string, "optional">;
export type TimeoutMembers<N extends TimedOperation> = { readonly [K in N]: Limit };

/**
 * The conventional `timeouts { create = "20m" }` block for the named operations:
 * `schema: { timeouts: timeouts("create", "delete") }`. See `timeLimit`.
 */
export function timeouts<const N extends TimedOperation>(
  ...operations: readonly N[]
): Block<StateOf<TimeoutMembers<N>> | null, PlannedOf<TimeoutMembers<N>> | null, ConfigOf<TimeoutMembers<N>> | null> {
  const members = Object.fromEntries(operations.map((operation): [string, Limit] => [operation, limit()]));
  invariant(hasAll(members, operations), "each operation has a member");
  return { ...block.single(members), stateOnly: true };
}

function hasAll<N extends TimedOperation>(
  members: Readonly<Record<string, Limit>>,
  operations: readonly N[],
): members is TimeoutMembers<N> & Readonly<Record<string, Limit>> {
  return operations.every((operation) => operation in members);
}

function limit(): Limit {
  const description =
    'A duration such as "30s" or "2h45m": numbers with the units "s" (seconds), "m" (minutes) and "h" (hours).';
  return attr.string({ optional: true, description, validate: isDuration });
}

const isDuration: Validator<string> = {
  known(value, { place, error }) {
    const parsed = parseDuration(value);
    if (typeof parsed === "string") error("Invalid Attribute Value Match", `Attribute ${place}: ${parsed}`);
  },
};

/**
 * A signal that aborts with `signal`, or with a timeout reason after the duration `given`, which defaults to `usual`
 * (such as `"20m"`).
 */
export function timeLimit(given: string | null | Unknown | undefined, usual: string, signal: AbortSignal): AbortSignal {
  const text = given === null || given === undefined || isUnknown(given) ? usual : given;
  const nanoseconds = parseDuration(text);
  invariant(typeof nanoseconds === "bigint", `"${text}" is a duration`);
  return timeoutSignal(Math.min(Number(nanoseconds / 1_000_000n), longestMs), signal);
}

/** The longest delay that Node's timers support. */
const longestMs = 2 ** 31 - 1;

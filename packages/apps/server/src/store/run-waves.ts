import { z } from "zod";
import type { Store } from "../database/database.js";
import { readArtifact } from "./run-artifacts.js";

interface Wave {
  /** From 1. */
  readonly number: number;
  /** How many waves the rollout has. */
  readonly count: number;
}

/** An object's wave in the first plan that has it, and in the last. `check`: it is read between the waves. */
export type Turn = { readonly first: Wave; readonly last: Wave } | "check";

/** By the address of a member, which is a resource instance or a module instance, or of an object in `rollout_with`. */
export type Waves = ReadonlyMap<string, Turn>;

const storedWaves = z.object({
  version: z.literal(1),
  rollouts: z.array(z.array(z.array(z.string()))),
  checks: z.array(z.string()).default([]),
});

/** The waves of a run's plan. Empty if it has no rollout. */
export async function readWaves(store: Store, runId: string): Promise<Waves> {
  const stored = await readArtifact(store, runId, "waves");
  try {
    return stored === undefined ? new Map() : indexWaves(storedWaves.parse(JSON.parse(stored.toString())));
  } catch {
    // A job runs the user's code, so it may have written anything.
    return new Map();
  }
}

/** The wave of the member that is the object at `address`, or that contains it. */
export function waveOf(waves: Waves, address: string): Turn | undefined {
  // A member's address ends before a dot, before the key of a deposed object, or with the object's.
  const prefixes = Array.from(address.matchAll(/[. ]|$/g), ({ index }) => address.slice(0, index));
  return prefixes.map((prefix) => waves.get(prefix)).findLast((wave) => wave !== undefined);
}

function indexWaves({ rollouts, checks }: z.infer<typeof storedWaves>): Waves {
  const turns = new Map<string, Exclude<Turn, "check">>();
  for (const waves of rollouts)
    for (const [index, addresses] of waves.entries()) {
      const last = { number: index + 1, count: waves.length };
      for (const address of addresses) turns.set(address, { first: turns.get(address)?.first ?? last, last });
    }
  return new Map<string, Turn>([...turns, ...checks.map((address) => [address, "check"] as const)]);
}

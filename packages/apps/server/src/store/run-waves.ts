import { z } from "zod";
import type { Store } from "../database/database.js";
import { readArtifact } from "./run-artifacts.js";

export interface Wave {
  /** From 1. */
  readonly number: number;
  /** How many waves the rollout has. */
  readonly count: number;
}

/** By the address of a member, which is a resource instance or a module instance. */
export type Waves = ReadonlyMap<string, Wave>;

const storedWaves = z.object({ version: z.literal(1), rollouts: z.array(z.array(z.array(z.string()))) });

/** The waves of a run's plan. Empty if it has no rollout. */
export async function readWaves(store: Store, runId: string): Promise<Waves> {
  const stored = await readArtifact(store, runId, "waves");
  try {
    return indexWaves(stored === undefined ? [] : storedWaves.parse(JSON.parse(stored.toString())).rollouts);
  } catch {
    // A job runs the user's code, so it may have written anything.
    return new Map();
  }
}

/** The wave of the member that is the object at `address`, or that contains it. */
export function waveOf(waves: Waves, address: string): Wave | undefined {
  // A member's address ends before a dot, before the key of a deposed object, or with the object's.
  const prefixes = Array.from(address.matchAll(/[. ]|$/g), ({ index }) => address.slice(0, index));
  return prefixes.map((prefix) => waves.get(prefix)).findLast((wave) => wave !== undefined);
}

function indexWaves(rollouts: readonly (readonly (readonly string[])[])[]): Waves {
  const entries = rollouts.flatMap((waves) =>
    waves.flatMap((members, index) =>
      members.map((address) => [address, { number: index + 1, count: waves.length }] as const),
    ),
  );
  return new Map(entries);
}

import { z } from "zod";
import type { Store } from "../database/database.js";
import { readArtifact } from "./run-artifacts.js";

const storedStanding = z.object({ version: z.literal(1), lines: z.array(z.string().max(10_000)).max(10) });

/** The sentences that say where a run's apply has stopped. There are none unless it has failed or was canceled. */
export async function readStanding(store: Store, runId: string): Promise<readonly string[]> {
  const stored = await readArtifact(store, runId, "standing");
  try {
    return stored === undefined ? [] : storedStanding.parse(JSON.parse(stored.toString())).lines;
  } catch {
    // A job runs the user's code, so it may have written anything.
    return [];
  }
}

import type { LandformPlan } from "landform";
import { contentOf, hideKeys, siblingsOfMembers } from "landform/internal";
import type { StoredWaves } from "./protocol.js";
import type { WorkerChannel } from "./worker-channel.js";

/**
 * Store the waves of `plan` for the run's page. The plan after an interruption counts its waves from 1 again, so those are
 * added to the earlier ones. The addresses have no secret keys, like those of the progress.
 */
export async function keepWaves(channel: Pick<WorkerChannel, "request">, plan: LandformPlan): Promise<void> {
  const content = contentOf(plan);
  if (content === undefined || plan.rollouts.length === 0) return;
  const siblings = siblingsOfMembers(content.plan);
  const partsOf = ({ address }: { readonly address: string }): readonly string[] =>
    [address, ...(siblings.get(address) ?? [])].map((each) => hideKeys(each, content.project));
  const rollouts = (content.plan.rollouts ?? []).map(({ waves }) =>
    waves.map(({ members }) => members.flatMap(partsOf)),
  );
  const stored = await channel.request({ kind: "readArtifact", name: "waves" });
  const earlier: Partial<StoredWaves> = JSON.parse(stored.toString() || "{}");
  const waves: StoredWaves = {
    version: 1,
    rollouts: [...(earlier.rollouts ?? []), ...rollouts],
    checks: [...(earlier.checks ?? []), ...plan.rollouts.flatMap(({ checks }) => checks)],
  };
  await channel.request({ kind: "writeArtifact", name: "waves" }, Buffer.from(JSON.stringify(waves)));
}

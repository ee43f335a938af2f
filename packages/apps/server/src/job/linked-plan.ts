import type { LandformPlan, PlanSettings } from "landform";
import { otherWorkspaces, type PlannedWorkspace } from "landform/internal";
import type { OutputsReply, Task } from "./protocol.js";
import type { WorkerChannel } from "./worker-channel.js";

/** A plan, with what it means for other workspaces if the task asks for that. */
export interface LinkedPlan {
  readonly plan: LandformPlan;
  readonly planned?: PlannedWorkspace | undefined;
  readonly notes?: readonly string[];
}

/** Call `plan` with the outputs that the worker supplies. Undefined if a workspace that the code reads has to come first. */
export async function linkedPlan(
  { host, organization, secretVariables, secretOutputs }: Task,
  channel: WorkerChannel,
  settings: PlanSettings,
  plan: (settings: PlanSettings) => Promise<LandformPlan>,
): Promise<LinkedPlan | undefined> {
  let found: Omit<LinkedPlan, "plan"> = {};
  let awaited: readonly string[] = [];
  otherWorkspaces.set(settings, {
    host,
    organization,
    secrets: { variables: secretVariables, outputs: secretOutputs },
    async above(names, used) {
      const answer = await channel.request({ kind: "readOutputs", names, used: [...used] });
      const reply: OutputsReply = JSON.parse(answer.toString());
      if (reply.kind === "ready") return reply.above;
      awaited = reply.awaited;
      throw new Error("Another workspace comes first.");
    },
    onPlanned(planned, notes) {
      found = { planned, notes };
    },
  });
  try {
    const result = await plan(settings);
    for (const note of found.notes ?? []) channel.log(`\n${note}\n`);
    return { plan: result, ...found };
  } catch (error) {
    if (awaited.length === 0) throw error;
    channel.log(`\nThis configuration reads ${awaited.join(" and ")}, so the run waits until that is ready.\n\n`);
    return undefined;
  }
}

import path from "node:path";
import { writeInPlace } from "@landform/system";
import { packDirectory } from "../archive/pack-directory.js";
import { newId } from "../ids.js";
import type { Outcome, OutputsReply } from "../job/protocol.js";
import type { Request } from "../session/session.js";
import { JobProcess } from "./job-process.js";
import type { WorkerSettings } from "./settings.js";
import { configuration, state, task } from "./warm-up-run.js";
import { withJobDirectory } from "./work-directory.js";

const noOutputs: OutputsReply = { kind: "ready", above: [] };

/**
 * Plan and apply a fixed configuration as the worker's own user, which fills V8's code cache in the installation. Jobs
 * can read that cache, but must not write it: other runs execute what it holds. Resolves to the outcomes of the two jobs.
 */
export async function warmUp(settings: WorkerSettings): Promise<readonly Outcome[]> {
  const place = { directory: path.join(settings.workDirectory, newId("warm-up")), user: undefined };
  const archive = await withJobDirectory(place.directory, undefined, async () => {
    await writeInPlace(path.join(place.directory, "main.tf"), configuration);
    return packDirectory(place.directory, () => false);
  });
  const artifacts = new Map<string, Buffer>();
  const outcomes: Outcome[] = [];
  const perform = ({ request, body }: Request): Buffer | undefined => {
    if (request.kind === "readConfiguration") return archive;
    if (request.kind === "readState") return Buffer.from(state);
    if (request.kind === "readOutputs") return Buffer.from(JSON.stringify(noOutputs));
    if (request.kind === "readArtifact") return artifacts.get(request.name);
    if (request.kind === "writeArtifact") artifacts.set(request.name, body);
    if (request.kind === "finish") outcomes.push(request.outcome);
    return undefined;
  };
  const answer = async (requests: readonly Request[]) => requests.map((each) => ({ id: each.id, body: perform(each) }));
  const writing = { ...settings, jobEnv: { ...settings.jobEnv, LANDFORM_WRITE_CODE_CACHE: "1" } };
  for (const action of ["plan", "apply"] as const)
    await withJobDirectory(place.directory, undefined, async () => {
      await (await JobProcess.start(writing, place, { ...task, action }, answer)).ended;
    });
  return outcomes;
}

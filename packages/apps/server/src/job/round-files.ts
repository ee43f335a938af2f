import { abridge, messageOf } from "@landform/diagnostics";
import { createSecretMasker } from "@landform/plan";
import { checkArchive } from "../archive/read-archive.js";
import { packConfiguration, packWork } from "./job-directory.js";
import type { WorkerChannel } from "./worker-channel.js";

/**
 * Pass on what a finished apply has written, and return the names of what is too large for that. Rejects if nothing can be
 * passed on, because the next round would use outdated files.
 */
export async function keepFilesForNextRound(
  root: string,
  secrets: readonly string[],
  channel: WorkerChannel,
): Promise<string | undefined> {
  try {
    const { archive, omitted } = await packConfiguration(root, channel);
    await channel.request({ kind: "writeArtifact", name: "files" }, archive);
    if (omitted.length === 0) return undefined;
    const names = createSecretMasker(secrets).maskMessage(abridge(omitted, 20).join(", "));
    channel.log(
      `\nWarning: Some files are too large for the next round\n\nThe next round starts without ${names}, and waits for a person to approve it. Write large files outside of the configuration, or delete them after use.\n`,
    );
    return names;
  } catch (error) {
    const problem = "This round is applied, but its files cannot be passed to the next";
    throw new Error(`${problem}. Apply again to continue.\n\n${messageOf(error)}`);
  }
}

/** Pass on what a stopped apply has written, to the job that continues it. */
export async function keepFilesForNextJob(root: string, channel: WorkerChannel): Promise<void> {
  try {
    const archive = await packWork(root);
    // It replaces the plan's archive, so the next job must be able to unpack it.
    await checkArchive(archive, { isFromJob: true });
    await channel.request({ kind: "writeArtifact", name: "directory" }, archive);
  } catch {
    channel.log("\nWarning: The files that this apply has written cannot be passed to the next worker\n");
  }
}

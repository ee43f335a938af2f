import { findReceivedSecrets, type Project } from "@landform/project";
import { damageWarnings, type Uninitialized, VersionReader } from "@landform/project/history";
import { isReadOnlyMode } from "@landform/system";
import type { CommandContext } from "../command.js";
import { followingSecrets } from "../follow-secrets.js";
import { openForState, openToRead } from "../read-state.js";
import { report } from "../views/report.js";
import { withHistoryStatus } from "../views/with-status.js";

/** Read the current state without a lock, and call `use`. Returns the exit code. */
export async function withHistory(
  context: CommandContext,
  statePath: string | undefined,
  use: (reader: VersionReader) => Promise<number>,
): Promise<number> {
  // Otherwise, opening the state of a misspelt workspace would create it.
  const opened = await openForState({ ...context, forProjects: { ...context.forProjects, readOnlyBackend: true } });
  if (opened === undefined) return 1;
  return withHistoryOf(context, opened, { statePath }, use);
}

/** Like `withHistory`, for a project that has been opened. `uninitialized` is set for a root that lacks `init`. */
export async function withHistoryOf(
  context: CommandContext,
  opened: Project,
  { statePath, uninitialized }: { readonly statePath?: string | undefined; readonly uninitialized?: Uninitialized },
  use: (reader: VersionReader) => Promise<number>,
): Promise<number> {
  // An earlier version may have read a remote state that the code has dropped since.
  const project = await followingSecrets(opened, { always: true });
  const { value: session, diagnostics } = await openToRead(context, project, statePath, { acceptsDamage: true });
  const problems = [...diagnostics, ...(session?.journalWarnings ?? [])];
  if (report(context, problems, { sources: project.lookup }) || session === undefined) return 1;
  report(context, damageWarnings(project, session));
  const reader = new VersionReader(
    project,
    session,
    async () => {
      if (!isReadOnlyMode(context.env)) await findReceivedSecrets(project, session.latestState);
    },
    uninitialized,
  );
  return withHistoryStatus(context, reader.progress, () => use(reader));
}

import { html } from "hono/html";
import type { Store } from "../database/database.js";
import { appliedCounts } from "../runs/counts.js";
import { runPath } from "../runs/notify.js";
import { earlierRounds, laterRounds, roundNumber } from "../runs/rounds.js";
import type { Run } from "../store/runs.js";
import type { Workspace } from "../store/workspaces.js";
import { changeCounts, statusBadge, summaryCounts } from "./describe.js";
import { type Html, live, table } from "./layout.js";

/** All rounds of the apply that `run` belongs to, with the total of what they have done. */
export async function roundList(store: Store, workspace: Workspace, run: Run): Promise<Html> {
  const rounds = [...(await earlierRounds(store, run)), run, ...(await laterRounds(store, run))];
  if (rounds.length === 1) return live("rounds", false, run.endedAt === null);
  const rows = rounds.map((round) => [
    round === run
      ? html`<b>Round ${roundNumber(round)}</b>`
      : html`<a href="${runPath(workspace, round.id)}">Round ${roundNumber(round)}</a>`,
    statusBadge(round),
    changeCounts(round),
  ]);
  const total = summaryCounts(appliedCounts(rounds), "done");
  const list = table(["Round", "Status", "Changes"], [...rows, ["All rounds", "", total]], "");
  return live(
    "rounds",
    list,
    rounds.some(({ endedAt }) => endedAt === null),
  );
}

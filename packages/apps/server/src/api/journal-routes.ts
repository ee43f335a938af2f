import { RequestError } from "../errors.js";
import { inWorkspace } from "../http/finders.js";
import { param, type Route, route } from "../http/route.js";
import { settleRecords } from "../runs/interrupted-apply.js";
import { holdsLock } from "../runs/locks.js";
import { deleteJournalEntry, isBatchName, readBatches } from "../store/journal.js";
import { workspaceForUpdate } from "../store/workspaces.js";
import { linkedId, readResource } from "./read-document.js";
import { sendList } from "./send.js";

const base = "/workspaces/:workspace";

/** What interrupted and failed applies have left. landform's client reads the journals that the server could not recover. */
export const journalRoutes: readonly Route[] = [
  route(`GET ${base}/journal-entries`, "read-state-history", inWorkspace, async (request) =>
    sendList(request, [...(await readBatches(request.database, request.workspace.id))], ([id, content]) => ({
      type: "journal-entries",
      id,
      attributes: { content: content.toString("base64") },
    })),
  ),
  route(`DELETE ${base}/journal-entries/:entry`, "write-state", inWorkspace, async (request) => {
    const name = param(request, "entry");
    await request.database.transaction(async (transaction) => {
      const workspace = await workspaceForUpdate(transaction, request.workspace.id);
      if (!(await holdsLock(transaction, workspace, request.token)))
        throw new RequestError(409, "Lock the workspace before you change its journal.");
      if (isBatchName(name)) await deleteJournalEntry(transaction, workspace.id, name);
    });
    return request.http.body(null, 204);
  }),
  ...(["dismiss-interruption", "accept-objects"] as const).map((action) =>
    route(`POST ${base}/actions/${action}`, "write-state", inWorkspace, async (request) => {
      const { database, workspace, token, http } = request;
      const given = await readResource(request, {
        attributes: {},
        relationships: { "state-version": linkedId.optional() },
      });
      const settlement = { action, token, seenStateId: given["state-version"] };
      await database.transaction((each) => settleRecords(each, workspace.id, settlement));
      return http.body(null, 204);
    }),
  ),
];

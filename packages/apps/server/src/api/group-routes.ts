import { z } from "zod";
import { inGroup } from "../http/finders.js";
import { type Route, route } from "../http/route.js";
import { decideGroup, groupDecisions } from "../runs/group/decide-group.js";
import type { GroupView, MemberView } from "../runs/group/describe-group.js";
import type { Knowledge } from "../runs/words/phrase.js";
import { messageForProgram } from "../runs/words/title.js";
import { readDocument } from "./read-document.js";
import type { Resource } from "./resource.js";
import { knowledgeOfNames, waitAttribute } from "./run-resources.js";
import { send, sendNothing } from "./send.js";

/** With the `version` that a person has seen, an approval is refused if a plan has been replaced since. */
const decisionDocument = z.object({
  comment: z.string().max(1000).nullish(),
  version: z.string().optional(),
  warnings: z.array(z.string()).optional(),
});

/** Not in HCP Terraform. */
export const groupRoutes: readonly Route[] = [
  route("GET /run-groups/:group", "read", inGroup, async (request) => {
    const { organization, message } = request.view.group;
    return send(request, groupResource(request.view, await knowledgeOfNames(request, organization, [message])));
  }),
  // `decideGroup` asks for the same in each other workspace.
  ...groupDecisions.map((decision) =>
    route(`POST /run-groups/:group/actions/${decision}`, "apply", inGroup, async (request) => {
      const { database, view, token, trail } = request;
      const { comment, version: seenVersion, warnings } = await readDocument(request, decisionDocument);
      trail.links = await decideGroup(database, view.group.id, {
        decision,
        token,
        comment: comment ?? "",
        seenVersion,
        seenWarnings: warnings,
      });
      return sendNothing(request, 202);
    }),
  ),
];

function groupResource(
  { group, status, version, members, hiddenCount, mayApprove }: GroupView,
  knowledge: Knowledge,
): Resource {
  const attributes = {
    kind: group.kind,
    status,
    message: messageForProgram(group.message, knowledge),
    version,
    "commit-sha": group.commitId,
    "pull-request-number": group.pullNumber,
    "created-at": group.createdAt,
    "created-by-name": group.createdBy,
    "hidden-count": hiddenCount,
    members: members.map(memberAttributes),
    actions: {
      "is-confirmable": status === "needs_approval",
      "is-discardable": members.some(({ run }) => run?.status === "planned"),
    },
    permissions: { "can-apply": mayApprove },
  };
  return { type: "run-groups", id: group.id, attributes };
}

function memberAttributes({
  workspace,
  state,
  reason,
  wait,
  run,
  preview,
  shown,
  counts,
  reads,
  causes,
}: MemberView): object {
  return {
    "workspace-id": workspace.id,
    "workspace-name": workspace.name,
    state,
    reason: reason ?? null,
    "waiting-for": waitAttribute(wait),
    "run-id": run?.id ?? null,
    "preview-id": preview?.id ?? null,
    status: shown?.status ?? null,
    summary: counts,
    reads,
    causes: causes.map((cause) => ({
      "workspace-id": cause.workspace.id,
      "run-id": cause.runId,
      outputs: cause.outputs,
    })),
  };
}

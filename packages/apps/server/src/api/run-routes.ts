import { z } from "zod";
import { RequestError } from "../errors.js";
import { type InWorkspace, inRun, inWorkspace, organizationMember } from "../http/finders.js";
import { pageRequest, validated, wholeNumber } from "../http/input.js";
import { type AuthenticatedRequest, notFound, param, queryList, type Route, route } from "../http/route.js";
import type { ArtifactName } from "../job/protocol.js";
import { limits } from "../limits.js";
import type { Confirmer } from "../runs/check-person-confirms.js";
import { createRun } from "../runs/create-run.js";
import { decide, decisions, forceExecute } from "../runs/decisions.js";
import { startDriftCheck } from "../runs/drift.js";
import { startWithDependents } from "../runs/group/start-with-dependents.js";
import { catchUp, fixDrift, isRetryable, retryRun } from "../runs/repeat-run.js";
import { roundsRefusal } from "../runs/rounds.js";
import { hasPhaseEnded, isExecuting } from "../runs/status.js";
import { runSearchOf } from "../runs/words/knowledge.js";
import { findConfiguration } from "../store/configurations.js";
import { readArtifact } from "../store/run-artifacts.js";
import { readLog } from "../store/run-logs.js";
import { listRuns, type Run, type RunFilter, runOperations, unfinishedRuns } from "../store/runs.js";
import { workspaceForUpdate } from "../store/workspaces.js";
import { newestCommit } from "../vcs/connect-workspace.js";
import { readDocument } from "./read-document.js";
import { isCommandWithoutRounds, refuseOutdatedClient } from "./round-clients.js";
import { inRequestedWorkspace, runRequestOf } from "./run-request.js";
import { phaseResource, runResource, runResources } from "./run-resources.js";
import { send, sendList, sendNothing, sendPage } from "./send.js";

type RunCall = AuthenticatedRequest & InWorkspace & { readonly run: Run };

/**
 * With the `attempt` that a person has seen, an approval is refused if a later job has replaced the plan. With the digests of
 * a page's `warnings`, it is refused if the run has another one.
 */
const decisionDocument = z.object({
  comment: z.string().max(1000).nullish(),
  attempt: z.number().optional(),
  warnings: z.array(z.string()).optional(),
  // Not in HCP Terraform. With it, a command says that a person has answered its prompt.
  prompted: z.boolean().optional(),
});

const filters = "filter[status]&filter[source]&filter[operation]&search[user]&search[basic]&search[commit]";

export const runRoutes: readonly Route[] = [
  route("POST /runs", "plan", inRequestedWorkspace, async (request) => {
    refuseOutdatedClient(request.http.req);
    const runRequest = await runRequestOf(request);
    const run = await request.database.transaction((transaction) =>
      request.given["include-readers"]
        ? startWithDependents(transaction, { ...runRequest, token: request.token })
        : createRun(transaction, runRequest),
    );
    const resource = await runResource(request, run, request.workspace);
    // Their values may be secret, so only their author sees them again.
    const variables = request.given.variables.length > 0 ? request.given.variables : undefined;
    return send(request, { ...resource, attributes: { ...resource.attributes, variables } }, 201);
  }),
  route("POST /workspaces/:workspace/actions/check-drift", "plan", inWorkspace, async (request) => {
    const run = await request.database.transaction(async (transaction) =>
      startDriftCheck(transaction, await workspaceForUpdate(transaction, request.workspace.id), request.token),
    );
    return send(request, runResource(request, run, request.workspace), 201);
  }),
  route("POST /workspaces/:workspace/actions/fix-drift", "plan", inWorkspace, async (request) => {
    const run = await request.database.transaction((each) => fixDrift(each, request.workspace, request.token));
    return send(request, runResource(request, run, request.workspace), 201);
  }),
  route("POST /runs/:run/actions/retry", "plan", inRun, async (request) => {
    const { database, workspace, token, run: earlier } = request;
    if (!isRetryable(earlier))
      throw new RequestError(
        409,
        "Only a plan or an apply that has failed, or was canceled or discarded, can be retried.",
      );
    const { ingress } = (await findConfiguration(database, earlier.configurationId)) ?? {};
    const isOfBranch = ingress && ingress.pull === undefined;
    const newest = isOfBranch ? await newestCommit(database, workspace, earlier.kind === "speculative") : undefined;
    const run = await database.transaction((each) => retryRun(each, earlier, newest, token));
    return send(request, runResource(request, run, workspace), 201);
  }),
  route("POST /workspaces/:workspace/actions/catch-up", "plan", inWorkspace, async (request) => {
    const { database, workspace, token } = request;
    const newest = await newestCommit(database, workspace, false);
    const run = await database.transaction((each) => catchUp(each, workspace, newest, token));
    return send(request, runResource(request, run, workspace), 201);
  }),
  route(`GET /workspaces/:workspace/runs?${filters}`, "read", inWorkspace, async (request) => {
    const { database, workspace } = request;
    const page = await listRuns(
      database,
      workspace,
      pageRequest(request),
      await filterOf(request, workspace.organization),
    );
    return sendPage(request, page, (runs) => runResources(request, runs, workspace));
  }),
  route("GET /organizations/:organization/runs/queue", "read", organizationMember, async (request) => {
    const runs = await activeRuns(request);
    const queued = [...runs.filter(isExecuting), ...runs.filter((run) => !isExecuting(run))];
    return sendList(request, [...queued.entries()], ([index, { id, status }]) => ({
      type: "runs",
      id,
      attributes: { status, "position-in-queue": index + 1 },
    }));
  }),
  route("GET /organizations/:organization/capacity", "read", organizationMember, async (request) => {
    const runs = await activeRuns(request);
    const running = runs.filter(isExecuting).length;
    return send(request, {
      type: "organization-capacity",
      id: request.organization,
      attributes: { running, pending: runs.length - running },
    });
  }),
  route("GET /runs/:run", "read", inRun, (request) =>
    send(request, runResource(request, request.run, request.workspace)),
  ),
  route("POST /runs/:run/actions/force-execute", "admin", inRun, (request) =>
    forceExecute(request.database, request.run.id, request.token).then(() => sendNothing(request, 202)),
  ),
  // `decide` asks for the right, which depends on the run's author. Asking for less here first would name the wrong one.
  ...decisions.map((decision) =>
    route(`POST /runs/:run/actions/${decision}`, "read", inRun, async (request) => {
      const { comment, attempt: seenAttempt, warnings, prompted } = await readDocument(request, decisionDocument);
      if (decision === "apply") refuseOutdatedClient(request.http.req);
      // Another client may have saved the plan.
      if (decision === "apply" && request.run.options.round?.remainder && isCommandWithoutRounds(request.http.req))
        throw new RequestError(422, `${roundsRefusal.summary}. ${roundsRefusal.detail}`);
      await decide(request.database, request.run.id, {
        decision,
        token: request.token,
        comment: comment ?? "",
        seenAttempt,
        seenWarnings: warnings,
        command: prompted ? undefined : commandOf(request),
      });
      return sendNothing(request, 202);
    }),
  ),
  route("GET /plans/:run", "read", inRun, (request) => send(request, phaseResource(request, request.run, "plan"))),
  route("GET /applies/:run", "read", inRun, (request) => send(request, phaseResource(request, request.run, "apply"))),
  route("GET /plans/:run/json-output-redacted", "read", inRun, (request) =>
    sendArtifact(request, "redacted-json", "application/json"),
  ),
  // This document has the sensitive values of the plan, which whoever may plan can print anyway.
  route("GET /plans/:run/json-output", "plan", inRun, (request) => sendArtifact(request, "json", "application/json")),
];

const logQuery = z.object({ offset: wholeNumber.default(0), limit: wholeNumber.default(limits.logBytes) });

/** A log is framed by the bytes STX and ETX. Clients skip the first three lines of an apply's. */
export const logRoute: Route = route("GET /signed/logs/:run/:ticket", "read", inRun, async (request) => {
  const { database, http, run } = request;
  const { offset, limit } = validated(logQuery, http.req.query());
  const phase = param(request, "run").startsWith("apply-") ? "apply" : "plan";
  const start = Buffer.from(phase === "apply" ? "\x02\n\n\n" : "\x02");
  // One byte before the offset shows whether the client has already read the end.
  const from = Math.max(0, offset - start.length - 1);
  const text = await readLog(database, { runId: run.id, phase }, from, limit + 1);
  const isComplete = hasPhaseEnded(run, phase) && text.length <= limit && (text.length > 0 || from === 0);
  const framed = Buffer.concat([start, text, Buffer.from(isComplete ? "\x03" : "")]);
  return http.body(new Uint8Array(framed.subarray(offset - from, offset - from + limit)), 200, {
    "Content-Type": "text/plain; charset=utf-8",
  });
});

export async function sendArtifact(
  { http, database, run }: RunCall,
  name: ArtifactName,
  type: string,
): Promise<Response> {
  const content = await readArtifact(database, run.id, name);
  if (content === undefined) throw notFound();
  return http.body(new Uint8Array(content), 200, { "Content-Type": type });
}

/** Undefined for a page, and for a program that uses the API. */
function commandOf({ http: { req } }: AuthenticatedRequest): Confirmer | undefined {
  if (req.header("Terraform-Version") === undefined) return undefined;
  return req.header("X-Terraform-Integration") === "cloud" ? "cloud" : "remote";
}

function activeRuns({
  database,
  organization,
  token,
}: AuthenticatedRequest & { readonly organization: string }): Promise<readonly Run[]> {
  const statuses = ["plan_queued", "planning", "apply_queued", "applying"] as const;
  return unfinishedRuns(database, { organization, holder: token }, statuses);
}

async function filterOf(request: AuthenticatedRequest, organization: string): Promise<RunFilter> {
  const { database, http, token: holder } = request;
  const name = "filter[operation]";
  const operations = validated(z.object({ [name]: z.array(z.enum(runOperations)) }), {
    [name]: queryList(request, name),
  });
  return {
    statuses: queryList(request, "filter[status]"),
    sources: queryList(request, "filter[source]"),
    operations: operations[name],
    authorPart: http.req.query("search[user]"),
    search: await runSearchOf(database, { organization, holder }, http.req.query("search[basic]")),
    commitStart: http.req.query("search[commit]"),
  };
}

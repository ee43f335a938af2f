import { z } from "zod";
import { type InWorkspace, inRun, inWorkspace, organizationMember } from "../http/finders.js";
import { pageRequest, validated, wholeNumber } from "../http/input.js";
import { type Call, notFound, param, type Route, route } from "../http/route.js";
import type { ArtifactName } from "../job/protocol.js";
import { limits } from "../limits.js";
import { createRun } from "../runs/create-run.js";
import { decide, decisions } from "../runs/decisions.js";
import { startDriftCheck } from "../runs/drift.js";
import { hasPhaseEnded, isExecuting } from "../runs/status.js";
import { readArtifact } from "../store/run-artifacts.js";
import { listEvents } from "../store/run-events.js";
import { readLog } from "../store/run-logs.js";
import { listRuns, type Run, unfinishedRuns } from "../store/runs.js";
import { workspaceForUpdate } from "../store/workspaces.js";
import { type Resource, readDocument, send, sendDocument, sendList, sendNothing, sendPage } from "./json-api.js";
import { inRequestedWorkspace, runRequestOf } from "./run-request.js";
import { eventResource, phaseResource, runResource } from "./run-resources.js";
import { workspaceResource } from "./workspace-routes.js";

type RunCall = Call & InWorkspace & { readonly run: Run };

const commented = z.object({ comment: z.string().max(1000).nullish() });

export const runRoutes: readonly Route[] = [
  route("POST /runs", "plan", inRequestedWorkspace, async (call) => {
    const request = await runRequestOf(call);
    const run = await call.database.transaction((transaction) => createRun(transaction, request));
    return send(call, runResource(run, call.workspace, call.token), 201);
  }),
  route("POST /workspaces/:workspace/actions/check-drift", "plan", inWorkspace, async (call) => {
    const run = await call.database.transaction(async (transaction) =>
      startDriftCheck(transaction, await workspaceForUpdate(transaction, call.workspace.id), call.token),
    );
    return send(call, runResource(run, call.workspace, call.token), 201);
  }),
  route("GET /workspaces/:workspace/runs", "read", inWorkspace, async (call) => {
    const { database, workspace, token } = call;
    return sendPage(call, await listRuns(database, workspace, pageRequest(call)), (run) =>
      runResource(run, workspace, token),
    );
  }),
  route("GET /organizations/:organization/runs/queue", "read", organizationMember, async (call) => {
    const runs = await activeRuns(call);
    const queued = [...runs.filter(isExecuting), ...runs.filter((run) => !isExecuting(run))];
    return sendList(call, [...queued.entries()], ([index, { id, status }]) => ({
      type: "runs",
      id,
      attributes: { status, "position-in-queue": index + 1 },
    }));
  }),
  route("GET /organizations/:organization/capacity", "read", organizationMember, async (call) => {
    const runs = await activeRuns(call);
    const running = runs.filter(isExecuting).length;
    return send(call, {
      type: "organization-capacity",
      id: call.organization,
      attributes: { running, pending: runs.length - running },
    });
  }),
  route("GET /runs/:run", "read", inRun, (call) =>
    sendDocument(call, { data: runResource(call.run, call.workspace, call.token), included: includedWith(call) }),
  ),
  route("GET /runs/:run/run-events", "read", inRun, async (call) =>
    sendList(call, await listEvents(call.database, call.run.id), eventResource),
  ),
  // `decide` asks for more, except from the run's author.
  ...decisions.map((decision) =>
    route(`POST /runs/:run/actions/${decision}`, "plan", inRun, async (call) => {
      const { comment } = await readDocument(call, commented);
      await decide(call.database, call.run.id, { decision, token: call.token, comment: comment ?? "" });
      return sendNothing(call, 202);
    }),
  ),
  route("GET /plans/:run", "read", inRun, (call) => send(call, phaseResource(call, call.run, "plan"))),
  route("GET /applies/:run", "read", inRun, (call) => send(call, phaseResource(call, call.run, "apply"))),
  route("GET /plans/:run/json-output-redacted", "read", inRun, (call) =>
    sendArtifact(call, "redacted-json", "application/json"),
  ),
  // This document has the sensitive values of the plan, which whoever may plan can print anyway.
  route("GET /plans/:run/json-output", "plan", inRun, (call) => sendArtifact(call, "json", "application/json")),
];

const logQuery = z.object({ offset: wholeNumber.default(0), limit: wholeNumber.default(limits.logBytes) });

/** A log is framed by the bytes STX and ETX. Clients skip the first three lines of an apply's. */
export const logRoute: Route = route("GET /signed/logs/:run/:ticket", "read", inRun, async (call) => {
  const { database, http, run } = call;
  const { offset, limit } = validated(logQuery, http.req.query());
  const phase = param(call, "run").startsWith("apply-") ? "apply" : "plan";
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

function activeRuns({
  database,
  organization,
  token,
}: Call & { readonly organization: string }): Promise<readonly Run[]> {
  const statuses = ["plan_queued", "planning", "apply_queued", "applying"] as const;
  return unfinishedRuns(database, { organization, workspaceId: token.workspaceId }, statuses);
}

function includedWith(call: RunCall): readonly Resource[] {
  const names = call.http.req.query("include")?.split(",") ?? [];
  return [
    ...(names.includes("workspace") ? [workspaceResource(call.workspace, call.token)] : []),
    ...(["plan", "apply"] as const)
      .filter((phase) => names.includes(phase))
      .map((phase) => phaseResource(call, call.run, phase)),
  ];
}

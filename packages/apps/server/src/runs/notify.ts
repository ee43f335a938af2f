import type { Transaction } from "../database/database.js";
import type { RunStatus, Trigger } from "../database/schema.js";
import { RequestError } from "../errors.js";
import type { Holder } from "../security/access.js";
import { publishedMailServer } from "../store/mail-server.js";
import type { Cause } from "../store/run-events.js";
import type { Run } from "../store/runs.js";
import { publishedUrl } from "../store/settings.js";
import { listWebhooks, type Webhook } from "../store/webhooks.js";
import type { Workspace } from "../store/workspaces.js";
import { chatMessage, type Notice } from "./chat-message.js";
import { countsOf } from "./counts.js";
import { mailMessage, noMailServer } from "./mail-message.js";
import { roundNumber } from "./rounds.js";
import { isHeldBack } from "./status.js";
import { knowledgeOfHolder, recipientsOf } from "./words/knowledge.js";
import { inWords, type Knowledge, plainText, withoutClosedNames } from "./words/phrase.js";
import { messageForProgram, titleOf } from "./words/title.js";

interface Subject {
  readonly transaction: Transaction;
  readonly workspace: Workspace;
  readonly run: Run;
}

const statusTriggers: Readonly<Partial<Record<RunStatus, Trigger>>> = {
  pending: "run:created",
  planning: "run:planning",
  planned: "run:needs_attention",
  planned_and_saved: "run:needs_attention",
  applying: "run:applying",
  applied: "run:completed",
  planned_and_finished: "run:completed",
  discarded: "run:completed",
  canceled: "run:errored",
  errored: "run:errored",
};

export function runPath({ organization, name }: Pick<Workspace, "organization" | "name">, runId: string): string {
  return `/app/${organization}/${name}/runs/${runId}`;
}

export function groupPath({ organization, id }: { readonly organization: string; readonly id: string }): string {
  return `/app/${organization}/run-groups/${id}`;
}

/** Drift checks have triggers of their own. */
export async function notifyOfStatus(subject: Subject, { actor }: Cause): Promise<void> {
  const { kind, status } = subject.run;
  const trigger = statusTriggers[status];
  if (trigger === undefined || kind === "drift") return;
  await notify(subject, trigger, { message: statusMessage(subject.run), run_updated_by: actor?.name ?? null });
}

function statusMessage(run: Run): string {
  const { status, holdReason, options } = run;
  if (holdReason !== null && (status === "planned" || isHeldBack(run))) return holdReason;
  if (status === "planned") return "Run needs approval";
  if (status === "applied" && options.round?.remainder) return `Round ${roundNumber(run)} applied, and work remains`;
  return `Run ${status.replaceAll("_", " ")}`;
}

/** Queue a delivery for each webhook that asks for `trigger`. The payload's members are those that HCP Terraform sends. */
export async function notify(
  subject: Subject,
  trigger: Trigger,
  details: {
    readonly message: string;
    readonly addresses?: readonly string[] | undefined;
    readonly [member: string]: unknown;
  },
): Promise<void> {
  const { transaction, workspace, run } = subject;
  for (const webhook of await webhooksFor(transaction, workspace, trigger)) {
    const { id, format } = webhook;
    const texts = [details.message, run.message];
    const knowledge = await knowledgeOfHolder(transaction, workspace.organization, recipientsOf(webhook), texts);
    const event = { ...details, message: withoutClosedNames(details.message, knowledge) };
    const payload = {
      payload_version: 1,
      notification_configuration_id: id,
      run_url: (await publishedUrl(transaction)) + runPath(workspace, run.id),
      run_id: run.id,
      run_message: messageForProgram(run.message, knowledge),
      run_created_at: run.createdAt,
      run_created_by: run.createdBy,
      workspace_id: workspace.id,
      workspace_name: workspace.name,
      organization_name: workspace.organization,
      notifications: [
        { trigger, run_status: run.status, run_updated_at: new Date(), summary: countsOf(run), ...event },
      ],
    };
    const notice = noticeOf(subject, details.message, payload.run_url, knowledge);
    const message = format === "email" ? mailMessage(notice, details.addresses) : chatMessage(format, notice);
    await transaction.enqueue("webhook", {}, id, JSON.stringify(message ?? payload));
  }
}

/** For people, so without the IDs that a program's payload has. */
function noticeOf({ workspace, run }: Subject, message: string, url: string, knowledge: Knowledge): Notice {
  const heading = `${workspace.organization}/${workspace.name}: ${plainText(inWords(message, knowledge))}`;
  return { heading, text: plainText(titleOf(run, knowledge)), url };
}

/** Queue the deliveries for an event that belongs to no run. */
export async function notifyOfWorkspace(
  transaction: Transaction,
  workspace: Workspace,
  trigger: Trigger,
  messageFor: (reader: Holder) => Promise<string>,
): Promise<void> {
  const { id: workspaceId, organization, name } = workspace;
  for (const webhook of await webhooksFor(transaction, workspace, trigger)) {
    const { id, format } = webhook;
    const message = await messageFor(recipientsOf(webhook));
    const url = `${await publishedUrl(transaction)}/app/${organization}/${name}`;
    const notice = { heading: `${organization}/${name}: ${message}`, text: "", url };
    const payload = (format === "email" ? mailMessage(notice) : chatMessage(format, notice)) ?? {
      payload_version: 1,
      notification_configuration_id: id,
      workspace_url: url,
      workspace_id: workspaceId,
      workspace_name: name,
      organization_name: organization,
      notifications: [{ trigger, message }],
    };
    await transaction.enqueue("webhook", {}, id, JSON.stringify(payload));
  }
}

async function webhooksFor(
  transaction: Transaction,
  { organization, id: workspaceId }: Workspace,
  trigger: Trigger,
): Promise<readonly Webhook[]> {
  const webhooks = await listWebhooks(transaction, { organization, workspaceId });
  return webhooks.filter(({ isEnabled, triggers }) => isEnabled && triggers.includes(trigger));
}

/** Queue a delivery that only shows that the webhook works. */
export async function notifyOfTest(transaction: Transaction, { id, name, format }: Webhook): Promise<void> {
  if (format === "email" && (await publishedMailServer(transaction)) === undefined)
    throw new RequestError(422, `No e-mail is sent, because ${noMailServer}.`);
  const message = `Verification of ${name}`;
  const notice = { heading: message, text: "", url: await publishedUrl(transaction) };
  const payload = (format === "email" ? mailMessage(notice) : chatMessage(format, notice)) ?? {
    payload_version: 1,
    notification_configuration_id: id,
    notifications: [{ trigger: "verification", message }],
  };
  await transaction.enqueue("webhook", {}, id, JSON.stringify(payload));
}

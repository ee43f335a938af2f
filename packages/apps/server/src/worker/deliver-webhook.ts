import { createHmac } from "node:crypto";
import process from "node:process";
import { type ConnectionFailure, discardBody, HttpClient, isHttpProblem, retryAfterMs } from "@landform/http";
import { dialects } from "landform/internal";
import type { Database } from "../database/database.js";
import { publishedMailServer } from "../store/mail-server.js";
import { findWebhook, readWebhookTarget, recordDelivery, type WebhookTarget } from "../store/webhooks.js";
import { type Attempt, sendMail } from "./send-mail.js";

const timeoutSeconds = 10;
const longestRetryAfterMs = 10 * 60_000;

/** A problem's own message quotes the secret URL, and can name the worker's proxy, resolved addresses and others' certificates. */
const reasons: Readonly<Record<ConnectionFailure | "other", string>> = {
  unknownHost: "the host name was not found",
  refused: "the connection was refused",
  unreachable: "the worker has no route to the host",
  timeout: `the request timed out after ${timeoutSeconds} seconds`,
  closed: "the connection was closed",
  notTls: "the address does not speak HTTPS",
  unknownAuthority: "the certificate is not from an authority that the worker trusts",
  expiredCertificate: "the certificate has expired or is not valid yet",
  wrongCertificateName: "the certificate is for another host name",
  other: "the TLS handshake or the worker's proxy failed, or the reply was not HTTP",
};

/**
 * True if the delivery is over. Otherwise it should be repeated: for the listed recipients, or after the wait that the
 * receiver has asked for. DBOS stores this value, so each form must stay readable.
 */
type Outcome = boolean | readonly string[] | { readonly version: 1; readonly askedMs: number };

/** Deliver a payload once. */
export async function deliverWebhook(
  database: Database,
  id: string,
  payload: string,
  remaining?: readonly string[],
): Promise<Outcome> {
  const webhook = await database.retryTransaction((store) => findWebhook(store, id));
  const target = await database.retryTransaction((store) => readWebhookTarget(store, id));
  if (webhook === undefined || target === undefined) return true;
  const { result, isFinal, deferred, askedMs } =
    webhook.format === "email"
      ? await sendMail(await database.retryTransaction(publishedMailServer), target.addresses ?? [], payload, remaining)
      : await post(target, payload);
  await database.retryTransaction((store) => recordDelivery(store, id, result));
  if (!isFinal && askedMs !== undefined) return { version: 1, askedMs };
  return deferred ?? isFinal;
}

async function post(target: WebhookTarget, payload: string): Promise<Attempt> {
  const signature = createHmac("sha512", target.secret).update(payload).digest("hex");
  const answer = await new HttpClient({ dialect: dialects.terraform, env: process.env }).send({
    url: new URL(target.url),
    method: "POST",
    headers: {
      "Content-Type": "application/json",
      ...(target.secret !== "" && { "X-TFE-Notification-Signature": signature }),
    },
    body: payload,
    redirects: 0,
    timeoutMs: timeoutSeconds * 1000,
  });
  if (isHttpProblem(answer)) return { result: `no answer: ${reasons[answer.failure ?? "other"]}`, isFinal: false };
  discardBody(answer);
  return {
    result: `status ${answer.status}`,
    isFinal: answer.status < 500 && answer.status !== 429,
    askedMs: retryAfterMs(answer.headers, longestRetryAfterMs),
  };
}

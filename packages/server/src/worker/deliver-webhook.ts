import { createHmac } from "node:crypto";
import process from "node:process";
import { type ConnectionFailure, discardBody, HttpClient, isHttpProblem } from "@landform/http";
import { dialects } from "landform/dialects";
import type { Database } from "../database/database.js";
import { readWebhookTarget, recordDelivery } from "../store/webhooks.js";

const timeoutSeconds = 10;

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

/** Post a payload once. False if the attempt should be repeated. */
export async function deliverWebhook(database: Database, id: string, payload: string): Promise<boolean> {
  const target = await database.retryTransaction((store) => readWebhookTarget(store, id));
  if (target === undefined) return true;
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
    retries: 0,
    timeoutMs: timeoutSeconds * 1000,
  });
  const result = isHttpProblem(answer) ? `no answer: ${reasons[answer.failure ?? "other"]}` : `status ${answer.status}`;
  if (!isHttpProblem(answer)) discardBody(answer);
  await database.retryTransaction((store) => recordDelivery(store, id, `${new Date().toISOString()}: ${result}`));
  return !isHttpProblem(answer) && answer.status < 500 && answer.status !== 429;
}

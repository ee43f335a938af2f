import { hostname } from "node:os";
import process from "node:process";
import { codeOf, isRecord } from "@landform/diagnostics";
import { keyExchangeOptions, trustedCertificates } from "@landform/http";
import { isMailAddress, mailPayload } from "../runs/mail-message.js";
import type { MailServer } from "../store/mail-server.js";

/** The outcome of one attempt to deliver a notification. */
export interface Attempt {
  /** For the notification's `last-delivery`. */
  readonly result: string;
  /** Repeating the attempt would not help. */
  readonly isFinal: boolean;
  /** Set if only these recipients need another attempt. */
  readonly deferred?: readonly string[];
  /** The wait that the receiver has asked for. */
  readonly askedMs?: number | undefined;
}

const timeoutMs = 30_000;

/** By nodemailer's codes. Its messages can name the mail server and its account, which a workspace's administrator must not see. */
const reasons: Readonly<Record<string, string>> = {
  EAUTH: "the mail server refused the user name or the password",
  EDNS: "the mail server's host name was not found",
  EENVELOPE: "the mail server refused the sender or all recipients",
  EMESSAGE: "the mail server refused the message",
  ETIMEDOUT: "the mail server did not answer in time",
  ETLS: "the mail server did not start TLS",
};

const otherReason = "the connection to the mail server failed, or the worker does not trust its certificate";

export async function sendMail(
  server: MailServer | undefined,
  addresses: readonly string[],
  payload: string,
  /** Those of the addresses that an earlier attempt has left over. */
  remaining: readonly string[] = addresses,
): Promise<Attempt> {
  const recipients = addresses.filter((address) => isMailAddress(address) && remaining.includes(address));
  if (server === undefined) return { result: "not sent: no mail server is set", isFinal: true };
  if (recipients.length === 0) return { result: "not sent: there is no recipient", isFinal: true };
  const { subject, text } = mailPayload.parse(JSON.parse(payload));
  const transport = await openTransport(server);
  try {
    const { accepted, rejectedErrors } = await transport.sendMail({
      from: server.from,
      to: recipients.map((address) => ({ name: "", address })),
      subject,
      text,
      headers: { "Auto-Submitted": "auto-generated" },
    });
    const result = `sent to ${accepted.length} of ${remaining.length} ${remaining === addresses ? "" : "remaining "}recipients`;
    const deferred = deferredIn(rejectedErrors);
    if (deferred.length === 0) return { result, isFinal: true };
    return { result: `${result}, and ${deferred.length} deferred`, isFinal: false, deferred };
  } catch (error) {
    const status = isRecord(error) && typeof error.responseCode === "number" ? error.responseCode : undefined;
    const result = `not sent: ${reasons[codeOf(error)] ?? otherReason}${status === undefined ? "" : ` (status ${status})`}`;
    // In SMTP, 4xx is a temporary failure and 5xx a permanent one.
    return { result, isFinal: status !== undefined && status >= 500 };
  } finally {
    transport.close();
  }
}

/** The recipients that the mail server has refused for now. */
function deferredIn(errors: readonly unknown[] = []): readonly string[] {
  return errors
    .filter(isRecord)
    .flatMap(({ responseCode, recipient }) =>
      Number(responseCode) < 500 && typeof recipient === "string" ? recipient : [],
    );
}

/** Relays refuse a greeting without a domain, and the host name of a container has none. */
function greetingName(from: string): string | undefined {
  const isDomain = hostname().includes(".") && !hostname().startsWith("localhost");
  return isDomain ? hostname() : /@([^\s@<>]+)>?\s*$/.exec(from)?.[1];
}

async function openTransport({ host, port, tls, user, password, from }: MailServer) {
  const { createTransport } = await import("nodemailer");
  return createTransport({
    host,
    port,
    name: greetingName(from),
    secure: tls === "implicit",
    requireTLS: tls === "required",
    // Where plain text would do as well, checking the certificate protects nothing, and local relays often sign their own.
    tls: {
      ca: [...(await trustedCertificates(process.env))],
      rejectUnauthorized: tls !== "offered",
      ...keyExchangeOptions(process.env),
    },
    ...(user !== "" && { auth: { user, pass: password } }),
    connectionTimeout: timeoutMs,
    greetingTimeout: timeoutMs,
    socketTimeout: timeoutMs,
  });
}

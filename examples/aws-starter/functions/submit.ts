import { randomUUID } from "node:crypto";
import { SendMessageCommand, SQSClient } from "@aws-sdk/client-sqs";

/** What stack.ts must link. */
export interface Variables {
  readonly INBOX_QUEUE_URL: string;
}
declare const process: { env: Variables };

const sqs = new SQSClient({});

export async function handler({ body, isBase64Encoded }: { body?: string; isBase64Encoded?: boolean }) {
  if (!body) return { statusCode: 400, body: "The note is empty." };
  // DynamoDB would refuse a much larger note, after this function has accepted it.
  if (Buffer.byteLength(body) > 100_000) return { statusCode: 413, body: "The note is too long." };
  const note = { id: randomUUID(), text: isBase64Encoded ? Buffer.from(body, "base64").toString() : body };
  await sqs.send(new SendMessageCommand({ QueueUrl: process.env.INBOX_QUEUE_URL, MessageBody: JSON.stringify(note) }));
  return { statusCode: 202, body: note.id };
}

import { DynamoDBClient, PutItemCommand } from "@aws-sdk/client-dynamodb";

/** What stack.ts must link. */
export interface Variables {
  readonly NOTES_TABLE: string;
}
declare const process: { env: Variables };

const dynamodb = new DynamoDBClient({});

export async function handler(event: { Records: { body: string }[] }) {
  for (const { body } of event.Records) {
    const { id, text } = JSON.parse(body);
    const Item = { id: { S: id }, text: { S: text } };
    await dynamodb.send(new PutItemCommand({ TableName: process.env.NOTES_TABLE, Item }));
  }
}

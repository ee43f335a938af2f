import { DynamoDBClient, GetItemCommand } from "@aws-sdk/client-dynamodb";

/** What stack.ts must link. */
export interface Variables {
  readonly NOTES_TABLE: string;
}
declare const process: { env: Variables };

const dynamodb = new DynamoDBClient({});

export async function handler(event: { pathParameters: { id: string } }) {
  const Key = { id: { S: event.pathParameters.id } };
  const { Item } = await dynamodb.send(new GetItemCommand({ TableName: process.env.NOTES_TABLE, Key }));
  if (Item === undefined) return { statusCode: 404, body: "There is no such note." };
  return { statusCode: 200, headers: { "content-type": "text/plain; charset=utf-8" }, body: Item.text?.S };
}

import { type ArgumentsOf, component, type Ref, resource } from "landform/config";
import type { Link } from "./link.js";
import { awsName, variableName } from "./names.js";

export interface TableOptions {
  /** The name of the partition key, which is a string. */
  readonly key: string;
  readonly overrides?: Partial<ArgumentsOf<"aws_dynamodb_table">>;
}

export interface Table {
  readonly name: Ref<string>;
  readonly arn: Ref<string>;
  readonly read: Link;
  readonly write: Link;
}

/** A DynamoDB table with backups. A linked function finds its name in `<NAME>_TABLE`. */
export function table(name: string, { key, overrides }: TableOptions): Table {
  return component(name, () => {
    const created = resource("aws_dynamodb_table", "table", {
      name: awsName(name),
      billing_mode: "PAY_PER_REQUEST",
      hash_key: key,
      attribute: { name: key, type: "S" },
      point_in_time_recovery: { enabled: true },
      ...overrides,
    });
    const environment = { [variableName(name, "TABLE")]: created.name };
    return {
      name: created.name,
      arn: created.arn,
      read: {
        environment,
        actions: ["dynamodb:GetItem", "dynamodb:BatchGetItem", "dynamodb:Query", "dynamodb:Scan"],
        resources: [created.arn, `${created.arn}/index/*`],
      },
      write: {
        environment,
        actions: ["dynamodb:PutItem", "dynamodb:UpdateItem", "dynamodb:DeleteItem", "dynamodb:BatchWriteItem"],
        resources: [created.arn],
      },
    };
  });
}

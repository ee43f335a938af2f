import { type ArgumentsOf, type Asset, component, type Input, type Ref, resource } from "landform/config";
import { allow, type Link } from "./link.js";
import { awsName } from "./names.js";
import type { CommonOptions } from "./options.js";

/** The variables of a handler that exports no type for them. */
export type AnyVariables = Record<string, string>;

export interface LambdaOptions<Variables = AnyVariables> extends CommonOptions<ArgumentsOf<"aws_lambda_function">> {
  /** The bundle of a module that exports `handler`. */
  readonly code: Asset;
  /** What the function may use, by environment variable: `{ NOTES_TABLE: [notes.read, notes.write] }`. */
  readonly link?: { readonly [Name in keyof Variables]: Link | readonly [Link, ...Link[]] };
  /** Plain settings. In the handler's type, mark them as optional: `LOG_LEVEL?: string`. */
  readonly environment?: { readonly [Name in keyof Variables]?: Input<string> };
}

/** `link` may only be left out if the handler requires no variable. */
export type RequiredLinks<Variables> = Record<never, never> extends Variables ? unknown : { readonly link: unknown };

export interface Lambda {
  readonly name: Ref<string>;
  readonly arn: Ref<string>;
  readonly invokeArn: Ref<string>;
}

/**
 * A Lambda function with its own role, which may only write its log and use its links. With the type of its handler's
 * variables, as in `lambda<Variables>(...)`, the compiler checks the names in `link` and `environment`.
 */
export function lambda<Variables = AnyVariables>(
  name: string,
  options: NoInfer<LambdaOptions<Variables> & RequiredLinks<Variables>>,
): Lambda;
export function lambda(
  name: string,
  { code, link = {}, environment, cloudName = name, overrides }: LambdaOptions,
): Lambda {
  return component(name, () => {
    const functionName = overrides?.function_name ?? awsName(cloudName);
    const links = Object.entries(link).flatMap(([variable, uses]) =>
      [uses].flat().map((use) => ({ variable, ...use })),
    );
    const log = resource("aws_cloudwatch_log_group", "function", {
      name: `/aws/lambda/${functionName}`,
      retention_in_days: 30,
    });
    const role = resource("aws_iam_role", "function", {
      name: awsName(cloudName),
      assume_role_policy: allow({ Action: "sts:AssumeRole", Principal: { Service: "lambda.amazonaws.com" } }),
    });
    const policy = resource("aws_iam_role_policy", "function", {
      name: "links",
      role: role.id,
      policy: allow(
        { Action: ["logs:CreateLogStream", "logs:PutLogEvents"], Resource: `${log.arn}:*` },
        ...links.map(({ actions, resources }) => ({ Action: actions, Resource: resources })),
      ),
    });
    const variables = { ...Object.fromEntries(links.map(({ variable, value }) => [variable, value])), ...environment };
    const created = resource("aws_lambda_function", "function", {
      function_name: functionName,
      role: role.arn,
      runtime: "nodejs24.x",
      handler: "index.handler",
      timeout: 10,
      filename: code.path,
      source_code_hash: code.base64sha256,
      environment: Object.keys(variables).length > 0 ? { variables } : undefined,
      depends_on: [policy],
      ...overrides,
    });
    return { name: created.function_name, arn: created.arn, invokeArn: created.invoke_arn };
  });
}

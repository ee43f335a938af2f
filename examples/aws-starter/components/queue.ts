import { type ArgumentsOf, component, type Ref, resource } from "landform/config";
import type { Link } from "./link.js";
import { awsName, variableName } from "./names.js";

export interface QueueOptions {
  /** How often a message is delivered before it moves to the dead-letter queue. */
  readonly attempts?: number;
  readonly overrides?: Partial<ArgumentsOf<"aws_sqs_queue">>;
}

export interface Queue {
  readonly url: Ref<string>;
  readonly arn: Ref<string>;
  readonly send: Link;
  readonly receive: Link;
}

const twoWeeksInSeconds = 14 * 24 * 60 * 60;

/** An SQS queue, and its dead-letter queue as `failed`. A linked function finds its URL in `<NAME>_QUEUE_URL`. */
export function queue(name: string, { attempts = 5, overrides }: QueueOptions = {}): Queue & { failed: Queue } {
  return component(name, () => {
    const failed = declareQueue("failed", `${name}-failed`, { message_retention_seconds: twoWeeksInSeconds });
    const redrive_policy = JSON.stringify({ deadLetterTargetArn: failed.arn, maxReceiveCount: attempts });
    return { ...declareQueue("queue", name, { redrive_policy, ...overrides }), failed };
  });
}

function declareQueue(label: string, name: string, settings: QueueOptions["overrides"]): Queue {
  const { url, arn } = resource("aws_sqs_queue", label, {
    name: awsName(name),
    visibility_timeout_seconds: 60, // This must exceed the worker's timeout.
    ...settings,
  });
  const target = { environment: { [variableName(name, "QUEUE_URL")]: url }, resources: [arn] };
  return {
    url,
    arn,
    send: { ...target, actions: ["sqs:SendMessage"] },
    receive: { ...target, actions: ["sqs:ReceiveMessage", "sqs:DeleteMessage", "sqs:GetQueueAttributes"] },
  };
}

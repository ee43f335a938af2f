import { component, resource } from "landform/config";
import { type AnyVariables, type Lambda, type LambdaOptions, lambda, type RequiredLinks } from "./lambda.js";
import type { Queue } from "./queue.js";

export interface QueueWorkerOptions<Variables = AnyVariables> extends LambdaOptions<Variables> {
  readonly queue: Queue;
}

/** A function that is called with batches of a queue's messages. If it throws, the whole batch is delivered again. */
export function queueWorker<Variables = AnyVariables>(
  name: string,
  options: NoInfer<QueueWorkerOptions<Variables> & RequiredLinks<Variables>>,
): Lambda;
export function queueWorker(name: string, { queue, link, ...options }: QueueWorkerOptions): Lambda {
  const worker = lambda(name, { ...options, link: { WORKER_QUEUE_URL: queue.receive, ...link } });
  component(name, () =>
    resource("aws_lambda_event_source_mapping", "queue", { event_source_arn: queue.arn, function_name: worker.arn }),
  );
  return worker;
}

// Logs how many reads are running as each one starts. None ends before AWAITED_READS have started.
import { appendFileSync } from "node:fs";
import { setTimeout } from "node:timers/promises";
import { attr, defineProvider, defineResource } from "landform/provider-sdk";
import { serveProvider } from "landform/provider-sdk/serve";

const { READS_LOG, AWAITED_READS = "0" } = process.env;
const crowd = Promise.withResolvers();
let running = 0;

async function read({ prior }) {
  appendFileSync(READS_LOG, `${++running}\n`);
  if (running >= Number(AWAITED_READS)) crowd.resolve();
  await crowd.promise;
  await setTimeout(200);
  running--;
  return prior;
}

const resources = ["aws_iam_group", "aws_sqs_queue"].map((type) =>
  defineResource({
    type,
    schema: { name: attr.string({ optional: true }) },
    create: ({ planned }) => planned,
    read,
    update: "stateOnly",
  }),
);

const provider = defineProvider({ name: "aws", version: "5.42.0", schema: {}, resources });
await serveProvider(provider, "registry.terraform.io/hashicorp/aws");

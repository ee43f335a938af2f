// Plays seeded incidents over five roots, with Terraform and landform as writers. The timeline must equal the player's
// own log, with no wrong author. In a freeze, neither tool may change a state. After the restore, Terraform's plan must
// be the one that the log predicts.
//
//   node tests/oracles/incidents/oracle.mjs [--bucket=minio|gcs]... [--seeds=1-30]
//
// It needs `terraform`, `minio` and `fake-gcs-server`. With LANDFORM_DEV=1 it uses the development build.
import { parseArgs } from "node:util";
import { buckets } from "./buckets.mjs";
import { playIncident } from "./incident.mjs";

const { values: options } = parseArgs({
  options: {
    bucket: { type: "string", multiple: true, default: Object.keys(buckets) },
    seeds: { type: "string", default: "1-30" },
  },
});
const [first, last = first] = options.seeds.split("-").map(Number);

for (const name of options.bucket) {
  const bucket = await buckets[name]();
  const total = { failed: 0, entries: 0, unnamed: 0 };
  try {
    for (let seed = first; seed <= last; seed++) {
      const { disagreements, story, entries, unnamed } = await playIncident(bucket, seed);
      console.log([`${name} ${seed}: ${story.join(", ")}`, ...disagreements].join("\n  "));
      total.failed += Number(disagreements.length > 0);
      total.entries += entries;
      total.unnamed += unnamed;
    }
  } finally {
    await bucket.close();
  }
  console.log(
    `${name}: ${total.failed} incidents disagree. ${total.entries} entries, ${total.unnamed} without an author`,
  );
  if (total.failed > 0) process.exitCode = 1;
}

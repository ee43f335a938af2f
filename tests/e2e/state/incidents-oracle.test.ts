// @module-tag long
// A short part of tests/oracles/incidents/oracle.mjs.
import { expect, it, onTestFinished } from "vitest";
import { buckets, haveMinio } from "../../oracles/incidents/buckets.mjs";
import { playIncident } from "../../oracles/incidents/incident.mjs";
import { haveTerraform } from "../../support/sandbox.js";
import { haveFakeGcs } from "../../support/servers/gcs.mjs";

for (const { name, seed, story, needs, isInstalled } of [
  { name: "minio", seed: 1, story: "an overwritten state", needs: "minio", isInstalled: haveMinio },
  { name: "gcs", seed: 17, story: "a kill and a deleted state", needs: "fake-gcs-server", isInstalled: haveFakeGcs },
])
  it.skipIf(!isInstalled || !haveTerraform)(
    `follows the log of an incident with ${story} on ${name} (needs terraform and ${needs})`,
    async () => {
      const bucket = await buckets[name]();
      onTestFinished(bucket.close);
      const { disagreements, entries } = await playIncident(bucket, seed);
      expect(disagreements).toEqual([]);
      expect(entries).toBeGreaterThan(4);
    },
  );

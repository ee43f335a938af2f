// @module-tag long
import { execFileSync } from "node:child_process";
import { existsSync } from "node:fs";
import path from "node:path";
import { expect, it } from "vitest";
import { haveMirror, providerMirror } from "../../interop/real-services.js";
import { newerTerraform } from "../../newer-terraform.js";
import { compareSearches } from "../../oracles/search/compare.mjs";
import { loadLandform } from "../../support/in-process.mjs";
import { cleanEnvironment, sandbox } from "../../support/sandbox.js";
import { seedGroups } from "../../support/seed-groups.js";
import { isOnPath } from "../../support/servers/loopback.mjs";

const older = process.env.LANDFORM_OTHER_TERRAFORMS?.split(path.delimiter).find((each) => each.includes("1.5.")) ?? "";
const canRun = haveMirror && existsSync(older) && existsSync(newerTerraform) && isOnPath("jq");

const code = `
resource "random_password" "db" { length = 24 }
resource "tls_private_key" "deploy" { algorithm = "ED25519" }
resource "terraform_data" "host" {
  count = 2
  input = { ip = "10.0.3.\${count.index}", "open ports" = [22, 443], none = [], key = tls_private_key.deploy.private_key_pem }
}
`;

for (const { seeds, tags } of seedGroups(
  [1, 2, 3, 4, 5, 6],
  Array.from({ length: 60 }, (_, index) => index + 7),
))
  it.skipIf(!canRun)(
    `${seeds.length} searches equal jq (needs jq, Terraform 1.5 and 1.15, and the provider mirror)`,
    { tags },
    async () => {
      const box = sandbox({
        "mirror.tfrc": `provider_installation {\n  filesystem_mirror { path = "${providerMirror}" }\n}\n`,
      });
      const env = cleanEnvironment({ TF_CLI_CONFIG_FILE: `${box.directory}/mirror.tfrc` });
      for (const [root, program] of Object.entries({ older, newer: newerTerraform })) {
        box.write({ [`${root}/main.tf`]: code });
        const run = (...words) =>
          execFileSync(program, words, { cwd: `${box.directory}/${root}`, env, encoding: "utf8" });
        run("init");
        run("apply", "-auto-approve");
        box.write({ [`${root}/shown.json`]: run("show", "-json") });
      }
      const landform = await loadLandform(() => []);
      const { differences, counts } = await compareSearches(box.directory, seeds, (words, place, own) =>
        landform(words, place, { ...env, ...own }),
      );
      expect(differences).toEqual([]);
      expect(counts).toMatchObject({ objects: 8, needlessMasks: 0, refusedWithCache: 0 });
      expect(counts.rows).toBeGreaterThan(0);
    },
  );

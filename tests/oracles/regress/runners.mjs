// What plays a history: this source, a release or Terraform.
import { execFileSync } from "node:child_process";
import { statSync } from "node:fs";
import path from "node:path";
import { fileURLToPath } from "node:url";
import { buildRelease, commitOf, lastRelease } from "../../../scripts/build-release.ts";
import { sharedInputs, stampedPackages } from "../../../scripts/dev/sources.mjs";
import { clients, createLandformClient } from "../../support/deployment/clients.mjs";
import { isOnPath } from "../../support/servers/loopback.mjs";

const root = fileURLToPath(new URL("../../..", import.meta.url));

/**
 * @typedef {object} Runner
 * @property {string} name
 * @property {typeof clients.terraform} run
 * @property {string} [installation] The built clone. Terraform has none, and neither has the source with LANDFORM_DEV.
 * @property {string} [commit] The full ID, unless the runner is the source or Terraform.
 * @property {string} [program] The executable of landform.
 */

/**
 * `name` is "source", "release" for the last one, "terraform", or any commit.
 * @returns {Runner}
 */
export function createRunner(name) {
  if (name === "terraform") {
    if (!isOnPath("terraform")) throw new Error("Terraform is not installed.");
    return { name, run: clients.terraform };
  }
  if (name === "release") return createRunner(lastRelease(root));
  if (name === "source" && process.env.LANDFORM_DEV) {
    const program = path.join(root, "scripts", "dev.mjs");
    execFileSync(process.execPath, [program, "version"], { stdio: ["ignore", "ignore", "inherit"] });
    return { name, program, run: createLandformClient({ LANDFORM_DEV: "1" }) };
  }
  const commit = name === "source" ? undefined : commitOf(root, name);
  const program = commit === undefined ? buildSource() : buildRelease(root, name);
  const installation = path.resolve(program, "../..");
  return { name, commit, program, installation, run: createLandformClient({ LANDFORM: program }) };
}

function buildSource() {
  const built = statSync(path.join(root, "dist", "main.cjs"), { throwIfNoEntry: false })?.mtimeMs ?? 0;
  const inputs = [...sharedInputs(root), ...stampedPackages(root).flatMap(({ sources }) => sources)];
  if (inputs.some((file) => statSync(file).mtimeMs > built)) {
    console.error("Building this source");
    execFileSync(process.execPath, [path.join(root, "scripts", "build.ts")], {
      stdio: ["ignore", "ignore", "inherit"],
    });
  }
  return path.join(root, "bin", "landform");
}

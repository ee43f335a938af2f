import { execFileSync } from "node:child_process";
import { statSync } from "node:fs";
import path from "node:path";
import { fileURLToPath } from "node:url";
import { buildInstallation } from "../scripts/dev/build.mjs";
import { installationOf, sharedInputs, stampedPackages } from "../scripts/dev/sources.mjs";

const root = path.join(path.dirname(fileURLToPath(import.meta.url)), "..");

/** End-to-end tests run a build, so it is brought up to date before they start. */
export default async function setup(): Promise<void> {
  const packages = stampedPackages(root);
  if (process.env.LANDFORM_DEV) {
    if (await buildInstallation(root, packages, installationOf(root, packages))) return;
    throw new Error("The source has errors.");
  }
  const built = statSync(path.join(root, "dist", "main.cjs"), { throwIfNoEntry: false })?.mtimeMs ?? 0;
  const inputs = [...sharedInputs(root), ...packages.flatMap(({ sources }) => sources)];
  if (!inputs.some((file) => statSync(file).mtimeMs > built)) return;
  execFileSync(process.execPath, [path.join(root, "scripts", "build.ts")], { stdio: ["ignore", "ignore", "inherit"] });
}

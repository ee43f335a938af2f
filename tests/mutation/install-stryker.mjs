import { existsSync } from "node:fs";
import path from "node:path";
import { runNpm } from "../../scripts/run-npm.ts";

/** Stryker is large, and few people need it, so it is no dependency of the repository itself. */
export function installStryker() {
  if (existsSync(path.join(import.meta.dirname, "node_modules"))) return;
  console.error("Installing Stryker into tests/mutation/node_modules");
  runNpm(["ci"], import.meta.dirname);
}

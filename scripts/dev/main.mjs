// Builds what has changed, and runs the command.
import { existsSync } from "node:fs";
import path from "node:path";
import { run } from "./run.mjs";
import { installationOf, stampedPackages } from "./sources.mjs";

const root = path.resolve(import.meta.dirname, "..", "..");
const { env } = process;

// npm starts a script in the package's directory.
if (env.npm_lifecycle_event === "dev" && env.INIT_CWD !== undefined && process.cwd() === root) {
  process.chdir(env.INIT_CWD);
  env.PWD = env.INIT_CWD;
  delete env.npm_lifecycle_event;
}

const packages = stampedPackages(root);
const installation = installationOf(root, packages);
if (!existsSync(installation)) {
  const { buildInstallation } = await import("./build.mjs");
  if (!(await buildInstallation(root, packages, installation))) process.exit(1);
}

// A link's name, such as `tofu`, chooses a dialect, so it is kept.
const command = path.join(installation, "bin", "landform");
const calledAs = ["dev", "dev.mjs"].includes(path.basename(process.argv[1])) ? command : process.argv[1];
// The processes that the command starts of itself, such as a worker's jobs, stay with this build.
process.argv[1] = command;

await run(installation, calledAs);

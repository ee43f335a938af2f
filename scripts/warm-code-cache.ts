// The code caches hold what has run, so a build runs the commands of daily work once. Caches are only a gain: where they
// cannot be made, the launcher compiles as usual.
import { spawnSync } from "node:child_process";
import { cp, mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import path from "node:path";
import { fileURLToPath } from "node:url";

const quickstart = fileURLToPath(new URL("../examples/quickstart", import.meta.url));

const commands = [
  "version",
  "fmt -check",
  "lint",
  "init",
  "validate",
  "plan -out=p",
  "apply p",
  "show -json p",
  "plan",
  "show -json",
  "output",
  "state list",
  "destroy -auto-approve",
];

/** Fill `installation/dist/code-cache` for the Node.js executable `node`. */
export async function warmCodeCache(installation: string, node: string): Promise<void> {
  const cwd = await mkdtemp(path.join(tmpdir(), "landform-build-"));
  try {
    await cp(quickstart, cwd, { recursive: true });
    // With a CLI configuration, as many users have one.
    const cliConfig = path.join(cwd, "cli.tfrc");
    await writeFile(cliConfig, "disable_checkpoint = true\n");
    const env = { PATH: process.env.PATH, LANDFORM_WRITE_CODE_CACHE: "1", TF_CLI_CONFIG_FILE: cliConfig };
    for (const command of commands) {
      const argv = [path.join(installation, "bin", "landform"), ...command.split(" ")];
      spawnSync(node, argv, { cwd, env, stdio: ["ignore", "ignore", "inherit"] });
    }
  } finally {
    await rm(cwd, { recursive: true, force: true });
  }
}

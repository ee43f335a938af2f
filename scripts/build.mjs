// Builds `dist`: the bundles that bin/landform runs, their code caches, and the library with its type declarations.
import { spawnSync } from "node:child_process";
import { cp, mkdtemp, rename, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import path from "node:path";
import { fileURLToPath } from "node:url";
import { bundleCommandLine, bundleLibrary } from "./bundle.mjs";
import { writeDeclarations } from "./declarations.mjs";
import { thirdPartyLicenses } from "./third-party-licenses.mjs";

const root = path.dirname(path.dirname(fileURLToPath(import.meta.url)));
const dist = path.join(root, "dist");
/** Beside the bundle that may be in use, which it replaces when it is complete. */
const outdir = path.join(root, `dist.${process.pid}`);

try {
  const bundles = [...(await bundleCommandLine(root, outdir)), await bundleLibrary(root, outdir)];
  await writeFile(path.join(outdir, "THIRD-PARTY-LICENSES.txt"), thirdPartyLicenses(bundles));
  await writeDeclarations(root, outdir);
} catch (error) {
  await rm(outdir, { recursive: true, force: true });
  throw error;
}

// Somebody may start the program meanwhile: it is without its bundle for a moment only.
const before = `${outdir}.before`;
await rename(dist, before).catch(() => {});
await rename(outdir, dist);
await rm(before, { recursive: true, force: true });

// The code caches hold what has run: the main job on the quickstart example, so that no command of daily work compiles
// much. They are only a gain: where they cannot be made, the launcher compiles as usual.
const folder = await mkdtemp(path.join(tmpdir(), "landform-build-"));
try {
  await cp(path.join(root, "examples", "quickstart"), folder, { recursive: true });
  // With a CLI configuration, as many users have one.
  const cliConfig = path.join(folder, "cli.tfrc");
  await writeFile(cliConfig, "disable_checkpoint = true\n");
  const env = { PATH: process.env.PATH, LANDFORM_WRITE_CODE_CACHE: "1", TF_CLI_CONFIG_FILE: cliConfig };
  for (const command of [
    "version",
    "fmt -check",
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
  ]) {
    const argv = [path.join(root, "bin", "landform"), ...command.split(" ")];
    spawnSync(process.execPath, argv, { cwd: folder, env, stdio: ["ignore", "ignore", "inherit"] });
  }
} finally {
  await rm(folder, { recursive: true, force: true });
}

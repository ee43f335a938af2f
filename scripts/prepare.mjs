// npm runs this after `npm ci`, before `npm pack`, and twice when it installs from a Git URL: once while it installs the
// dependencies of its temporary clone, and again when it packs that clone.
import "../bin/check-node.js";
import { execFileSync } from "node:child_process";
import { existsSync, lstatSync, mkdirSync, realpathSync, unlinkSync } from "node:fs";
import path from "node:path";
import { fileURLToPath } from "node:url";

const root = path.dirname(path.dirname(fileURLToPath(import.meta.url)));
const { env } = process;
const isTemporaryClone = /[\\/]_cacache[\\/]tmp[\\/]git-clone[^\\/]*$/.test(root);
const willBePacked = isTemporaryClone && env._PACOTE_NO_PREPARE_ !== undefined;

if (!willBePacked) {
  if (!existsSync(path.join(root, "node_modules", "rolldown"))) installBuildTools();
  if (isTemporaryClone) removeGlobalLinkToClone();
  await import("./build.ts");
}

/** `npm install -g` passes `-g` on to the clone, which therefore gets no dependencies. */
function installBuildTools() {
  const local = ["--global=false", "--location=project", `--prefix=${root}`];
  const argv = [env.npm_execpath, "ci", "--ignore-scripts", "--include=dev", "--include=optional", ...local];
  // It also passes `--allow-scripts` on, which npm refuses in an installation that is not global.
  const { npm_config_allow_scripts: _, ...ownEnv } = env;
  execFileSync(process.execPath, argv, { cwd: root, env: ownEnv, stdio: ["ignore", "ignore", "inherit"] });
}

/** For the same reason npm links the clone where it is about to unpack the package, and then deletes the clone. */
function removeGlobalLinkToClone() {
  const prefix = env.npm_config_global_prefix ?? env.npm_config_prefix;
  if (prefix === undefined) return;
  const target = path.join(prefix, process.platform === "win32" ? "" : "lib", "node_modules", "landform");
  const isLink = lstatSync(target, { throwIfNoEntry: false })?.isSymbolicLink() === true;
  if (!isLink || !existsSync(target) || realpathSync(target) !== realpathSync(root)) return;
  unlinkSync(target);
  mkdirSync(target);
}

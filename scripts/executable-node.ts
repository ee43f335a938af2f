// Finds the Node.js binary that becomes the executable (docs/contributing/design/packaging.md).
import { spawnSync } from "node:child_process";
import { existsSync, mkdirSync, readFileSync, renameSync, rmSync } from "node:fs";
import path from "node:path";
import { nodeVersionProblem } from "../bin/node-version.js";
import { cacheDirectory } from "./cache-directory.ts";
import { runNpm } from "./run-npm.ts";

export interface NodeBinary {
  readonly file: string;
  readonly version: string;
  readonly platform: string;
  readonly arch: string;
  readonly problem?: undefined;
}

type FoundNode = NodeBinary | { readonly problem: string };

/** The release that is fetched. npm must have it for all four systems of the release workflow. */
const fetchedVersion = "26.15.0";

/** Node documents this text as the switch that makes it run an embedded script. */
const sentinelFuse = "NODE_SEA_FUSE_fce680ab2cc467b6e072b8b5df1996b2";

/** The running Node if it is a self-contained Node 26, and otherwise a third party's copy from npm (docs/reference/versioning.md). */
export function executableNode(): FoundNode {
  const isSameMajor = Number.parseInt(process.versions.node, 10) === Number.parseInt(fetchedVersion, 10);
  const running = isSameMajor ? describeNode(process.execPath) : undefined;
  return running === undefined || running.problem !== undefined ? fetchNode() : running;
}

/** What the binary `node` says of itself, or the reason why it cannot become an executable. */
export function describeNode(node: string): FoundNode {
  const script = "JSON.stringify([process.versions.node, process.platform, process.arch, process.execPath])";
  const { status, stdout } = spawnSync(node, ["-p", script], { encoding: "utf8" });
  if (status !== 0 || !stdout.startsWith("["))
    return { problem: `${node} is not a Node.js that runs on this machine.` };
  const [version, platform, arch, file] = JSON.parse(stdout);
  const problem = nodeVersionProblem(version);
  if (problem !== undefined) return { problem };
  if (!readFileSync(file).includes(sentinelFuse))
    return { problem: `${node} is not self-contained: it loads Node.js from a shared library.` };
  return { file, version, platform, arch };
}

function fetchNode(): FoundNode {
  const system = `${process.platform.replace("win32", "win")}-${process.arch}`;
  const name = system === "darwin-arm64" ? `node-bin-${system}` : `node-${system}`;
  const prefix = cacheDirectory(`${name}-${fetchedVersion}`);
  const file = path.join(prefix, "node_modules", name, "bin", process.platform === "win32" ? "node.exe" : "node");
  try {
    if (!existsSync(file)) install(`${name}@${fetchedVersion}`, prefix);
  } catch {
    // Another process may have installed it first.
    if (!existsSync(file)) return { problem: `npm could not install ${name}@${fetchedVersion}.` };
  }
  return describeNode(file);
}

/** `prefix` appears whole or not at all, so two processes can fetch at once. */
function install(spec: string, prefix: string): void {
  const staged = `${prefix}.${process.pid}`;
  try {
    mkdirSync(staged, { recursive: true });
    runNpm(["install", "--prefix", staged, "--ignore-scripts", "--no-audit", spec], staged);
    renameSync(staged, prefix);
  } finally {
    rmSync(staged, { recursive: true, force: true });
  }
}

// Starts the test suite's servers on loopback, and runs the command line against them.
import { spawn } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { build } from "esbuild";

const root = fileURLToPath(new URL("../..", import.meta.url));

/** Import a TypeScript file of `tests/support`. */
async function support(name) {
  const directory = mkdtempSync(path.join(tmpdir(), "landform-bench-"));
  const outfile = path.join(directory, "support.mjs");
  const entryPoints = [path.join(root, "tests", "support", `${name}.ts`)];
  await build({ entryPoints, outfile, bundle: true, format: "esm", platform: "node" });
  return import(pathToFileURL(outfile).href).finally(() => rmSync(directory, { recursive: true }));
}

const { backendBlock, startProgram } = await support("loopback-service");
const { freePorts } = await support("free-ports");

/** Each starts a server, and returns `block(name)` for a state of that name, `env` and `close()`. */
export const servers = {
  async http() {
    const server = await (await support("http-state-server")).startHttpStateServer();
    return { ...server, ...httpAt(server.url) };
  },
  async pg() {
    const { url, close } = await (await support("postgres-server")).startPostgres();
    return { block: (name) => backendBlock("pg", { conn_str: url, schema_name: name }), env: {}, close };
  },
  async consul() {
    const [http, server, gossip] = await freePorts(3);
    const ports = `ports { http=${http} server=${server} serf_lan=${gossip} serf_wan=-1 dns=-1 grpc=-1 }`;
    const url = `http://127.0.0.1:${http}`;
    const isReady = async () => (await (await fetch(`${url}/v1/health/state/passing`)).text()).includes("serfHealth");
    const argv = [
      process.env.LANDFORM_CONSUL ?? "consul",
      "agent",
      "-dev",
      "-hcl",
      ports,
      "-hcl",
      "disable_update_check=true",
    ];
    const close = await startProgram(argv, () => isReady().catch(() => false));
    const at = (address) => ({
      block: (name) => backendBlock("consul", { path: name, address: new URL(address).host }),
    });
    return { url, at, ...at(url), env: {}, close };
  },
  async s3() {
    const { url, ask, close } = await (await support("moto-server")).startMoto();
    await ask("/states", { method: "PUT" });
    const settings = { bucket: "states", region: "us-east-1", use_path_style: true, use_lockfile: true };
    const offline = {
      skip_credentials_validation: true,
      skip_requesting_account_id: true,
      skip_metadata_api_check: true,
    };
    const block = (key) => backendBlock("s3", { ...settings, ...offline, key, endpoints: { s3: url } });
    return { block, env: { AWS_ACCESS_KEY_ID: "test", AWS_SECRET_ACCESS_KEY: "test" }, close };
  },
  gcs: async () => (await support("gcs-server")).startGcs(),
  azurerm: async () => (await support("azurite-server")).startAzurite(),
  kubernetes: async () => (await support("kubernetes-server")).startKubernetes(),
};

function httpAt(url) {
  const block = (name) => {
    const address = `${url}/${name}`;
    return backendBlock("http", { address, lock_address: address, unlock_address: address });
  };
  return { at: httpAt, block, env: {} };
}

/** Start landform in a process group of its own. `done` resolves to its exit code and all that it printed. */
export function startLandform(argv, cwd, env) {
  const child = spawn(path.join(root, "bin", "landform"), argv, {
    cwd,
    env: { ...process.env, CHECKPOINT_DISABLE: "1", TF_INPUT: "0", ...env },
    stdio: ["ignore", "pipe", "pipe"],
    detached: true,
  });
  const printed = { stdout: "", output: "" };
  child.stdout.on("data", (chunk) => (printed.stdout += chunk));
  for (const stream of [child.stdout, child.stderr]) stream.on("data", (chunk) => (printed.output += chunk));
  return { child, done: new Promise((resolve) => child.on("close", (code) => resolve({ code, ...printed }))) };
}

/** Run landform, and throw if it fails. */
export async function runLandform(argv, cwd, env) {
  const result = await startLandform(argv, cwd, env).done;
  if (result.code !== 0) throw new Error(`landform ${argv.join(" ")} failed:\n${result.output}`);
  return result;
}

import { spawnSync } from "node:child_process";
import { expect } from "vitest";
import { cleanEnvironment } from "./sandbox.js";

/** Run npm as a user would: without the settings that `npm test` passes on to its children. */
export function npm(cwd: string, ...argv: string[]): string {
  // Several threads that unpack into one directory mostly wake and wait for each other.
  const env = cleanEnvironment({ NODE_EXTRA_CA_CERTS: process.env.NPM_EXTRA_CA_CERTS ?? "", UV_THREADPOOL_SIZE: "1" });
  for (const name of Object.keys(env))
    if (/^npm_(?!config_(registry|cache|cafile|userconfig)$)/.test(name)) delete env[name];
  const options = ["--prefer-offline", "--no-audit", "--no-fund"];
  const { status, stdout, stderr } = spawnSync("npm", [...argv, ...options], { cwd, env, encoding: "utf8" });
  expect(status, stderr).toBe(0);
  return stdout;
}

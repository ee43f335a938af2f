import { execFileSync } from "node:child_process";
import { cpSync } from "node:fs";
import path from "node:path";
import { fileURLToPath } from "node:url";
import { expect } from "vitest";
import { sandbox } from "../../support/sandbox.js";

export const stored = fileURLToPath(new URL("../../released/stored", import.meta.url));

/** A copy of a stored directory. `run` expects the exit code `code`, and resolves to all output. */
export function copyOf(name: string, env = {}, box = sandbox()) {
  cpSync(path.join(stored, name), box.directory, { recursive: true });
  const run = async (command: string, code = 0, variables = {}) => {
    const result = await box.run(command.split(" "), { env: { ...env, ...variables } });
    expect(result.code, result.stdout + result.stderr).toBe(code);
    return result.stdout + result.stderr;
  };
  const git = (line: string) => {
    const argv = ["-c", "user.name=t", "-c", "user.email=t@example.test", ...line.split(" ")];
    return execFileSync("git", argv, { cwd: box.directory, encoding: "utf8" }).trim();
  };
  return { ...box, run, git };
}

/** The variables that set a command's clock. Copies of a state expire, so their tests run soon after they were made. */
export function clockAt(time: string) {
  const offsetMs = Date.parse(time) - Date.now();
  const script = `const { now } = Date; Date.now = () => now() + ${offsetMs};`;
  return { NODE_OPTIONS: `--import=data:text/javascript,${encodeURIComponent(script)}` };
}

/** These members hold wording or versions. */
const varying = ["cure", "reason", "text", "tool", "dialect", "usual_dialect"];

/** What `compare -json` must still print of a stored report, for `toMatchObject`. */
export function membersOfComparison(report: string) {
  return JSON.parse(report, (key, value) => {
    if (key === "seconds") return { other: expect.any(Number), landform: expect.any(Number) };
    if (key === "format_version") return expect.stringMatching(/^1\./);
    return varying.includes(key) ? expect.any(String) : value;
  });
}

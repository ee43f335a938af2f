import { execFileSync } from "node:child_process";
import { cpSync } from "node:fs";
import path from "node:path";
import { fileURLToPath } from "node:url";
import { expect } from "vitest";
import { sandbox } from "../../support/sandbox.js";

export const stored = fileURLToPath(new URL("../../released/stored", import.meta.url));

/** A copy of a stored directory. `run` expects the exit code `code`, and resolves to all output. */
export function copyOf(name: string, env = {}) {
  const box = sandbox();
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

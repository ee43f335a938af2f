import { execFileSync } from "node:child_process";
import path from "node:path";

/** Run npm, and return its standard output. On Windows `npm` is a batch file, so its script is started instead. */
export function runNpm(argv: readonly string[], cwd: string): string {
  const beside = path.join(path.dirname(process.execPath), "node_modules", "npm", "bin", "npm-cli.js");
  const [program, ...script] =
    process.platform === "win32" ? [process.execPath, process.env.npm_execpath ?? beside] : ["npm"];
  return execFileSync(program, [...script, ...argv], {
    cwd,
    encoding: "utf8",
    stdio: ["ignore", "pipe", "inherit"],
    maxBuffer: 2 ** 26,
  });
}

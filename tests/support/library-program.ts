import { mkdirSync, symlinkSync } from "node:fs";
import path from "node:path";
import process from "node:process";
import { fileURLToPath } from "node:url";
import { transformSync } from "esbuild";
import { type RunOptions, type Sandbox, sandbox } from "./sandbox.js";

export const repository = path.join(path.dirname(fileURLToPath(import.meta.url)), "..", "..");

/** A sandbox in which programs can import the built `landform`. */
export function librarySandbox(files: Readonly<Record<string, string>>): Sandbox {
  const box = sandbox(files);
  mkdirSync(path.join(box.directory, "node_modules"));
  symlinkSync(repository, path.join(box.directory, "node_modules", "landform"));
  return box;
}

/** Run a TypeScript program in the sandbox's directory. Returns the lines that it prints, and throws if it fails. */
export async function runProgram(box: Sandbox, source: string, env: RunOptions["env"] = {}): Promise<string[]> {
  box.write({ "program.mjs": transformSync(source, { loader: "ts", target: "node26" }).code });
  const { code, stdout, stderr } = await box.run(["program.mjs"], { program: process.execPath, env });
  if (code !== 0 || stderr !== "") throw new Error(`The program ended with ${code}:\n${stderr}`);
  return stdout.split("\n").filter((line) => line !== "");
}

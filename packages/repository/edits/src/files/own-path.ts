import path from "node:path";

export const downloadDirectories: readonly string[] = [".terraform", ".terragrunt-cache", "node_modules"];
export const generatedDirectories: readonly string[] = [".terragrunt-stack", "cdktf.out"];

/** Whether a relative path leads through no directory that a tool downloads or generates. */
export function isOwnPath(file: string): boolean {
  return !file
    .split(path.sep)
    .some((step) => downloadDirectories.includes(step) || generatedDirectories.includes(step));
}

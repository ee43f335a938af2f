import process from "node:process";

let isIgnored = false;

/**
 * Let this process, and the programs that it starts from now on, survive the hangup of the terminal. For a program's
 * entry point: Node undoes the effect of `nohup`, both for itself and for its children.
 */
export function ignoreHangup(): void {
  if (isIgnored || process.platform === "win32") return;
  isIgnored = true;
  process.on("SIGHUP", () => undefined);
}

export function isHangupIgnored(): boolean {
  return isIgnored;
}

import { describeHolder, type LockInfo, type LockStep } from "@landform/state";
import { showsText } from "./output-mode.js";
import type { ViewContext } from "./view-context.js";

/** Say that taking or releasing the lock is slow. */
export function showSlowLock(context: ViewContext, step: LockStep): void {
  const message = `${step === "acquire" ? "Acquiring" : "Releasing"} state lock. This may take a few moments...`;
  showLine(context, message, `state_lock_${step}`);
}

/** Say whose lock the command is waiting for. */
export function showLockHolder(context: ViewContext, holder: LockInfo): void {
  showLine(context, holderText(holder), "log");
}

export function holderText(holder: LockInfo): string {
  return `Waiting for the lock held by ${describeHolder(holder)}.`;
}

/** Where programs read the standard output, the message goes to standard error. */
function showLine(context: ViewContext, message: string, type: string): void {
  const { out, err } = context.terminal;
  if (showsText(context)) (context.printsDocument === true ? err : out)(`${message}\n`);
  context.jsonLog?.line({ level: "info", message, fields: { type } });
}

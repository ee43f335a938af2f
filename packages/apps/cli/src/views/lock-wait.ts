import { escapeLine } from "@landform/diagnostics";
import type { LockInfo, LockStep } from "@landform/state";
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

/** Other tools and servers leave some members of a lock empty. */
export function holderText({ who, operation, created }: LockInfo): string {
  const purpose = operation.replace(/^OperationType(?:Invalid)?/, "").toLowerCase();
  const [, date, time] = /^(?!0001)([\d-]+)T([\d:]+)(?:\.\d+)?Z$/.exec(created) ?? [];
  const facts = [purpose, date === undefined ? "" : `since ${date} ${time} UTC`].filter((fact) => fact !== "");
  const details = facts.length === 0 ? "" : ` (${facts.join(", ")})`;
  return escapeLine(`Waiting for the lock held by ${who || "another run"}${details}.`);
}

/** Where programs read the standard output, the message goes to standard error. */
function showLine(context: ViewContext, message: string, type: string): void {
  const { out, err } = context.terminal;
  if (showsText(context)) (context.printsDocument === true ? err : out)(`${message}\n`);
  context.jsonLog?.line({ level: "info", message, fields: { type } });
}

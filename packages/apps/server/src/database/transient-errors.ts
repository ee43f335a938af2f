import { codeOf, messageOf } from "@landform/diagnostics";

/** Lost connections, rollbacks, exhausted resources, shutdowns and a standby that has not been promoted yet. */
const transientCodes = /^(08|40|53|57P|25P03|25006|ECONN|EPIPE|ETIMEDOUT|EHOST|ENET|ENOTFOUND|EAI_AGAIN)/;

/** Whether the same request can succeed later. The driver's own connection errors have no code. */
export function isTransient(error: unknown): boolean {
  const code = codeOf(error);
  return code === "" ? /connect|timeout/i.test(messageOf(error)) : transientCodes.test(code);
}

import type { Diagnostic } from "@landform/diagnostics";
import { commandOf, type Dialect } from "@landform/dialect";
import { isDamage, type StateFile, type StateHistory, type StateManager, type StoredVersion } from "@landform/state";

/** The version that stands in for a state which is damaged or missing. */
export interface LastReadable {
  readonly version: StoredVersion;
  readonly file: StateFile;
}

/**
 * The newest kept version that is a state, and that `counts`. Undefined if there is none, or the history cannot be read,
 * which its next use reports.
 */
export async function findLastReadable(
  history: StateHistory | undefined,
  manager: StateManager,
  counts: (file: StateFile) => boolean = () => true,
): Promise<LastReadable | undefined> {
  if (history === undefined) return undefined;
  for await (const listed of history.versions()) {
    if (listed.kind !== "done") return undefined;
    const read = await history.read(listed.value.id);
    if (read.kind === "unreadable") continue;
    if (read.kind !== "done") return undefined;
    const { value: bytes } = read;
    if (bytes === undefined || (manager.damage && Buffer.compare(bytes, manager.damage.bytes) === 0)) continue;
    const { value: file } = await manager.decode(bytes);
    if (file !== undefined && counts(file)) return { version: { ...listed.value, serial: file.serial }, file };
  }
  return undefined;
}

/** `problems`, in which the last error about a damaged state says how to replace it. */
export function withRestoreAdvice(problems: readonly Diagnostic[], dialect: Dialect): readonly Diagnostic[] {
  const last = problems.findLast(isDamage);
  if (last === undefined) return problems;
  const detail = [last.detail, restoreAdvice(dialect)].filter(Boolean).join("\n\n");
  return problems.with(problems.lastIndexOf(last), { ...last, detail });
}

export function restoreAdvice(dialect: Dialect): string {
  const command = commandOf(dialect);
  return `To go back to a version from "${command} state history", or to a backup file, run:\n  ${command} state recover -restore=VERSION`;
}

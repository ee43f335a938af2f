import { jsonString } from "@landform/cty";
import { escapeLine } from "@landform/diagnostics";

/** The holder and purpose of a state lock, as stored beside the state. */
export interface LockInfo {
  /** A UUID, which `force-unlock` takes as its argument. */
  readonly id: string;
  /** `OperationTypeApply`, `state-mv`... */
  readonly operation: string;
  readonly info: string;
  /** `user@host`. */
  readonly who: string;
  readonly version: string;
  /** RFC 3339 in UTC, with up to nine digits of a second's fraction. */
  readonly created: string;
  readonly path: string;
  /** Not stored. Set by a backend whose server keeps no reason with a lock, so that a freeze looks like any other. */
  readonly mayBeFreeze?: true;
}

/** The JSON that Terraform and OpenTofu keep: compact, keys in this order. */
export function formatLockInfoJson(info: LockInfo): string {
  const members = memberNames.map(([key, name]) => `"${name}":${jsonString(info[key])}`);
  return `{${members.join(",")}}`;
}

/** Returns undefined if `text` is not a JSON object. Missing members are read as empty. */
export function parseLockInfoJson(text: string): LockInfo | undefined {
  let json: unknown;
  try {
    json = JSON.parse(text);
  } catch {
    return undefined;
  }
  if (typeof json !== "object" || json === null) return undefined;
  const members = new Map<string, unknown>(Object.entries(json));
  const member = (name: string, absent = "") => {
    const value = members.get(name);
    return typeof value === "string" ? value : absent;
  };
  return {
    id: member("ID"),
    operation: member("Operation"),
    info: member("Info"),
    who: member("Who"),
    version: member("Version"),
    created: member("Created", "0001-01-01T00:00:00Z"),
    path: member("Path"),
  };
}

const memberNames: readonly (readonly [Exclude<keyof LockInfo, "mayBeFreeze">, string])[] = [
  ["id", "ID"],
  ["operation", "Operation"],
  ["info", "Info"],
  ["who", "Who"],
  ["version", "Version"],
  ["created", "Created"],
  ["path", "Path"],
];

/** `ana@laptop (apply, since 2026-11-30 15:29:54 UTC)`. Other tools and servers leave some members of a lock empty. */
export function describeHolder(lock: LockInfo): string {
  const [, date, time] = /^(?!0001)([\d-]+)T([\d:]+)(?:\.\d+)?Z$/.exec(lock.created) ?? [];
  const facts = [purposeOfLock(lock), date === undefined ? "" : `since ${date} ${time} UTC`].filter(
    (fact) => fact !== "",
  );
  return escapeLine(`${lock.who || "another run"}${facts.length === 0 ? "" : ` (${facts.join(", ")})`}`);
}

/** `apply` for `OperationTypeApply`. */
export function purposeOfLock({ operation }: LockInfo): string {
  return operation.replace(/^OperationType(?:Invalid)?/, "").toLowerCase();
}

/** Format a lock for display, as several lines with a final line break. */
export function describeLock(info: LockInfo): string {
  return `Lock Info:
  ID:        ${info.id}
  Path:      ${info.path}
  Operation: ${info.operation}
  Who:       ${info.who}
  Version:   ${info.version}
  Created:   ${describeTime(info.created)}
  Info:      ${info.info}
`;
}

/** `2026-11-30T15:29:54.120Z` as Go prints it: `2026-11-30 15:29:54.12 +0000 UTC`. */
function describeTime(created: string): string {
  const [, date, time, fraction = ""] = /^([\d-]+)T([\d:]+)(\.\d+)?Z$/.exec(created) ?? [];
  if (date === undefined || time === undefined) return created;
  return `${date} ${time}${fraction.replace(/\.?0+$/, "")} +0000 UTC`;
}

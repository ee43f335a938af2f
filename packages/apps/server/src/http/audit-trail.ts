import { isDeepStrictEqual } from "node:util";
import { isRecord } from "@landform/diagnostics";
import { runAttributes } from "@landform/http";
import type { SettingChanges } from "../database/schema.js";
import { isId } from "../ids.js";
import type { TokenRecord } from "../store/tokens.js";

/** What a handler learns about a change, for its entry in the audit log. */
export interface AuditTrail {
  /** The names of the attributes and relationships in the request. */
  members: readonly string[];
  /** The IDs that the request's relationships name. */
  links: readonly string[];
  /** The ID and the name of the object that was created or changed. */
  result: readonly string[];
  /** The attributes and relationships of the object before the request and in the answer, without the secret ones. */
  before?: Readonly<Record<string, unknown>> | undefined;
  after?: Readonly<Record<string, unknown>> | undefined;
  /** Set if the route's scope does not say whose log the change belongs in. */
  organization?: string | undefined;
  /** The answer and the server's log have these too. */
  readonly warnings: Warning[];
}

/** An attribute or relationship that is accepted, because it changes no plan, apply or right, and does not take effect. */
export interface Warning {
  readonly attribute: string;
  readonly outcome: "not stored" | "without effect";
  /** A clause that has no text from the request. */
  readonly reason: string;
}

export function formatWarning({ attribute, outcome, reason }: Warning): string {
  return `${attribute}: ${outcome}, because ${reason}`;
}

export function noteUnused(
  trail: AuditTrail,
  names: readonly string[],
  reason = "this server lacks that feature",
): void {
  for (const attribute of names) trail.warnings.push({ attribute, outcome: "without effect", reason });
}

/** The names of a request's members for the audit log, each with its warning. */
export function membersOf({ members, warnings }: AuditTrail): readonly string[] {
  const plain = members.filter((name) => !warnings.some(({ attribute }) => attribute === name));
  return [...plain, ...warnings.map(({ attribute, outcome }) => `${attribute} (${outcome})`)];
}

export function emptyTrail(): AuditTrail {
  return { members: [], links: [], result: [], warnings: [] };
}

/** These members are secret or stored encrypted, and the audit log is not. */
const encrypted = ["value", "url", "token", "email-addresses", "users"];

/**
 * A run's `variables` are values, while those of a team's access are a right. The key in an address can be a secret, and
 * an entry outlasts its run.
 */
const secretInRuns = [
  "variables",
  ...runAttributes.filter(({ kind }) => kind === "addresses" || kind === "address").map(({ name }) => name),
];

function mayBeSecret(type: string, member: string): boolean {
  return encrypted.includes(member) || (type === "runs" && secretInRuns.includes(member));
}

interface AnsweredResource {
  readonly type: string;
  readonly id: string;
  readonly attributes: object;
  readonly relationships?: object;
}

/** Record the resource that a request is answered with. A new one had no values before. */
export function noteAnswer(trail: AuditTrail, resource: AnsweredResource, isNew: boolean): void {
  const { type, id, attributes, relationships } = resource;
  noteResult(trail, id, attributes);
  const all = Object.entries({ ...attributes, ...relationships });
  trail.after = Object.fromEntries(all.filter(([name]) => !mayBeSecret(type, name)));
  if (isNew) trail.before = {};
}

/**
 * The old and new values of the members that the request has set. They come from the answer, and so never have what a
 * client can only write, such as a private key.
 */
export function changesOf({ members, before, after }: AuditTrail): SettingChanges {
  if (before === undefined || after === undefined) return {};
  const changes = members.map((name) => [name, { from: memberOf(before, name), to: memberOf(after, name) }] as const);
  return Object.fromEntries(changes.filter(([, { from, to }]) => !isDeepStrictEqual(from, to)));
}

/** A request's attribute `agent-pool-id` is the relationship `agent-pool` in an answer. */
function memberOf(answer: Readonly<Record<string, unknown>>, name: string): unknown {
  if (Object.hasOwn(answer, name)) return answer[name] ?? null;
  const relationship = answer[name.replace(/-id$/, "")];
  return isRecord(relationship) && isRecord(relationship.data) ? relationship.data.id : null;
}

/** These say what an object is, and are never secret. */
const identifying = ["name", "key", "access", "role"];

export function noteResult(trail: AuditTrail, id: string, attributes: object): void {
  const values = new Map(Object.entries(attributes));
  trail.result = [id, ...identifying.map((name) => values.get(name)).filter((text) => typeof text === "string")];
}

export function noteToken(trail: AuditTrail, { id, name, role, organization }: TokenRecord): void {
  noteResult(trail, id, { name, role });
  trail.organization = organization ?? undefined;
}

/** `document` is a JSON:API document that has a resource, or the members of a relationship. */
export function noteLinks(trail: AuditTrail, document: unknown): void {
  const data = isRecord(document) ? document.data : undefined;
  const relationships = isRecord(data) && isRecord(data.relationships) ? Object.values(data.relationships) : [];
  const linked = Array.isArray(data) ? data : relationships.flatMap((each) => (isRecord(each) ? each.data : []));
  trail.links = linked.map((each) => (isRecord(each) ? each.id : undefined)).filter(isId);
}

import type { Plan } from "../plan.js";
import { isVariableSource } from "../variable-source.js";
import type { ArchiveEntry } from "./archive.js";

/** What a plan says beyond Terraform's format. An apply is right without it, and the other tools ignore the entry that holds it. */
export type PlanNotes = Pick<
  Plan,
  | "exact"
  | "unreadObjects"
  | "skippedRefresh"
  | "mayFollowRound"
  | "hasStuckMember"
  | "variableSources"
  | "confirmedChecks"
  | "providerPlaces"
  | "components"
  | "removedInstances"
>;

const name = "landform.json";
const version = 1;

/** No entry if there is nothing to note. */
export function notesEntries({
  exact,
  unreadObjects,
  skippedRefresh,
  mayFollowRound,
  hasStuckMember,
  variableSources,
  confirmedChecks,
  providerPlaces,
  components,
  removedInstances,
}: PlanNotes): readonly ArchiveEntry[] {
  const notes = {
    exact,
    unread_objects: unreadObjects,
    may_follow_round: mayFollowRound,
    has_stuck_member: hasStuckMember,
    skipped_refresh: skippedRefresh,
    variable_sources: variableSources && Object.fromEntries(variableSources),
    confirmed_checks: confirmedChecks,
    provider_places:
      providerPlaces &&
      Object.fromEntries(Array.from(providerPlaces, ([provider, place]) => [provider, Object.fromEntries(place)])),
    components: components && Object.fromEntries(components),
    removed_instances: removedInstances,
  };
  if (Object.values(notes).every((note) => note === undefined)) return [];
  return [{ name, content: Buffer.from(JSON.stringify({ version, ...notes })) }];
}

/** Notes that are unreadable or of another version are left out: the plan can be applied without them. */
export function readNotes(entries: ReadonlyMap<string, Uint8Array>): PlanNotes {
  const content = entries.get(name);
  const notes = content && parsed(content);
  if (typeof notes !== "object" || notes === null || !("version" in notes) || notes.version !== version) return {};
  const entriesOfSources = "variable_sources" in notes ? Object.entries(notes.variable_sources ?? {}) : [];
  const sources = entriesOfSources.flatMap(([key, source]) =>
    isVariableSource(source) ? [[key, source] as const] : [],
  );
  return {
    ...(sources.length > 0 && { variableSources: new Map(sources) }),
    ...("unread_objects" in notes &&
      typeof notes.unread_objects === "number" && { unreadObjects: notes.unread_objects }),
    ...("exact" in notes && notes.exact === true && { exact: true }),
    ...("may_follow_round" in notes && notes.may_follow_round === true && { mayFollowRound: true }),
    ...("has_stuck_member" in notes && notes.has_stuck_member === true && { hasStuckMember: true }),
    ...("skipped_refresh" in notes && notes.skipped_refresh === true && { skippedRefresh: true }),
    ...("confirmed_checks" in notes &&
      Array.isArray(notes.confirmed_checks) && { confirmedChecks: notes.confirmed_checks.map(String) }),
    ...("provider_places" in notes && { providerPlaces: readPlaces(notes.provider_places) }),
    ...("components" in notes && { components: readComponents(notes.components) }),
    ...("removed_instances" in notes &&
      Array.isArray(notes.removed_instances) && { removedInstances: notes.removed_instances.map(String) }),
  };
}

function readComponents(stored: unknown): Required<Plan>["components"] {
  return new Map(
    entriesOf(stored).flatMap(([component, members]) =>
      Array.isArray(members) ? [[component, members.map(String)]] : [],
    ),
  );
}

function readPlaces(stored: unknown): Required<Plan>["providerPlaces"] {
  const isNumbered = (entry: readonly [string, unknown]): entry is [string, number] => typeof entry[1] === "number";
  return new Map(
    entriesOf(stored).map(([provider, place]) => [provider, new Map(entriesOf(place).filter(isNumbered))]),
  );
}

function entriesOf(data: unknown): readonly [string, unknown][] {
  return typeof data === "object" && data !== null ? Object.entries(data) : [];
}

/** Undefined unless `content` is JSON. */
export function parsed(content: Uint8Array): unknown {
  try {
    return JSON.parse(new TextDecoder().decode(content));
  } catch {
    return undefined;
  }
}

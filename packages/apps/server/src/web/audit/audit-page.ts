import { isDeepStrictEqual } from "node:util";
import { isRecord } from "@landform/diagnostics";
import { html } from "hono/html";
import { z } from "zod";
import { wholeOrganization } from "../../http/finders.js";
import { pageRequest, validated } from "../../http/input.js";
import { type Route, route } from "../../http/route.js";
import { isId } from "../../ids.js";
import { groupPath, runPath } from "../../runs/notify.js";
import { isTriggerMessage } from "../../runs/words/title.js";
import { type AuditEvent, type AuditFilter, listAuditEvents } from "../../store/audit-events.js";
import { findNames, idsNamed, type NamedObject } from "../../store/object-names.js";
import { describeTokens, tokensDescribedAs } from "../../store/tokens.js";
import { type Choice, select } from "../api-forms.js";
import { badge, type Html, olderLink, table, time } from "../layout.js";
import { type OrganizationPageRequest, sendOrganizationTab, tabHeading, tabPath } from "../organization-frame.js";
import { loadWording } from "../wording.js";
import { describeEvent, idsIn, type Name } from "./describe-event.js";
import { requestPattern, topics } from "./sentences.js";

const outcomes = [
  ["", "Any outcome"],
  ["done", "Done"],
  ["not-done", "Not done, or unknown"],
] as const;

const text = z.string().trim().default("");
const day = z.iso.date().or(z.literal("")).default("");

const auditQuery = z.object({
  search: text,
  actor: text,
  topic: z.enum(["", ...topics.keys()]).default(""),
  outcome: z.enum(outcomes.map(([value]) => value)).default(""),
  from: day,
  to: day,
  before: z.coerce.number().int().positive().optional(),
});
type AuditQuery = z.infer<typeof auditQuery>;

export const auditPage: Route = route("GET /app/:organization/@audit", "own", wholeOrganization, async (request) => {
  const { database, http, organization } = request;
  const query = validated(auditQuery, http.req.query());
  const filter = await filterOf(request, query);
  const { items, hasMore } = await listAuditEvents(database, organization, pageRequest(request, 50), filter);
  const objects = await namedObjects(
    request,
    items.flatMap((event) => [event.actor, ...idsIn(event), ...changedIds(event)]),
  );
  const names = new Map(objects.map(({ id, name }) => [id, name]));
  const tokens = await describeTokens(
    database,
    organization,
    items.map(({ tokenId }) => tokenId),
  );
  const rows = items.map((event) => {
    // A run is the actor of what it fetches.
    const actor = { name: event.actor, id: event.tokenId === "" ? event.actor : undefined };
    const parts = [actor, " ", ...describeEvent(event, names)];
    const sentence = parts.map((part) => (typeof part === "string" ? part : shownName(part, organization, objects)));
    return [
      time(event.createdAt),
      html`<div>${sentence}</div>${details(event, names)}${tokenLine(event, tokens)}`,
      outcomeBadge(event),
    ];
  });
  const help =
    "Each request to change something, each apply without an approval, and each repository that a run has fetched.";
  const whenEmpty = isFiltered(query) ? "No entry matches." : "Nothing has been changed yet.";
  const body = html`${tabHeading("Audit log", help)}${filterForm(request, query)}
    ${table(["When", "What", "Outcome"], rows, whenEmpty, "audit")}${hasMore && olderLink(request, items.at(-1)?.id)}`;
  return sendOrganizationTab(request, "Audit log", body);
});

/** A trigger's message has an ID, and is shown in words. */
async function namedObjects(request: OrganizationPageRequest, ids: readonly string[]): Promise<readonly NamedObject[]> {
  const { database, organization } = request;
  const objects = await findNames(database, organization, ids);
  const wording = await loadWording(request, organization, objects.map(({ name }) => name).filter(isTriggerMessage));
  return objects.map((object) => ({ ...object, name: wording.message(object.name) }));
}

/** An entry may have only an object's ID, or an earlier name, so a search for a present name finds that ID too. */
async function filterOf({ database, organization }: OrganizationPageRequest, query: AuditQuery): Promise<AuditFilter> {
  const { search, actor, topic, outcome, from, to, before } = query;
  const [, sentences] = topics.get(topic) ?? [];
  const tokenIds = search === "" ? [] : await tokensDescribedAs(database, organization, search);
  return {
    parts: search === "" ? [] : [search, ...(await idsNamed(database, organization, search)), ...tokenIds],
    tokenIds,
    actorPart: actor,
    requestPattern: sentences && requestPattern(Object.keys(sentences)),
    isDone: outcome === "" ? undefined : outcome === "done",
    from: from === "" ? undefined : new Date(from),
    until: to === "" ? undefined : new Date(Date.parse(to) + 24 * 3600 * 1000),
    before,
  };
}

function isFiltered(query: AuditQuery): boolean {
  return Object.values(query).some(Boolean);
}

function filterForm({ organization }: OrganizationPageRequest, query: AuditQuery): Html {
  const topicChoices = Array.from(topics, ([value, [label]]): Choice => [value, label]);
  const dayField = (name: "from" | "to", label: string): Html =>
    html`<label class="check muted" title="A day in UTC">${label} <input type="date" name="${name}" value="${query[name]}"></label>`;
  return html`<form class="row filters" role="search">
    <input type="search" name="search" value="${query.search}" placeholder="Name or ID" aria-label="Search">
    <input type="search" name="actor" value="${query.actor}" placeholder="Who" aria-label="Who">
    ${select("topic", [["", "Any topic"], ...topicChoices], query.topic, "Topic")}${select("outcome", outcomes, query.outcome, "Outcome")}
    ${dayField("from", "From")}${dayField("to", "to")}
    <button>Filter</button>${isFiltered(query) && html`<a href="${tabPath(organization, "Audit log")}">Clear</a>`}
  </form>`;
}

function shownName({ name, id }: Name, organization: string, objects: readonly NamedObject[]): Html {
  if (id?.startsWith("grp-")) return html`<a class="name" href="${groupPath({ organization, id })}">${name}</a>`;
  const { workspace } = objects.find((object) => object.id === id) ?? {};
  if (id === undefined || workspace === undefined) return html`<b>${name}</b>`;
  return html`<a class="name" href="${runPath({ organization, name: workspace }, id)}">${name}</a>`;
}

/** The entry as it is stored, since a sentence omits IDs and has some present names. */
function details({ request, subject, members, changes, status }: AuditEvent, names: ReadonlyMap<string, string>): Html {
  const shown = (value: unknown): string =>
    JSON.stringify(value, (_, part: unknown) => {
      const plain = withoutLinkage(part);
      return isId(plain) ? (names.get(plain) ?? plain) : plain;
    });
  const texts = members.map((name) => {
    const change = Object.hasOwn(changes, name) ? changes[name] : undefined;
    if (change === undefined) return name;
    const [from, to] = [unlike(change.from, change.to), unlike(change.to, change.from)];
    return `${name}: ${status === 201 ? "" : `${shown(from)} → `}${shown(to)}`;
  });
  return html`<div class="help">${texts.length > 0 && `${texts.join(", ")} · `}<code title="${subject}">${request}</code></div>`;
}

/** `value` without the members that `other` has too, such as a team's unchanged rights. */
function unlike(value: unknown, other: unknown): unknown {
  if (!isRecord(value) || !isRecord(other)) return value;
  return Object.fromEntries(Object.entries(value).filter(([name, each]) => !isDeepStrictEqual(each, other[name])));
}

/** A holder can have several tokens. The link leads to everything that this one has done. */
function tokenLine({ tokenId }: AuditEvent, descriptions: ReadonlyMap<string, string>): Html | false {
  const description = descriptions.get(tokenId);
  return (
    tokenId !== "" &&
    html`<div class="help">With the token ${description && html`<b>${description}</b> `}<a href="?actor=${tokenId}"><code>${tokenId}</code></a></div>`
  );
}

function changedIds({ changes }: AuditEvent): readonly string[] {
  return JSON.stringify(changes).split('"').filter(isId);
}

/** A relationship stands for its `data`, and a link for its ID. */
function withoutLinkage(value: unknown): unknown {
  if (!isRecord(value)) return value;
  if (Object.hasOwn(value, "data")) return withoutLinkage(value.data);
  return isId(value.id) ? value.id : value;
}

function outcomeBadge({ status }: AuditEvent): Html {
  if (status === null) return badge("attention", "Unknown");
  return status < 400 ? badge("good", "Done") : badge("bad", status < 500 ? "Refused" : "Failed");
}

import { isRecord } from "@landform/diagnostics";
import { html } from "hono/html";
import { z } from "zod";
import type { Database } from "../database/database.js";
import { RequestError } from "../errors.js";
import { readBody, validated } from "../http/input.js";
import type { Precondition } from "../http/precondition.js";
import type { AuthenticatedRequest, Route } from "../http/route.js";
import { isId } from "../ids.js";
import { may } from "../security/access.js";
import { workspacesNamed } from "../store/dependencies.js";
import { expiryAfter } from "../store/tokens.js";
import { findWorkspaceByName } from "../store/workspaces.js";
import { sendPage } from "./layout.js";
import { refusalPage } from "./refusal-page.js";
import { pageAfterSignIn } from "./session.js";
import { dependency, isUntouched, namesToCheck, type ShownValues, shownIn, shownOnPage } from "./shown-values.js";

/** Sends a request to the server itself, with the token, the database and the precondition of `from`. */
export type Forward = (from: AuthenticatedRequest, path: string, init?: RequestInit) => Promise<Response>;

const endpointText = z.string().regex(/^(POST|PUT|PATCH|DELETE) (\/[\w-][\w.+-]*)+$/);

const answer = z.object({
  errors: z.array(z.object({ detail: z.string() })).optional(),
  data: z
    .object({ id: z.string(), attributes: z.object({ name: z.string().nullish(), token: z.string().nullish() }) })
    .optional(),
});

const stale =
  "Somebody has changed this since you opened the page, so nothing was saved. Reload the page to see the change, and try again.";

/** Answers every form of api-forms.ts, which are all the forms that change something. */
export function formRoute(forward: Forward): Route {
  return {
    endpoint: "POST /forms",
    async answer(request) {
      const fields = new URLSearchParams((await readBody(request)).toString());
      try {
        const { data } = await submit(forward, request, fields);
        const { name, token: secret } = data?.attributes ?? {};
        const next = data || !/:id|:name/.test(fields.get("back") ?? "") ? fields.get("back") : fields.get("page");
        const back = pageAfterSignIn(next?.replace(/:id|:name/, (part) => (part === ":id" ? data?.id : name) ?? ""));
        if (!secret) return request.http.redirect(back, 303);
        const body = html`<div class="card" role="status"><h1>The new token</h1>
          <p>Copy it now. The server keeps only its hash.</p><code class="secret">${secret}</code><a href="${back}">Back</a></div>`;
        return sendPage(request, { title: "The new token", body });
      } catch (error) {
        if (!(error instanceof RequestError)) throw error;
        return refusalPage(request, error, fields);
      }
    },
  };
}

/** Throws if the form is refused. An edit that changes nothing is not sent, and has an empty answer. */
async function submit(
  forward: Forward,
  request: AuthenticatedRequest,
  fields: URLSearchParams,
): Promise<z.infer<typeof answer>> {
  // The field `path:name` completes the endpoint, and `body:` is a body that is no document.
  const completed = fields
    .getAll("endpoint")
    .at(-1)
    ?.replace(":name", () => fields.get("path:name") ?? "");
  const [method = "", path] = validated(endpointText, completed).split(" ");
  const isEdit = method === "PATCH" || method === "PUT";
  const before = new Map([...shownIn(fields)].filter(([name]) => isEdit || name === dependency));
  const changed = new URLSearchParams([...fields].filter(([name]) => !isUntouched(fields, before, name)));
  if (isEdit && ![...changed.keys()].some((name) => /^(?!along:)\w+:/.test(name))) return {};
  const body = fields.get("body:")?.replaceAll("\r\n", "\n") ?? JSON.stringify(await documentOf(request, changed));
  // A field that the visitor has left alone may change. If it does so during the request, that is sent again.
  for (let attempt = 1; ; attempt++) {
    const precondition = before.size > 0 ? await checkFresh(forward, request, fields, before) : undefined;
    const response = await forward({ ...request, precondition }, `/api/v2${path}`, { method, body });
    const result = answer.safeParse(await response.json().catch(() => ({}))).data ?? {};
    if (response.ok) return result;
    if (response.status !== 412)
      throw new RequestError(response.status === 403 ? 403 : 422, result.errors?.[0]?.detail ?? "That failed.");
    if (attempt === 3) throw new RequestError(409, stale);
  }
}

/** Build the form's page again, and throw if the form would overwrite what it has not shown. The write repeats the look. */
async function checkFresh(
  forward: Forward,
  request: AuthenticatedRequest,
  fields: URLSearchParams,
  before: ShownValues,
): Promise<Precondition> {
  const { pathname, search } = URL.parse(fields.get("page") ?? "", request.url) ?? {};
  if (!pathname?.startsWith("/app/")) throw new RequestError(409, stale);
  const look = async (database: Database): Promise<ShownValues> => {
    const response = await forward({ ...request, database }, `${pathname}${search}`);
    if (response.status >= 500) throw new RequestError(503, "The server could not check this form. Try again.");
    return shownOnPage(await response.text(), fields.get("endpoint") ?? "");
  };
  const present = await look(request.database);
  const names = namesToCheck(fields, before);
  const overwrites = (name: string): boolean =>
    !isUntouched(fields, before, name) && !isUntouched(fields, present, name);
  if (names.some((name) => present.get(name) !== before.get(name) && overwrites(name)))
    throw new RequestError(409, stale);
  const textOf = (values: ShownValues): string => JSON.stringify(names.map((name) => values.get(name)));
  return { seen: textOf(present), read: (database) => look(database).then(textOf) };
}

/** A field's path starts in the document's `data`, or after a `/` at its top. Of fields with the same name, the last counts. */
async function documentOf(request: AuthenticatedRequest, fields: URLSearchParams): Promise<object> {
  const organization = fields.get("organization") ?? "";
  const kinds = new Map<string, (text: string, name: string) => unknown>([
    ["text", (text) => text.replaceAll("\r\n", "\n")],
    // Like `text`, but no reason to send an edit.
    ["along", (text) => text],
    ["lines", linesOf],
    ["number", Number],
    ["days", (text) => expiryAfter(Number(text))],
    ["null", () => null],
    ["switch", (text) => text !== ""],
    ["choice", (attribute) => (attribute === "" ? {} : { [attribute]: true })],
    ["item", (_, name) => tickedItems(fields.getAll(name))],
    ["tags", tagRelationships],
    ["link", (id) => ({ id })],
    ["links", (_, name) => fields.getAll(name).flatMap((id) => (id === "" ? [] : { id }))],
    ["workspaces", (text) => workspaceLinks(request, organization, linesOf(text))],
    [
      "workspace",
      async (name) => ({
        id: (await findWorkspaceByName(request.database, organization, name.trim()))?.id ?? name,
      }),
    ],
  ]);
  let document: object = { data: {} };
  for (const [name, text] of new Map(fields)) {
    const [, kind = "", top, path = ""] = /^(\w+):(\/?)([a-z.-]*)$/.exec(name) ?? [];
    const value = await kinds.get(kind)?.(text, name);
    if (value === undefined) continue;
    if (path === "") return { data: [value] };
    document = withValue(document, [...(top ? [] : ["data"]), ...path.split(".")], value);
  }
  return document;
}

/** An ID stands for a workspace that the visitor may not see. */
async function workspaceLinks(
  { database, token }: AuthenticatedRequest,
  organization: string,
  names: readonly string[],
): Promise<readonly { readonly id: string }[]> {
  const found = await workspacesNamed(
    database,
    organization,
    names.map((name) => name.toLowerCase()),
  );
  return names.map((name) => {
    const workspace = found.find((each) => each.name === name);
    if (workspace !== undefined && may(token, "see", { workspace })) return { id: workspace.id };
    if (name.startsWith("ws-") && isId(name)) return { id: name };
    throw new RequestError(422, `${organization} has no workspace named ${name}. Write one name on each line.`);
  });
}

function withValue(holder: object, [step = "", ...rest]: readonly string[], value: unknown): object {
  const present: unknown = new Map(Object.entries(holder)).get(step);
  const inner = isRecord(present) ? present : {};
  if (rest.length > 0) return { ...holder, [step]: withValue(inner, rest, value) };
  return { ...holder, [step]: isRecord(present) && isRecord(value) ? { ...inner, ...value } : value };
}

function tickedItems(values: readonly string[]): readonly string[] {
  const ticked = values.filter((value) => value !== "");
  if (ticked.length === 0) throw new RequestError(422, "Tick at least one box of the list.");
  return ticked;
}

function linesOf(text: string): readonly string[] {
  return text.split("\n").flatMap((line) => line.trim() || []);
}

/** Each line is a name, or a binding as `KEY=VALUE`. */
function tagRelationships(text: string): object {
  const tags = linesOf(text).map((line) => line.split(/\s*=\s*(.*)/));
  const names = tags.filter(([, value]) => value === undefined).map(([name]) => ({ attributes: { name } }));
  const bindings = tags
    .filter(([, value]) => value !== undefined)
    .map(([key, value]) => ({ attributes: { key, value } }));
  return { tags: { data: names }, "tag-bindings": { data: bindings } };
}

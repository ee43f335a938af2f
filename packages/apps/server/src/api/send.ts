import { hash } from "node:crypto";
import { STATUS_CODES } from "node:http";
import { formatExactly } from "@landform/state/exact-numbers";
import type { ContentfulStatusCode } from "hono/utils/http-status";
import { formatWarning, noteAnswer } from "../http/audit-trail.js";
import { pageRequest } from "../http/input.js";
import type { AuthenticatedRequest, IncomingRequest } from "../http/route.js";
import type { Page } from "../store/pages.js";
import { withIncluded } from "./included.js";
import type { Resource } from "./resource.js";

function sendDocument({ http }: IncomingRequest, document: object, status: ContentfulStatusCode = 200): Response {
  return http.body(formatExactly(document), status, { "Content-Type": "application/vnd.api+json" });
}

export async function send(
  request: AuthenticatedRequest,
  resource: Resource | Promise<Resource>,
  status: 200 | 201 = 200,
): Promise<Response> {
  const result = await resource;
  const { data, included } = await withIncluded(request, [result]);
  noteAnswer(request.trail, result, status === 201);
  request.http.header(
    "ETag",
    `"${hash("sha256", formatExactly([result.attributes, result.relationships ?? {}]), "base64url")}"`,
  );
  const warnings = request.trail.warnings.map((each) => ({ attribute: each.attribute, detail: formatWarning(each) }));
  for (const { detail } of warnings) request.http.header("Warning", `299 - "${detail}"`, { append: true });
  return sendDocument(request, { data: data[0], included, ...(warnings.length > 0 && { meta: { warnings } }) }, status);
}

export function sendNothing({ http }: IncomingRequest, status: 202 | 204 = 204): Response {
  return http.body(null, status);
}

/** Without `meta`, the document has no pages. */
export async function sendAll(
  request: AuthenticatedRequest,
  resources: readonly Resource[],
  meta?: object,
): Promise<Response> {
  return sendDocument(request, { ...(await withIncluded(request, resources)), meta });
}

export async function sendPage<Item>(
  request: AuthenticatedRequest,
  { items, number, size, total }: Page<Item>,
  resourcesOf: (items: readonly Item[]) => readonly Resource[] | Promise<readonly Resource[]>,
): Promise<Response> {
  const pages = Math.max(1, Math.ceil(total / size));
  const pagination = {
    "current-page": number,
    "page-size": size,
    "prev-page": number > 1 ? number - 1 : null,
    "next-page": number < pages ? number + 1 : null,
    "total-pages": pages,
    "total-count": total,
  };
  return sendAll(request, await resourcesOf(items), { pagination });
}

/** For short lists. Clients read only the first page of some, so that has everything unless they ask for a size. */
export function pageOf<Item>(request: IncomingRequest, all: readonly Item[]): Page<Item> {
  const asked = pageRequest(request);
  const { number } = asked;
  const size = request.http.req.query("page[size]") === undefined ? Math.max(all.length, 1) : asked.size;
  return { number, size, total: all.length, items: all.slice((number - 1) * size, number * size) };
}

export function sendList<Item>(
  request: AuthenticatedRequest,
  all: readonly Item[],
  resourceOf: (item: Item) => Resource,
): Promise<Response> {
  return sendPage(request, pageOf(request, all), (items) => items.map((item) => resourceOf(item)));
}

export function errorDocument(request: IncomingRequest, status: ContentfulStatusCode, detail: string): Response {
  return sendDocument(request, { errors: [{ status: String(status), title: STATUS_CODES[status], detail }] }, status);
}

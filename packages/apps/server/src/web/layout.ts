import { html } from "hono/html";
import type { ContentfulStatusCode } from "hono/utils/http-status";
import type { IncomingRequest } from "../http/route.js";
import type { Page } from "../store/pages.js";
import type { Token } from "../store/tokens.js";

/** The `html` tag escapes every value that is not itself the result of that tag. */
export type Html = ReturnType<typeof html>;

export interface Link {
  readonly text: string;
  readonly href: string;
}

export interface PageContent {
  readonly title: string;
  readonly trail?: readonly Link[];
  readonly body: Html;
}

export function sendPage(
  { http, token }: IncomingRequest & { readonly token?: Token },
  { title, trail = [], body }: PageContent,
  status: ContentfulStatusCode = 200,
): Response | Promise<Response> {
  const account = html`<a href="/app/settings/tokens">Tokens</a>
    <span>${token?.name} <span class="muted">${token?.role !== "member" && token?.role}</span></span>
    <form method="post" action="/sign-out"><button class="quiet">Sign out</button></form>`;
  const page = html`<!doctype html>
    <html lang="en">
      <meta charset="utf-8">
      <meta name="viewport" content="width=device-width, initial-scale=1">
      <title>${title} · landform</title>
      <link rel="icon" href="data:,">
      <link rel="stylesheet" href="/assets/style.css">
      <script type="module" src="/assets/script.js"></script>
      <header>
        <nav aria-label="Location"><a class="brand" href="/app">landform</a>${trail.map(({ text, href }) => html`<a href="${href}">${text}</a>`)}</nav>
        <div class="account">${token && account}</div>
      </header>
      <main>${body}</main>
    </html>`;
  return http.html(page, status);
}

/** A narrow window has no row of headings, and shows each cell's label instead. With the look `compact`, cells share a line. */
export function table(
  headings: readonly string[],
  rows: readonly (readonly unknown[])[],
  whenEmpty: Html | string,
  ...looks: readonly ("compact" | "workspaces" | "pairs" | "even" | "audit" | "runs" | "objects" | "members")[]
): Html {
  if (rows.length === 0) return html`<p class="empty">${whenEmpty}</p>`;
  return html`<div class="scroll"><table class="${looks.join(" ")}">
    <thead><tr>${headings.map((heading) => html`<th>${heading}</th>`)}</tr></thead>
    <tbody>${rows.map((cells) => html`<tr>${cells.map((cell, column) => html`<td data-label="${headings[column]}">${cell}</td>`)}</tr>`)}</tbody>
  </table></div>`;
}

/** The script keeps this part of a page current while `isLive`. Only an open dialog in it keeps what a visitor has typed. */
export function live(id: string, content: Html | false, isLive = true): Html {
  return html`<div id="${id}" ${isLive && "data-live"}>${content}</div>`;
}

export function pager({ http }: IncomingRequest, { number, size, total }: Page<unknown>): Html | false {
  const pages = Math.ceil(total / size);
  const to = (target: number, text: string): Html | false =>
    target >= 1 &&
    target <= pages &&
    html`<a href="?${new URLSearchParams({ ...http.req.query(), "page[number]": String(target) }).toString()}">${text}</a>`;
  return (
    pages > 1 &&
    html`<nav class="pager">${to(number - 1, "Previous")}<span>Page ${number} of ${pages}</span>${to(number + 1, "Next")}</nav>`
  );
}

/** For a list that is never counted. `before` identifies the last row of this page. */
export function olderLink({ http }: IncomingRequest, before: string | number = ""): Html {
  const { "page[number]": _, ...query } = http.req.query();
  return html`<nav class="pager"><a href="?${new URLSearchParams({ ...query, before: String(before) }).toString()}">Older</a></nav>`;
}

export type Tone = "good" | "bad" | "attention" | "busy" | "neutral";

export function badge(tone: Tone, text: string): Html {
  return html`<span class="badge ${tone}">${text}</span>`;
}

/** The script replaces the text with the visitor's local time. */
export function time(date: Date, isAgo = false): Html {
  const text = date.toISOString();
  return html`<time datetime="${text}" title="${text}" ${isAgo && "data-ago"}>${text.slice(0, 19).replace("T", " ")} UTC</time>`;
}

/** The script replaces the text with the time since then. */
export function ago(date: Date): Html {
  return time(date, true);
}

export function notice(tone: Tone, text: Html | string, action?: Html | false): Html {
  return html`<div class="notice ${tone}"><span>${text}</span>${action}</div>`;
}

export function navigation(look: "tabs" | "side", links: readonly Link[], current: string): Html {
  const items = links.map(
    ({ text, href }) => html`<a href="${href}" aria-current="${text === current ? "page" : "false"}">${text}</a>`,
  );
  return html`<nav class="${look}">${items}</nav>`;
}

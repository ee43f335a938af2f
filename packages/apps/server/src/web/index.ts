import { STATUS_CODES } from "node:http";
import { html } from "hono/html";
import type { ContentfulStatusCode } from "hono/utils/http-status";
import type { IncomingRequest, Route } from "../http/route.js";
import { auditPage } from "./audit/audit-page.js";
import { connectionPages } from "./connection-pages.js";
import { dependenciesPage } from "./dependencies-page.js";
import { forgesPage } from "./forges-page.js";
import { groupPage } from "./group/group-page.js";
import { sendPage } from "./layout.js";
import { loginPages, loginTokenRoute } from "./login-pages.js";
import { modulePages } from "./module-pages.js";
import { organizationsPage } from "./organizations-page.js";
import { policyPage } from "./policy-page.js";
import { poolPages } from "./pool-pages.js";
import { projectPages } from "./project-pages.js";
import { repositoryPage } from "./repository-pages.js";
import { changeStyles } from "./run-inputs/change-styles.js";
import { runListPage } from "./run-list-page.js";
import { runPages } from "./run-pages.js";
import { settingsPages } from "./settings-pages.js";
import { signInPage, signInPages } from "./sign-in-pages.js";
import { singleSignOnPages } from "./single-sign-on-pages.js";
import { restorePage } from "./state/restore-page.js";
import { statePages } from "./state-pages.js";
import { styles } from "./styles.js";
import { teamPages } from "./team-pages.js";
import { tokenPage } from "./token-pages.js";
import { variableSetPages } from "./variable-set-pages.js";
import { workspaceListPage } from "./workspace-list-page.js";
import { aliasPages, workspacePages } from "./workspace-pages.js";

/** The build replaces the call by the bundled script (scripts/browser-scripts.ts). */
declare function inlineBrowserScript(entry: string): string;

/** These need no session. */
export const openPages: readonly Route<IncomingRequest>[] = [
  ...signInPages,
  ...singleSignOnPages,
  loginTokenRoute,
  { endpoint: "GET /", answer: ({ http }) => http.redirect("/app") },
  {
    endpoint: "GET /assets/style.css",
    answer: ({ http }) => http.body(styles + changeStyles, 200, { "Content-Type": "text/css" }),
  },
  {
    endpoint: "GET /assets/script.js",
    answer: ({ http }) =>
      http.body(inlineBrowserScript("./browser/main.ts"), 200, { "Content-Type": "text/javascript" }),
  },
];

/** These take the session's cookie. The first paths would also match a workspace's, and the last those of its tabs. */
export const pages: readonly Route[] = [
  tokenPage,
  ...loginPages,
  organizationsPage,
  workspaceListPage,
  runListPage,
  policyPage,
  auditPage,
  ...projectPages,
  ...teamPages,
  ...variableSetPages,
  forgesPage,
  ...poolPages,
  ...modulePages,
  ...workspacePages,
  ...statePages,
  restorePage,
  dependenciesPage,
  repositoryPage,
  ...settingsPages,
  ...connectionPages,
  ...runPages,
  ...aliasPages,
  groupPage,
];

export function errorPage(
  request: IncomingRequest,
  status: ContentfulStatusCode,
  message: string,
): Response | Promise<Response> {
  const { method, path, url } = request.http.req;
  if (status === 401) return signInPage(request, method === "GET" ? path + new URL(url).search : "/app");
  const title = STATUS_CODES[status] ?? "Error";
  const body = html`<div class="card narrow" role="alert"><h1>${title}</h1><p>${message}</p><a href="/app">Workspaces</a></div>`;
  return sendPage(request, { title, body }, status);
}

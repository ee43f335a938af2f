import { escapeLine, plain } from "@landform/diagnostics";
import { escapeHtml } from "../review/escape-html.js";
import type { ReviewedPlan } from "../review/review.js";
import { titleOf, totalsOf } from "../review/totals.js";
import { renderSummary } from "../summary/render-summary.js";
import { buildPageData } from "./build-page-data.js";
import { styles } from "./styles.js";

/** The build replaces the call by the bundled script (scripts/browser-scripts.ts). */
declare function inlineBrowserScript(entry: string): string;

const contentPolicy = "default-src 'none'; style-src 'unsafe-inline'; script-src 'unsafe-inline'; base-uri 'none'";

/** One self-contained page. Where scripts cannot run, as in some artifact viewers, it shows the summary. */
export function renderHtml(plans: readonly ReviewedPlan[]): string {
  const title = escapeHtml(escapeLine(titleOf(plans)));
  const totals = totalsOf(plans);
  return `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${contentPolicy}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>${title}: ${totals}</title>
<style>${styles}</style>
<pre id="fallback">${escapeHtml(renderSummary(plans, { style: plain, width: 100 }))}
The rest of this page needs JavaScript.</pre>
<div id="app" hidden>
  <header>
    <h1>${title} <span>${totals}</span></h1>
    <div id="kinds" role="group" aria-label="Filter by action"></div>
    <div id="notices"></div>
  </header>
  <nav aria-label="Changes">
    <div id="filters">
      <input id="search" type="search" placeholder="Search names and values" aria-label="Search">
      <select id="plan" aria-label="Filter by plan"></select>
      <select id="component" aria-label="Filter by component"></select>
      <select id="module" aria-label="Filter by module"></select>
      <select id="type" aria-label="Filter by type"></select>
    </div>
    <div id="list" role="listbox" tabindex="0" aria-label="Changes"><div id="entries"></div></div>
    <footer>
      <span id="count" role="status"></span>
      <span><kbd>j</kbd> <kbd>k</kbd> move <kbd>/</kbd> search <kbd>u</kbd> all rows</span>
    </footer>
  </nav>
  <main id="detail" tabindex="-1"></main>
</div>
<script id="data" type="application/json">${JSON.stringify(buildPageData(plans)).replaceAll("<", "\\u003c")}</script>
<script type="module">${inlineBrowserScript("./browser/main.ts")}</script>
</html>
`;
}

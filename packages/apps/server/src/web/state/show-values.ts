import { type EntryChange, hidingNotes, type ShownValue, type ValueChange } from "@landform/plan/state-view";
import { html } from "hono/html";
import type { IncomingRequest } from "../../http/route.js";
import { badge, type Html } from "../layout.js";
import { changeBadges, taintBadges } from "./change-badges.js";

/** The search field above a list of objects, with `link` beside it. */
export function addressFilter({ http }: IncomingRequest, link?: Html | false): Html {
  return html`<form class="row filters" role="search">
    <input type="search" name="q" value="${http.req.query("q")}" placeholder="Search by address" aria-label="Address"><button>Filter</button>${link}
  </form>`;
}

export function changedAddress({ address, previousAddress }: EntryChange): Html {
  return html`<span><code>${address}</code>${previousAddress && html` from <code>${previousAddress}</code>`}</span>`;
}

export function changeEntry(change: EntryChange, values: readonly ValueChange[]): Html {
  const { action, taint, provider } = change;
  const rows = values.map((value) => html`<dt>${value.path || "value"}</dt><dd>${valueChange(value)}</dd>`);
  if (provider) rows.unshift(html`<dt>Provider</dt><dd><del>${provider.before}</del><ins>${provider.after}</ins></dd>`);
  const isOpen = action === "changed" || action === "moved" || rows.length === 1;
  return html`<details ${isOpen && "open"}><summary>${changeBadges[action]} ${changedAddress(change)} ${taint && taintBadges[taint]}</summary>
    ${rows.length > 0 && html`<dl>${rows}</dl>`}</details>`;
}

function valueChange({ before, after }: ValueChange): Html {
  const either = after ?? before;
  if (either !== undefined && either.text === undefined) return valueText(either);
  return html`${before && html`<del>${valueText(before)}</del>`}${after && html`<ins>${valueText(after)}</ins>`}`;
}

export function valueList(values: readonly ShownValue[]): Html {
  const [first] = values;
  if (first?.path === "") return valueText(first);
  return html`<dl>${values.map((value) => html`<dt>${value.path}</dt><dd>${valueText(value)}</dd>`)}</dl>`;
}

const longestText = 4000;

function valueText({ text, hiddenAs }: ShownValue): Html {
  if (text === undefined) return badge("neutral", hiddenAs === "sensitive" ? "Sensitive" : "Hidden");
  return html`<code class="value">${text.length > longestText ? `${text.slice(0, longestText)}…` : text}</code>`;
}

export function notesOn(values: readonly (ShownValue | undefined)[]): readonly Html[] {
  return hidingNotes(values.map((value) => value?.hiddenAs)).map((text) => html`<p class="help">${text}</p>`);
}

export function notesOnChanges(changes: readonly ValueChange[]): readonly Html[] {
  return notesOn(changes.map(({ before, after }) => after ?? before));
}

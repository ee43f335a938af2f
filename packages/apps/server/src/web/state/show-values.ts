import { type EntryChange, hidingNotes, type ShownValue, type ValueChange } from "@landform/plan/state-view";
import { html } from "hono/html";
import { badge, type Html } from "../layout.js";
import { changeBadges, taintBadges } from "./change-badges.js";

export function changeEntry({ address, action, taint, provider }: EntryChange, values: readonly ValueChange[]): Html {
  const rows = values.map((change) => html`<dt>${change.path || "value"}</dt><dd>${valueChange(change)}</dd>`);
  if (provider) rows.unshift(html`<dt>Provider</dt><dd><del>${provider.before}</del><ins>${provider.after}</ins></dd>`);
  const isOpen = action === "changed" || rows.length === 1;
  return html`<details ${isOpen && "open"}><summary>${changeBadges[action]} <code>${address}</code> ${taint && taintBadges[taint]}</summary>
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

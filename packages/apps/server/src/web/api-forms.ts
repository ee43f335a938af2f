import { html } from "hono/html";
import type { AuthenticatedRequest, Endpoint } from "../http/route.js";
import type { Html } from "./layout.js";

// A form stands for one request to the API, and so gets its checks, its permissions and its audit entry.
// A field is named `KIND:PATH`. form-route.ts has the kinds, and builds the request.

export interface Form {
  readonly button: string;
  /** Makes the form a card. */
  readonly heading?: string;
  /** The text of a button that opens the card as a dialog. */
  readonly opener?: string;
  /** Of the first button that the visitor sees. */
  readonly look?: "primary" | "danger" | "quiet";
  /** The visitor has to confirm this first. */
  readonly question?: string;
  /** The page that follows, by default the present one. `:id` and `:name` stand for those of the API's answer. */
  readonly back?: string;
  /** The attributes as the form shows them. The request leaves out those that the visitor has not changed. */
  readonly shown?: Readonly<Record<string, unknown>>;
}

/** A button or a list named `endpoint` among the fields replaces `endpoint`. */
export function apiForm({ http }: AuthenticatedRequest, endpoint: Endpoint, form: Form, fields?: Html): Html {
  const { button, heading, opener, look, question = "", back = http.req.path, shown } = form;
  const common = html`method="post" action="/forms" data-confirm="${question}"`;
  const content = html`${hidden("endpoint", endpoint)}${hidden("back", back)}${shown && hidden("shown", JSON.stringify(shown))}${fields}`;
  if (heading === undefined) return html`<form ${common}>${content}<button class="${look}">${button}</button></form>`;
  const submit = html`<button class="${look === "danger" ? look : "primary"}">${button}</button>`;
  if (opener === undefined) return html`<form ${common} class="card"><h2>${heading}</h2>${content}${submit}</form>`;
  const id = `${endpoint} ${heading}`.replace(/\W+/g, "-");
  return html`<button type="button" class="${look}" popovertarget="${id}">${opener}</button>
    <form ${common} class="card" id="${id}" popover role="dialog" aria-label="${heading}"><h2>${heading}</h2>${content}
      <div class="row end"><button type="button" popovertarget="${id}" popovertargetaction="hide">Cancel</button>${submit}</div>
    </form>`;
}

export function deleteButton(request: AuthenticatedRequest, path: `/${string}`, name: string, fields?: Html): Html {
  const form = { button: "Remove", look: "quiet", question: `Remove ${name}?` } as const;
  return html`<div class="row end">${apiForm(request, `DELETE ${path}`, form, fields)}</div>`;
}

export function hidden(name: string, value: string | number = ""): Html {
  return html`<input type="hidden" name="${name}" value="${value}">`;
}

export function field(label: string, control: Html, help?: string): Html {
  return html`<label>${label} ${control}${help && html`<span class="help">${help}</span>`}</label>`;
}

export function textField(label: string, attribute: string, value = "", help?: string): Html {
  return field(label, html`<input name="text:attributes.${attribute}" value="${value}" autocomplete="off">`, help);
}

/** Browsers drop one line break after the opening tag. */
export function textArea(name: string, value = "", rows = 3): Html {
  return html`<textarea name="${name}" rows="${rows}" spellcheck="false" autocomplete="off">${`\n${value}`}</textarea>`;
}

export function switchField(label: string, attribute: string, isOn = false, help?: string): Html {
  const name = `switch:attributes.${attribute}`;
  const text = help === undefined ? label : html`<span>${label}<br><span class="help">${help}</span></span>`;
  return html`<label class="check">${hidden(name)}<input type="checkbox" name="${name}" ${isOn && "checked"}> ${text}</label>`;
}

/** Boxes of which the visitor must tick at least one. */
export function itemsField(
  label: string,
  attribute: string,
  values: readonly string[],
  chosen: readonly string[],
): Html {
  const name = `item:attributes.${attribute}`;
  const boxes = values.map(
    (value) =>
      html`<label class="check"><input type="checkbox" name="${name}" value="${value}" ${chosen.includes(value) && "checked"}> ${value}</label>`,
  );
  return html`<fieldset><legend>${label}</legend>${hidden(name)}<div class="row">${boxes}</div></fieldset>`;
}

/** A value, or a value and its text. */
export type Choice = string | readonly [value: string, text: string];

export function select(name: string, choices: readonly Choice[], chosen?: string, label?: string): Html {
  const options = choices
    .map((choice) => (typeof choice === "string" ? [choice, choice] : choice))
    .map(([value, text]) => html`<option value="${value}" ${value === chosen && "selected"}>${text}</option>`);
  return html`<select name="${name}" ${label && html`aria-label="${label}"`}>${options}</select>`;
}

export function choiceField(
  label: string,
  attribute: string,
  choices: readonly Choice[],
  chosen?: string,
  help?: string,
): Html {
  return field(label, select(`text:attributes.${attribute}`, choices, chosen), help);
}

/** Without `relationship`, the request's `data` is a list of this one link. */
function linkPath(relationship: string | undefined): string {
  return relationship === undefined ? "" : `relationships.${relationship}.data`;
}

export function fixedLink(id: string, relationship?: string): Html {
  return hidden(`link:${linkPath(relationship)}`, id);
}

export function linkField(
  label: string,
  objects: readonly { id: string; name: string }[],
  relationship?: string,
  chosen?: string,
): Html {
  const choices = objects.map(({ id, name }): Choice => [id, name]);
  return field(label, select(`link:${linkPath(relationship)}`, choices, chosen));
}

/** There can be too many workspaces to choose from, so the visitor types a name. */
export function workspaceField(organization: string, relationship?: string): Html {
  const control = html`<input name="workspace:${linkPath(relationship)}" required>`;
  return html`${hidden("organization", organization)}${field("Workspace", control)}`;
}

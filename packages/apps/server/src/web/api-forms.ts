import { html } from "hono/html";
import type { AuthenticatedRequest, Endpoint } from "../http/route.js";
import type { Html } from "./layout.js";
import { dependency, shown } from "./shown-values.js";

// A form stands for one request to the API, and so gets its checks, its permissions and its audit entry.
// A field is named `KIND:PATH`. form-route.ts has the kinds, and builds the request.
// The controls here record what they show. A PATCH or PUT sends only the fields that the visitor has changed, and is
// refused if somebody else has changed one of those since. A control that is written by hand needs `shown` beside it.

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
  /** What the page says beside the form, and the visitor relies on. The form is refused once that has changed. */
  readonly dependsOn?: unknown;
}

/** A button or a list named `endpoint` among the fields replaces `endpoint`. */
export function apiForm({ http }: AuthenticatedRequest, endpoint: Endpoint, form: Form, fields?: Html): Html {
  const { button, heading, opener, look, question = "", back = http.req.path, dependsOn } = form;
  const common = html`method="post" action="/forms" data-confirm="${question}"`;
  const { pathname, search } = new URL(http.req.url);
  const page = hidden("page", pathname + search);
  const basis = dependsOn !== undefined && shown(dependency, JSON.stringify(dependsOn));
  const content = html`${hidden("endpoint", endpoint)}${hidden("back", back)}${page}${basis}${fields}`;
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
  const name = `text:attributes.${attribute}`;
  // Browsers drop the line breaks of an input's value.
  const record = shown(name, value.replace(/[\r\n]/g, ""));
  return field(label, html`<input name="${name}" value="${value}" autocomplete="off">${record}`, help);
}

/** It is always empty, and an edit that leaves it so keeps the stored secret. */
export function secretField(label: string, attribute: string, help?: string): Html {
  const name = `text:attributes.${attribute}`;
  return field(label, html`<input type="password" name="${name}" autocomplete="new-password">${shown(name)}`, help);
}

/** Browsers drop one line break after the opening tag. */
export function textArea(name: string, value = "", rows = 3): Html {
  return html`<textarea name="${name}" rows="${rows}" spellcheck="false" autocomplete="off">${`\n${value}`}</textarea>${shown(name, value)}`;
}

export function switchField(label: string, attribute: string, isOn = false, help?: string): Html {
  const text = help === undefined ? label : html`<span>${label}<br><span class="help">${help}</span></span>`;
  return checkBox(text, `switch:attributes.${attribute}`, "on", isOn);
}

/** Browsers send nothing for a box that is not ticked, so an empty field stands in for it. */
export function checkBox(label: string | Html, name: string, value: string, isOn: boolean): Html {
  return html`<label class="check">${hidden(name)}${shown(name, isOn ? value : "")}<input type="checkbox" name="${name}" value="${value}" ${isOn && "checked"}> ${label}</label>`;
}

/** Boxes of which the visitor must tick at least one. */
export function itemsField(
  label: string,
  attribute: string,
  values: readonly string[],
  chosen: readonly string[],
): Html {
  const boxes = values.map((value) => checkBox(value, `item:attributes.${attribute}`, value, chosen.includes(value)));
  return html`<fieldset><legend>${label}</legend><div class="row">${boxes}</div></fieldset>`;
}

/** A value, or a value and its text. */
export type Choice = string | readonly [value: string, text: string];

export function select(name: string, choices: readonly Choice[], chosen?: string, label?: string): Html {
  const options = choices
    .map((choice) => (typeof choice === "string" ? [choice, choice] : choice))
    .map(([value, text]) => html`<option value="${value}" ${value === chosen && "selected"}>${text}</option>`);
  // The lists of a filter have plain names, and end up in the page's address.
  const record = name.includes(":") && shown(name, chosen);
  return html`<select name="${name}" ${label && html`aria-label="${label}"`}>${options}</select>${record}`;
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

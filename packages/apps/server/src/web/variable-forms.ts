import { html } from "hono/html";
import type { AuthenticatedRequest } from "../http/route.js";
import type { Variable } from "../store/variables.js";
import { apiForm, choiceField, deleteButton, field, switchField, textArea, textField } from "./api-forms.js";
import { badge, type Html } from "./layout.js";

// `path` is that of the variables of a workspace or a set in the API.

export const variableHeadings: readonly string[] = ["Name", "Value", "Kind", ""];

export function variableCells({ key, value, category, description, isHcl, isSensitive }: Variable): readonly unknown[] {
  return [
    html`<code class="name">${key}</code>${description && html`<div class="help">${description}</div>`}`,
    isSensitive ? badge("neutral", "Sensitive") : html`<code class="value">${value}</code>`,
    html`<span class="muted">${category === "env" ? "Environment" : isHcl ? "Expression" : "String"}</span>`,
  ];
}

export function newVariableButton(request: AuthenticatedRequest, path: `/${string}`): Html {
  const form = { opener: "New variable", heading: "New variable", button: "Add" };
  return apiForm(request, `POST ${path}`, form, variableFields());
}

export function forgetSecretButton(request: AuthenticatedRequest, workspaceId: string): Html {
  const form = { opener: "Forget a secret", heading: "Forget a secret", button: "Forget" };
  const help = "It stays hidden if a sensitive variable, a sensitive output or an unfinished run still has it.";
  const fields = html`<p>A text that was sensitive stays hidden in this workspace. If it was marked by mistake, pages and later runs can show it again.</p>
    ${field("The exact text", textArea("text:attributes.text"), help)}`;
  return apiForm(request, `POST /workspaces/${workspaceId}/actions/forget-secret`, form, fields);
}

export function variableButtons(request: AuthenticatedRequest, path: `/${string}`, variable: Variable): Html {
  const { id, key } = variable;
  const form = { opener: "Edit", look: "quiet", heading: `Edit ${key}`, button: "Save" } as const;
  return html`<div class="row end">${apiForm(request, `PATCH ${path}/${id}`, form, variableFields(variable))}
    ${deleteButton(request, `${path}/${id}`, key)}</div>`;
}

function variableFields(variable?: Variable): Html {
  const categories = [
    ["terraform", "Input variable"],
    ["env", "Environment variable"],
  ] as const;
  const value = variable?.isSensitive
    ? field("Value", textArea("text:attributes.value"), "Leave this empty to keep the sensitive value.")
    : field("Value", textArea("text:attributes.value", variable?.value));
  return html`<div class="row">${textField("Name", "key", variable?.key)}${choiceField("Category", "category", categories, variable?.category)}</div>
    ${value} ${textField("Description", "description", variable?.description)}
    <div>${!variable?.isSensitive && switchField("Sensitive: only runs can read it", "sensitive")}
    ${switchField("An expression, such as a list or a map", "hcl", variable?.isHcl)}</div>`;
}

import { html } from "hono/html";
import { organizationMember } from "../http/finders.js";
import { type Route, route } from "../http/route.js";
import { may } from "../security/access.js";
import { listPolicies, type Policy } from "../store/policies.js";
import { apiForm, field, textArea } from "./api-forms.js";
import { ago, type Html } from "./layout.js";
import { type OrganizationPageRequest, sendOrganizationTab, tabHeading } from "./organization-frame.js";
import { shownTarget } from "./shown-values.js";

export const policyPage: Route = route(
  "GET /app/:organization/@policies",
  "read",
  organizationMember,
  async (request) => {
    const { database, organization, token } = request;
    const mayManage = may(token, "manage-policies", { organization });
    const policies = await listPolicies(database, organization);
    const entries = policies.map(
      (policy) => html`<details><summary><b>${policy.name}</b>
      <span class="aside"></span><span class="muted">Changed by ${policy.updatedBy} ${ago(policy.updatedAt)}</span></summary>
      <pre class="log">${policy.source}</pre>${inputList(policy)}${mayManage && changeForms(request, policy)}</details>`,
    );
    const list =
      entries.length > 0 ? html`<div class="entries">${entries}</div>` : html`<p class="empty">There is no policy.</p>`;
    const help = "Each checks every plan of the organization, and again before its apply.";
    const heading = tabHeading("Policies", help, mayManage && uploadForm(request, policies));
    return sendOrganizationTab(request, "Policies", html`${heading}${list}`);
  },
);

function inputList({ inputs }: Policy): readonly Html[] {
  return Object.entries(inputs).map(([name, value]) => html`<p>Input <code>${name}</code>: <code>${value}</code></p>`);
}

function uploadForm(request: OrganizationPageRequest, policies: readonly Policy[]): Html {
  const form = { opener: "Upload a policy", look: "primary", heading: "Upload a policy", button: "Upload" } as const;
  const name = html`<input name="path:name" required pattern="[A-Za-z0-9][\\w\\-]*" autocomplete="off">`;
  const fields = html`${sourceFields("")}${field("Name", name, 'Letters, digits, "-" and "_". It replaces a policy of the same name.')}`;
  const targets = policies.map((policy) => shownTarget(policy.name, policy.source));
  const endpoint = `PUT /organizations/${request.organization}/policies/:name` as const;
  return apiForm(request, endpoint, form, html`${targets}${fields}`);
}

function changeForms(request: OrganizationPageRequest, { name, source }: Policy): Html {
  const path = `/organizations/${request.organization}/policies/${name}` as const;
  const edit = { opener: "Edit", heading: `Edit ${name}`, button: "Save" };
  const remove = { button: "Remove", question: `Remove ${name}?` };
  return html`<div class="row end actions">${apiForm(request, `PUT ${path}`, edit, sourceFields(source))}${apiForm(request, `DELETE ${path}`, remove)}</div>`;
}

/** The script copies the file into the text area, and only that is sent. */
function sourceFields(source: string): Html {
  const help = "A policy that denies or throws fails the run, so try it first with landform plan -policy=FILE.";
  return html`${field("File", html`<input type="file" accept=".hcl,.ts,.mts,.js,.mjs">`)}
    ${field("HCL or TypeScript", textArea("body:", source, 12), help)}`;
}

import { isRecord } from "@landform/diagnostics";
import { html, raw } from "hono/html";
import { withModule } from "../api/module-resources.js";
import { type Declaration, describeModule } from "../archive/describe-module.js";
import { organizationMember } from "../http/finders.js";
import { existing, type Route, route } from "../http/route.js";
import { withPrefix } from "../ids.js";
import { may } from "../security/access.js";
import { listConnections } from "../store/forge-connections.js";
import {
  listModules,
  listModuleVersions,
  type ModuleVersion,
  publishedVersions,
  type RegistryModule,
  readModuleArchive,
} from "../store/modules.js";
import { findRepository } from "../store/repositories.js";
import { apiForm, type Choice, choiceField, select, textField } from "./api-forms.js";
import { badge, type Html, notice, table, time } from "./layout.js";
import { type OrganizationPageRequest, sendOrganizationTab, tabPath } from "./organization-frame.js";
import { renderReadme } from "./render-readme.js";

type ModulePageRequest = OrganizationPageRequest & { readonly module: RegistryModule };

export const modulePages: readonly Route[] = [
  route("GET /app/:organization/@modules", "read", organizationMember, async (request) => {
    const { database, organization } = request;
    const modules = await listModules(database, organization);
    const versions = await publishedVersions(database, ...modules.map(({ id }) => id));
    const rows = modules.map(({ id, name, provider, source }) => {
      const latest = latestOf(versions.filter(({ moduleId }) => moduleId === id));
      const link = html`<a class="name" href="${tabPath(organization, "Modules")}/${name}/${provider}">${name}</a>`;
      return [link, provider, latest?.version, latest && time(latest.createdAt), source?.identifier ?? "Uploaded"];
    });
    const body = html`${table(["Name", "Provider", "Version", "Published", "Source"], rows, "No module is published.")}
      <div class="row below">${await publishForm(request)}</div>`;
    return sendOrganizationTab(request, "Modules", body);
  }),
  route("GET /app/:organization/@modules/:module/:provider", "read", withModule, async (request) => {
    const { database, http, module } = request;
    const all = await listModuleVersions(database, module.id);
    const published = all.filter(({ status }) => status === "ok");
    const asked = http.req.query("version");
    const shown = asked ? existing(published.find(({ version }) => version === asked)) : latestOf(published);
    const problems = [
      ...((await findRepository(database, module.repositoryId ?? ""))?.problems ?? []),
      ...all
        .flatMap(({ version, status, problem }) => (status === "reg_ingress_failed" ? `${version}: ${problem}` : []))
        .slice(0, 3),
    ];
    const hint = module.source ? `Push a tag such as ${module.source.tagPrefix}v1.0.0.` : "Upload one through the API.";
    const body = html`<div class="heading"><div><h1>${module.name} <span class="muted">${module.provider}</span></h1>
        <p class="muted">${module.source?.identifier ?? "Uploaded"}${shown && html`, published ${time(shown.createdAt)}`}</p></div>
        <div class="row">${module.source === null && (await publishForm(request, module))}${removeButtons(request, shown)}</div></div>
      ${problems.map((problem) => html`<p class="notice bad" role="alert">${problem}</p>`)}
      ${asksForTests(module) && notice("attention", "This module has tests-enabled, but the server runs no tests. Run landform test in the repository's own CI.")}
      ${shown ? await versionSection(request, shown, published) : html`<p class="empty">No version is published. ${hint}</p>`}`;
    return sendOrganizationTab(request, "Modules", body);
  }),
];

function asksForTests({ notes }: ModulePageRequest["module"]): boolean {
  const config = notes["test-config"];
  return isRecord(config) && config["tests-enabled"] === true;
}

/** What a call without a constraint installs: the highest version that is no pre-release. */
function latestOf(versions: readonly ModuleVersion[]): ModuleVersion | undefined {
  return versions.find(({ version }) => /^[\d.]+(\+|$)/.test(version)) ?? versions[0];
}

async function versionSection(
  { database, http, module, url }: ModulePageRequest,
  { id, version }: ModuleVersion,
  published: readonly ModuleVersion[],
): Promise<Html> {
  const archive = existing(await readModuleArchive(database, id));
  const asked = http.req.query("directory") || ".";
  const ofAsked = await describeModule(archive, asked);
  const directory = ofAsked.submodules.includes(asked) ? asked : ".";
  const { readme, inputs, outputs, submodules, invalidFiles } =
    directory === asked ? ofAsked : await describeModule(archive, directory);
  const source = `${new URL(url).host}/${module.organization}/${module.name}/${module.provider}`;
  const required = inputs.filter((each) => each.default === undefined);
  const usage = [
    `module "${module.name}" {`,
    `  source  = "${source}${directory === "." ? "" : `//${directory}`}"`,
    `  version = "${version}"`,
    ...required.map(({ name }) => `  # ${name} = ...`),
    "}",
  ];
  const code = (text = ""): Html => html`<code class="value">${text}</code>`;
  const nameOf = ({ name, isSensitive }: Declaration): Html =>
    html`<code>${name}</code> ${isSensitive && badge("neutral", "Sensitive")}`;
  const inputRows = [...required, ...inputs.filter((each) => each.default !== undefined)].map((each) => [
    nameOf(each),
    code(each.type ?? "any"),
    each.default === undefined ? badge("attention", "Required") : code(each.isSensitive ? "(sensitive)" : each.default),
    each.description,
  ]);
  const outputRows = outputs.map((each) => [nameOf(each), each.description]);
  return html`${directory !== asked && notice("attention", `Version ${version} has no submodule ${asked}. This is its top directory.`)}
    ${invalidFiles.length > 0 && notice("bad", `Version ${version} has a syntax error in ${invalidFiles.join(", ")}, so calls of it fail. Publish a corrected version.`)}
    <form class="row"><label class="check">Version ${select(
      "version",
      published.map((each) => each.version),
      version,
    )}</label>
      ${submodules.length > 0 && html`<label class="check">Directory ${select("directory", [".", ...submodules], directory)}</label>`}<button>Show</button></form>
    <h2>Usage</h2><pre class="card">${usage.join("\n")}</pre>
    <h2>Inputs</h2>${table(["Name", "Type", "Default", "Description"], inputRows, "There are no inputs.")}
    <h2>Outputs</h2>${table(["Name", "Description"], outputRows, "There are no outputs.")}
    ${readme !== "" && html`<h2>README</h2><article class="card readme">${raw(await renderReadme(readme))}</article>`}`;
}

function removeButtons(request: ModulePageRequest, shown: ModuleVersion | undefined): Html | false {
  const { organization } = request;
  if (!may(request.token, "manage-modules", { organization })) return false;
  const endpoint = `DELETE ${apiPath(request.module)}` as const;
  const form = (button: string) => ({ button, question: `${button}? Configurations that call it will fail.` });
  return html`${shown && apiForm(request, `${endpoint}/${shown.version}`, form(`Delete ${shown.version}`))}
    ${apiForm(request, endpoint, { ...form("Delete the module"), back: tabPath(organization, "Modules") })}`;
}

/** For a new module, or for one that has no repository yet. */
async function publishForm(request: OrganizationPageRequest, module?: RegistryModule): Promise<Html | false> {
  const { database, organization, token } = request;
  if (!may(token, "manage-modules", { organization })) return false;
  const connections = await listConnections(database, organization);
  if (connections.length === 0)
    return html`<p><a href="${tabPath(organization, "Forges")}">Connect the organization to a forge</a> to publish a repository's tags.</p>`;
  const choices = connections.map(({ id, name, url }): Choice => [withPrefix("ot", id), `${name} ${url}`]);
  const names = html`<div class="row">${textField("Name", "name")}${textField("Provider", "provider")}</div>
    <p class="muted">Leave both empty if the repository is named terraform-PROVIDER-NAME.</p>`;
  const fields = html`${choiceField("Forge", "vcs-repo.oauth-token-id", choices)}
    ${textField("Repository, as OWNER/NAME", "vcs-repo.identifier")}${!module && names}
    <div class="row">${textField("Directory (optional)", "vcs-repo.source-directory")}${textField("Prefix of tags (optional)", "vcs-repo.tag-prefix")}</div>`;
  const form = {
    opener: module ? "Connect a repository" : "New module",
    heading: "Publish a repository's tags",
    button: "Publish",
  };
  const endpoint = module
    ? (`PATCH ${apiPath(module)}` as const)
    : (`POST /organizations/${organization}/registry-modules/vcs` as const);
  return apiForm(request, endpoint, form, fields);
}

function apiPath({ organization, name, provider }: RegistryModule): `/${string}` {
  return `/organizations/${organization}/registry-modules/private/${organization}/${name}/${provider}`;
}

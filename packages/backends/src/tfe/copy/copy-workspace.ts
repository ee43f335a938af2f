import { memberAt } from "../../json-document.js";
import { type ApiResource, textOf } from "../json-api.js";
import { projectOf } from "./copy-projects.js";
import { appendVersions, lineageOf, missingVersions } from "./copy-states.js";
import { copyVariables } from "./copy-variables.js";
import { bindingLinks, bindingsOf, executionModeOf, ownExecutionMode, type Settings } from "./settings.js";
import { attributesOf, type Copy, CopyError, linkedIds, type Side } from "./side.js";
import { type Twins, twinsOf } from "./twins.js";

const settings = [
  "name",
  "description",
  "allow-destroy-plan",
  "assessments-enabled",
  "auto-apply",
  "auto-apply-run-trigger",
  "global-remote-state",
  "project-remote-state",
  "structured-run-output-enabled",
  "terraform-version",
  "source-name",
  "source-url",
  "file-triggers-enabled",
  "queue-all-runs",
  "speculative-enabled",
  "trigger-prefixes",
  "dialect",
  "drift-interval-seconds",
];

const leftBehind = {
  "auto-destroy-at": "it is not destroyed automatically",
  "auto-destroy-activity-duration": "it is not destroyed automatically",
};

/** A version, or a pessimistic constraint, that admits only releases before 1.5. */
const beforeFirstDialect = /^(=|~>)? *(0\.|1\.[0-4]\.)/;

/** A repeated copy knows its own lock by this. */
const lockReason = "landform migrate: the copy is incomplete, or sensitive variables are missing";

/** Create the workspaces that the target lacks, locked and empty. `organization` is the source's. */
export async function copyWorkspaces(
  copy: Copy,
  organization: ApiResource,
  present: readonly ApiResource[],
  projects: Twins,
): Promise<Twins> {
  const { source, target } = copy;
  const projectName = (id: string | undefined): string | undefined =>
    [...projects.values()]
      .map(({ to }) => to)
      .find((to) => to.id === id)
      ?.attributes.name?.toString();
  const describe = async (side: Side, each: ApiResource, project: string | undefined): Promise<Settings> => ({
    "execution-mode": executionModeOf(each),
    "tag-names": tagNamesOf(each).toSorted(),
    tags: await bindingsOf(side, `workspaces/${each.id}`),
    ...(project !== undefined && { project }),
  });
  const originals = await source.list(`${source.path}/workspaces`);
  const checkNotRenamed = renameGuard(copy, originals, present);
  return twinsOf(copy, "workspace", originals, present, {
    async create(from) {
      await checkNotRenamed(from);
      return createWorkspace(
        copy,
        from,
        settingsOf(from, organization),
        projectOf(projects, linkedIds(from, "project")),
      );
    },
    async compare(from, to) {
      const project = projectOf(projects, linkedIds(from, "project"));
      const [id] = linkedIds(to, "project");
      return [
        { ...settingsOf(from, organization), ...(await describe(source, from, projectName(project?.id))) },
        { ...to.attributes, ...(await describe(target, to, projectName(id) ?? id)) },
      ];
    },
  });
}

/** A workspace that has been renamed on either side must not be copied again, or two would manage the same objects. */
function renameGuard(
  { source, target }: Copy,
  originals: readonly ApiResource[],
  present: readonly ApiResource[],
): (from: ApiResource) => Promise<void> {
  const names = new Set(originals.map((each) => textOf(each, "name")));
  const unmatched = present.filter((each) => !names.has(textOf(each, "name")));
  let lineages: Promise<ReadonlyMap<string, string>> | undefined;
  return async (from) => {
    lineages ??= namesByLineage(target, unmatched);
    const byLineage = await lineages;
    const other = byLineage.size > 0 ? byLineage.get((await lineageOf(source, from)) ?? "") : undefined;
    if (other !== undefined)
      throw new CopyError(
        `its state has the lineage of ${other} on ${target.host}. If it has been renamed, give both one name. Otherwise create it there, and repeat the copy`,
      );
  };
}

async function namesByLineage(side: Side, workspaces: readonly ApiResource[]): Promise<ReadonlyMap<string, string>> {
  const names = new Map<string, string>();
  for (const each of workspaces) {
    const lineage = await lineageOf(side, each);
    if (lineage !== undefined) names.set(lineage, textOf(each, "name"));
  }
  return names;
}

/** Whether the target's workspace still has the lock under which it was created, so that nobody has used it. */
export function isUnfinished({ attributes }: ApiResource): boolean {
  return attributes.locked === true && attributes["locked-reason"] === lockReason;
}

function settingsOf(from: ApiResource, organization: ApiResource): Settings {
  const names = hasPlainPatterns(from) ? [...settings, "trigger-patterns"] : settings;
  const given = Object.entries(attributesOf(from, names)).filter(([, value]) => String(value) !== "");
  const isChecked = organization.attributes["assessments-enforced"] === true && executionModeOf(from) === "remote";
  return {
    ...Object.fromEntries(given),
    // HCP Terraform starts even such a path at the top of the upload.
    "working-directory": textOf(from, "working-directory").replace(/^\/+/, ""),
    ...(isChecked && { "assessments-enabled": true }),
  };
}

/** The target would refuse the whole workspace for another wildcard than `*`, `**` and `?`. */
function hasPlainPatterns({ attributes }: ApiResource): boolean {
  return ![attributes["trigger-patterns"] ?? []].flat().some((pattern) => /^!|[[{]/.test(String(pattern)));
}

function tagNamesOf({ attributes }: ApiResource): readonly string[] {
  return [attributes["tag-names"] ?? []].flat().map(String);
}

async function createWorkspace(
  copy: Copy,
  from: ApiResource,
  attributes: Settings,
  project: ApiResource | undefined,
): Promise<ApiResource> {
  const created = await copy.target.create(
    `${copy.target.path}/workspaces`,
    "workspaces",
    { ...attributes, ...ownExecutionMode("execution-mode", from, project) },
    {
      ...(project !== undefined && { project: { data: { type: "projects", id: project.id } } }),
      tags: { data: tagNamesOf(from).map((name) => ({ type: "tags", attributes: { name } })) },
      ...bindingLinks(await bindingsOf(copy.source, `workspaces/${from.id}`)),
    },
  );
  await copy.target.post(`workspaces/${created.id}/actions/lock`, { reason: lockReason });
  for (const loss of lossesOf(from)) copy.onTask(`workspace ${textOf(from, "name")}: on ${copy.target.host}, ${loss}`);
  return { ...created, attributes: { ...created.attributes, locked: true, "locked-reason": lockReason } };
}

function lossesOf(from: ApiResource): ReadonlySet<string> {
  const losses = Object.entries(leftBehind).flatMap(([attribute, text]) => (from.attributes[attribute] ? [text] : []));
  const version = textOf(from, "terraform-version");
  if (textOf(from, "execution-mode") === "agent") losses.push("the server's workers run it, instead of agents");
  if (!hasPlainPatterns(from)) losses.push('it has no trigger-patterns, because only "*", "**" and "?" are wildcards');
  if (linkedIds(from, "ssh-key").length > 0) losses.push("it has no SSH key for modules");
  if (executionModeOf(from) === "remote" && beforeFirstDialect.test(version))
    losses.push(`it cannot run until you raise its terraform-version from ${version} to 1.5 or later`);
  return new Set(losses);
}

/** What is reported in every copy for as long as it holds. */
function openTasks({ source, target }: Copy, from: ApiResource, to: ApiResource): readonly string[] {
  const tasks: string[] = [];
  const [repository, branch] = ["identifier", "branch"]
    .map((name) => memberAt(from.attributes, "vcs-repo", name))
    .map((text) => (typeof text === "string" ? text : ""));
  if (repository && !to.attributes["vcs-repo"])
    tasks.push(
      `connect it to the repository ${repository}${branch ? `, branch ${branch}` : ""}. Until then commits start no runs on ${target.host}`,
    );
  if (from.attributes.locked !== true) return tasks;
  const reason = textOf(from, "locked-reason");
  if (memberAt(from.relationships, "locked-by", "data", "type") === "runs")
    tasks.push(`it is locked on ${source.host}. Repeat the copy when that run has ended`);
  else
    tasks.push(
      `its lock on ${source.host}${reason && ` (${reason})`} is not copied. Repeat the copy if the holder writes a state, and lock it on ${target.host} if it must stay locked`,
    );
  return tasks;
}

/**
 * Add the variables and the states. A new workspace stays locked until it has all of them, because an apply would
 * otherwise use an old state, or a variable's default in place of a secret. `isReady` is false if its sets lack something.
 */
export async function fillWorkspace(copy: Copy, from: ApiResource, to: ApiResource, isReady: boolean): Promise<void> {
  const { target } = copy;
  const [name, path] = [textOf(from, "name"), `workspaces/${to.id}`];
  const owner = `workspace ${name}`;
  const hasVariables = await copyVariables(copy, owner, { from: `workspaces/${from.id}/vars`, to: `${path}/vars` });
  const isIncomplete = isUnfinished(to);
  const needsLock = !isIncomplete && (await missingVersions(copy, name, to.id)).length > 0;
  if (needsLock && to.attributes.locked === true)
    throw new CopyError(`it is locked on ${target.host}, so its newer states were not copied`);
  if (needsLock) await target.post(`${path}/actions/lock`, { reason: lockReason });
  for (const task of openTasks(copy, from, to)) copy.onTask(`${owner}: ${task}`);
  if (!isIncomplete && !needsLock) return;
  // Again, because only the lock keeps the answer true.
  const versions = await missingVersions(copy, name, to.id);
  await appendVersions(copy, to.id, versions);
  if (versions.length > 0) copy.onChange(`${owner}: ${versions.length} state version${versions.length > 1 ? "s" : ""}`);
  if (isIncomplete && !(hasVariables && isReady))
    copy.onTask(`${owner}: it stays locked until its variables are complete and you repeat the copy, or unlock it`);
  else await target.post(`${path}/actions/unlock`);
}

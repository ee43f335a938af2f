import { type ApiResource, textOf } from "../json-api.js";
import { copyLinks } from "./copy-links.js";
import { copyProjects, projectOf } from "./copy-projects.js";
import { copyVariables } from "./copy-variables.js";
import { copyWorkspaces } from "./copy-workspace.js";
import { fillWorkspace } from "./fill-workspace.js";
import { isUnfinished } from "./locks.js";
import { executionModeOf, reportDifferences } from "./settings.js";
import { attempt, attributesOf, type Copy, CopyError, linkedIds } from "./side.js";
import { offered, type Twin, type Twins, twinsOf } from "./twins.js";

interface Copied {
  readonly projects: Twins;
  readonly workspaces: Twins;
}

/**
 * Copy projects, workspaces, variable sets, variables and state histories. It only adds what the target lacks and reports
 * what differs, so it can be repeated. Throws a `CopyError` if either organization cannot be used.
 */
export async function copyOrganization(copy: Copy): Promise<void> {
  const { source, target } = copy;
  const original = await source.find(source.path);
  if (original === undefined) throw new CopyError(`${source.host} has no organization ${source.name} for your token`);
  const existing = await target.find(target.path);
  const settings = {
    ...attributesOf(original, ["allow-force-delete-workspaces"]),
    "default-execution-mode": executionModeOf(original),
  };
  const organization =
    existing ??
    (await target.create("organizations", "organizations", {
      ...attributesOf(original, ["email"]),
      ...settings,
      name: target.name,
    }));
  if (existing === undefined) copy.onChange(`organization ${target.name}`);
  else reportDifferences(copy, `organization ${target.name}`, settings, existing.attributes);
  const present = (kind: string): Promise<readonly ApiResource[]> =>
    existing === undefined && target.isDry ? Promise.resolve([]) : target.list(`${target.path}/${kind}`);

  const presentWorkspaces = await present("workspaces");
  const isEmpty = presentWorkspaces.length === 0;
  const projects = await copyProjects(copy, { from: original, to: organization, isEmpty }, await present("projects"));
  const workspaces = await copyWorkspaces(copy, original, presentWorkspaces, projects);
  const incomplete = await copySets(copy, await present("varsets"), { projects, workspaces });
  for (const { from, to } of workspaces.values())
    await attempt(copy, `workspace ${textOf(from, "name")}`, async () => {
      await copyReaders(copy, from, to, workspaces);
      await fillWorkspace(copy, from, to, !incomplete.some((set) => appliesTo(set, from)));
    });
}

/** Resolves to the source's sets that are not complete on the target. */
async function copySets(copy: Copy, present: readonly ApiResource[], copied: Copied): Promise<readonly ApiResource[]> {
  const { target } = copy;
  const originals = await offered(copy, "varsets");
  const settingsOf = (from: ApiResource) => attributesOf(from, ["name", "description", "global", "priority"]);
  const sets = await twinsOf(copy, "variable set", originals, present, {
    async create(from) {
      const owner = projectOf(
        copied.projects,
        linkedIds(from, "parent").filter((id) => id !== copy.source.name),
      );
      const parent = owner === undefined ? {} : { parent: { data: { type: "projects", id: owner.id } } };
      return target.create(`${target.path}/varsets`, "varsets", settingsOf(from), parent);
    },
    compare: async (from, to) => [settingsOf(from), to.attributes],
  });
  const incomplete: ApiResource[] = [];
  for (const from of originals) {
    const [twin, name] = [sets.get(from.id), `variable set ${textOf(from, "name")}`];
    const isComplete =
      twin !== undefined &&
      (await attempt(copy, name, async () => {
        if (from.attributes.global !== true && twin.to.attributes.global !== true) await copyUses(copy, twin, copied);
        const paths = { from: `varsets/${from.id}/relationships/vars`, to: `varsets/${twin.to.id}/relationships/vars` };
        return copyVariables(copy, name, paths);
      }));
    if (isComplete !== true) incomplete.push(from);
  }
  return incomplete;
}

async function copyUses(copy: Copy, { from, to, isNew }: Twin, { projects, workspaces }: Copied): Promise<void> {
  const isInUse = (project: string): boolean =>
    [...workspaces.values()].some((each) => linkedIds(each.to, "project").includes(project) && !isUnfinished(each.to));
  const kinds = [
    ["projects", projects, ({ id }: ApiResource) => !isInUse(id)],
    ["workspaces", workspaces, isUnfinished],
  ] as const;
  for (const [type, twins, isOpen] of kinds)
    await copyLinks(copy, twins, {
      type,
      path: `varsets/${to.id}/relationships/${type}`,
      describe: (name) => `variable set ${textOf(from, "name")}: its use in the ${type.slice(0, -1)} ${name}`,
      wanted: linkedIds(from, type),
      present: linkedIds(to, type),
      mayAdd: (each) => isNew || isOpen(each),
    });
}

function appliesTo(set: ApiResource, workspace: ApiResource): boolean {
  const isInProject = linkedIds(workspace, "project").some((id) => linkedIds(set, "projects").includes(id));
  return set.attributes.global === true || isInProject || linkedIds(set, "workspaces").includes(workspace.id);
}

async function copyReaders(copy: Copy, from: ApiResource, to: ApiResource, workspaces: Twins): Promise<void> {
  const isShared = ({ attributes }: ApiResource): boolean =>
    attributes["global-remote-state"] === true || attributes["project-remote-state"] === true;
  if (isShared(from) || isShared(to)) return;
  const pathOf = ({ id }: ApiResource): string => `workspaces/${id}/relationships/remote-state-consumers`;
  await copyLinks(copy, workspaces, {
    type: "workspaces",
    path: pathOf(to),
    describe: (name) => `workspace ${textOf(from, "name")}: the right of ${name} to read its state`,
    wanted: ((await copy.source.listIfOffered(pathOf(from))) ?? []).map(({ id }) => id),
    present: ((await copy.target.listIfOffered(pathOf(to))) ?? []).map(({ id }) => id),
    mayAdd: (reader) => isUnfinished(to) || isUnfinished(reader),
  });
}

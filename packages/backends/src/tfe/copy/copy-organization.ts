import { type ApiResource, textOf } from "../json-api.js";
import { copyVariables } from "./copy-variables.js";
import { bindingsOf, createWorkspace, fillWorkspace } from "./copy-workspace.js";
import { attempt, attributesOf, type Copy, CopyError, linkedIds, linksTo } from "./side.js";

/** The target's objects, by the IDs of their originals. */
type Twins = ReadonlyMap<string, ApiResource>;

/**
 * Copy projects, workspaces, variable sets, variables and state histories. It only adds what the target lacks, so it
 * can be repeated. Throws a `CopyError` if either organization cannot be used.
 */
export async function copyOrganization(copy: Copy): Promise<void> {
  const { source, target } = copy;
  const original = await source.find(source.path);
  if (original === undefined) throw new CopyError(`${source.host} has no organization ${source.name} for your token`);
  const existing = await target.find(target.path);
  const organization =
    existing ??
    (await target.create("organizations", "organizations", {
      ...attributesOf(original, ["email"]),
      name: target.name,
    }));
  if (existing === undefined) copy.onChange(`organization ${target.name}`);
  const present = (kind: string): Promise<readonly ApiResource[]> =>
    existing === undefined && target.isDry ? Promise.resolve([]) : target.list(`${target.path}/${kind}`);

  const projects = await twinsOf(
    copy,
    "project",
    await offered(copy, "projects"),
    await present("projects"),
    async (from) => {
      const [id = ""] = linkedIds(organization, "default-project");
      if (linkedIds(original, "default-project").includes(from.id)) return { ...from, id };
      const tags = { "tag-bindings": await bindingsOf(copy, `projects/${from.id}`) };
      const created = await target.create(
        `${target.path}/projects`,
        "projects",
        attributesOf(from, ["name", "description"]),
        tags,
      );
      copy.onChange(`project ${textOf(from, "name")}`);
      return created;
    },
  );
  const originals = await source.list(`${source.path}/workspaces`);
  const workspaces = await twinsOf(copy, "workspace", originals, await present("workspaces"), (from) =>
    createWorkspace(copy, from, projectOf(projects, linkedIds(from, "project"))),
  );
  const incomplete = await copySets(copy, await present("varsets"), projects, workspaces);
  for (const from of originals) {
    const to = workspaces.get(from.id);
    if (to === undefined) continue;
    await attempt(copy, `workspace ${textOf(from, "name")}`, async () => {
      await copyReaders(copy, from, to, workspaces);
      await fillWorkspace(copy, from, to, !incomplete.some((set) => appliesTo(set, from)));
    });
  }
}

async function offered({ source, onTask }: Copy, kind: "projects" | "varsets"): Promise<readonly ApiResource[]> {
  const found = await source.listIfOffered(`${source.path}/${kind}`);
  if (found === undefined)
    onTask(`${source.host} shows your token no ${kind}. If it has some, repeat the copy as an owner`);
  return found ?? [];
}

/** Objects correspond by their names. */
async function twinsOf(
  copy: Copy,
  kind: string,
  originals: readonly ApiResource[],
  present: readonly ApiResource[],
  create: (from: ApiResource) => Promise<ApiResource>,
): Promise<Twins> {
  const byName = new Map(present.map((each) => [textOf(each, "name"), each]));
  const twins = new Map<string, ApiResource>();
  for (const from of originals) {
    const name = textOf(from, "name");
    const twin = byName.get(name) ?? (await attempt(copy, `${kind} ${name}`, () => create(from)));
    if (twin !== undefined) twins.set(from.id, twin);
  }
  return twins;
}

/** In the default project an object would get other variables and access, so it is not created there instead. */
function projectOf(projects: Twins, [id]: readonly string[]): string | undefined {
  if (id === undefined || projects.has(id)) return projects.get(id ?? "")?.id;
  throw new CopyError("its project has not been copied");
}

/** Resolves to the source's sets that are not complete on the target. */
async function copySets(
  copy: Copy,
  present: readonly ApiResource[],
  projects: Twins,
  workspaces: Twins,
): Promise<readonly ApiResource[]> {
  const { target } = copy;
  const originals = await offered(copy, "varsets");
  const sets = await twinsOf(copy, "variable set", originals, present, async (from) => {
    const owner = projectOf(
      projects,
      linkedIds(from, "parent").filter((id) => id !== copy.source.name),
    );
    const attributes = attributesOf(from, ["name", "description", "global", "priority"]);
    const parent = owner === undefined ? {} : { parent: { data: { type: "projects", id: owner } } };
    const created = await target.create(`${target.path}/varsets`, "varsets", attributes, parent);
    copy.onChange(`variable set ${textOf(from, "name")}`);
    return created;
  });
  const incomplete: ApiResource[] = [];
  for (const from of originals) {
    const [to, name] = [sets.get(from.id), `variable set ${textOf(from, "name")}`];
    const fill = async ({ id }: ApiResource): Promise<boolean> => {
      for (const [type, twins] of [
        ["projects", projects],
        ["workspaces", workspaces],
      ] as const) {
        const used = from.attributes.global === true ? [] : linkedIds(from, type).map((each) => twins.get(each)?.id);
        await addLinks(copy, `varsets/${id}/relationships/${type}`, type, used, to ? linkedIds(to, type) : []);
      }
      return copyVariables(copy, name, {
        from: `varsets/${from.id}/relationships/vars`,
        to: `varsets/${id}/relationships/vars`,
      });
    };
    if ((to && (await attempt(copy, name, () => fill(to)))) !== false) incomplete.push(from);
  }
  return incomplete;
}

function appliesTo(set: ApiResource, workspace: ApiResource): boolean {
  const isInProject = linkedIds(workspace, "project").some((id) => linkedIds(set, "projects").includes(id));
  return set.attributes.global === true || isInProject || linkedIds(set, "workspaces").includes(workspace.id);
}

async function copyReaders(copy: Copy, from: ApiResource, to: ApiResource, workspaces: Twins): Promise<void> {
  if (from.attributes["global-remote-state"] === true || from.attributes["project-remote-state"] === true) return;
  const pathOf = ({ id }: ApiResource): string => `workspaces/${id}/relationships/remote-state-consumers`;
  const readers = ((await copy.source.listIfOffered(pathOf(from))) ?? []).map(({ id }) => workspaces.get(id)?.id);
  await addLinks(copy, pathOf(to), "workspaces", readers, []);
}

async function addLinks(
  { target }: Copy,
  path: string,
  type: string,
  wanted: readonly (string | undefined)[],
  present: readonly string[],
): Promise<void> {
  const missing = wanted.filter((id) => id !== undefined && !present.includes(id));
  for (let start = 0; start < missing.length; start += 1000)
    await target.post(path, linksTo(type, missing.slice(start, start + 1000)));
}

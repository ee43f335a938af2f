import { type ApiResource, textOf } from "../json-api.js";
import { appendVersions, missingVersions } from "./copy-states.js";
import { copyVariables } from "./copy-variables.js";
import { attributesOf, type Copy, CopyError, linkedIds } from "./side.js";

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
  "working-directory",
  "dialect",
  "drift-interval-seconds",
];

const leftBehind = {
  "vcs-repo": "its repository starts no runs",
  "auto-destroy-at": "it is not destroyed automatically",
  "auto-destroy-activity-duration": "it is not destroyed automatically",
};

/** A repeated copy knows its own lock by this. */
const lockReason = "landform migrate: the copy is incomplete, or sensitive variables are missing";

export async function createWorkspace(
  copy: Copy,
  from: ApiResource,
  projectId: string | undefined,
): Promise<ApiResource> {
  const name = textOf(from, "name");
  const mode = textOf(from, "execution-mode");
  const tagNames: readonly unknown[] = [from.attributes["tag-names"] ?? []].flat();
  const created = await copy.target.create(
    `${copy.target.path}/workspaces`,
    "workspaces",
    { ...attributesOf(from, settings), "execution-mode": mode === "local" ? "local" : "remote" },
    {
      ...(projectId !== undefined && { project: { data: { type: "projects", id: projectId } } }),
      tags: { data: tagNames.map((each) => ({ type: "tags", attributes: { name: each } })) },
      "tag-bindings": await bindingsOf(copy, `workspaces/${from.id}`),
    },
  );
  await copy.target.post(`workspaces/${created.id}/actions/lock`, { reason: lockReason });
  copy.onChange(`workspace ${name}`);
  const losses = Object.entries(leftBehind).flatMap(([attribute, text]) => (from.attributes[attribute] ? [text] : []));
  if (mode === "agent") losses.push("the server's workers run it, instead of agents");
  if (linkedIds(from, "ssh-key").length > 0) losses.push("it has no SSH key for modules");
  for (const loss of losses) copy.onTask(`workspace ${name}: on ${copy.target.host}, ${loss}`);
  return { ...created, attributes: { ...created.attributes, locked: true, "locked-reason": lockReason } };
}

export async function bindingsOf({ source }: Copy, owner: string): Promise<object> {
  const bindings = (await source.listIfOffered(`${owner}/tag-bindings`)) ?? [];
  return { data: bindings.map((each) => ({ type: "tag-bindings", attributes: attributesOf(each, ["key", "value"]) })) };
}

/**
 * Add the variables and the states. A new workspace stays locked until it has all of them, because an apply would
 * otherwise use an old state, or a variable's default in place of a secret. `isReady` is false if its sets lack something.
 */
export async function fillWorkspace(copy: Copy, from: ApiResource, to: ApiResource, isReady: boolean): Promise<void> {
  const { target } = copy;
  const [name, path] = [textOf(from, "name"), `workspaces/${to.id}`];
  const owner = `workspace ${name}`;
  const lacksSecret = await copyVariables(copy, owner, { from: `workspaces/${from.id}/vars`, to: `${path}/vars` });
  const isIncomplete = to.attributes.locked === true && to.attributes["locked-reason"] === lockReason;
  const needsLock = !isIncomplete && (await missingVersions(copy, name, to.id)).length > 0;
  if (needsLock && to.attributes.locked === true)
    throw new CopyError(`it is locked on ${target.host}, so its newer states were not copied`);
  if (needsLock) await target.post(`${path}/actions/lock`, { reason: lockReason });
  if (from.attributes.locked === true)
    copy.onTask(`${owner}: it is locked on ${copy.source.host}. Repeat the copy when that run has ended`);
  if (!isIncomplete && !needsLock) return;
  // Again, because only the lock keeps the answer true.
  const versions = await missingVersions(copy, name, to.id);
  await appendVersions(copy, to.id, versions);
  if (versions.length > 0) copy.onChange(`${owner}: ${versions.length} state version${versions.length > 1 ? "s" : ""}`);
  if (isIncomplete && (lacksSecret || !isReady))
    copy.onTask(`${owner}: it stays locked until its variables are complete and you repeat the copy, or unlock it`);
  else await target.post(`${path}/actions/unlock`);
}

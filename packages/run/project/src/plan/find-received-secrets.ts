import { formatAbsResourceInstance } from "@landform/addrs";
import { withoutMarksDeep } from "@landform/cty";
import { decodeObject, isObjectError, type ResourceState, type State } from "@landform/state";
import { isReadOnlyMode } from "@landform/system";
import { type MarkedPlan, marksOf } from "../other-states.js";
import type { Project } from "../project.js";

/**
 * Tell the project which outputs of other states are secret, as a plan would. Those states are read again, because a stored
 * `terraform_remote_state` has no marks. If one cannot be read, all its outputs count as secret, unless
 * the record of the last apply is current.
 */
export async function findReceivedSecrets(project: Project, state: State): Promise<void> {
  await completeReads(remoteStatesIn(state), project, "read");
}

/** The same without reading any state. With "unread", none of them is known. With "linked", the project's links tell. */
export async function assumeReceivedSecrets(
  project: Project,
  state: State,
  source: "unread" | "linked",
): Promise<void> {
  await completeReads(remoteStatesIn(state), project, source);
}

/**
 * The same for the views of a plan in read-only mode, but only for the states that this process has not read. A plan skips a
 * remote state that is removed, not targeted or read during the apply, and showing a saved plan reads none.
 */
export async function findUnreadSecrets(project: Project, plan: MarkedPlan): Promise<void> {
  const marks = marksOf(project);
  const isReadOnly = isReadOnlyMode(project.env);
  if (isReadOnly) await completeReads(unreadStates(project, plan.previousRunState), project, "read");
  if (isReadOnly || marks?.hasLostRecord === true) marks?.concealRemovedKeys(plan);
}

/** The remote states in `state` that this process has not read. */
export function unreadStates({ stateReads }: Project, state: State): readonly ResourceState[] {
  return remoteStatesIn(state).filter(({ module, resource, instances }) =>
    [...instances.keys()].some((key) => !stateReads.has(formatAbsResourceInstance({ module, resource, key }))),
  );
}

export function remoteStatesIn({ resources }: State): readonly ResourceState[] {
  return [...resources.values()].filter(({ resource }) => resource.type === "terraform_remote_state");
}

type Source = "read" | "unread" | "linked";

async function completeReads(readers: readonly ResourceState[], project: Project, source: Source): Promise<void> {
  const readGroup = {};
  await Promise.all(readers.map((reader) => completeRead(reader, project, source, readGroup)));
}

async function completeRead(reader: ResourceState, project: Project, source: Source, readGroup: object): Promise<void> {
  const { providers, otherStates, stateReads } = project;
  const { module, resource, instances } = reader;
  const open = providers.get(reader.provider.provider);
  if (open === undefined || otherStates === undefined) return;
  const provider = await open();
  try {
    const schema = (await provider.schemas()).dataSources.get(resource.type);
    for (const [key, { current }] of instances) {
      const stored = current && schema && decodeObject(current, { schema });
      if (stored === undefined || isObjectError(stored)) continue;
      const instance = { module, resource, key };
      const config = withoutMarksDeep(stored.value).value;
      const address = formatAbsResourceInstance(instance);
      if (source === "read") await provider.readDataSource({ typeName: resource.type, config, address, readGroup });
      if (source !== "linked" && !stateReads.has(address)) otherStates.onUnread?.(instance);
      otherStates.completeRead(instance, config);
    }
  } finally {
    await provider.close();
  }
}

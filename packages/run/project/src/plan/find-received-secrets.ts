import { formatAbsResourceInstance } from "@landform/addrs";
import { withoutMarksDeep } from "@landform/cty";
import { decodeObject, isObjectError, type ResourceState, type State } from "@landform/state";
import { isReadOnlyMode } from "@landform/system";
import type { Project } from "../project.js";

/**
 * Tell the project which outputs of other states are secret, as a plan would. Those states are read again, because a stored
 * `terraform_remote_state` has no marks. If one cannot be read, only the record of the last apply hides its secrets.
 */
export async function findReceivedSecrets(project: Project, state: State): Promise<void> {
  await readAll(remoteStatesIn(state), project);
}

/**
 * The same for the views of a plan in read-only mode, but only for the states that this process has not read. A plan skips a
 * remote state that is removed, not targeted or read during the apply, and showing a saved plan reads none.
 */
export async function findUnreadSecrets(project: Project, state: State): Promise<void> {
  if (!isReadOnlyMode(project.env)) return;
  const isUnread = ({ module, resource, instances }: ResourceState): boolean =>
    [...instances.keys()].some((key) => !project.stateReads.has(formatAbsResourceInstance({ module, resource, key })));
  await readAll(remoteStatesIn(state).filter(isUnread), project);
}

function remoteStatesIn({ resources }: State): readonly ResourceState[] {
  return [...resources.values()].filter(({ resource }) => resource.type === "terraform_remote_state");
}

async function readAll(readers: readonly ResourceState[], project: Project): Promise<void> {
  const readGroup = {};
  await Promise.all(readers.map((reader) => readAgain(reader, project, readGroup)));
}

async function readAgain(reader: ResourceState, { providers, otherStates }: Project, readGroup: object): Promise<void> {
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
      await provider.readDataSource({ typeName: resource.type, config, address, readGroup });
      otherStates.completeRead(instance, config);
    }
  } finally {
    await provider.close();
  }
}

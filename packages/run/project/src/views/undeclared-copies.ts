import type { ModuleNode } from "@landform/config";
import { attributeOf, concealingMarks, stringValue } from "@landform/cty";
import { isPlainWord, secretPaths } from "@landform/plan";
import type { ResourceState, State } from "@landform/state";
import { remoteStatesIn } from "../plan/find-received-secrets.js";
import type { SchemaCatalog } from "../providers/schema-catalog.js";
import { concealOutputs } from "../shown-state/conceal-outputs.js";
import type { ShownProject } from "../shown-state/shown-state.js";
import { mapObjects, mapValues, objectsOf, storedValue, stringsIn } from "../shown-state/stored-objects.js";

const secretLabel = "the outputs of another state";

/**
 * Conceal the texts of remote outputs in instance keys, and in the objects and outputs that the project does not
 * declare. A state file can belong to another configuration, whose references cannot be followed.
 */
export function concealUndeclaredCopies(
  state: State,
  { root, otherStates }: ShownProject,
  schemas: SchemaCatalog,
): State {
  const readers = remoteStatesIn(state);
  if (readers.length === 0) return state;
  const reads = readers.flatMap((reader) =>
    objectsOf(reader).flatMap((each) => storedValue(each, reader, schemas) ?? []),
  );
  const pathsIn = secretPaths(reads.flatMap((read) => stringsIn(attributeOf(read, "outputs"))));
  otherStates?.marks?.concealKeys(
    keysIn(state).filter((key) => !isPlainWord(key) && pathsIn(stringValue(key)).length > 0),
  );
  const marks = concealingMarks(secretLabel);
  const resources = mapValues(state.resources, (resource) => {
    if (readers.includes(resource) || isDeclared(resource, root)) return resource;
    return mapObjects(resource, (object) => {
      const value = storedValue(object, resource, schemas);
      const found = value === undefined ? [] : pathsIn(value, 1).map((path) => ({ path, marks }));
      return { ...object, concealed: [...(object.concealed ?? []), ...found] };
    });
  });
  const outputs = concealOutputs(state.outputs, (name, { value }) =>
    !root.module.outputs.has(name) && pathsIn(value).length > 0 ? secretLabel : undefined,
  );
  return { ...state, resources, outputs };
}

function keysIn({ resources }: State): readonly string[] {
  return [...resources.values()]
    .flatMap(({ module, instances }) => [...module.map(({ key }) => key), ...instances.keys()])
    .filter((key) => typeof key === "string");
}

function isDeclared({ module, resource: { mode, type, name } }: ResourceState, root: ModuleNode): boolean {
  const node = module.reduce<ModuleNode | undefined>((outer, call) => outer?.children.get(call.name), root);
  if (node === undefined) return false;
  const { dataResources, managedResources } = node.module;
  return mode === "data" ? dataResources.has(`data.${type}.${name}`) : managedResources.has(`${type}.${name}`);
}

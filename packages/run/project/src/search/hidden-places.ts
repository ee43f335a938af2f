import {
  type AbsResourceInstance,
  absResourceOf,
  configResourceOf,
  formatAbsResource,
  formatConfigResource,
  formatProvider,
} from "@landform/addrs";
import { plainKey, withoutMarksDeepWithPaths } from "@landform/cty";
import { invariant } from "@landform/diagnostics";
import { commandOf } from "@landform/dialect";
import { secretArgumentMarks } from "@landform/plan";
import { sensitiveNames } from "@landform/schema";
import { decodeObject, isObjectError, type ResourceState, type State } from "@landform/state";
import { hasCurrentRecord } from "../other-states.js";
import type { Project } from "../project.js";
import type { SchemaCatalog } from "../providers/schema-catalog.js";
import { shownState } from "../shown-state/shown-state.js";
import { mapObjects, mapValues, objectsOf } from "../shown-state/stored-objects.js";
import type { Place } from "./attributes.js";
import type { Cause } from "./query.js";

export interface SearchedState {
  readonly project: Project;
  readonly state: State;
}

/** The places that `state show` would hide in an object, or why they are not known. */
export type HiddenPlaces = (address: AbsResourceInstance, deposedKey: string | undefined) => readonly Place[] | Cause;

/**
 * Each object needs its schema. The state lacks what the schema calls sensitive if an older release has written the
 * object, and so does the record of marks.
 */
export function hiddenPlacesIn({ project, state }: SearchedState, schemas: SchemaCatalog): HiddenPlaces {
  const program = commandOf(project.dialect);
  const isRecorded = hasCurrentRecord(project);
  const lacksCode = !isRecorded && lacksModule(project.root);
  const { resources } = shownState(lacksCode ? withAllArgumentsSecret(state, schemas) : state, project, schemas);
  const schemaOf = ({ provider, resource }: ResourceState) => schemas.schemaOf(provider.provider, resource);
  const hasCopy = (resource: ResourceState): boolean => objectsOf(resource).some(({ concealed }) => concealed?.length);
  // Without a record, the code tells where a provider's copy of a secret has gone. From these, that way is not known.
  const untraced = new Set(
    [...resources.values()]
      .filter(
        (each) =>
          !isRecorded && each.instances.size > 0 && (schemaOf(each) === undefined || (lacksCode && hasCopy(each))),
      )
      .map((each) => formatConfigResource(configResourceOf(each))),
  );
  const hasUntracedInput = lacksCode && project.otherStates?.secrets() !== undefined;
  const needsInit = (subject: string): Cause => ({
    summary: "Cannot tell which values are secret",
    subject,
    advice: `Such values are not shown, and in read-only mode not searched. Run "${program} init".`,
  });
  return (address, deposedKey) => {
    const resource = resources.get(formatAbsResource(absResourceOf(address)));
    const instance = resource?.instances.get(address.key);
    const object = deposedKey === undefined ? instance?.current : instance?.deposed.get(deposedKey);
    invariant(resource !== undefined && object !== undefined, "the shown state has the objects of the stored one");
    const provider = formatProvider(resource.provider.provider);
    if (schemas.get(resource.provider.provider) === undefined) return needsInit(`The schema of ${provider} is missing`);
    const schema = schemaOf(resource);
    const decoded = schema && decodeObject(object, { schema });
    if (decoded === undefined || isObjectError(decoded))
      return {
        ...needsInit(`The schema of ${provider} is of another version than the stored values`),
        advice: `Such values are not shown, and in read-only mode not searched. Run "${program} init", and if that does not help, "${program} apply -refresh-only".`,
      };
    // A state does not say what a data source depends on.
    const isUntraced =
      address.resource.mode === "data" ? untraced.size > 0 : object.dependencies.some((each) => untraced.has(each));
    if (isUntraced || hasUntracedInput)
      return needsInit("A module or provider that could pass on a secret is not installed");
    const marked = withoutMarksDeepWithPaths(decoded.value).paths.map(({ path }) => path);
    return [...object.sensitivePaths, ...marked].map((path) => path.map(plainKey));
  };
}

function lacksModule({ module, children }: Project["root"]): boolean {
  return module.moduleCalls.keys().some((name) => !children.has(name)) || children.values().some(lacksModule);
}

/** A module that is not installed may have given a secret to any sensitive argument, so the copies of all are searched for. */
function withAllArgumentsSecret(state: State, schemas: SchemaCatalog): State {
  const resources = mapValues(state.resources, (resource) => {
    const names = sensitiveNames(schemas.blockOf(resource.provider.provider, resource.resource));
    return names.length === 0
      ? resource
      : mapObjects(resource, (object) => ({ ...object, concealed: secretArgumentMarks(resource, names) }));
  });
  return { ...state, resources };
}

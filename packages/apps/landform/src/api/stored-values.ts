// The values of a state as the library returns them. Logging a result hides what the command line would hide.

import { inspect } from "node:util";
import { formatAbsResourceInstance } from "@landform/addrs";
import {
  isJsonArray,
  isJsonObject,
  type Json,
  type ModuleValues,
  type ResourceValues,
  stateDocument,
} from "@landform/json-output";
import {
  concealedOutputs,
  concealIfRecordIsLost,
  hasCurrentRecord,
  hideKeys,
  instancesIn,
  outputsOf,
  type PlainObject,
  type Project,
  SchemaCatalog,
  schemasForCopies,
  shownState,
  withRecordedMarks,
  withSecrets,
} from "@landform/project";
import type { State } from "@landform/state";
import type { Call } from "./call.js";

/** The current object of a resource instance. */
export interface StateResource {
  readonly address: string;
  readonly mode: "managed" | "data";
  readonly type: string;
  readonly provider: string;
  readonly isTainted: boolean;
  /** An attribute with a sensitive part is hidden as a whole, like a sensitive output. Logging also hides one that comes from a secret. */
  readonly values: PlainObject;
}

/** Programs read outputs often, so providers start only if no record says what is secret. */
export async function storedOutputs(state: State, project: Project): Promise<PlainObject> {
  if (hasCurrentRecord(project)) return outputsOf(withRecordedMarks(state, project));
  const outputs = concealedOutputs(state, project, await schemasForCopies(project, state));
  return outputsOf({ outputs: concealIfRecordIsLost(outputs, project) });
}

export function storedAddresses(state: State, project: Project): readonly string[] {
  const addresses = instancesIn(state).map((address) => formatAbsResourceInstance(address));
  const shown = addresses.map((address) => hideKeys(address, project));
  return shown.every((address, index) => address === addresses[index]) ? addresses : loggedAs(addresses, shown);
}

export async function storedResources(state: State, project: Project, call: Call): Promise<readonly StateResource[]> {
  const schemas = await SchemaCatalog.forState(project, state);
  call.check(schemas.problems);
  const objectsIn = (each: State): readonly ResourceValues[] => {
    const { values } = call.take(stateDocument(each, schemas, project.dialect));
    return values === undefined ? [] : currentObjects(values.root_module);
  };
  const objects = objectsIn(state);
  const shown = objectsIn(shownState(state, project, schemas));
  const concealed = new Map(shown.map(({ address, sensitive_values: marks }) => [address, marks]));
  return objects.map(({ address, mode, type, provider_name, tainted = false, values = {}, sensitive_values }) => {
    const attributes = plainAttributes(values, sensitive_values, concealed.get(address));
    const resource = { address, mode, type, provider: provider_name, isTainted: tainted, values: attributes };
    const shownAddress = hideKeys(address, project);
    return shownAddress === address ? resource : loggedAs(resource, { ...resource, address: shownAddress });
  });
}

/** An object's attributes. Those that have `true` anywhere in `sensitive` are hidden, and with `concealed` only from logging. */
export function plainAttributes(
  values: Readonly<Record<string, Json>>,
  sensitive: Json | undefined,
  concealed?: Json,
): PlainObject {
  const isMarked = (marks: Json | undefined, name: string): boolean =>
    hasTrue(isJsonObject(marks) ? marks[name] : marks);
  return withSecrets(
    Object.entries(values).map(([name, json]) => ({
      name,
      json,
      isSensitive: isMarked(sensitive, name),
      isConcealed: isMarked(concealed, name),
    })),
  );
}

function loggedAs<T extends object>(value: T, shown: T): T {
  return Object.defineProperty(value, inspect.custom, { value: () => shown });
}

function currentObjects({ resources = [], child_modules = [] }: ModuleValues): readonly ResourceValues[] {
  return [
    ...resources.filter(({ deposed_key }) => deposed_key === undefined),
    ...child_modules.flatMap(currentObjects),
  ];
}

function hasTrue(json: Json | undefined): boolean {
  if (isJsonArray(json)) return json.some(hasTrue);
  return isJsonObject(json) ? Object.values(json).some(hasTrue) : json === true;
}

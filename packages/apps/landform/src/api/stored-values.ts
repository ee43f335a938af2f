// The values of a state as the library returns them. Logging a result hides what the command line would hide.

import { inspect } from "node:util";
import { formatAbsResourceInstance } from "@landform/addrs";
import { type PathMarks, plainKey } from "@landform/cty";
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
  concealedState,
  concealIfRecordIsLost,
  hasCurrentRecord,
  hideKeys,
  instancesIn,
  outputsOf,
  type PlainObject,
  type Project,
  SchemaCatalog,
  schemasForCopies,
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
  const { values: document } = call.take(stateDocument(state, schemas, project.dialect));
  const objects = document === undefined ? [] : currentObjects(document.root_module);
  const concealed = concealedPathsByAddress(concealedState(state, project, schemas));
  return objects.map(({ address, mode, type, provider_name, tainted = false, values = {}, sensitive_values }) => {
    const attributes = plainAttributes(values, sensitive_values, concealed.get(address));
    const resource = { address, mode, type, provider: provider_name, isTainted: tainted, values: attributes };
    const shownAddress = hideKeys(address, project);
    return shownAddress === address ? resource : loggedAs(resource, { ...resource, address: shownAddress });
  });
}

/** An object's attributes. Those that have `true` anywhere in `sensitive` are hidden, and with a `concealed` part only from logging. */
export function plainAttributes(
  values: Readonly<Record<string, Json>>,
  sensitive: Json | undefined,
  concealed: readonly PathMarks[] = [],
): PlainObject {
  return withSecrets(
    Object.entries(values).map(([name, json]) => ({
      name,
      json,
      isSensitive: hasTrue(isJsonObject(sensitive) ? sensitive[name] : sensitive),
      isConcealed: concealed.some(({ path: [step] }) => step === undefined || plainKey(step) === name),
    })),
  );
}

function concealedPathsByAddress({ resources }: State): ReadonlyMap<string, readonly PathMarks[]> {
  const paths = new Map<string, readonly PathMarks[]>();
  for (const { module, resource, instances } of resources.values())
    for (const [key, { current }] of instances)
      if (current?.concealed?.length)
        paths.set(formatAbsResourceInstance({ module, resource, key }), current.concealed);
  return paths;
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
